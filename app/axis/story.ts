/**
 * The Story axis: elastic time (`elastic.ts`), solved for a run's figure. It is the only axis that
 * depends on more than the run's events, so whoever opens a run supplies its plan.
 */
import { sum } from 'd3-array';
import type { Break, TimeScale, TimedRun } from './axis.ts';
import { computeEase, solveElastic, type ElasticProblem } from './elastic.ts';
import { before } from './intervals.ts';
import { addMargins, interpolate, type PiecewiseLine } from './line.ts';
import type { TimeView } from './view.ts';
import { createWarpedScale } from './warped.ts';

export interface StoryPlan extends ElasticProblem {
  /**
   * Times of events that are drawn earlier than their instant, by less than a microsecond. A call
   * between threads takes no time, and this gives its arrow a slope.
   */
  readonly earlyTimes: ReadonlyMap<number, number>;
}

const plans = new WeakMap<TimedRun, () => StoryPlan | null>();

/** @param getPlan called when the axis is first used */
export function setStoryPlan(run: TimedRun, getPlan: () => StoryPlan | null): void {
  plans.set(run, getPlan);
}

/** Minimum span of a view: this many microseconds where time is most compressed. */
const MIN_DURATION = 500;
/** Upper limit of that span. An axis unit is one pixel of a figure of the planned width. */
const MAX_MIN_SPAN = 20;

/** Without a plan, all events matter equally, which is the compressed axis. */
export function createStoryScale(run: TimedRun): TimeScale {
  const plan = plans.get(run)?.();
  if (!plan) return createWarpedScale(run);
  const { data, length, ends } = run;
  const times = data.at.subarray(0, length);
  const line = solveElastic(plan, Math.max(ends, plan.window.until));
  const { x, y } = addMargins(line);
  const toAxis = (at: number): number => interpolate(x, y, at);
  const at = (position: number): number => interpolate(y, x, position);
  const rates = line.x.subarray(1).map((time, i) => {
    return (time - line.x[i]!) / (line.y[i + 1]! - line.y[i]!);
  });
  const getTime = (event: number): number => plan.earlyTimes.get(event) ?? times[event] ?? ends;
  return {
    axis: 'story',
    ends,
    breaks: [],
    minSpan: Math.min(MAX_MIN_SPAN, MIN_DURATION / Math.max(...rates)),
    elastic: {
      ease: computeEase(plan),
      isLinear: line.x.length === 2,
      compressed: findCompressed(line, rates, plan.window),
    },
    toAxis,
    at,
    position: (event) => toAxis(getTime(event)),
    firstEvent(position) {
      const time = at(position);
      let event = before(times, time);
      while (event < length && getTime(event) < time) event++;
      return event;
    },
  };
}

/** A period is compressed if a pixel holds this many times as much time as in the usual gap. */
const COMPRESSION = 4;
/** The usual gap is at this fraction of the window's width, with the gaps ordered by their rate. */
const USUAL = 0.3;
/** Compressed periods count as one if fewer axis units than this lie between them. */
const MIN_SEPARATION = 8;

/** @param rates microseconds per axis unit between successive points of the line */
function findCompressed({ x, y }: PiecewiseLine, rates: Float64Array, window: TimeView): Break[] {
  const gaps = Array.from(rates, (rate, i) => {
    return { rate, from: x[i]!, until: x[i + 1]!, left: y[i]!, right: y[i + 1]! };
  });
  const inside = gaps.filter(({ from, until }) => from >= window.from && until <= window.until);
  let remaining = USUAL * sum(inside, ({ left, right }) => right - left);
  const usual = inside
    .sort((a, b) => a.rate - b.rate)
    .find(({ left, right }) => (remaining -= right - left) <= 0);
  const periods: Break[] = [];
  let end = -Infinity;
  for (const { rate, from, until, left, right } of gaps) {
    if (!usual || rate < COMPRESSION * usual.rate) continue;
    periods.push({ from: left - end < MIN_SEPARATION ? periods.pop()!.from : from, until });
    end = right;
  }
  return periods;
}
