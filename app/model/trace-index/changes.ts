/**
 * State changes. Returns a node's state after it has handled an input, and what changed. One input
 * may trigger steps in several of the node's parts, and all of them finish before anything else
 * happens:
 *
 *     deliver  step   end   call   step   fact      one time, one lane
 *     ├──────────────────────────────────────┤      from the input until it is fully handled
 */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { isInTransit, type EventKind } from '../../../sim-core/trace/event.ts';
import type { PartSnapshot } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { diffValues, type DifferenceBranch } from './difference.ts';
import { getFields } from '../text/format-data.ts';

export interface PartView {
  readonly name: string;
  readonly value: string;
  /** The previous state if it was different, and otherwise ''. */
  readonly was: string;
  /** The part's context, with the change to each field. */
  readonly fields: DifferenceBranch;
}

/** The events of one lane, from an input to the last event that the input caused on that lane. */
export interface InputRange {
  readonly first: number;
  readonly last: number;
}

/**
 * Returns the parts of the event's node after the input is handled. Empty if the node has not
 * started.
 */
export function partsAfter(trace: Trace, event: number): readonly PartView[] {
  const lane = trace.lane(event);
  const { first, last } = findInputRange(trace, event);
  const after = trace.stateAt(lane, last);
  const before = first > 0 ? trace.stateAt(lane, first - 1) : null;
  return (after?.parts ?? []).map((part) => {
    if (part.value === null) return durableView(part);
    const old = before?.parts.find(({ name }) => name === part.name);
    // A crash erases the context, so the context after a restart does not count as a change.
    const wasUp = old !== undefined && old.value !== null;
    const moved = wasUp && canonical(old.value) !== canonical(part.value);
    return {
      name: part.name,
      value: formatState(part.value),
      was: moved ? formatState(old.value) : '',
      fields: diffValues(part.name, wasUp ? old.context : part.context, part.context),
    };
  });
}

/** Returns the durable state of a part whose process is down. */
function durableView({ name, durable }: PartSnapshot): PartView {
  const fields = getFields(durable);
  return { name, value: 'on its disk', was: '', fields: diffValues(name, fields, fields) };
}

/**
 * Returns the range of events that handle the same input, or the event alone if there is no input.
 * @param event is -1 before the first event
 */
export function findInputRange(trace: Trace, event: number): InputRange {
  const alone = { first: event, last: event };
  const lane = event < 0 ? -1 : trace.lane(event);
  if (lane < 0 || isInTransit(trace.kind(event))) return alone;
  const isSameTime = (index: number) => trace.at(index) === trace.at(event);
  let first = event;
  while (first >= 0 && isSameTime(first) && !isInput(trace, first, lane)) first--;
  if (first < 0 || !isSameTime(first)) return alone;
  let last = event;
  for (let index = event + 1; index < trace.length && isSameTime(index); index++) {
    if (trace.lane(index) !== lane || isInTransit(trace.kind(index))) continue;
    if (isInput(trace, index, lane)) break;
    last = index;
  }
  return { first, last };
}

/** Returns the steps that the node's parts took while handling the event's input. */
export function findInputSteps(trace: Trace, event: number): readonly number[] {
  const lane = trace.lane(event);
  const { first, last } = findInputRange(trace, event);
  const steps: number[] = [];
  for (let index = first; lane >= 0 && index <= last; index++) {
    if (trace.lane(index) === lane && trace.kind(index) === 'step') steps.push(index);
  }
  return steps;
}

/** Formats a state value: `waiting`, or `running · idle` for nested states. */
export function formatState(value: Json): string {
  if (typeof value === 'string') return value;
  if (value === null || typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map(([name, inner]) => `${name} · ${formatState(inner as Json)}`)
    .join(', ');
}

/** Event kinds that are inputs from outside the node's parts. */
const INPUT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'crash', 'restart', 'deliver', 'timerFired', 'synced'] as const),
  ...(['linkDown', 'linkUp'] as const),
]);

function isInput(trace: Trace, index: number, lane: number): boolean {
  if (trace.lane(index) !== lane) return false;
  return INPUT_KINDS.has(trace.kind(index)) || isDeferredStep(trace, index);
}

/** True for a step whose input arrived earlier, and was queued or took time to process. */
function isDeferredStep(trace: Trace, index: number): boolean {
  const cause = trace.cause(index);
  return trace.kind(index) === 'step' && cause >= 0 && trace.at(cause) < trace.at(index);
}
