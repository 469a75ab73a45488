/** Geometry of the scrubber's track, in percent of its width. */
import type { TimeScale } from '../../../model/axis/axis.ts';
import { clamp, createFullScale, fit, isWhole, type TimeView } from '../../../model/axis/view.ts';

/** The part of the visible range that the user drags. */
export type Grip = 'from' | 'until' | 'both';

export function toPercent(at: number, scale: TimeScale): number {
  return createFullScale(scale, 0, 100)(scale.toAxis(at));
}

/** Returns the view after a drag by some percent of the track. Null is the whole run. */
export function dragRange(
  before: TimeView | null,
  grip: Grip,
  by: number,
  scale: TimeScale,
): TimeView | null {
  const track = createFullScale(scale, 0, 100);
  const view = before ?? fit(scale);
  let left = toPercent(view.from, scale);
  let right = toPercent(view.until, scale);
  const least = Math.min(right - left, Math.max(MIN_WIDTH, track(scale.minSpan) - track(0)));
  if (grip === 'from') left = Math.max(0, Math.min(left + by, right - least));
  else if (grip === 'until') right = Math.min(100, Math.max(right + by, left + least));
  else {
    left = left + by;
    right = right + by;
  }
  const toTime = (percent: number): number => scale.at(track.invert(percent));
  const next = clamp({ from: toTime(left), until: toTime(right) }, scale);
  return isWhole(next, scale) ? null : next;
}

/** One end of the range stops at least this far from the other. */
const MIN_WIDTH = 1;
