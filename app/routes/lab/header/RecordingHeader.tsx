/** Lab header for an imported recording, which has no variants, seed or link. */
import { Breadcrumb } from '../../../ui/controls/Breadcrumb.tsx';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { VerdictChip } from '../../../panels/verdicts/VerdictChip.tsx';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { Share } from '../../../panels/share/Share.tsx';
import { Help } from '../keys/Help.tsx';
import { READ_ONLY_KEYS } from '../keys/keys.ts';
import styles from './header.module.css';

export function RecordingHeader({ recording }: { readonly recording: OpenRecording }) {
  return (
    <header className={styles['header']}>
      <Breadcrumb>
        <span>Recording</span>
      </Breadcrumb>
      <h1>{recording.title}</h1>
      <div className={styles['came']}>
        <VerdictChip run={recording} />
      </div>
      <Help keys={READ_ONLY_KEYS} />
      <ThemeSwitch />
      <Share run={recording} />
    </header>
  );
}
