/** Notice for a recording's address after a reload, or in another tab (`show-recording.ts`). */
import { recordingLinks } from '../../session/recording/import-state.ts';
import styles from '../../panels/notices/banners.module.css';

export function LostRecording() {
  const { hash } = location;
  if (!hash.startsWith('#/?recording=') || recordingLinks.has(hash)) return null;
  return (
    <div className={styles['banners']}>
      <div role="status" className={styles['notice']}>
        <p>This address showed a file, which the page does not store. Open the file again.</p>
      </div>
    </div>
  );
}
