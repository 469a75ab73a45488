/** Export tab of the Share dialog: files, other formats and a test. Loaded on first use. */
import { useMemo, useState } from 'react';
import { err } from '../../../sim-core/base/result.ts';
import { toPageWording } from '../../../sim-core/checkers/claims/remedies.ts';
import { toChoices, writeEdn } from '../../../sim-core/formats/exports/edn/write.ts';
import type { Exported } from '../../../sim-core/formats/exports/exported.ts';
import type { DiagramView } from '../../../sim-core/formats/exports/mermaid/select.ts';
import {
  findFailure,
  hasWitness,
  writeMermaid,
} from '../../../sim-core/formats/exports/mermaid/write.ts';
import { isObservationIn } from '../../../sim-core/lesson/observation.ts';
import type { SavedRun } from '../../../sim-core/run/live/saved-test.ts';
import { getContent } from '../../../sim-core/trace/annotations.ts';
import { transcript } from '../../../sim-core/trace/words/transcript.ts';
import { hasSpec, type OpenRecording, type OpenRun } from '../../model/run/open-run.ts';
import { arrangeForExport } from '../../model/run/arrangement.ts';
import { player } from '../../session/player.ts';
import { imports } from '../../session/recording/import-state.ts';
import { Choice } from './Choice.tsx';
import { getRecording } from './recording-text.ts';
import { RecordingFile } from './RecordingFile.tsx';
import { RunFile } from './RunFile.tsx';
import { SaveLiveTest } from './SaveLiveTest.tsx';
import { TextExport } from './TextExport.tsx';
import styles from './share.module.css';

const FORMAT_LABELS = {
  file: 'File',
  transcript: 'Transcript',
  mermaid: 'Mermaid',
  edn: 'Jepsen',
  test: 'Save as a test',
} as const;

export default function ExportTab({ run }: { readonly run: OpenRecording }) {
  const [format, setFormat] = useState<keyof typeof FORMAT_LABELS>('file');
  const hasHistory = run.spans.operations.length > 0 && getContent(run.trace.data) !== 'spans';
  const { edn, test, ...always } = FORMAT_LABELS;
  const offered = { ...always, ...(hasHistory && { edn }), ...(hasSpec(run) && { test }) };
  // The choice returns only the formats that it offers.
  const formats = offered as typeof FORMAT_LABELS;
  return (
    <>
      <Choice name="Format" words={formats} value={format} onChange={setFormat} />
      {format === 'file' && hasSpec(run) && <RunFile run={run} />}
      {format === 'file' && <RecordingFile run={run} />}
      {format === 'transcript' && <Transcript run={run} />}
      {format === 'mermaid' && <Mermaid run={run} />}
      {format === 'edn' && <Jepsen run={run} />}
      {format === 'test' && hasSpec(run) && (
        <SaveLiveTest {...run} verdicts={markObservations(run)} />
      )}
    </>
  );
}

function Transcript({ run }: { readonly run: OpenRecording }) {
  const text = transcript(run.trace);
  const hint = 'The run as text, one event per line.';
  return <TextExport run={run} name="Transcript" text={text} hint={hint} extension="txt" />;
}

const SCOPE_LABELS = { witness: 'The witness', view: 'This view' } as const;

/** The witness is that of the open verdict, or else that of the first failure. */
function Mermaid({ run }: { readonly run: OpenRecording }) {
  const [scope, setScope] = useState<keyof typeof SCOPE_LABELS>('witness');
  const { exported, hasChoice } = useMemo(() => {
    const recording = getRecording(run);
    const open = recording.verdicts.find(({ claim }) => claim === player.getState().claim);
    const verdict = open && hasWitness(open) ? open : findFailure(recording);
    const shown = verdict && scope === 'witness' ? { verdict } : { view: readView() };
    return { exported: writeMermaid(recording, shown), hasChoice: verdict !== undefined };
  }, [run, scope]);
  const hint = 'A sequence diagram for a code block in an issue or a document.';
  return (
    <>
      {hasChoice && <Choice name="Shows" words={SCOPE_LABELS} value={scope} onChange={setScope} />}
      <TextExport
        key={scope}
        run={run}
        name="Diagram"
        text={exported.text}
        hint={hint}
        extension="mmd"
      />
      <Notes {...exported} />
    </>
  );
}

function readView(): DiagramView {
  const { view, lanes, excerpt } = player.getState();
  const visible = arrangeForExport(lanes)
    ?.lanes.filter(({ hidden }) => !hidden)
    .map(({ lane }) => lane);
  return { ...view, ...(excerpt && { has: excerpt.has }), ...(visible && { lanes: visible }) };
}

function Jepsen({ run }: { readonly run: OpenRecording }) {
  const exported = useMemo(() => {
    const { origin } = imports.getState();
    const declared = hasSpec(run) ? run.historyModel : null;
    if (origin?.run !== run) return writeEdn(getRecording(run), toChoices(declared));
    const written = writeEdn(getRecording(run), origin.choices, origin.original);
    return written.ok || !origin.choices.model ? written : err(toPageWording(written.error));
  }, [run]);
  if (!exported.ok) return <p role="alert">{exported.error}</p>;
  const hint = 'The operations and faults as Jepsen’s EDN, for Knossos or another checker.';
  return (
    <>
      <TextExport run={run} name="History" text={exported.value.text} hint={hint} extension="edn" />
      <Notes {...exported.value} />
    </>
  );
}

function Notes({ notes }: Pick<Exported, 'notes'>) {
  return notes.length > 0 && <p className={styles['hint']}>{notes.join(' ')}</p>;
}

function markObservations({ verdicts, lesson, variant }: OpenRun): SavedRun['verdicts'] {
  return verdicts.map((one) => {
    return { ...one, isObservation: isObservationIn(lesson, variant, one.claim, one.code) };
  });
}
