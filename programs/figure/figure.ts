/** The figure of a run: a recording with its verdict, its lost messages and its standard error. */
import { count } from '../../sim-core/base/format.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import { writeRecording } from '../../sim-core/formats/exchange/recording/write.ts';
import { buildRecording } from '../../sim-core/formats/imports/build-recording.ts';
import type { Draft, DraftEvent, DraftNode } from '../../sim-core/formats/imports/draft.ts';
import { nameWitnesses } from '../../sim-core/formats/imports/history/convert.ts';
import { compareNumbered } from '../../sim-core/formats/imports/history/labels.ts';
import { addLostMessages } from '../../sim-core/formats/imports/maelstrom/losses.ts';
import { renumberVerdict } from '../../sim-core/formats/imports/renumber.ts';
import type { FinishedRun } from '../run/execute.ts';
import type { Journal } from '../run/journal.ts';
import { ERROR_TITLES } from '../run/judge.ts';
import { isClient, type NodeError } from '../run/run-state.ts';
import { listEvents } from './events.ts';
import { keepNearWitness, omitFinalPhase, omitRepeats } from './trim.ts';

export interface Caption {
  readonly title: string;
  readonly summary: string;
  /** In a shrunk run, every fault is needed for the failure. */
  readonly isShrunk: boolean;
}

const MAX_SHOWN_LOSSES = 6;
const FLOOD_MESSAGES = 12;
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
  const final = run.history.operations.find(({ planned }) => planned === null);
  if (caption.isShrunk && final) draft = omitFinalPhase(draft, positions[final.begun] ?? 0);
  const plain = draft;
  // A value is only found to be lost in the final phase, so the findings' indices still hold.
  draft = addLostMessages(draft, findings);
  if (caption.isShrunk && draft.verdicts[0] === plain.verdicts[0]) draft = addAllLosses(draft);
  if (caption.isShrunk) draft = omitRepeats(draft);
  // The page opens a run without a violation at its start.
  draft = keepNearWitness(draft, error?.type === 'endless-loop' ? LOOP_EVENTS : undefined);
  const nodes = listLanes(run.servers, draft.events);
  const recording = buildRecording({ ...draft, nodes }, caption.title, 0);
  if (!recording.ok) return recording;
  const text = writeRecording(recording.value);
  return text.ok ? ok(`${text.value}\n`) : text;
}

/** The witness is the input that led to the error. For a flood, it is the first messages. */
function showError(draft: Draft, error: NodeError, lastInput: number, now: number): Draft {
  const { type, node } = error;
  const { events } = draft;
  if (type === 'flood') {
    const sends = listIndices(events, ({ kind }) => kind === 'send').slice(0, FLOOD_MESSAGES);
    return editVerdict(draft, () => ({ witness: sends }));
  }
  const last = events.at(-1);
  if (type === 'invalid-reply' && last?.cause !== undefined) {
    const reply = events.findLastIndex(({ kind }) => kind === 'deliver');
    const witness = [last.cause, events[reply]?.cause ?? reply, reply, events.length - 1];
    return editVerdict(draft, () => ({ witness, culprit: last.cause ?? reply }));
  }
  const isOwn = (event: DraftEvent) => event.node === node && event.kind === 'deliver';
  const cause = events[lastInput]?.node === node ? lastInput : events.findLastIndex(isOwn);
  const crash = last?.kind === 'crash' && last.node === node;
  const note: DraftEvent = { at: now, kind: 'note', node, cause, data: ERROR_TITLES[type] };
  const start: DraftEvent[] = events.length === 0 ? [{ at: 0, kind: 'start', node }] : [];
  const all = crash ? events : [...events, ...start, note];
  const witness = [events[cause]?.cause ?? -1, cause, all.length - 1].filter((index) => index >= 0);
  return editVerdict({ ...draft, events: all }, () => ({ witness, culprit: all.length - 1 }));
}

function addAllLosses(draft: Draft): Draft {
  const { events } = draft;
  const losses = listIndices(events, ({ kind }) => kind === 'lose');
  if (losses.length === 0) return draft;
  const later = losses.filter((loss) => loss > (draft.verdicts[0]?.witness[0] ?? 0));
  const shown = (later.length > 0 ? later : losses)
    .slice(0, MAX_SHOWN_LOSSES)
    .flatMap((loss) => [events[loss]?.cause ?? loss, loss]);
  return editVerdict(draft, ({ sentence, witness }) => ({
    sentence: `${sentence} The network lost ${count(losses.length, 'message')}.`,
    witness: [...witness, ...shown],
  }));
}

function editVerdict(
  draft: Draft,
  edit: (verdict: RecordedVerdict) => Partial<RecordedVerdict>,
): Draft {
  const [first, ...others] = draft.verdicts;
  return first ? { ...draft, verdicts: [{ ...first, ...edit(first) }, ...others] } : draft;
}

function listIndices(events: readonly DraftEvent[], matches: (event: DraftEvent) => boolean) {
  return events.flatMap((event, index) => (matches(event) ? index : []));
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
