/** Event navigation: in execution order, within a lane, or along a message. */
import { bisectRight } from 'd3-array';
import type { EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { isLogEdge } from '../../../sim-core/trace/relatives.ts';

/** Event kinds that are hidden by default, because neighbouring events imply them. */
const BOOKKEEPING: ReadonlySet<EventKind> = new Set<EventKind>([
  'start',
  'step',
  'call',
  'persist',
  'timerSet',
  'timerCancelled',
  'take',
  'synced',
  'blocked',
  'unblocked',
]);

export function isShown(kind: EventKind, showAll: boolean): boolean {
  return showAll || !BOOKKEEPING.has(kind);
}

/** A log's edges are never shown, because they are part of its entries. */
export function isEventShown(trace: Trace, event: number, showAll: boolean): boolean {
  return isShown(trace.kind(event), showAll) && !isLogEdge(trace, event);
}

/** Returns the indices of the visible events, in order. */
export function listVisibleEvents(trace: Trace, showAll: boolean): readonly number[] {
  const visible: number[] = [];
  for (let index = 0; index < trace.length; index++) {
    if (isEventShown(trace, index, showAll)) visible.push(index);
  }
  return visible;
}

export type Direction = 1 | -1;

/** Returns the next or previous visible event, or null at either end of the run. */
export function findNeighbour(
  visible: readonly number[],
  from: number,
  by: Direction,
): number | null {
  const index = countUpTo(visible, by === 1 ? from : from - 1);
  return visible[by === 1 ? index : index - 1] ?? null;
}

/** Like `findNeighbour`, but stays on the event's lane. */
export function findNeighbourOnLane(
  trace: Trace,
  visible: readonly number[],
  from: number,
  by: Direction,
): number | null {
  const lane = trace.lane(from);
  for (let next = findNeighbour(visible, from, by); next !== null;) {
    if (trace.lane(next) === lane) return next;
    next = findNeighbour(visible, next, by);
  }
  return null;
}

/** Counts the sorted numbers that are at most `limit`. This is also the insertion index. */
export function countUpTo(ascending: ArrayLike<number>, limit: number): number {
  return bisectRight(ascending, limit);
}
