/**
 * The warped axis: time, in which whatever happens has room beside what happened before it, and a
 * stretch a thousand times as long is not a thousand times as wide. No two moments change places.
 */
import { EVENT_KINDS } from '../../sim-core/trace/event.ts';
import { isShown } from './steps.ts';
import { before } from './intervals.ts';
import { along, withAir, type Line } from './line.ts';
import type { Pace, TimedRun } from './axis.ts';

/** So few gaps fill the sheet when one is as near as it gets. */
const SHORTEST = 3;

const COUNTS = Uint8Array.from(EVENT_KINDS, (kind) => (isShown(kind, false) ? 1 : 0));

export function warpedPace({ data, length, ends }: TimedRun): Pace {
  const times = data.at.subarray(0, length);
  const { x, y } = withAir(cornersOf(instantsOf(times, data.kind, ends)));
  const shown = (at: number): number => along(x, y, at);
  const at = (length: number): number => along(y, x, length);
  return {
    axis: 'warped',
    ends,
    breaks: [],
    shortest: SHORTEST,
    shown,
    at,
    place: (event) => shown(times[event] ?? ends),
    first: (length) => before(times, at(length)),
  };
}

/** When anything worth seeing happens, and the ends of the run. */
function instantsOf(times: Uint32Array, kinds: Uint8Array, ends: number): Float64Array {
  const instants = new Float64Array(times.length + 2);
  let last = 0;
  times.forEach((at, event) => {
    if (COUNTS[kinds[event] ?? 0] === 1 && at > (instants[last] ?? 0)) instants[++last] = at;
  });
  if (ends > (instants[last] ?? 0)) instants[++last] = ends;
  return instants.subarray(0, last + 1);
}

/** A gap is as wide as 1, and once more for every doubling beyond what is usual. */
function cornersOf(instants: Float64Array): Line {
  const usual = usualGap(instants);
  const shown = new Float64Array(instants.length);
  for (let i = 1; i < instants.length; i++) {
    const gap = (instants[i] ?? 0) - (instants[i - 1] ?? 0);
    shown[i] = (shown[i - 1] ?? 0) + 1 + Math.log2(1 + gap / usual);
  }
  return { x: instants, y: shown };
}

/** The middle one of the gaps. */
function usualGap(instants: Float64Array): number {
  const gaps = instants.subarray(1).map((at, i) => at - (instants[i] ?? 0));
  return gaps.sort()[gaps.length >> 1] ?? 1;
}
