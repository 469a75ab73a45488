/**
 * Time scales. A scale converts times and events to positions in axis units, and back. No other
 * code needs to know which axis is in use.
 *
 *     story      elastic time, with room for the messages that explain the run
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
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { Times } from '../../../sim-core/trace/columns.ts';
import { bisector } from 'd3-array';
import type { Axis, Break, TimeScale, TimedRun } from './axis.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { createLogicalScale } from './logical.ts';
import { findIdlePeriods } from './idle-periods.ts';
import { createElasticScale } from './elastic-axis.ts';
import { createWarpedScale } from './warped.ts';
import { getWindow } from './window.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { seek } from './intervals.ts';

/** Width of a break, as a fraction of the run's total non-idle time. */
const BREAK_FRACTION = 0.14;

/** Minimum span of a view. At this zoom a microsecond is about as wide as a finger. */
const MIN_SPAN = 50;
/** Minimum span in multiples of the smallest gap between events. All events are then well apart. */
const MIN_SPAN_IN_GAPS = 3;

const NO_TIMES = new Uint32Array();

const cache = new WeakMap<TimedRun, Map<Axis, TimeScale>>();

export function getTimeScale(trace: TimedRun, axis: Axis = 'physical'): TimeScale {
  const scales = memoize(cache, trace, () => new Map<Axis, TimeScale>());
  return memoize(scales, axis, () => SCALE_FACTORIES[axis](trace));
}

const SCALE_FACTORIES: Readonly<Record<Axis, (trace: TimedRun) => TimeScale>> = {
  story: createElasticScale,
  physical: createPhysicalScale,
  logical: createLogicalScale,
  warped: createWarpedScale,
};

function createPhysicalScale(run: TimedRun): TimeScale {
  const { data, length, ends } = run;
  const times = data.at.subarray(0, length);
  // A live run's diagram moves at a fixed rate.
  if (getWindow(run)) return createScaleWithBreaks(ends, [], times);
  const { quiet: gaps, minGap } = findIdlePeriods(times, ends);
  // The length of a span's bar is its duration, so time within a span is not idle.
  const quiet =
    data.annotations?.content === 'spans' ? gaps.filter(({ from }) => !isInSpan(data, from)) : gaps;
  const shortest = Math.max(MIN_SPAN, MIN_SPAN_IN_GAPS * minGap);
  return { ...createScaleWithBreaks(ends, quiet, times), minSpan: shortest };
}

/** True if a span is open just after this time. */
function isInSpan({ at, kind }: TimedRun['data'], time: number): boolean {
  let open = 0;
  for (let event = 0; event < at.length && at[event]! <= time; event++) {
    const name = EVENT_KINDS[kind[event]!];
    open += name === 'begin' ? 1 : name === 'end' ? -1 : 0;
  }
  return open > 0;
}

/**
 * Creates a physical scale that shortens the given idle periods.
 * @param times event times, in order
 */
export function createScaleWithBreaks(
  ends: number,
  breaks: readonly Break[],
  times: Times = NO_TIMES,
): TimeScale {
  const scale = buildLinearScale(ends, breaks);
  const byPosition = bisector(scale);
  return {
    axis: 'physical',
    ends,
    breaks,
    minSpan: MIN_SPAN,
    toAxis: scale,
    at: scale.invert,
    position: (event) => scale(times[event] ?? ends),
    firstEvent(length) {
      // The inverse is exact to a microsecond, and a search by time is faster than one by position.
      const time = scale.invert(length);
      const first = seek(times, 0, time - 1);
      return byPosition.left(times, length, first, seek(times, first, time + 1));
    },
  };
}

/** Builds a scale that is linear before the run, between breaks and after the last break. */
function buildLinearScale(ends: number, breaks: readonly Break[]): ScaleLinear<number, number> {
  if (breaks.length === 0) return scaleLinear([0, 1], [0, 1]);
  const quiet = breaks.reduce((sum, { from, until }) => sum + until - from, 0);
  const length = ((ends - quiet) * BREAK_FRACTION) / Math.sqrt(breaks.length);
  const domain = [-ends, 0];
  const range = [-ends, 0];
  const add = (at: number, by: number): void => {
    domain.push(at);
    range.push((range.at(-1) ?? 0) + by);
  };
  for (const { from, until } of breaks) {
    add(from, from - (domain.at(-1) ?? 0));
    add(until, length);
  }
  add(2 * ends, 2 * ends - (domain.at(-1) ?? 0));
  return scaleLinear(domain, range);
}
