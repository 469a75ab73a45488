/** Additions to a verdict's witness: the errors, messages and operations that explain it. */
import { count, formatList } from '../../sim-core/base/text/format.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { formatJson } from '../../sim-core/checkers/workloads/results.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import type { Draft, DraftEvent } from '../../sim-core/formats/imports/draft.ts';
import { carries } from '../../sim-core/formats/imports/maelstrom/losses.ts';
import { ERROR_TITLES } from '../run/judge.ts';
import { isClient, type NodeError } from '../run/run-state.ts';

const MAX_MESSAGES = 6;
const FLOOD_MESSAGES = 12;
const MAX_OPERATIONS = 6;
const NODE_FAULTS = new Map([
  ['crash', 'killed'],
  ['pause', 'paused'],
  ['clock', 'changed the clock of'],
]);

/** The witness is the input that led to the error. For a flood, it is the first messages. */
export function showError(draft: Draft, error: NodeError, lastInput: number, now: number): Draft {
  const { type, node } = error;
  const { events } = draft;
  if (type === 'flood') {
    const sends = findEvents(events, ({ kind }) => kind === 'send').slice(0, FLOOD_MESSAGES);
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

/** In a shrunk run, the failure needs the faults, so their losses explain it. */
export function addAllLosses(draft: Draft): Draft {
  const { events } = draft;
  const losses = findEvents(events, ({ kind }) => kind === 'lose');
  if (losses.length === 0) return draft;
  const later = losses.filter((loss) => loss > (draft.verdicts[0]?.witness[0] ?? 0));
  const shown = (later.length > 0 ? later : losses)
    .slice(0, MAX_MESSAGES)
    .flatMap((loss) => [events[loss]?.cause ?? loss, loss]);
  return editVerdict(draft, ({ sentence, witness }) => ({
    sentence: `${sentence} The network lost ${count(losses.length, 'message')}.`,
    witness: [...witness, ...shown],
  }));
}

/** Names the faults of single nodes in a shrunk run, and adds them to the witness. */
export function addNodeFaults(draft: Draft): Draft {
  const { events, verdicts } = draft;
  const last = Math.max(...(verdicts[0]?.witness ?? []));
  const faults = findEvents(events, ({ kind }) => NODE_FAULTS.has(kind)).filter((at) => at < last);
  const phrases = new Set<string>();
  for (const { kind, node } of faults.flatMap((index) => events[index] ?? []))
    phrases.add(`${NODE_FAULTS.get(kind)} ${node}`);
  if (phrases.size === 0) return draft;
  return editVerdict(draft, ({ sentence, witness }) => ({
    sentence: `${sentence} The test ${formatList([...phrases])}.`,
    witness: [...witness, ...faults],
  }));
}

/**
 * For a value that the network did not lose: the first messages between nodes that contain it, or
 * else the first after it was added. They show how the value should have spread.
 */
export function addCarriers(draft: Draft, lost: Json): Draft {
  const { events, verdicts } = draft;
  const nodes = new Set(events.flatMap(({ node }) => (node && !isClient(node) ? node : [])));
  if (nodes.size < 2) return draft;
  const [start = 0] = verdicts[0]?.witness ?? [];
  const between = findEvents(events, ({ kind, node = '', peer = '' }) => {
    return kind === 'send' && !isClient(node) && !isClient(peer);
  }).filter((index) => index > start);
  const carriers = between.filter((index) => carries(events[index]?.data ?? null, lost));
  const holder = events[start + 1]?.peer;
  const nearby = between.filter((index) =>
    [events[index]?.node, events[index]?.peer].includes(holder),
  );
  const shown = (carriers.length > 0 ? carriers : nearby).slice(0, MAX_MESSAGES);
  const none = ` The figure has no message between nodes with ${formatJson(lost)}.`;
  return editVerdict(draft, ({ sentence, witness }) => ({
    sentence: carriers.length > 0 ? sentence : sentence + none,
    witness: [...witness, ...shown],
  }));
}

/** The failure of a shrunk run needs every request, even one that the checker does not name. */
export function addOperations(draft: Draft, operations: readonly (readonly number[])[]): Draft {
  if (operations.length > MAX_OPERATIONS) return draft;
  const events = operations.flat().filter((event) => event >= 0);
  return editVerdict(draft, ({ witness, cycle, evidence }) =>
    cycle || evidence
      ? {}
      : { witness: [...new Set([...witness, ...events])].sort((a, b) => a - b) },
  );
}

function editVerdict(
  draft: Draft,
  edit: (verdict: RecordedVerdict) => Partial<RecordedVerdict>,
): Draft {
  const [first, ...others] = draft.verdicts;
  return first ? { ...draft, verdicts: [{ ...first, ...edit(first) }, ...others] } : draft;
}

function findEvents(events: readonly DraftEvent[], matches: (event: DraftEvent) => boolean) {
  return events.flatMap((event, index) => (matches(event) ? index : []));
}
