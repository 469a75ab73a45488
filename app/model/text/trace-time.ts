/** Times of a trace as text. Logical time has step numbers, and neither units nor durations. */
import { formatTime, type Micros } from '../../../sim-core/base/time.ts';
import { getContent, hasLogicalTime, toStep } from '../../../sim-core/trace/annotations.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** Formats a point in time: "12.4 ms", or "step 12". */
export function formatTraceTime(trace: Trace, at: Micros): string {
  return formatStep(trace, at) ?? formatTime(at);
}

/** Returns "step 12", or null if the trace has real time. */
export function formatStep({ data }: Trace, at: Micros): string | null {
  return hasLogicalTime(data) ? `step ${toStep(at)}` : null;
}

/** Returns null with logical time, and if the file does not say when the operation ended. */
export function getKnownDuration(trace: Trace, operation: Operation): Micros | null {
  const { begun, ended, outcome } = operation;
  const { data } = trace;
  const isOpen = getContent(data) === 'spans' || data.annotations?.line[ended] === 0;
  if (hasLogicalTime(data) || (outcome === 'info' && isOpen)) return null;
  return trace.at(ended) - trace.at(begun);
}

/** Formats a duration. Returns null for logical time, which has no durations. */
export function formatTraceDuration(
  { data }: Trace,
  length: Micros,
  format = formatTime,
): string | null {
  return hasLogicalTime(data) ? null : format(length);
}
