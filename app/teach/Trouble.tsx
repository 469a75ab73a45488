/** Error message about invalid input, shown above the content that still works. */
import { Said } from '../controls/Said.tsx';
import styles from './teach.module.css';

export function Trouble({ sentence }: { readonly sentence: string }) {
  return (
    <p role="alert" className={styles['trouble']}>
      <Said text={sentence} />
    </p>
  );
}
