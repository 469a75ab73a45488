/** Control that saves or removes the offline copy. It is in the first load, so it is small. */
import { useStore } from 'zustand';
import { offline } from '../../session/offline/offline-state.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { readBuild } from '../../ui/page/site.ts';
import { loadSavedCopy } from './load-offline.ts';
import styles from './offline.module.css';

const OfflineStatus = lazyComponent(
  async () => (await import('./OfflineStatus.tsx')).OfflineStatus,
  null,
);

export function SaveOffline() {
  const { saved, progress, failure } = useStore(offline);
  const build = readBuild();
  const size = build ? ` (${Math.round(build.bytes / 1e6)} MB)` : '';
  const toggle = async (): Promise<void> => {
    const { saveCopy, removeCopy } = await loadSavedCopy();
    if (offline.getState().progress === null) await (saved === null ? saveCopy() : removeCopy());
  };
  return (
    <div className={styles['offline']}>
      <Button look="link" aria-disabled={progress !== null} onClick={toggle}>
        {saved === null ? `Save for offline use${size}` : 'Remove the offline copy'}
      </Button>
      <span aria-live="polite">{(saved ?? progress ?? failure) !== null && <OfflineStatus />}</span>
    </div>
  );
}
