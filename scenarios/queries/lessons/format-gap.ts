/** Formatting of intervals between events, which can last for seconds in these lessons. */
import { formatGap } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

/**
 * Formats the interval as "1.2 s" from one second up, "87 ms" from 10 ms up, and otherwise "1.5
 * ms".
 */
export function formatLongGap(from: TraceEvent | null, until: TraceEvent | null): string {
  const micros = Math.abs((until?.at ?? 0) - (from?.at ?? 0));
  if (micros >= 1_000_000) return `${Math.round(micros / 100_000) / 10} s`;
  return micros >= 10_000 ? `${Math.round(micros / 1000)} ms` : formatGap(from, until);
}
