/**
 * Operations in a story. The name of an operation, such as "A’s second get of car", counts calls in
 * one run, so the same name can be looked up in another run.
 */
import { getFields, getOwn } from '../../base/text/fields.ts';
import type { Micros } from '../../base/time.ts';
import { formatOrdinal } from '../../lesson/words/describe-pattern.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { type Wording } from './beat.ts';
import { formatWords } from '../../trace/words/values.ts';
import { getActor } from '../../trace/words/facts.ts';
import { describeOutcome } from '../../trace/words/outcomes.ts';

export interface NamedOperation {
  readonly actor: string;
  /** `get of car` */
  readonly call: string;
  /** " on A" if the actor is a thread of A that has no lane of its own, and otherwise ''. */
  readonly place: string;
  /** The arguments, as text. */
  readonly input: string;
  readonly begunAt: Micros;
  /** The position among the actor's calls of this kind, from 1. */
  readonly nth: number;
  /** True if the actor makes several such calls. */
  isRepeated: boolean;
}

const cache = new WeakMap<Trace, ReadonlyMap<number, NamedOperation>>();

/** Returns the run's operations by their `begin` and by their `end`. */
export function nameOperations(trace: Trace): ReadonlyMap<number, NamedOperation> {
  const cached = cache.get(trace);
  if (cached) return cached;
  const byEvent = new Map<number, NamedOperation>();
  const byNumber = new Map<string, NamedOperation>();
  const latest = new Map<string, NamedOperation>();
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (kind !== 'begin' && kind !== 'end') continue;
    const event = trace.event(index);
    const number = `${event.node} ${event.n}`;
    if (kind === 'begin') {
      const caller = findCaller(trace, event);
      const [actor, place] = caller ? [caller, ` on ${event.node}`] : [getActor(event), ''];
      const call = nameCall(trace, event);
      const before = latest.get(`${actor} ${call}${place}`);
      if (before) before.isRepeated = true;
      const nth = (before?.nth ?? 0) + 1;
      const input = JSON.stringify(getFields(event.data)['args'] ?? null);
      const named = { actor, call, place, input, begunAt: event.at, nth, isRepeated: nth > 1 };
      latest.set(`${actor} ${call}${place}`, named);
      byNumber.set(number, named);
    }
    const operation = byNumber.get(number);
    if (operation) byEvent.set(index, operation);
  }
  cache.set(trace, byEvent);
  return byEvent;
}

/** Follows the calls between a node's parts back to one of the guide's `callers`. */
export function findCaller(trace: Trace, begin: DisplayEvent): string | undefined {
  const callers = trace.data.guide?.steps?.callers;
  if (!callers) return undefined;
  for (let one = begin; one.node === begin.node && one.at === begin.at;) {
    if (callers.includes(one.part)) return one.part;
    if (one.cause < 0) break;
    one = trace.event(one.cause);
  }
  return undefined;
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
  const outcome = describeOutcome(trace, event);
  const brief = isLeftOpen(event)
    ? 'is still open'
    : describeOutcome(trace, event, 'is unresolved');
  const label = `${nameType(trace, event.type)} ${brief}`;
  return { sentence: `${formatOperation(operation)} ${outcome}`, label };
}

/** "second" */
export function formatPosition(nth: number): string {
  return ['first', 'second', 'third', 'fourth', 'fifth'][nth - 1] ?? formatOrdinal(nth);
}

export function formatCall({ call, place, nth, isRepeated }: NamedOperation): string {
  return `${isRepeated ? `${formatPosition(nth)} ` : ''}${call}${place}`;
}

/** Names the key if the caller gave it as an argument, and otherwise a single `value`. */
function nameCall(trace: Trace, { type, data, said }: DisplayEvent): string {
  const name = nameType(trace, type);
  const { key = '', args = null } = getFields(data);
  const fields = getFields(args);
  const isArgument = said?.isLiteral || Object.values(fields).includes(key);
  const object = formatWords(isArgument && key !== '' ? key : (fields['key'] ?? fields['value']));
  return object === '' ? name : `${name} of ${object}`;
}

function nameType(trace: Trace, type: string): string {
  return getOwn(trace.data.guide?.steps?.calls ?? {}, type) ?? type;
}
