/** Segmented control with a visible label. */
import { Segments, type SegmentsProps } from '../../ui/controls/Segments.tsx';
import styles from './share.module.css';

export function Choice<T extends string>(props: SegmentsProps<T>) {
  return (
    <div className={styles['choice']}>
      <span aria-hidden>{props.name}</span>
      <Segments {...props} />
    </div>
  );
}
