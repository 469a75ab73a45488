/**
 * How a run goes along the sheet. `shown` is the length that the sheet has for a time or an event;
 * a pace turns the one into the other, and no one else needs to know along which axis:
 *
 *     physical   time, evenly; but where nothing happens, and all else would shrink to a line
 *                beside it, a break
 *     logical    one event after the other, evenly
 *     warped     time, with more room where more happens
 *
 *     what happens   ●●─●──●●                                    ●●─●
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

/** A break is drawn as long as this share of all that is not quiet. */
const BREAK_SHARE = 0.14;

/** At this length a microsecond is as wide as a finger ... */
const SHORTEST = 50;
/** ... and at this many of the least times between two events they are all well apart. */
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
  const { quiet, least } = quietStretches(times, ends);
  const shortest = Math.max(SHORTEST, LEAST_APART * least);
  return { ...paceWith(ends, quiet, times), shortest };
}

/** A pace that draws these stretches short. @param times of the events, in order */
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
    shortest: SHORTEST,
    shown: scale,
    at: scale.invert,
    place: (event) => scale(times[event] ?? ends),
    first: (length) => byPlace.left(times, length),
  };
}

/** Even before the run, between the breaks, and after the last one. */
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
