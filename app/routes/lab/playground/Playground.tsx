/** The playground while it has no run: before the first one, or while a link waits for a click. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { PlayIcon } from '../../../ui/controls/icons.tsx';
import { panels } from '../../../panels/open-panels.ts';
import { reportRunFailure } from '../../../session/current.ts';
import { protocolStore, startVisit, type ProtocolState } from '../../../session/protocol-store.ts';
import { IS_WATCHING } from '../../../session/watching.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { load } from '../../../ui/page/loads.ts';
import { EditorPanel } from '../../playground/EditorPanel.tsx';
import { PlaygroundLayout } from './PlaygroundLayout.tsx';
import { changeTutorial } from '../../playground/tutorial-state.ts';
import { runWatchedFile } from '../../playground/watch.ts';
import { openLatest, runText } from '../../playground/workspace.ts';
import styles from '../../playground/playground.module.css';

/** @param query may name an example of the manual */
export function Playground({ query }: { readonly query: string }) {
  const status = useStore(protocolStore, (state) => state.status);
  // The editor stays on the screen when the run arrives, even if it was collapsed earlier.
  useEffect(() => panels.update((all) => ({ ...all, editor: { ...all.editor, open: null } })), []);
  useEffect(() => {
    if (status !== 'none') return;
    const fields = new URLSearchParams(query);
    // A reload of the tutorial has its code in the address, so this visit is about another text.
    if (!fields.has('tutorial')) changeTutorial({ isOpen: false });
    if (fields.has('tutorial') || fields.has('example')) openExample(fields);
    else (IS_WATCHING ? runWatchedFile : openLatest)();
  }, [status, query]);
  return (
    <PlaygroundLayout
      parent={<a href="#/">Lessons</a>}
      title="Playground"
      editor={<EditorPanel run={null} />}
    >
      <section className={styles['message']} aria-label="Run">
        <Message status={status} />
      </section>
    </PlaygroundLayout>
  );
}

function openExample(fields: URLSearchParams): void {
  // The editor of `lightcone open` shows only its own file.
  if (IS_WATCHING) return location.replace(location.pathname + location.hash);
  const visit = startVisit();
  const open = async () =>
    (await import('../../playground/manual-examples.ts')).openFromManual(fields, visit);
  load(open)().catch(reportRunFailure);
}

function Message({ status }: Pick<ProtocolState, 'status'>) {
  if (status === 'failed') {
    return (
      <>
        <h2>There is no run yet</h2>
        <p>The error is listed below the code. The diagram appears here when the protocol runs.</p>
      </>
    );
  }
  if (status !== 'unconfirmed') return <p>{status === 'loading' && 'Running…'}</p>;
  return (
    <>
      <h2>This link contains code</h2>
      <p>
        The link’s author wrote this protocol, and none of it has run yet. It will run in a sandbox,
        without access to the network or to your drafts and answers.
      </p>
      <p>
        The code can still slow down this tab, and it decides what the run and its verdicts say.
      </p>
      <Button look="primary" onClick={runText}>
        <PlayIcon /> Run this code
      </Button>
    </>
  );
}
