/** Error message about invalid input, shown above the content that still works. */
import { ManualLink } from '../../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import styles from './teach.module.css';

export function ErrorNotice({ sentence }: { readonly sentence: string }) {
  return (
    <p role="alert" className={styles['trouble']}>
      <SafeText text={sentence} /> <ManualLink to="guide/teaching" />
    </p>
  );
}
