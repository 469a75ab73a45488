/** Views of a run's figure: the opening view, and views that reveal given events. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Axis, TimeScale } from '../axis/axis.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { clamp, fit, isWhole, type TimeView } from '../axis/view.ts';
import { getFigure } from '../figure/figure.ts';
import type { Figure } from '../figure/plan.ts';
import { hasSpec, type OpenRecording } from './open-run.ts';

/** Returns the axis that a run opens with, unless its link says where to look. */
export function getOpeningAxis(run: OpenRecording): Axis {
  const wantsTrueTime = hasSpec(run) && run.lesson.picture?.axis === 'physical';
  const figure = getFigure(run.trace);
  return !figure || (wantsTrueTime && !hasBunchedSteps(run.trace, figure)) ? 'physical' : 'story';
}

/** On true time, several steps need this share of their figure's duration. */
const MIN_STEP_SHARE = 1 / 4;

function hasBunchedSteps(trace: Trace, { steps, window }: Figure): boolean {
  const times = steps.map(({ event }) => trace.at(event));
  return (
    times.length > 1 && times.at(-1)! - times[0]! < MIN_STEP_SHARE * (window.until - window.from)
  );
}

/** Returns the view of the run's figure, or null if that is the whole run. */
export function findStoryView({ trace }: { readonly trace: Trace }, axis: Axis): TimeView | null {
  const figure = getFigure(trace);
  return figure && fitWindow(figure.window, getTimeScale(trace, axis));
}

/** Room for a step's number at each end of a figure, as a fraction of its width. */
const PADDING = 0.016;

/** Returns a view of a figure's window, or null if that is the whole run. */
export function fitWindow({ from, until }: TimeView, scale: TimeScale): TimeView | null {
  const left = scale.toAxis(from);
  const right = scale.toAxis(until);
  const padding = (right - left) * PADDING;
  // Only the Elastic axis has a margin inside the window, and only where the run leaves time for
  // it.
  const hasMargins = scale.elastic?.isLinear === false;
  const padded = {
    from: hasMargins && from > 0 ? from : scale.at(left - padding),
    until: hasMargins && until < scale.ends ? until : scale.at(right + padding),
  };
  const view = clamp(padded, scale);
  return isWhole(view, scale) ? null : view;
}

/** True if this is the run's opening view on this axis, to within a link's rounding. */
export function isStoryView(run: OpenRecording, view: TimeView | null, axis: Axis): boolean {
  return isSameView(findStoryView(run, axis), view);
}

/** True if two views are equal to within a link's rounding. */
export function isSameView(story: TimeView | null, view: TimeView | null): boolean {
  if (!story || !view) return story === view;
  const isNear = (a: number, b: number): boolean => Math.abs(Math.max(0, a) - Math.max(0, b)) <= 1;
  return isNear(story.from, view.from) && isNear(story.until, view.until);
}

export interface ViewRequest {
  readonly view: TimeView | null;
  readonly axis: Axis;
  /** True on a screen too narrow for a whole figure. */
  readonly isNarrow: boolean;
}

/** Span of a close-up on the Elastic axis, as a fraction of the figure. */
const CLOSE_UP = 0.34;
/** A view is too distant if it is wider than this multiple of the figure or of the close-up. */
const MAX_DISTANCE = 1.3;
/** Margin on each side of the revealed events, as a fraction of their span. */
const MARGIN = 0.12;

/**
 * Returns a view that contains these events, and keeps the present view if it does. On the Story
 * axis it also zooms in if the events would be too small to read.
 */
export function revealEvents(
  trace: Trace,
  events: readonly number[],
  { view, axis, isNarrow }: ViewRequest,
): TimeView | null {
  if (events.length === 0) return view;
  const scale = getTimeScale(trace, axis);
  const figure = axis === 'story' ? getFigure(trace) : null;
  const first = scale.position(events.reduce((a, b) => Math.min(a, b)));
  const last = scale.position(events.reduce((a, b) => Math.max(a, b)));
  const toRange = (some: TimeView | null): readonly [number, number] => {
    const { from, until } = some ?? fit(scale);
    return [scale.toAxis(from), scale.toAxis(until)];
  };
  const isCloseUp = figure !== null && (figure.isCrowded || isNarrow);
  const readable = figure ? figure.width * (isCloseUp ? CLOSE_UP : 1) : Infinity;
  const needed = (last - first) * (1 + 2 * MARGIN);
  const shows = (some: TimeView | null): boolean => {
    const [left, right] = toRange(some);
    const isReadable = right - left <= MAX_DISTANCE * Math.max(readable, needed);
    return left <= first && last <= right && isReadable;
  };
  if (shows(view)) return view;
  const story = figure && findStoryView({ trace }, axis);
  if (figure && !isCloseUp && shows(story)) return story;
  const [left, right] = toRange(view);
  const half = Math.max(needed, Math.min(right - left, readable)) / 2;
  const middle = (first + last) / 2;
  const next = clamp({ from: scale.at(middle - half), until: scale.at(middle + half) }, scale);
  return isWhole(next, scale) ? null : next;
}
