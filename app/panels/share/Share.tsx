/** Share button and dialog. The dialog's content is loaded when it opens. */
import { lazy, Suspense } from 'react';
import { load } from '../../ui/page/loads.ts';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { WindowButton } from '../../ui/controls/OverlayButton.tsx';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

const ShareTabs = lazy(load(() => import('./ShareTabs.tsx')));

export function Share({ run }: { readonly run: OpenRecording }) {
  return (
    // The key closes the dialog when the run changes.
    <WindowButton
      key={run.fingerprint ?? run.title}
      button={{ className: controls['primary'], children: 'Share' }}
      title={hasSpec(run) ? 'Share this run' : 'Share this recording'}
    >
      <Suspense fallback={<Placeholder />}>
        <ShareTabs run={run} />
      </Suspense>
    </WindowButton>
  );
}

/** Placeholder with the height of the content, so that the dialog does not jump. */
function Placeholder() {
  return (
    <div className={styles['waits']}>
      <Fetching />
    </div>
  );
}
