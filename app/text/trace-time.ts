/** Times of a trace as text. Logical time has step numbers, and neither units nor durations. */
import { formatTime, type Micros } from '../../sim-core/base/time.ts';
import { hasLogicalTime, toStep } from '../../sim-core/trace/annotations.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';

/**
 * Formats a point in time: "12.4 ms", or "step 12".
 * @param format formats real time
 */
export function formatTraceTime({ data }: Trace, at: Micros, format = formatTime): string {
  return hasLogicalTime(data) ? `step ${toStep(at)}` : format(at);
}

/** Formats a duration. Returns null for logical time, which has no durations. */
export function formatTraceDuration(
  { data }: Trace,
  length: Micros,
  format = formatTime,
): string | null {
  return hasLogicalTime(data) ? null : format(length);
}
