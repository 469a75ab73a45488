/** Mermaid and Jepsen tabs of the Share dialog. They load when one of them is chosen. */
import { useMemo, useState } from 'react';
import { toChoices, writeEdn } from '../../../sim-core/formats/exports/edn/write.ts';
import type { Exported } from '../../../sim-core/formats/exports/exported.ts';
import type { DiagramView } from '../../../sim-core/formats/exports/mermaid/select.ts';
import {
  findFailure,
  hasWitness,
  writeMermaid,
} from '../../../sim-core/formats/exports/mermaid/write.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { player } from '../../session/player.ts';
import { imports } from '../../session/recording/import-state.ts';
import { Choice } from './Choice.tsx';
import { getRecording } from './recording-text.ts';
import { TextExport } from './TextExport.tsx';
import styles from './share.module.css';

interface ExportTabProps {
  readonly run: OpenRecording;
  readonly format: 'mermaid' | 'edn';
}

export default function ExportTab({ run, format }: ExportTabProps) {
  return format === 'mermaid' ? <MermaidTab run={run} /> : <JepsenTab run={run} />;
}

const SCOPE_LABELS = { witness: 'The witness', view: 'This view' } as const;

/** The witness is that of the open verdict, or else that of the first failure. */
function MermaidTab({ run }: { readonly run: OpenRecording }) {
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
  const visible = lanes?.lanes.filter(({ hidden }) => !hidden).map(({ lane }) => lane);
  return { ...view, ...(excerpt && { has: excerpt.has }), ...(visible && { lanes: visible }) };
}

function JepsenTab({ run }: { readonly run: OpenRecording }) {
  const exported = useMemo(() => {
    const { origin } = imports.getState();
    const declared = hasSpec(run) ? run.historyModel : null;
    return writeEdn(getRecording(run), origin?.run === run ? origin.choices : toChoices(declared));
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
