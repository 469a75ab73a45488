/**
 * State changes. Returns a node's state after it has handled an input, and what changed. The node's
 * parts finish passing an input among themselves before anything else happens:
 *
 *     deliver  step   end   call   step   fact      one time, one lane
 *     ├──────────────────────────────────────┤      from the input until it is fully handled
 */
import { canonical, type Json } from '../../sim-core/base/json.ts';
import { isInTransit, type EventKind } from '../../sim-core/trace/event.ts';
import type { PartSnapshot } from '../../sim-core/trace/states.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { differenceOf, type DifferenceBranch } from './difference.ts';
import { fieldsOf } from '../words/words.ts';

export interface PartView {
  readonly name: string;
  readonly value: string;
  /** The previous state if it was different, and otherwise ''. */
  readonly was: string;
  /** The part's context, with the change to each field. */
  readonly fields: DifferenceBranch;
}

/** The events of a lane from an input to the last event that the input caused there. */
export interface Handling {
  readonly first: number;
  readonly last: number;
}

/** Returns the parts of the event's node after it has handled the input. Empty before it starts. */
export function partsAfter(trace: Trace, event: number): readonly PartView[] {
  const lane = trace.lane(event);
  const { first, last } = handlingOf(trace, event);
  const after = trace.stateAt(lane, last);
  const before = first > 0 ? trace.stateAt(lane, first - 1) : null;
  return (after?.parts ?? []).map((part) => {
    if (part.value === null) return onDisk(part);
    const old = before?.parts.find(({ name }) => name === part.name);
    // A crash erases the context, so the context after a restart does not count as a change.
    const known = old !== undefined && old.value !== null;
    const moved = known && canonical(old.value) !== canonical(part.value);
    return {
      name: part.name,
      value: chartWords(part.value),
      was: moved ? chartWords(old.value) : '',
      fields: differenceOf(part.name, known ? old.context : part.context, part.context),
    };
  });
}

/** Returns the durable state of a part whose process is down. */
function onDisk({ name, durable }: PartSnapshot): PartView {
  const kept = fieldsOf(durable);
  return { name, value: 'on its disk', was: '', fields: differenceOf(name, kept, kept) };
}

/**
 * Returns the range of events that handle the same input, or the event alone if there is no input.
 */
export function handlingOf(trace: Trace, event: number): Handling {
  const alone = { first: event, last: event };
  const lane = trace.lane(event);
  if (lane < 0 || isInTransit(trace.kind(event))) return alone;
  const isNear = (index: number) => trace.at(index) === trace.at(event);
  let first = event;
  while (first >= 0 && isNear(first) && !isHanded(trace, first, lane)) first--;
  if (first < 0 || !isNear(first)) return alone;
  let last = event;
  for (let index = event + 1; index < trace.length && isNear(index); index++) {
    if (trace.lane(index) !== lane || isInTransit(trace.kind(index))) continue;
    if (isHanded(trace, index, lane)) break;
    last = index;
  }
  return { first, last };
}

/** Returns the steps that the node's parts took while handling the event's input. */
export function stepsOf(trace: Trace, event: number): readonly number[] {
  const lane = trace.lane(event);
  const { first, last } = handlingOf(trace, event);
  const steps: number[] = [];
  for (let index = first; lane >= 0 && index <= last; index++) {
    if (trace.lane(index) === lane && trace.kind(index) === 'step') steps.push(index);
  }
  return steps;
}

/** Formats a state value: `waiting`, or `running · idle` for nested states. */
export function chartWords(value: Json): string {
  if (typeof value === 'string') return value;
  if (value === null || typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map(([name, inner]) => `${name} · ${chartWords(inner as Json)}`)
    .join(', ');
}

/** Event kinds that are inputs from outside the node's parts. */
const HANDED: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'crash', 'restart', 'deliver', 'timerFired', 'synced'] as const),
  ...(['linkDown', 'linkUp'] as const),
]);

function isHanded(trace: Trace, index: number, lane: number): boolean {
  if (trace.lane(index) !== lane) return false;
  return HANDED.has(trace.kind(index)) || isLate(trace, index);
}

/** True for a step whose input arrived earlier, and was queued or took time to process. */
function isLate(trace: Trace, index: number): boolean {
  const cause = trace.cause(index);
  return trace.kind(index) === 'step' && cause >= 0 && trace.at(cause) < trace.at(index);
}
