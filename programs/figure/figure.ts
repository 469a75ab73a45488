/** The figure of a run: a recording with its verdict, its lost messages and its standard error. */
import { ok, type Result } from '../../sim-core/base/result.ts';
import { writeRecording } from '../../sim-core/formats/exchange/recording/write.ts';
import { buildRecording } from '../../sim-core/formats/imports/build-recording.ts';
import type { Draft, DraftEvent, DraftNode } from '../../sim-core/formats/imports/draft.ts';
import { nameWitnesses } from '../../sim-core/formats/imports/history/convert.ts';
import { compareNumbered } from '../../sim-core/formats/imports/history/labels.ts';
import { addLostMessages } from '../../sim-core/formats/imports/maelstrom/losses.ts';
import { renumberVerdict } from '../../sim-core/formats/imports/renumber.ts';
import type { FinishedRun } from '../run/execute.ts';
import type { Journal } from '../run/journal.ts';
import { isClient } from '../run/run-state.ts';
import type { Operation } from '../workloads/workload.ts';
import { listEvents } from './events.ts';
import { moveRepeatedLogs } from './logs.ts';
import { keepNearWitness, omitFinalPhase, omitRepeats } from './trim.ts';
import { addAllLosses, addCarriers, addNodeFaults, addOperations, showError } from './witness.ts';

export interface Caption {
  readonly title: string;
  readonly summary: string;
  /** In a shrunk run, every fault is needed for the failure. */
  readonly isShrunk: boolean;
}

const LOOP_EVENTS = 150;

/** Returns the text of the recording. */
export function drawFigure(
  finished: FinishedRun,
  journal: Journal,
  caption: Caption,
): Result<string> {
  const { run } = finished;
  const { error } = run.state;
  const lastInput = error ? journal.lastInput : -1;
  const positions = Int32Array.from(journal.operationEvents);
  const findings = finished.findings.map((finding) => ({
    ...finding,
    witness: finding.witness.map((one) => ({ ...one, begun: positions[one.begun] ?? -1 })),
    ...(finding.cycle && {
      cycle: finding.cycle.map((edge) => ({ ...edge, from: positions[edge.from] ?? -1 })),
    }),
  }));
  const events = listEvents(journal, run.history.operations, run.subject.runtime.time === 'real');
  let draft: Draft = {
    content: 'messages',
    isLogical: false,
    summary: caption.summary,
    notices: [],
    nodes: [],
    events: nameWitnesses(events, findings),
    verdicts: finished.verdicts.map((verdict) => renumberVerdict(verdict, positions)),
  };
  if (error) draft = showError(draft, error, lastInput, run.cluster.now);
  else if (caption.isShrunk) {
    const planned = run.history.operations.filter((one) => one.planned !== null);
    const toEvents = ({ begun, ended }: Operation) => [
      positions[begun] ?? -1,
      positions[ended] ?? -1,
    ];
    draft = addOperations(draft, planned.map(toEvents));
  }
  const final = run.history.operations.find(({ planned }) => planned === null);
  if (caption.isShrunk && final) draft = omitFinalPhase(draft, positions[final.begun] ?? 0);
  const plain = draft;
  // A value is only found to be lost in the final phase, so the findings' indices still hold.
  draft = addLostMessages(draft, findings);
  const isUnexplained = () => draft.verdicts[0] === plain.verdicts[0];
  if (caption.isShrunk && isUnexplained()) draft = addAllLosses(draft);
  if (caption.isShrunk && !error) draft = addNodeFaults(draft);
  const lost = findings[0]?.lost;
  if (lost !== undefined && isUnexplained()) draft = addCarriers(draft, lost);
  draft = moveRepeatedLogs(draft, error !== null);
  if (caption.isShrunk) draft = omitRepeats(draft);
  // The page opens a run without a violation at its start.
  draft = keepNearWitness(draft, error?.type === 'endless-loop' ? LOOP_EVENTS : undefined);
  const nodes = listLanes(run.servers, draft.events);
  const recording = buildRecording({ ...draft, nodes }, caption.title, 0);
  if (!recording.ok) return recording;
  const text = writeRecording(recording.value);
  return text.ok ? ok(`${text.value}\n`) : text;
}

/** Lists the clients and services that took part, and all servers between them. */
function listLanes(
  servers: readonly { name: string }[],
  events: readonly DraftEvent[],
): DraftNode[] {
  const used = new Set<string>();
  for (const { node = '', peer = '' } of events) used.add(node).add(peer);
  used.delete('');
  for (const { name } of servers) used.delete(name);
  const others = [...used].sort(compareNumbered);
  return [
    ...others.filter(isClient).map((name) => ({ name, group: 'clients' })),
    ...servers.map(({ name }) => ({ name, group: 'servers' })),
    ...others.filter((name) => !isClient(name)).map((name) => ({ name, group: 'services' })),
  ];
}
