/** Initial time window: as many of the important events as are readable at once. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Axis } from '../../../model/axis/axis.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { clamp, type TimeView } from '../../../model/axis/view.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { getOpeningAxis } from '../../../model/run/story-view.ts';

/** While the window has fewer events than this, `MAX_GROWTH` does not apply. */
const MIN_EVENTS = 24;
/** Events that would lengthen the window by more than this factor are excluded. */
const MAX_GROWTH = 4;
/** Growth up to this factor is always allowed, however many events it adds. */
const FREE_GROWTH = 1.35;

/**
 * @param wanted groups of events to show together, most important first
 * @param maxEvents the maximum number of events that fit
 * @returns null if `wanted` has no events
 */
export function focusOn(
  run: OpenRecording,
  wanted: readonly (readonly number[])[],
  maxEvents: number,
): TimeView | null {
  const { trace } = run;
  const [start, ...others] = wanted.filter((events) => events.length > 0);
  if (!start) return null;
  const lengthOf = (from: number, until: number): number => trace.at(until) - trace.at(from);
  let last = Math.max(...start);
  let first = Math.min(...start);
  if (lengthOf(first, last) === 0) {
    first = Math.max(0, first - Math.floor(maxEvents / 2));
    last = Math.min(trace.length - 1, last + Math.floor(maxEvents / 2));
  }
  for (const events of others) {
    const from = Math.min(first, ...events);
    const until = Math.max(last, ...events);
    const isNear = lengthOf(from, until) <= MAX_GROWTH * lengthOf(first, last);
    const isCheap = lengthOf(from, until) <= FREE_GROWTH * lengthOf(first, last);
    const fits = until - from <= maxEvents && (isNear || last - first < MIN_EVENTS);
    if (fits || isCheap) {
      first = from;
      last = until;
    }
  }
  return fitViewToEvents(trace, [first, last], 0.1, getOpeningAxis(run));
}

/** @param padding padding on each side, as a fraction of the window */
export function fitViewToEvents(
  trace: Trace,
  events: readonly number[],
  padding: number,
  axis: Axis = 'physical',
): TimeView {
  const scale = getTimeScale(trace, axis);
  const positions = events.map((event) => scale.position(event));
  const from = Math.min(...positions);
  const until = Math.max(...positions);
  const more = Math.max(padding * (until - from), scale.minSpan);
  return clamp({ from: scale.at(from - more), until: scale.at(until + more) }, scale);
}
