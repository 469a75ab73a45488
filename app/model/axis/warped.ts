/**
 * Compressed time axis (id `warped`). Every instant with an event gets space of its own, and gaps
 * grow only logarithmically with their duration. The order of times is preserved.
 */
import type { Times } from '../../../sim-core/trace/columns.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { isShown } from './steps.ts';
import { before } from './intervals.ts';
import { interpolate, addMargins, type PiecewiseLine } from './line.ts';
import type { TimeScale, TimedRun } from './axis.ts';

/** Number of gaps that fill the plot at maximum zoom. */
const MIN_SPAN = 3;

const IS_VISIBLE = Uint8Array.from(EVENT_KINDS, (kind) => (isShown(kind, false) ? 1 : 0));

export function createWarpedScale({ data, length, ends }: TimedRun): TimeScale {
  const times = data.at.subarray(0, length);
  const { x, y } = addMargins(computeBreakpoints(listInstants(times, data.kind, ends)));
  const shown = (at: number): number => interpolate(x, y, at);
  const at = (length: number): number => interpolate(y, x, length);
  return {
    axis: 'warped',
    ends,
    breaks: [],
    minSpan: MIN_SPAN,
    toAxis: shown,
    at,
    position: (event) => shown(times[event] ?? ends),
    firstEvent: (length) => before(times, at(length)),
  };
}

/** Returns the distinct times of visible events, plus the start and end of the run. */
function listInstants(times: Times, kinds: Uint8Array, ends: number): Float64Array {
  const instants = new Float64Array(times.length + 2);
  let last = 0;
  times.forEach((at, event) => {
    if (IS_VISIBLE[kinds[event] ?? 0] === 1 && at > (instants[last] ?? 0)) instants[++last] = at;
  });
  if (ends > (instants[last] ?? 0)) instants[++last] = ends;
  return instants.subarray(0, last + 1);
}

/** A gap has width 1, plus 1 for every doubling of its duration beyond the median. */
function computeBreakpoints(instants: Float64Array): PiecewiseLine {
  const median = medianGap(instants);
  const shown = new Float64Array(instants.length);
  for (let i = 1; i < instants.length; i++) {
    const gap = (instants[i] ?? 0) - (instants[i - 1] ?? 0);
    shown[i] = (shown[i - 1] ?? 0) + 1 + Math.log2(1 + gap / median);
  }
  return { x: instants, y: shown };
}

function medianGap(instants: Float64Array): number {
  const gaps = instants.subarray(1).map((at, i) => at - (instants[i] ?? 0));
  return gaps.sort()[gaps.length >> 1] ?? 1;
}
