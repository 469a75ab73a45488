/**
 * Time scales. A scale converts times and events to positions in axis units, and back. No other
 * code needs to know which axis is in use.
 *
 *     physical   linear in time, except that an idle period that would dwarf everything else
 *                becomes a break
 *     logical    events evenly spaced in order
 *     warped     compressed time, with more space where there are more events
 *
 *     the events     ●●─●──●●                                    ●●─●
 *     physical       ●●─●──●●──//──●●─●
 *     logical        ●──●──●──●──●──●──●──●
 *     warped         ●─●──●──●─●─────────●─●──●
 */
import { bisector } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { Axis, Break, Pace, TimedRun } from './axis.ts';
import { once } from '../page/once.ts';
import { logicalPace } from './logical.ts';
import { quietStretches } from './quiet.ts';
import { warpedPace } from './warped.ts';

/** Width of a break, as a fraction of the run's total non-idle time. */
const BREAK_SHARE = 0.14;

/** Minimum span of a view. At this zoom a microsecond is about as wide as a finger. */
const SHORTEST = 50;
/** Minimum span in multiples of the smallest gap between events. All events are then well apart. */
const LEAST_APART = 3;

const NO_TIMES = new Uint32Array();

const known = new WeakMap<TimedRun, Map<Axis, Pace>>();

export function paceOf(trace: TimedRun, axis: Axis = 'physical'): Pace {
  const paces = once(known, trace, () => new Map<Axis, Pace>());
  return once(paces, axis, () => PACES[axis](trace));
}

const PACES: Readonly<Record<Axis, (trace: TimedRun) => Pace>> = {
  physical: physicalPace,
  logical: logicalPace,
  warped: warpedPace,
};

function physicalPace({ data, length, ends }: TimedRun): Pace {
  const times = data.at.subarray(0, length);
  const { quiet, minGap } = quietStretches(times, ends);
  const shortest = Math.max(SHORTEST, LEAST_APART * minGap);
  return { ...paceWith(ends, quiet, times), minSpan: shortest };
}

/**
 * Creates a physical scale that shortens the given idle periods.
 * @param times event times, in order
 */
export function paceWith(
  ends: number,
  breaks: readonly Break[],
  times: Uint32Array = NO_TIMES,
): Pace {
  const scale = scaleWith(ends, breaks);
  const byPlace = bisector(scale);
  return {
    axis: 'physical',
    ends,
    breaks,
    minSpan: SHORTEST,
    toAxis: scale,
    at: scale.invert,
    position: (event) => scale(times[event] ?? ends),
    firstEvent: (length) => byPlace.left(times, length),
  };
}

/** Builds a scale that is linear before the run, between breaks and after the last break. */
function scaleWith(ends: number, breaks: readonly Break[]): ScaleLinear<number, number> {
  if (breaks.length === 0) return scaleLinear();
  const quiet = breaks.reduce((sum, { from, until }) => sum + until - from, 0);
  const length = ((ends - quiet) * BREAK_SHARE) / Math.sqrt(breaks.length);
  const ats = [-ends, 0];
  const showns = [-ends, 0];
  const add = (at: number, by: number): void => {
    ats.push(at);
    showns.push((showns.at(-1) ?? 0) + by);
  };
  for (const { from, until } of breaks) {
    add(from, from - (ats.at(-1) ?? 0));
    add(until, length);
  }
  add(2 * ends, 2 * ends - (ats.at(-1) ?? 0));
  return scaleLinear(ats, showns);
}
