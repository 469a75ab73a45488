/** A parsed history: its operations, and the lanes and events that draw it. It has no model yet. */
import type { Fields } from '../../../base/fields.ts';
import type { Json } from '../../../base/json.ts';
import { ok, type Result } from '../../../base/result.ts';
import { isEqualJson } from '../../../checkers/models/model.ts';
import { STEP } from '../../../trace/annotations.ts';
import type { OperationOutcome } from '../../../trace/event.ts';
import type { DraftEvent, DraftNode } from '../draft.ts';
import type { Entries, Entry } from './entries.ts';
import { compareNumbered, labelOperation, nameError } from './labels.ts';
import { NEMESIS, readFaults } from './nemesis.ts';
import { assignLanes, hasKeysInValues, isPair, pairEntries, splitKey } from './operations.ts';
import type { Call } from './operations.ts';

export interface History {
  /** The start of the summary, such as "Jepsen history". */
  readonly title: string;
  readonly nodes: readonly DraftNode[];
  /** In the order of the file, which is also the order of time. */
  readonly events: readonly DraftEvent[];
  /** In order of invocation. */
  readonly operations: readonly Operation[];
  readonly isLogical: boolean;
  readonly notices: readonly string[];
}

export interface Operation {
  readonly lane: string;
  readonly process: string;
  readonly name: string;
  readonly key: string;
  /** The invocation's value without the key. It is null for a read. */
  readonly input: Json;
  /** An operation without a completion has the outcome `info`. */
  readonly outcome: OperationOutcome;
  /** The value of a successful completion, without the key. */
  readonly value: Json;
  readonly error: string;
  /** The invocation's position among the file's entries, from 0. */
  readonly position: number;
  /** Indices in `events`. `ended` is -1 without a completion. */
  begun: number;
  ended: number;
}

/** The operations whose invocation's value is only a placeholder for the result. */
const READS = new Set(['read', 'get', 'dequeue']);

/** @param format our own format has keys only in `key`, and no workers behind its processes */
export function buildHistory(
  { entries, notices }: Entries,
  format: 'jepsen' | 'lightcone',
): Result<History> {
  const paired = pairEntries(entries);
  if (!paired.ok) return paired;
  const calls = paired.value;
  const lanes = assignLanes(calls, format === 'jepsen');
  const isKeyInValue = format === 'jepsen' && hasKeysInValues(calls);
  const operations = calls.map((call) => toOperation(call, lanes, isKeyInValue));
  const owners = new Int32Array(entries.length).fill(-1);
  calls.forEach(({ start, end, completion }, index) => {
    owners[start] = index;
    if (completion) owners[end] = index;
  });
  const { faults, servers } = readFaults(entries.filter((_, position) => owners[position] === -1));
  const clock = chooseTimes(entries);
  const events: DraftEvent[] = [];
  entries.forEach((entry, position) => {
    const at = clock.times[position] ?? 0;
    const operation = operations[owners[position] ?? -1];
    if (!operation) {
      const { line, name: f, value, error } = entry;
      const details = { f, value, ...entry.details, ...(error === null ? {} : { error }) };
      for (const fault of faults.get(entry) ?? []) events.push({ at, line, details, ...fault });
    } else if (entry.type === 'invoke') {
      operation.begun = events.push(toBegin(operation, entry, at)) - 1;
    } else operation.ended = events.push(toEnd(operation, entry, at)) - 1;
  });
  const hasNotes = events.some(({ kind }) => kind === 'note');
  const groups = new Map([
    ...(hasNotes ? [[NEMESIS, NEMESIS] as const] : []),
    ...[...servers].sort(compareNumbered).map((name) => [name, 'servers'] as const),
    ...[...lanes.values()].map((name) => [name, 'clients'] as const),
  ]);
  return ok({
    title: format === 'jepsen' ? 'Jepsen history' : 'Lightcone history',
    nodes: [...groups].map(([name, group]) => ({ name, group })),
    events,
    operations,
    isLogical: clock.isLogical,
    notices: [...notices, ...clock.notices],
  });
}

function toOperation(call: Call, lanes: Map<string, string>, isKeyInValue: boolean): Operation {
  const { invocation, completion } = call;
  const { process, name } = invocation;
  const { key, input, output } = splitKey(call, isKeyInValue);
  const outcome =
    completion?.type === 'ok' || completion?.type === 'fail' ? completion.type : 'info';
  // Old versions put the error in place of the value, as in `:timed-out`.
  const isErrorValue = typeof output === 'string' && output !== input;
  const error = completion?.error ?? (isErrorValue ? output : null);
  return {
    lane: lanes.get(process) ?? process,
    process,
    name,
    key,
    input: READS.has(name) ? null : input,
    outcome,
    value: outcome === 'ok' ? output : null,
    error: outcome === 'ok' ? '' : nameError(error),
    position: call.start,
    begun: -1,
    ended: -1,
  };
}

/** False if the completion only repeats the invocation's value. */
export function hasResult({ name, outcome, input, value }: Operation): boolean {
  return outcome === 'ok' && (READS.has(name) || (value !== null && !isEqualJson(input, value)));
}

function toBegin(operation: Operation, { line, details }: Entry, at: number): DraftEvent {
  const { lane: node, name: type, key, input } = operation;
  const label = labelOperation(operation, hasResult(operation));
  let args: Fields = input === null ? {} : { value: input };
  if (type === 'cas' && isPair(input)) args = { from: input[0], to: input[1] };
  return { at, kind: 'begin', node, type, key, args, label, line, details };
}

function toEnd(operation: Operation, entry: Entry, at: number): DraftEvent {
  const { lane: node, begun: cause, outcome, error } = operation;
  const result = hasResult(operation) ? { value: operation.value } : {};
  const isWhole = entry.error === null || entry.error === error;
  const details = isWhole ? entry.details : { ...entry.details, error: entry.error };
  return { at, kind: 'end', node, cause, outcome, ...result, error, line: entry.line, details };
}

/** A step back in time below this many microseconds is normal among threads, and not reported. */
const MAX_JITTER = 1000;

/** The order of the file decides, so an entry is never drawn before its predecessor. */
function chooseTimes(entries: readonly Entry[]) {
  const first = entries.find(({ at }) => at !== null)?.at ?? null;
  const untimed = entries.find(({ at, isNemesis }) => at === null && !isNemesis);
  let latest = first ?? 0;
  const times = entries.map(({ at }) => (latest = Math.max(latest, at ?? latest)));
  if (first === null || untimed || latest - first < entries.length - 1) {
    const reason = untimed
      ? `The entry on line ${untimed.line} has no time`
      : 'The times are too close together to draw';
    const notices = first === null ? [] : [`${reason}, so the axis counts entries.`];
    return { isLogical: true, times: entries.map((_, position) => position * STEP), notices };
  }
  const early = entries.find(({ at }, i) => at !== null && (times[i] ?? 0) - at > MAX_JITTER);
  const notice =
    `Time runs backwards, first on line ${early?.line}. ` +
    'Such an entry is drawn at the time of the entry before it.';
  return { isLogical: false, times, notices: early ? [notice] : [] };
}
