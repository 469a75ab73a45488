/** Placeholder that is shown while a state machine loads. */
import { PendingLoad } from '../../../ui/page/PendingLoad.tsx';
import styles from './placeholder.module.css';

export function MachinePlaceholder() {
  return (
    <div role="status" aria-label="Loading the state machine" className={styles['waiting']}>
      <PendingLoad />
      <svg viewBox="0 0 120 90" aria-hidden="true">
        <path d="M60 24V36M60 58V70" />
        <rect x="36" y="2" width="48" height="22" rx="5" />
        <rect x="36" y="36" width="48" height="22" rx="5" />
        <rect x="36" y="70" width="48" height="18" rx="5" />
      </svg>
    </div>
  );
}
