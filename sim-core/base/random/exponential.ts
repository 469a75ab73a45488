/**
 * Exponentially distributed durations in integer arithmetic. The built-in log is avoided because
 * its last bits depend on the JavaScript engine.
 *
 * -ln(u) = ln 2 x -log2(u). For a 32-bit draw d, u = (d + 1) / 2^32. log2(d + 1) is the position of
 * the highest set bit plus the log2 of the mantissa, interpolated linearly from LOG2.
 */
import { LOG2 } from './log2-table.ts';
import type { Micros } from '../time.ts';

/** round(65536 x ln 2) */
const LN2 = 45426;
/**
 * Durations are capped at 16 times the mean. The probability of exceeding that is 1 in 9 million.
 */
const MAX_MEANS = 16;

/**
 * Returns an exponentially distributed duration in microseconds, at most 16 times the mean.
 * @param mean at most 2^32 microseconds (71 minutes)
 */
export function exponential(mean: Micros, draw: number): Micros {
  const log2 = fixedLog2(draw);
  const minusLog2 = 32 * 65536 - log2; // 16.16 fixed point, from 0 to 32
  const minusLn = Math.floor((minusLog2 * LN2) / 65536); // 16.16
  const length = Math.floor((mean * minusLn) / 65536);
  return Math.min(length, mean * MAX_MEANS);
}

/** Returns log2(draw + 1) in 16.16 fixed point. */
function fixedLog2(draw: number): number {
  if (draw === 0xffffffff) return 32 * 65536;
  const value = draw + 1;
  const highest = 31 - Math.clz32(value);
  const rest = (value << (31 - highest)) & 0x7fffffff; // the 31 bits below the highest set bit
  const slot = rest >>> 23;
  const within = (rest >>> 7) & 0xffff;
  const from = LOG2[slot] ?? 0;
  const to = LOG2[slot + 1] ?? 65536;
  return highest * 65536 + from + Math.floor(((to - from) * within) / 65536);
}
