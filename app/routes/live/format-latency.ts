/** A range of latencies in words: “5 to 40 ms”. */
import type { Range } from '../../../sim-core/base/random/integers.ts';

export function formatLatency({ low, high }: Range): string {
  return low === high ? `${low / 1000} ms` : `${low / 1000} to ${high / 1000} ms`;
}
