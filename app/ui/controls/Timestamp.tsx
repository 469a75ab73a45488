/**
 * Timestamp for table columns. It always has three decimals, so that rows are easy to compare. A
 * rounded value has the exact time in its tooltip.
 */
import { HOUR, seconds, formatTime, type Micros } from '../../../sim-core/base/time.ts';

export interface TimestampProps {
  readonly at: Micros;
  /** With logical time, the text that replaces the time. */
  readonly step?: string | null;
}

export function Timestamp({ at, step }: TimestampProps) {
  if (step) return <code>{step}</code>;
  if (at > HOUR) return <code title={formatTime(at)}>{formatTime(at - (at % 1000))}</code>;
  const short = at < seconds(10);
  const text = short ? `${(at / 1000).toFixed(3)} ms` : `${(at / 1_000_000).toFixed(3)} s`;
  return <code title={short || at % 1000 === 0 ? undefined : formatTime(at)}>{text}</code>;
}
