/** Share button and dialog. The dialog's content is loaded when it opens. */
import { Dialog } from 'radix-ui';
import { lazy, Suspense } from 'react';
import { load } from '../page/loads.ts';
import { Fetching } from '../controls/Fetching.tsx';
import { Window } from '../controls/Window.tsx';
import { hasRecipe, type OpenRecording } from '../run/open-run.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

const Ways = lazy(load(() => import('./Ways.tsx')));

export function Share({ run }: { readonly run: OpenRecording }) {
  return (
    // The key closes the dialog when the run changes.
    <Dialog.Root key={run.fingerprint ?? run.title}>
      <Dialog.Trigger className={controls['primary'] ?? ''}>Share</Dialog.Trigger>
      <Window title={hasRecipe(run) ? 'Share this run' : 'Share this recording'}>
        <Suspense fallback={<Waits />}>
          <Ways run={run} />
        </Suspense>
      </Window>
    </Dialog.Root>
  );
}

/** Placeholder with the height of the content, so that the dialog does not jump. */
function Waits() {
  return (
    <div className={styles['waits']}>
      <Fetching />
    </div>
  );
}
