/**
 * Elastic time: a solver that stretches time where marks need room and compresses it elsewhere. The
 * result is one increasing function of time for all lanes, so no two events change order.
 *
 * The ends of all demands divide time into gaps. A gap starts at a width proportional to the square
 * root of its duration. Each demand, from the shortest to the longest, then widens its gaps by what
 * it lacks. Bisection finds the factors at which the window fills the given width.
 */
import { sum } from 'd3-array';
import { before } from './intervals.ts';
import type { PiecewiseLine } from './line.ts';
import type { TimeView } from './view.ts';

/** A request for at least `width` pixels between two times. */
export interface Demand extends TimeView {
  readonly width: number;
  /**
   * When space is short, text shrinks first, then messages, then key marks and margins. A fixed
   * demand neither shrinks nor grows.
   */
  readonly rank: 'fixed' | 'key' | 'margin' | 'message' | 'text';
}

export interface ElasticProblem {
  readonly demands: readonly Demand[];
  /** The time range that should fill the width. */
  readonly window: TimeView;
  /** In pixels. */
  readonly width: number;
}

/** Fraction of the width that demands may take. The rest shows that time passes. */
const DEMAND_FRACTION = 0.88;
/** With room to spare, demands get up to this multiple of their width. */
const MAX_EASE = 2.6;
/** Maximum width in pixels of a gap outside the window. */
const MAX_OUTSIDE_GAP = 160;
/** True time is kept if it gives every message and step this fraction of its demand. */
const LINEAR_TOLERANCE = 0.9;
const BISECTIONS = 12;

/** Returns the factor by which the demands in the window can be met. At 1 they are met in full. */
export function computeEase(problem: ElasticProblem): number {
  return findEase(divideWindow(problem), problem.width);
}

/** Returns the function from time to pixels for a run that ends at `ends`. */
export function solveElastic(problem: ElasticProblem, ends: number): PiecewiseLine {
  const { demands, window, width } = problem;
  const inside = divideWindow(problem);
  const duration = window.until - window.from;
  const isMet = ({ demand }: DemandRange): boolean =>
    demand.rank === 'text' ||
    ((demand.until - demand.from) * width) / duration >= LINEAR_TOLERANCE * demand.width;
  if (inside.ranges.every(isMet)) {
    return { x: Float64Array.of(0, ends), y: Float64Array.of(0, (ends * width) / duration) };
  }
  const ease = findEase(inside, width);
  const factor = findLargest(width / Math.sqrt(duration), (tried) => {
    return sum(widenGaps(inside, ease, (from, until) => tried * Math.sqrt(until - from))) <= width;
  });
  const whole = divideTime(demands, [0, window.from, window.until, ends]);
  const gaps = widenGaps(whole, ease, (from, until) => {
    const length = Math.max(factor * Math.sqrt(until - from), 0.01);
    const isInside = from >= window.from && until <= window.until;
    return isInside ? length : Math.min(length, MAX_OUTSIDE_GAP);
  });
  const y = new Float64Array(whole.times.length);
  gaps.forEach((gap, i) => (y[i + 1] = (y[i] ?? 0) + gap));
  return { x: whole.times, y };
}

/** A demand with the indices of its two times. */
interface DemandRange {
  readonly demand: Demand;
  readonly first: number;
  readonly last: number;
}

interface Division {
  /** The ends of all gaps, in order. */
  readonly times: Float64Array;
  /** Ordered by duration. */
  readonly ranges: readonly DemandRange[];
}

function divideWindow({ demands, window }: ElasticProblem): Division {
  const inside = demands.filter(({ from, until }) => from >= window.from && until <= window.until);
  return divideTime(inside, [window.from, window.until]);
}

function divideTime(demands: readonly Demand[], otherTimes: readonly number[]): Division {
  const lasting = demands.filter(({ from, until }) => until > from);
  const ends = lasting.flatMap(({ from, until }) => [from, until]);
  const times = Float64Array.from(new Set([...otherTimes, ...ends])).sort();
  const ranges = lasting
    .sort((a, b) => a.until - a.from - (b.until - b.from))
    .map((demand) => {
      return { demand, first: before(times, demand.from), last: before(times, demand.until) };
    });
  return { times, ranges };
}

function findEase(division: Division, width: number): number {
  return findLargest(MAX_EASE, (ease) => {
    return sum(widenGaps(division, ease, () => 0)) <= DEMAND_FRACTION * width;
  });
}

/**
 * Returns the width of each gap. A demand's shortfall is shared in proportion to the durations of
 * its gaps, so that the slower of two overlapping messages stays flatter.
 */
function widenGaps(
  { times, ranges }: Division,
  ease: number,
  getStartWidth: (from: number, until: number) => number,
): Float64Array {
  const gaps = times.subarray(1).map((at, i) => getStartWidth(times[i]!, at));
  for (const { demand, first, last } of ranges) {
    let shortfall = scaleDemand(demand, ease);
    for (let i = first; i < last && shortfall > 0; i++) shortfall -= gaps[i]!;
    if (shortfall <= 0) continue;
    const rate = shortfall / (demand.until - demand.from);
    for (let i = first; i < last; i++) gaps[i]! += rate * (times[i + 1]! - times[i]!);
  }
  return gaps;
}

function scaleDemand({ width, rank }: Demand, ease: number): number {
  if (rank === 'fixed') return width;
  if (rank === 'text') return width * Math.min(ease * ease, 1 + (ease - 1) / 3);
  return width * (rank !== 'message' && ease < 1 ? ease ** 0.3 : ease);
}

/** Returns the largest number up to `max` that fits, by bisection. */
function findLargest(max: number, fits: (value: number) => boolean): number {
  if (fits(max)) return max;
  let low = 0;
  let high = max;
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = (low + high) / 2;
    if (fits(middle)) low = middle;
    else high = middle;
  }
  return low;
}
