/** Share button and dialog. The dialog's content is loaded when it opens. */
import { Dialog } from 'radix-ui';
import { lazy, Suspense } from 'react';
import { load } from '../page/loads.ts';
import { Fetching } from '../controls/Fetching.tsx';
import { Window } from '../controls/Window.tsx';
import { hasSpec, type OpenRecording } from '../run/open-run.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

const ShareTabs = lazy(load(() => import('./ShareTabs.tsx')));

export function Share({ run }: { readonly run: OpenRecording }) {
  return (
    // The key closes the dialog when the run changes.
    <Dialog.Root key={run.fingerprint ?? run.title}>
      <Dialog.Trigger className={controls['primary'] ?? ''}>Share</Dialog.Trigger>
      <Window title={hasSpec(run) ? 'Share this run' : 'Share this recording'}>
        <Suspense fallback={<Placeholder />}>
          <ShareTabs run={run} />
        </Suspense>
      </Window>
    </Dialog.Root>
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
