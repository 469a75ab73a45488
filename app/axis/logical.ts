/**
 * The logical axis: one event after the other, evenly, in the order in which they came about. What
 * happened at one instant is side by side, and a minute of silence is as long as a microsecond.
 * Bookkeeping is where the event is that it belongs to.
 */
import { EVENT_KINDS } from '../../sim-core/trace/event.ts';
import { isShown } from './steps.ts';
import { before } from './intervals.ts';
import { along, withAir } from './line.ts';
import type { Pace, TimedRun } from './axis.ts';

/** So few events fill the sheet when one is as near as it gets. */
const SHORTEST = 4;

const COUNTS = Uint8Array.from(EVENT_KINDS, (kind) => (isShown(kind, false) ? 1 : 0));

export function logicalPace({ data, length, ends }: TimedRun): Pace {
  const places = placesOf(data.kind, length);
  const { x, y } = withAir(cornersOf(data.at, places, ends));
  return {
    axis: 'logical',
    ends,
    breaks: [],
    shortest: SHORTEST,
    shown: (at) => along(x, y, at),
    at: (shown) => along(y, x, shown),
    place: (event) => places[event] ?? along(x, y, ends),
    first: (shown) => before(places, shown),
  };
}

/** How many events have happened, that one included. */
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
 * Every instant at which something happened is where the last of it is: a playhead there has passed
 * all of it.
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
