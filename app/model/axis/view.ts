/**
 * The view: the visible time range, and the operations by which keys, buttons and the playhead
 * change it. A view is stored in simulated time. Zooms and pans are computed in axis units, so that
 * they feel the same in every part of the run. D3 handles gestures (`timeline/gestures.ts`).
 */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { TimeScale, TimedRun } from './axis.ts';

/** A time range in microseconds of the run. */
export interface TimeView {
  readonly from: number;
  readonly until: number;
}

/** Margin on each side of a fitted run, as a fraction of its length. */
const MARGIN = 0.02;

/** Returns the view of the whole run. */
export function fit(timeScale: TimeScale): TimeView {
  return toTimeView(getFullRange(timeScale), timeScale);
}

/** Returns a scale from axis units to x that fits the whole run between `left` and `right`. */
export function createFullScale(
  timeScale: TimeScale,
  left: number,
  right: number,
): ScaleLinear<number, number> {
  const { from, until } = getFullRange(timeScale);
  return scaleLinear([from, until], [left, right]);
}

/** Returns a view of these times with a margin, or of the whole run if there are none. */
export function fitTo(times: readonly number[], timeScale: TimeScale): TimeView {
  if (times.length === 0) return fit(timeScale);
  const from = timeScale.toAxis(Math.min(...times));
  const until = timeScale.toAxis(Math.max(...times));
  const minMargin = (until - from) * 0.25;
  const margin = Math.max(minMargin, timeScale.toAxis(timeScale.ends) * MARGIN);
  // Limit the left margin, because nothing happens before the run starts.
  const before = Math.min(margin, from + minMargin);
  return toTimeView(
    clampRange({ from: from - before, until: until + margin }, timeScale),
    timeScale,
  );
}

/** Multiplies the view's span by `factor`, keeping `anchorTime` fixed on screen. */
export function zoom(
  view: TimeView,
  anchorTime: number,
  factor: number,
  timeScale: TimeScale,
): TimeView {
  const { from, until } = toAxisRange(view, timeScale);
  const whole = getFullRange(timeScale);
  const longest = whole.until - whole.from;
  const by =
    Math.max(timeScale.minSpan, Math.min(longest, (until - from) * factor)) / (until - from);
  // An anchor out of view, such as the playhead after a pan, would move the view away.
  const anchor = Math.max(from, Math.min(until, timeScale.toAxis(anchorTime)));
  const zoomed = { from: anchor + (from - anchor) * by, until: anchor + (until - anchor) * by };
  return toTimeView(clampRange(zoomed, timeScale), timeScale);
}

/** Pans by a fraction of the visible span. A negative fraction pans backwards. */
export function pan(view: TimeView, fraction: number, timeScale: TimeScale): TimeView {
  const { from, until } = toAxisRange(view, timeScale);
  const by = (until - from) * fraction;
  return toTimeView(clampRange({ from: from + by, until: until + by }, timeScale), timeScale);
}

/** Pans as little as needed to bring a time well inside the view. */
export function reveal(view: TimeView, at: number, timeScale: TimeScale): TimeView {
  const { from, until } = toAxisRange(view, timeScale);
  const length = until - from;
  const position = (timeScale.toAxis(at) - from) / length;
  if (position < 0.08) return pan(view, position - 0.08, timeScale);
  return position > 0.92 ? pan(view, position - 0.92, timeScale) : view;
}

/** Returns the view unchanged if it contains the time `at`, and otherwise pans to that time. */
export function keepVisible(
  view: TimeView | null,
  at: number,
  timeScale: TimeScale,
): TimeView | null {
  return view === null || (view.from <= at && at <= view.until)
    ? view
    : reveal(view, at, timeScale);
}

/** Clamps the view to the run and to the minimum span. */
export function clamp(view: TimeView, timeScale: TimeScale): TimeView {
  return toTimeView(clampRange(toAxisRange(view, timeScale), timeScale), timeScale);
}

/** True if the view covers the whole run. Such a view need not be stored. */
export function isWhole(view: TimeView, timeScale: TimeScale): boolean {
  const { from, until } = toAxisRange(view, timeScale);
  const whole = getFullRange(timeScale);
  const slack = (whole.until - whole.from) / 1e6;
  return from <= whole.from + slack && until >= whole.until - slack;
}

/** Returns the last whole microsecond of the run that the view shows. */
export function getViewEnd(view: TimeView | null, { ends }: TimedRun): number {
  return Math.min(Math.ceil(view?.until ?? ends), ends);
}

/** A range in axis units. */
interface AxisRange {
  readonly from: number;
  readonly until: number;
}

function toAxisRange({ from, until }: TimeView, timeScale: TimeScale): AxisRange {
  return { from: timeScale.toAxis(from), until: timeScale.toAxis(until) };
}

function toTimeView({ from, until }: AxisRange, timeScale: TimeScale): TimeView {
  return { from: timeScale.at(from), until: timeScale.at(until) };
}

function getFullRange(timeScale: TimeScale): AxisRange {
  const length = Math.max(timeScale.toAxis(timeScale.ends), timeScale.minSpan);
  return { from: -length * MARGIN, until: length * (1 + MARGIN) };
}

function clampRange({ from, until }: AxisRange, timeScale: TimeScale): AxisRange {
  const whole = getFullRange(timeScale);
  const length = Math.min(Math.max(until - from, timeScale.minSpan), whole.until - whole.from);
  const start = Math.max(whole.from, Math.min(from, whole.until - length));
  return { from: start, until: start + length };
}
