/**
 * The view: the visible time range, and the operations by which keys, buttons and the playhead
 * change it. A view is stored in run time. Changes are computed in axis units, so that they feel
 * the same everywhere. D3 handles gestures (`timeline/gestures.ts`).
 */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { Pace } from './axis.ts';

/** A time range in microseconds of the run. */
export interface TimeView {
  readonly from: number;
  readonly until: number;
}

/** Margin on each side of a fitted run, as a fraction of its length. */
const MARGIN = 0.02;

/** Returns the view of the whole run. */
export function fit(pace: Pace): TimeView {
  return inTime(wholeOf(pace), pace);
}

/** Returns a scale from axis units to x that fits the whole run between `left` and `right`. */
export function wholeScale(pace: Pace, left: number, right: number): ScaleLinear<number, number> {
  const { from, until } = wholeOf(pace);
  return scaleLinear([from, until], [left, right]);
}

/** Returns a view of these times with a margin, or of the whole run if there are none. */
export function fitTo(times: readonly number[], pace: Pace): TimeView {
  if (times.length === 0) return fit(pace);
  const from = pace.toAxis(Math.min(...times));
  const until = pace.toAxis(Math.max(...times));
  const least = (until - from) * 0.25;
  const air = Math.max(least, pace.toAxis(pace.ends) * MARGIN);
  // Limit the left margin, because nothing happens before the run starts.
  const before = Math.min(air, from + least);
  return inTime(within({ from: from - before, until: until + air }, pace), pace);
}

/** Multiplies the view's span by `factor`, keeping the time `about` fixed on screen. */
export function zoom(view: TimeView, about: number, factor: number, pace: Pace): TimeView {
  const { from, until } = shown(view, pace);
  const whole = wholeOf(pace);
  const longest = whole.until - whole.from;
  const by = Math.max(pace.minSpan, Math.min(longest, (until - from) * factor)) / (until - from);
  const still = pace.toAxis(about);
  const zoomed = { from: still + (from - still) * by, until: still + (until - still) * by };
  return inTime(within(zoomed, pace), pace);
}

/** Pans by a fraction of the visible span. A negative fraction pans backwards. */
export function pan(view: TimeView, share: number, pace: Pace): TimeView {
  const { from, until } = shown(view, pace);
  const by = (until - from) * share;
  return inTime(within({ from: from + by, until: until + by }, pace), pace);
}

/** Pans as little as needed to bring a time well inside the view. */
export function reveal(view: TimeView, at: number, pace: Pace): TimeView {
  const { from, until } = shown(view, pace);
  const length = until - from;
  const place = (pace.toAxis(at) - from) / length;
  if (place < 0.08) return pan(view, place - 0.08, pace);
  return place > 0.92 ? pan(view, place - 0.92, pace) : view;
}

/** Returns the view unchanged if it contains the time, and otherwise pans to it. */
export function inSight(view: TimeView | null, at: number, pace: Pace): TimeView | null {
  return view === null || (view.from <= at && at <= view.until) ? view : reveal(view, at, pace);
}

/** Clamps the view to the run and to the minimum span. */
export function clamp(view: TimeView, pace: Pace): TimeView {
  return inTime(within(shown(view, pace), pace), pace);
}

/** True if the view covers the whole run. Such a view need not be stored. */
export function isWhole(view: TimeView, pace: Pace): boolean {
  const { from, until } = shown(view, pace);
  const whole = wholeOf(pace);
  const slack = (whole.until - whole.from) / 1e6;
  return from <= whole.from + slack && until >= whole.until - slack;
}

/** A range in axis units. */
interface Shown {
  readonly from: number;
  readonly until: number;
}

function shown({ from, until }: TimeView, pace: Pace): Shown {
  return { from: pace.toAxis(from), until: pace.toAxis(until) };
}

function inTime({ from, until }: Shown, pace: Pace): TimeView {
  return { from: pace.at(from), until: pace.at(until) };
}

function wholeOf(pace: Pace): Shown {
  const length = Math.max(pace.toAxis(pace.ends), pace.minSpan);
  return { from: -length * MARGIN, until: length * (1 + MARGIN) };
}

function within({ from, until }: Shown, pace: Pace): Shown {
  const whole = wholeOf(pace);
  const length = Math.min(Math.max(until - from, pace.minSpan), whole.until - whole.from);
  const start = Math.max(whole.from, Math.min(from, whole.until - length));
  return { from: start, until: start + length };
}
