/**
 * Operations in a story. The name of an operation, such as "A’s second get of car", counts calls in
 * one run, so the same name can be looked up in another run.
 */
import { getFields, isObject } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatShortData, shorten } from '../../base/packed.ts';
import { formatOrdinal } from '../../lesson/describe-pattern.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { formatValue, getActor } from '../describe-steps.ts';
import type { Wording } from './beat.ts';

export interface NamedOperation {
  readonly actor: string;
  /** `get of car` */
  readonly call: string;
  /** The position among the actor's calls of this kind, from 1. */
  readonly nth: number;
  /** True if the actor makes several such calls. */
  isRepeated: boolean;
}

const MAX_ERROR_LENGTH = 80;

const cache = new WeakMap<Trace, ReadonlyMap<number, NamedOperation>>();

/** Returns the run's operations by their `begin` and by their `end`. */
export function nameOperations(trace: Trace): ReadonlyMap<number, NamedOperation> {
  const cached = cache.get(trace);
  if (cached) return cached;
  const byEvent = new Map<number, NamedOperation>();
  const [byNumber, latest] = [new Map<string, NamedOperation>(), new Map<string, NamedOperation>()];
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (kind !== 'begin' && kind !== 'end') continue;
    const event = trace.event(index);
    const number = `${event.node} ${event.n}`;
    if (kind === 'begin') {
      const [actor, call] = [getActor(event), nameCall(event)];
      const before = latest.get(`${actor} ${call}`);
      if (before) before.isRepeated = true;
      const named = { actor, call, nth: (before?.nth ?? 0) + 1, isRepeated: before !== undefined };
      latest.set(`${actor} ${call}`, named);
      byNumber.set(number, named);
    }
    const operation = byNumber.get(number);
    if (operation) byEvent.set(index, operation);
  }
  cache.set(trace, byEvent);
  return byEvent;
}

/** "A’s second get of car" */
export function formatOperation(operation: NamedOperation): string {
  return `${operation.actor}’s ${formatCall(operation)}`;
}

export function describeCall(trace: Trace, begin: number): Wording | null {
  const operation = nameOperations(trace).get(begin);
  if (!operation) return null;
  const sentence = `${operation.actor} starts its ${formatCall(operation)}`;
  return { sentence, label: `Starts ${operation.call}` };
}

export function describeResult(trace: Trace, end: number): Wording | null {
  const operation = nameOperations(trace).get(end);
  if (!operation) return null;
  const event = trace.event(end);
  const outcome = describeOutcome(event);
  const brief = isLeftOpen(event) ? 'is still open' : outcome.replace(/^returns \(.*/, 'completes');
  const label = `${event.type} ${brief.replace('ends with an unknown outcome', 'is unresolved')}`;
  return { sentence: `${formatOperation(operation)} ${outcome}`, label };
}

/** "returns sedan", "fails (timeout)" */
export function describeOutcome(end: DisplayEvent): string {
  if (isLeftOpen(end)) return 'is still open when the run ends';
  const { value = null, error = null } = getFields(end.said?.data ?? end.data);
  const reason = error === null ? '' : ` (${formatError(error)})`;
  if (end.why === 'fail') return `fails${reason}`;
  if (end.why !== 'ok') {
    return error === 'crashed' ? 'is cut off by a crash' : `ends with an unknown outcome${reason}`;
  }
  if (value === null) return 'succeeds';
  return `returns ${end.said?.isLiteral ? formatShortData(value) : formatResult(value)}`;
}

/** "second" */
export function formatPosition(nth: number): string {
  return ['first', 'second', 'third', 'fourth', 'fifth'][nth - 1] ?? formatOrdinal(nth);
}

function formatCall({ call, nth, isRepeated }: NamedOperation): string {
  return isRepeated ? `${formatPosition(nth)} ${call}` : call;
}

function formatError(error: Json): string {
  return typeof error === 'string' ? shorten(error, MAX_ERROR_LENGTH) : formatValue(error);
}

function formatResult(value: Json): string {
  const words = formatValue(value);
  if (words === '') return 'an empty result';
  if ([value].flat().some(isObject)) return `(${words})`;
  return words.includes(' ') ? `“${words}”` : words;
}

/** Names the key if the caller gave it as an argument, and otherwise a single `value`. */
function nameCall({ type, data, said }: DisplayEvent): string {
  const { key = '', args = null } = getFields(data);
  const fields = getFields(args);
  const isArgument = said?.isLiteral || Object.values(fields).includes(key);
  const object = formatValue(isArgument && key !== '' ? key : (fields['key'] ?? fields['value']));
  return object === '' ? type : `${type} of ${object}`;
}
