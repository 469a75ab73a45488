/** Offer to reload this tab with the saved new version. Presentations and frames omit it. */
import { useStore } from 'zustand';
import { current } from '../../session/current.ts';
import { offline } from '../../session/offline/offline-state.ts';
import { presenting } from '../../session/presenting.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import styles from './banners.module.css';

export function UpdateNotice() {
  const isPresenting = useStore(presenting, ({ on }) => on);
  const embed = useStore(current, (state) => state.embed);
  const isWanted = useStore(offline, ({ hasUpdate, isDismissed }) => hasUpdate && !isDismissed);
  if (!isWanted || isPresenting || embed || parent !== window) return null;
  return (
    <div role="status" className={styles['notice']}>
      <p>A new version is ready. Updating reloads this tab, and keeps your stored work.</p>
      <Button look="primary" onClick={() => location.reload()}>
        Update
      </Button>
      <Button
        look="icon"
        aria-label="Dismiss"
        onClick={() => offline.setState({ isDismissed: true })}
      >
        <CloseIcon />
      </Button>
    </div>
  );
}
