/**
 * Timestamp for table columns. It always has three decimals, so that rows are easy to compare. A
 * rounded value has the exact time in its tooltip.
 */
import { seconds, formatTime, type Micros } from '../../sim-core/base/time.ts';

export function Timestamp({ at }: { readonly at: Micros }) {
  const short = at < seconds(10);
  const text = short ? `${(at / 1000).toFixed(3)} ms` : `${(at / 1_000_000).toFixed(3)} s`;
  return <code title={short || at % 1000 === 0 ? undefined : formatTime(at)}>{text}</code>;
}
