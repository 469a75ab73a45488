/**
 * Logical time axis. Events are evenly spaced in execution order. Simultaneous events appear side
 * by side, and an idle minute is as wide as a microsecond. A bookkeeping event shares the position
 * of the event that it belongs to.
 */
import type { Times } from '../../../sim-core/trace/columns.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { isShown } from './steps.ts';
import { before } from './intervals.ts';
import { interpolate, addMargins } from './line.ts';
import type { TimeScale, TimedRun } from './axis.ts';

/** Number of events that fill the plot at maximum zoom. */
const MIN_SPAN = 4;

const IS_VISIBLE = Uint8Array.from(EVENT_KINDS, (kind) => (isShown(kind, false) ? 1 : 0));

export function createLogicalScale({ data, length, ends }: TimedRun): TimeScale {
  const positions = computePositions(data.kind, length);
  const { x, y } = addMargins(computeBreakpoints(data.at, positions, ends));
  return {
    axis: 'logical',
    ends,
    breaks: [],
    minSpan: MIN_SPAN,
    toAxis: (at) => interpolate(x, y, at),
    at: (axisPosition) => interpolate(y, x, axisPosition),
    position: (event) => positions[event] ?? interpolate(x, y, ends),
    firstEvent: (axisPosition) => before(positions, axisPosition),
  };
}

/** Returns each event's position: the number of visible events up to and including it. */
function computePositions(kinds: Uint8Array, length: number): Uint32Array {
  const positions = new Uint32Array(length);
  let count = 0;
  for (let event = 0; event < length; event++) {
    count += IS_VISIBLE[kinds[event] ?? 0] ?? 0;
    positions[event] = count;
  }
  return positions;
}

/**
 * Maps each instant to the position of its last event, so that a playhead at that instant has
 * passed all events of the instant.
 */
function computeBreakpoints(times: Times, positions: Uint32Array, ends: number) {
  const { length } = positions;
  const x = new Float64Array(length + 2);
  const y = new Float64Array(length + 2);
  let breakpoint = 0;
  for (let event = 0; event < length; event++) {
    const at = times[event] ?? 0;
    const position = positions[event] ?? 0;
    if (position > (y[breakpoint] ?? 0) && at > (x[breakpoint] ?? 0)) x[++breakpoint] = at;
    if (at === x[breakpoint]) y[breakpoint] = position;
  }
  if (ends > (x[breakpoint] ?? 0)) {
    x[++breakpoint] = ends;
    y[breakpoint] = (y[breakpoint - 1] ?? 0) + 1;
  }
  return { x: x.subarray(0, breakpoint + 1), y: y.subarray(0, breakpoint + 1) };
}
