/**
 * Shared time scale for two compared runs. It is built from the events of both, so a given time has
 * the same position in both diagrams. An interval is idle only if it is idle in both runs, and the
 * axis extends to the end of the longer run. Simultaneous counterparts count as one event.
 */
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { before } from '../../model/axis/intervals.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { setStoryPlan, type StoryPlan } from '../../model/axis/elastic-axis.ts';
import type { TimeView } from '../../model/axis/view.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { fitWindow } from '../../model/run/story-view.ts';
import { getPartingTime, type RunPair, type HalfName } from './pair.ts';
import type { Axis, TimeScale, TimedRun } from '../../model/axis/axis.ts';

/** The events of two runs, merged for the time axis. */
export interface MergedRun extends TimedRun {
  /** For each run, maps an event to its index in the merged sequence. */
  readonly numbers: Readonly<Record<HalfName, Uint32Array>>;
}

const cache = new WeakMap<RunPair['comparison'], MergedRun>();

export function getMergedRun(pair: Omit<RunPair, 'looked'>): MergedRun {
  const { upper, lower, comparison, back } = pair;
  return memoize(cache, comparison, () => {
    const merged = merge(upper.trace, lower.trace, comparison.pairs, back);
    setStoryPlan(merged, () => mergePlans(pair));
    return merged;
  });
}

/** Returns the view of both runs' figures, or null if that is all of both runs. */
export function findSharedView(pair: Omit<RunPair, 'looked'>, axis: Axis): TimeView | null {
  const plan = mergePlans(pair);
  return plan && fitWindow(plan.window, getTimeScale(getMergedRun(pair), axis));
}

/** Returns the time range of both runs' figures, or else of both runs. */
export function findSharedWindow(pair: Omit<RunPair, 'looked'>): TimeView {
  return mergePlans(pair)?.window ?? { from: 0, until: getMergedRun(pair).ends };
}

/** Returns one run's time scale on the shared axis. */
export function sharedTimeScale(
  pair: Omit<RunPair, 'looked'>,
  half: HalfName,
  axis: Axis,
): TimeScale {
  const merged = getMergedRun(pair);
  const plan = axis === 'story' ? mergePlans(pair) : null;
  if (plan) return createHalfScale(pair[half].trace, merged.ends, plan);
  const numbers = merged.numbers[half];
  const whole = getTimeScale(merged, axis);
  return {
    ...whole,
    position: (event) => whole.position(numbers[event] ?? merged.length),
    firstEvent: (shown) => before(numbers, whole.firstEvent(shown)),
  };
}

/** Returns a plan with room for both figures, or null if neither run has one. */
function mergePlans(pair: Omit<RunPair, 'looked'>): StoryPlan | null {
  const figures = [pair.upper, pair.lower].flatMap(({ trace }) => getFigure(trace) ?? []);
  if (figures.length === 0) return null;
  // Two live runs may part long before their stories begin.
  const parting = pair.upper.isLive ? null : getPartingTime(pair, 'story');
  const times = [
    ...figures.flatMap(({ window }) => [window.from, window.until]),
    ...(parting === null ? [] : [parting]),
  ];
  return {
    demands: figures.flatMap(({ demands }) => demands),
    window: { from: Math.min(...times), until: Math.max(...times) },
    width: Math.min(...figures.map(({ width }) => width)),
    spreadTimes: new Map(),
  };
}

/** Returns the shared Elastic axis, on which the run keeps the slopes of its own instant calls. */
export function createHalfScale(trace: Trace, ends: number, plan: StoryPlan): TimeScale {
  const run: TimedRun = { data: trace.data, length: trace.length, ends };
  const { spreadTimes } = getFigure(trace) ?? plan;
  setStoryPlan(run, () => ({ ...plan, spreadTimes }));
  return getTimeScale(run, 'story');
}

function merge(a: Trace, b: Trace, pairs: Int32Array, back: Int32Array): MergedRun {
  const capacity = a.length + b.length;
  const at = new Float64Array(capacity);
  const kind = new Uint8Array(capacity);
  const numbers = { upper: new Uint32Array(a.length), lower: new Uint32Array(b.length) };
  let i = 0;
  let j = 0;
  let length = 0;
  const take = (data: TraceData, event: number): void => {
    at[length] = data.at[event] ?? 0;
    kind[length] = data.kind[event] ?? 0;
  };
  while (i < a.length || j < b.length) {
    const order = j >= b.length ? -1 : i >= a.length ? 1 : a.at(i) - b.at(j);
    const isPaired = order === 0 && pairs[i] === j;
    // Among simultaneous events, one with no counterpart ahead in the other run goes first.
    const takesUpper =
      isPaired || order < 0 || (order === 0 && !((pairs[i] ?? -1) > j && (back[j] ?? -1) < i));
    if (takesUpper) take(a.data, i);
    else take(b.data, j);
    if (takesUpper) numbers.upper[i++] = length;
    if (isPaired || !takesUpper) numbers.lower[j++] = length;
    length++;
  }
  const data = { at: at.subarray(0, length), kind: kind.subarray(0, length) };
  return { data, length, ends: Math.max(a.ends, b.ends), numbers };
}
