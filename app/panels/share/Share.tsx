/** Share button and dialog. The dialog's content is loaded when it opens. */
import { lazy, Suspense } from 'react';
import { load } from '../../ui/page/loads.ts';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { WindowButton } from '../../ui/controls/OverlayButton.tsx';
import { hasSpec } from '../../model/run/open-run.ts';
import type { ImageTabProps } from './ImageTab.tsx';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

const ShareTabs = lazy(load(() => import('./ShareTabs.tsx')));

export function Share(props: ImageTabProps) {
  const { run, question } = props;
  const subject = hasSpec(run) ? 'run' : 'recording';
  return (
    // The key closes the dialog when the run changes.
    <WindowButton
      key={run.fingerprint ?? run.title}
      button={{ className: controls[question ? 'button' : 'primary'], children: 'Share' }}
      title={`Share this ${question ? 'question' : subject}`}
    >
      <Suspense fallback={<Placeholder />}>
        <ShareTabs {...props} />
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
