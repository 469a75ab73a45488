/** The playground's editor, with its toolbar, its list of errors and its status line. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { splitSource } from '../../../sim-core/spec/protocol-source.ts';
import { listSolutionRegions } from '../../../sim-core/teaching/students-copy.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { SaveButton, StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { player } from '../../session/player.ts';
import { stop } from '../../session/protocol/run-source.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { IS_WATCHING } from '../../session/watching.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { keepEditorOpen } from '../../panels/open-panels.ts';
import { drafts, isSaved } from './drafts.ts';
import { editor } from './editor-instance.ts';
import { EditorFrame } from './EditorFrame.tsx';
import { downloadText } from './files.ts';
import { GoLive } from './GoLive.tsx';
import { listRunErrors, toLineError } from './line-errors.ts';
import { listMarkerErrors, PreviewBar } from './PreviewBar.tsx';
import { Toolbar } from './Toolbar.tsx';
import { tutorial } from './tutorial-state.ts';
import { watchedFile } from './watch.ts';
import { workspace } from './workspace.ts';
import styles from './playground.module.css';
import layout from './tutorial.module.css';

/** @param run the run on the screen, which may be of an earlier text */
export function EditorPanel({ run }: { readonly run: OpenRun | null }) {
  const hasTutorial = useStore(tutorial, ({ isOpen }) => isOpen && !IS_WATCHING);
  useEffect(() => void (run && keepEditorOpen()), [run]);
  return (
    <div className={layout['workbench']} data-tutorial={hasTutorial || undefined}>
      <div>
        {hasTutorial && (
          <section id="tutorial" className={layout['tutorial']} aria-label="Tutorial" tabIndex={-1}>
            <Section name="The tutorial">
              <Tutorial />
            </Section>
          </section>
        )}
        <Editor run={run} />
      </div>
    </div>
  );
}

const Tutorial = lazyComponent(async () => (await import('./Tutorial.tsx')).Tutorial);

function Editor({ run }: { readonly run: OpenRun | null }) {
  const { text } = useStore(workspace);
  // A save that succeeds at a later attempt changes only the status.
  useStore(drafts.status);
  const isStored = useStore(drafts, () => isSaved(text));
  const { source, status, error } = useStore(protocolStore);
  const selected = useStore(player, (state) => state.selected);
  const code = run?.spec.code;
  const ran = useMemo(() => (code === undefined ? null : unpackCode(code)), [code]);
  const freshRun = ran?.ok && ran.value === text ? run : null;
  const loadError = status === 'failed' ? error : null;
  const errors = useMemo(() => {
    if (loadError) return [toLineError(loadError)];
    return [...listRunErrors(run?.verdicts ?? []), ...listMarkerErrors(run)];
  }, [loadError, run]);
  const isAssignment = run?.lesson.assignment && status !== 'unconfirmed' && hasSolution(text);
  const editable = isStored ? 'Saved in this browser.' : 'Edits run as you type.';
  return (
    <EditorFrame
      editor={editor}
      source={text}
      errors={errors}
      areErrorsFresh={loadError ? source === text : freshRun !== null}
      isRunOutdated={run !== null && loadError !== null}
      selected={selected}
      line={(selected !== null && freshRun?.lines?.[selected]) || 0}
      status={status === 'unconfirmed' || IS_WATCHING ? 'Read-only.' : editable}
      below={
        <>
          {freshRun && needsSearch(freshRun) && (
            <Section name="The search">
              <CodeSearch run={freshRun} />
            </Section>
          )}
          {isAssignment && <GraderTest source={text} onLine={(line) => editor.focusLine(line)} />}
        </>
      }
      action={
        status === 'loading' && (
          <Button look="link" onClick={stop}>
            Stop the run
          </Button>
        )
      }
    >
      {IS_WATCHING ? <WatchBar /> : <Toolbar />}
      <PreviewBar run={run} isFresh={freshRun !== null} />
      <StorageNotice stored={drafts} subject="Your drafts">
        <SaveButton onClick={downloadText}>Download this protocol</SaveButton>
      </StorageNotice>
    </EditorFrame>
  );
}

/** True if the run follows a counterexample's steps, and they no longer fit or no longer fail. */
function needsSearch({ spec, notApplied, verdicts }: OpenRun): boolean {
  const isShown = verdicts.some(({ tone, lasso }) => lasso || tone === 'violated');
  return findSteps(spec) !== null && (notApplied.length > 0 || !isShown);
}

const CodeSearch = lazyComponent(
  async () => (await import('./search/CodeSearch.tsx')).CodeSearch,
  null,
);

/** A faulty marker counts too, so that the test can report it. */
function hasSolution(source: string): boolean {
  const regions = listSolutionRegions(splitSource(source).main);
  return !regions.ok || regions.value.length > 0;
}

const GraderTest = lazyComponent(
  async () => (await import('./grader-test/GraderTest.tsx')).GraderTest,
  null,
);

function WatchBar() {
  const { name, isLost } = useStore(watchedFile);
  return (
    <p className={styles['watch']} role="status" data-lost={isLost || undefined}>
      {name !== null && <SafeText text={`Following ${name}. `} />}
      {isLost && 'The connection is lost. Is “lightcone open” still running?'}
      {!isLost && (name === null ? 'Waiting for the file…' : 'Each save runs here.')} <GoLive />
    </p>
  );
}
