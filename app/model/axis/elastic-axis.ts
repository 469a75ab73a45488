/**
 * The Elastic axis: elastic time (`solve-elastic.ts`), solved for a run's figure. It is the only
 * axis that depends on more than the run's events, so whoever opens a run supplies its plan.
 */
import type { Break, TimeScale, TimedRun } from './axis.ts';
import { solveElastic, type ElasticProblem } from './solve-elastic.ts';
import { before } from './intervals.ts';
import { addMargins, interpolate, type PiecewiseLine } from './line.ts';
import { createWarpedScale } from './warped.ts';

export interface StoryPlan extends ElasticProblem {
  /**
   * Times of events that are drawn beside their instant, less than a microsecond away. A call
   * between threads takes no time, and this gives its arrow a slope. In a run of steps, it gives
   * simultaneous steps their own columns.
   */
  readonly spreadTimes: ReadonlyMap<number, number>;
}

const plans = new WeakMap<TimedRun, () => StoryPlan | null>();

/** @param getPlan called when the axis is first used */
export function setStoryPlan(run: TimedRun, getPlan: () => StoryPlan | null): void {
  plans.set(run, getPlan);
}

const ownScales = new WeakMap<TimedRun, () => TimeScale>();

/** Gives a run without a figure another Elastic axis, such as a history's (`widened.ts`). */
export function setElasticScale(run: TimedRun, createScale: () => TimeScale): void {
  ownScales.set(run, createScale);
}

export function hasOwnElasticScale(run: TimedRun): boolean {
  return ownScales.has(run);
}

/** Minimum span of a view: this many microseconds where time is most compressed. */
const MIN_DURATION = 500;
/** Upper limit of that span. An axis unit is one pixel of a figure of the planned width. */
const MAX_MIN_SPAN = 20;

/** Without a plan, all events matter equally, which is the compressed axis. */
export function createElasticScale(run: TimedRun): TimeScale {
  const plan = plans.get(run)?.();
  if (!plan) return (ownScales.get(run) ?? createWarpedScale)(run);
  const { data, length, ends } = run;
  const times = data.at.subarray(0, length);
  const line = solveElastic(plan, Math.max(ends, plan.window.until));
  const { x, y } = addMargins(line);
  const toAxis = (at: number): number => interpolate(x, y, at);
  const at = (position: number): number => interpolate(y, x, position);
  const rates = line.x.subarray(1).map((time, i) => {
    return (time - line.x[i]!) / (line.y[i + 1]! - line.y[i]!);
  });
  const getTime = (event: number): number => plan.spreadTimes.get(event) ?? times[event] ?? ends;
  return {
    axis: 'story',
    ends,
    breaks: [],
    minSpan: Math.min(MAX_MIN_SPAN, MIN_DURATION / Math.max(...rates)),
    elastic: {
      isLinear: line.x.length === 2,
      // Columns of a fixed width do not show durations at all.
      compressed: data.isStepwise ? [] : findCompressed(line, rates, plan),
    },
    toAxis,
    at,
    position: (event) => toAxis(getTime(event)),
    firstEvent(position) {
      const time = at(position);
      let event = before(times, Math.floor(time));
      while (event < length && getTime(event) < time) event++;
      return event;
    },
  };
}

/** A period is compressed if a pixel holds this many times as much time as in a typical message. */
const COMPRESSION = 4;
/** Compressed periods count as one if fewer axis units than this lie between them. */
const MIN_SEPARATION = 8;

/** @param rates microseconds per axis unit between successive points of the line */
function findCompressed({ x, y }: PiecewiseLine, rates: Float64Array, plan: StoryPlan): Break[] {
  const { demands, window } = plan;
  const demandRates = demands
    .filter(({ from, until }) => window.from <= from && from < until && until <= window.until)
    .filter(({ rank }) => rank === 'key' || rank === 'message')
    .map(({ from, until }) => (until - from) / (interpolate(x, y, until) - interpolate(x, y, from)))
    .sort((a, b) => a - b);
  // Waits and the distances between steps are demands too, and slower than most messages.
  const typical = demandRates[Math.floor(demandRates.length / 3)] ?? Infinity;
  const periods: Break[] = [];
  let end = -Infinity;
  rates.forEach((rate, i) => {
    if (rate < COMPRESSION * typical) return;
    const from = y[i]! - end < MIN_SEPARATION ? periods.pop()!.from : x[i]!;
    periods.push({ from, until: x[i + 1]! });
    end = y[i + 1]!;
  });
  return periods;
}
