/** The live screen's clock. */
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import { formatLongTime, HOUR, ms, seconds, type Micros } from '../../../sim-core/base/time.ts';

/** Leaves out the microsecond that each action takes: "2.5 ms", "1,600 ms", "61.25 s". */
export function formatClock(at: Micros): string {
  if (at < ms(10)) return `${Math.floor(at / 100) / 10} ms`;
  if (at < seconds(10)) return `${formatNumber(Math.floor(at / ms(1)))} ms`;
  if (at > HOUR) return formatLongTime(at - (at % ms(10)));
  return `${(at / seconds(1)).toFixed(2)} s`;
}
