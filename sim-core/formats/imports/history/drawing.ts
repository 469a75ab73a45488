/** The lanes and events that draw a history. */
import type { Fields } from '../../../base/text/fields.ts';
import { STEP } from '../../../trace/annotations.ts';
import type { DraftEvent, DraftNode } from '../draft.ts';
import { getDetails, type Entry } from '../entries.ts';
import type { Operation } from './history.ts';
import { compareNumbered, labelOperation } from './labels.ts';
import { NEMESIS, readFaults } from './nemesis.ts';
import { hasResult, isPair, type Call } from './operations.ts';

export interface Drawing {
  readonly nodes: readonly DraftNode[];
  /** In the order of the file, which is also the order of time. */
  readonly events: readonly DraftEvent[];
}

/** Gives each operation the indices and times of its events. `draw` builds those events. */
export function layOutEvents(
  entries: readonly Entry[],
  calls: readonly Call[],
  operations: readonly Operation[],
  lanes: ReadonlyMap<string, string>,
) {
  const owners = new Int32Array(entries.length).fill(-1);
  const { isLogical, times, notices } = chooseTimes(entries);
  calls.forEach(({ start, end }, index) => {
    // Without faults, each entry is one event.
    const operation = operations[index]!;
    operation.begun = start;
    operation.ended = end;
    owners[start] = index;
    if (end >= 0) owners[end] = index;
    if (isLogical) return;
    operation.begunAt = times[start]!;
    operation.endedAt = end < 0 ? null : times[end]!;
  });
  const unpaired = owners.includes(-1) ? entries.filter((_, at) => owners[at] === -1) : [];
  const { faults, servers } = readFaults(unpaired);
  const countEvents = (entry: Entry, position: number): number =>
    owners[position] === -1 ? (faults.get(entry)?.length ?? 0) : 1;
  const sources = unpaired.length > 0 ? renumberEvents(entries, operations, countEvents) : entries;
  const toEvents = (entry: Entry, position: number): DraftEvent | DraftEvent[] => {
    const at = isLogical ? position * STEP : times[position]!;
    const operation = operations[owners[position]!];
    if (operation) return (entry.type === 'invoke' ? toBegin : toEnd)(operation, entry, at);
    const { line, name: f, value, error } = entry;
    const details = { f, value, ...getDetails(entry), ...(error === null ? {} : { error }) };
    return (faults.get(entry) ?? []).map((fault) => ({ at, line, details, ...fault }));
  };
  let drawing: Drawing | undefined;
  const draw = (): Drawing => (drawing ??= addLanes(entries.flatMap(toEvents), servers, lanes));
  return {
    isLogical,
    notices,
    unpaired,
    draw,
    lineOf: (event: number) => sources[event]?.line ?? 0,
  };
}

/** Turns the operations' positions into indices of events. Returns the entry of each event. */
function renumberEvents(
  entries: readonly Entry[],
  operations: readonly Operation[],
  countEvents: (entry: Entry, position: number) => number,
): Entry[] {
  const sources: Entry[] = [];
  const firsts = entries.map((entry, position) => {
    const first = sources.length;
    for (let left = countEvents(entry, position); left > 0; left--) sources.push(entry);
    return first;
  });
  for (const operation of operations) {
    operation.begun = firsts[operation.begun]!;
    if (operation.ended >= 0) operation.ended = firsts[operation.ended]!;
  }
  return sources;
}

function addLanes(
  events: readonly DraftEvent[],
  servers: Iterable<string>,
  lanes: ReadonlyMap<string, string>,
): Drawing {
  const hasNotes = events.some(({ kind }) => kind === 'note');
  const groups = new Map([
    ...(hasNotes ? [[NEMESIS, NEMESIS] as const] : []),
    ...[...servers].sort(compareNumbered).map((name) => [name, 'servers'] as const),
    ...[...lanes.values()].map((name) => [name, 'clients'] as const),
  ]);
  return { nodes: [...groups].map(([name, group]) => ({ name, group })), events };
}

function toBegin(operation: Operation, entry: Entry, at: number): DraftEvent {
  const { lane: node, name: type, key, input } = operation;
  const label = labelOperation(operation, hasResult(operation));
  let args: Fields = input === null ? {} : { value: input };
  if (type === 'cas' && isPair(input)) args = { from: input[0], to: input[1] };
  const details = getDetails(entry);
  return { at, kind: 'begin', node, type, key, args, label, line: entry.line, details };
}

function toEnd(operation: Operation, entry: Entry, at: number): DraftEvent {
  const { lane: node, begun: cause, outcome, error } = operation;
  const result = hasResult(operation) ? { value: operation.value } : {};
  const isWhole = entry.error === null || entry.error === error;
  const details = isWhole ? getDetails(entry) : { ...getDetails(entry), error: entry.error };
  return { at, kind: 'end', node, cause, outcome, ...result, error, line: entry.line, details };
}

/** A step back in time below this many microseconds is normal among threads, and not reported. */
const MAX_JITTER = 1000;

/** The order of the file decides, so an entry is never drawn before its predecessor. */
function chooseTimes(entries: readonly Entry[]) {
  const first = entries.find(({ at }) => at !== null)?.at ?? null;
  const untimed = entries.find(({ at, isNemesis }) => at === null && !isNemesis);
  let latest = first ?? 0;
  const times =
    first === null ? [] : entries.map(({ at }) => (latest = Math.max(latest, at ?? latest)));
  if (first === null || untimed || latest - first < entries.length - 1) {
    const reason = untimed
      ? `The entry on line ${untimed.line} has no time`
      : 'The times are too close together to draw';
    const notices = first === null ? [] : [`${reason}, so the axis counts entries.`];
    return { isLogical: true, times: [], notices };
  }
  const early = entries.find(({ at }, i) => at !== null && (times[i] ?? 0) - at > MAX_JITTER);
  const notice =
    `Time runs backwards, first on line ${early?.line}. ` +
    'Such an entry is drawn at the time of the entry before it.';
  return { isLogical: false, times, notices: early ? [notice] : [] };
}
