/** Initial time window: as many of the important events as are readable at once. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { paceOf } from '../../axis/pace.ts';
import { clamp, type TimeView } from '../../axis/view.ts';

/** A window with fewer events than this may grow to any length. */
const FEWEST = 24;
/** Events that would lengthen the window by more than this factor are excluded. */
const MOST_GROWTH = 4;
/** Growth up to this factor is always allowed, however many events it adds. */
const LITTLE_GROWTH = 1.35;

/**
 * @param wanted groups of events to show together, most important first
 * @param most the maximum number of events that fit
 * @returns null if `wanted` has no events
 */
export function focusOn(
  trace: Trace,
  wanted: readonly (readonly number[])[],
  most: number,
): TimeView | null {
  const [start, ...others] = wanted.filter((events) => events.length > 0);
  if (!start) return null;
  const lengthOf = (from: number, until: number): number => trace.at(until) - trace.at(from);
  let last = Math.max(...start);
  let first = Math.min(...start);
  if (lengthOf(first, last) === 0) {
    first = Math.max(0, first - Math.floor(most / 2));
    last = Math.min(trace.length - 1, last + Math.floor(most / 2));
  }
  for (const events of others) {
    const [from, until] = [Math.min(first, ...events), Math.max(last, ...events)];
    const isNear = lengthOf(from, until) <= MOST_GROWTH * lengthOf(first, last);
    const isCheap = lengthOf(from, until) <= LITTLE_GROWTH * lengthOf(first, last);
    const fits = until - from <= most && (isNear || last - first < FEWEST);
    if (fits || isCheap) [first, last] = [from, until];
  }
  return viewOfEvents(trace, [first, last], 0.1);
}

/** @param air padding on each side, as a fraction of the window */
export function viewOfEvents(trace: Trace, events: readonly number[], air: number): TimeView {
  const pace = paceOf(trace);
  const places = events.map((event) => pace.position(event));
  const [from, until] = [Math.min(...places), Math.max(...places)];
  const more = Math.max(air * (until - from), pace.minSpan);
  return clamp({ from: pace.at(from - more), until: pace.at(until + more) }, pace);
}
