/**
 * Shared time scale for two compared runs. It is built from the events of both, so a given time has
 * the same position in both diagrams. An interval is idle only if it is idle in both runs, and the
 * axis extends to the end of the longer run. Simultaneous counterparts count as one event.
 */
import type { TraceData } from '../../sim-core/trace/columns.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { before } from '../axis/intervals.ts';
import { paceOf } from '../axis/pace.ts';
import type { RunPair, HalfName } from './pair.ts';
import type { Axis, Pace, TimedRun } from '../axis/axis.ts';

/** The events of two runs, merged for the time axis. */
export interface Merged extends TimedRun {
  /** For each run, maps an event to its index in the merged sequence. */
  readonly numbers: Readonly<Record<HalfName, Uint32Array>>;
}

const known = new WeakMap<RunPair['comparison'], Merged>();

export function mergedOf({ upper, lower, comparison, back }: Omit<RunPair, 'looked'>): Merged {
  return once(known, comparison, () => merge(upper.trace, lower.trace, comparison.pairs, back));
}

/** Returns one run's time scale on the shared axis. */
export function sharedPace(pair: Omit<RunPair, 'looked'>, place: HalfName, axis: Axis): Pace {
  const merged = mergedOf(pair);
  const numbers = merged.numbers[place];
  const whole = paceOf(merged, axis);
  return {
    ...whole,
    position: (event) => whole.position(numbers[event] ?? merged.length),
    firstEvent: (shown) => before(numbers, whole.firstEvent(shown)),
  };
}

function merge(a: Trace, b: Trace, pairs: Int32Array, back: Int32Array): Merged {
  const most = a.length + b.length;
  const [at, kind] = [new Uint32Array(most), new Uint8Array(most)];
  const numbers = { upper: new Uint32Array(a.length), lower: new Uint32Array(b.length) };
  let [i, j, length] = [0, 0, 0];
  const take = (data: TraceData, event: number): void => {
    at[length] = data.at[event] ?? 0;
    kind[length] = data.kind[event] ?? 0;
  };
  while (i < a.length || j < b.length) {
    const order = j >= b.length ? -1 : i >= a.length ? 1 : a.at(i) - b.at(j);
    const both = order === 0 && pairs[i] === j;
    // Among simultaneous events, one with no counterpart ahead in the other run goes first.
    const first =
      both || order < 0 || (order === 0 && !((pairs[i] ?? -1) > j && (back[j] ?? -1) < i));
    if (first) take(a.data, i);
    else take(b.data, j);
    if (first) numbers.upper[i++] = length;
    if (both || !first) numbers.lower[j++] = length;
    length++;
  }
  const data = { at: at.subarray(0, length), kind: kind.subarray(0, length) };
  return { data, length, ends: Math.max(a.ends, b.ends), numbers };
}
