/** Timer durations. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { read } from './shape.ts';

/** Returns the duration of the timer that an event set, or null if a recording does not give it. */
export function getTimerLength(trace: Trace, set: number): number | null {
  return read({ length: 'number?' }, trace.event(set).data).length;
}
