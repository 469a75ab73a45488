/**
 * Logical time axis. Events are evenly spaced in execution order. Simultaneous events appear side
 * by side, and an idle minute is as wide as a microsecond. A bookkeeping event shares the position
 * of the event that it belongs to.
 */
import { EVENT_KINDS } from '../../sim-core/trace/event.ts';
import { isShown } from './steps.ts';
import { before } from './intervals.ts';
import { along, withAir } from './line.ts';
import type { Pace, TimedRun } from './axis.ts';

/** Number of events that fill the plot at maximum zoom. */
const SHORTEST = 4;

const COUNTS = Uint8Array.from(EVENT_KINDS, (kind) => (isShown(kind, false) ? 1 : 0));

export function logicalPace({ data, length, ends }: TimedRun): Pace {
  const places = placesOf(data.kind, length);
  const { x, y } = withAir(cornersOf(data.at, places, ends));
  return {
    axis: 'logical',
    ends,
    breaks: [],
    minSpan: SHORTEST,
    toAxis: (at) => along(x, y, at),
    at: (shown) => along(y, x, shown),
    position: (event) => places[event] ?? along(x, y, ends),
    firstEvent: (shown) => before(places, shown),
  };
}

/** Returns each event's position: the number of visible events up to and including it. */
function placesOf(kinds: Uint8Array, length: number): Uint32Array {
  const places = new Uint32Array(length);
  let count = 0;
  for (let event = 0; event < length; event++) {
    count += COUNTS[kinds[event] ?? 0] ?? 0;
    places[event] = count;
  }
  return places;
}

/**
 * Maps each instant to the position of its last event, so that a playhead at that time has passed
 * all of its events.
 */
function cornersOf(times: Uint32Array, places: Uint32Array, ends: number) {
  const { length } = places;
  const [x, y] = [new Float64Array(length + 2), new Float64Array(length + 2)];
  let corner = 0;
  for (let event = 0; event < length; event++) {
    const [at = 0, place = 0] = [times[event], places[event]];
    if (place > (y[corner] ?? 0) && at > (x[corner] ?? 0)) x[++corner] = at;
    if (at === x[corner]) y[corner] = place;
  }
  if (ends > (x[corner] ?? 0)) {
    x[++corner] = ends;
    y[corner] = (y[corner - 1] ?? 0) + 1;
  }
  return { x: x.subarray(0, corner + 1), y: y.subarray(0, corner + 1) };
}
