/**
 * Probabilities and uniform ranges in integer arithmetic, so that every JavaScript engine gives
 * bit-identical results.
 */
import { assert } from '../assert.ts';
import type { Micros } from '../time.ts';

const TWO_TO_32 = 4294967296;

/** The probability `num / of`. Both are integers, and `num` <= `of` <= 1,000,000. */
export interface Ratio {
  readonly num: number;
  readonly of: number;
}

/** An inclusive range. */
export interface Range {
  readonly low: Micros;
  readonly high: Micros;
}

export function ratio(num: number, of: number): Ratio {
  assert(Number.isInteger(num) && Number.isInteger(of), 'a probability is a ratio of integers');
  assert(of > 0 && of <= 1_000_000 && num >= 0 && num <= of, 'a probability is from 0 to 1');
  return { num, of };
}

/** True with the given probability, for a uniform 32-bit draw. */
export function isDrawHit(probability: Ratio, draw: number): boolean {
  return draw < Math.floor((probability.num * TWO_TO_32) / probability.of);
}

/** Returns the upper 32 bits of the product of two unsigned 32-bit integers. */
export function multiplyHigh(a: number, b: number): number {
  const aLow = a & 0xffff;
  const aHigh = a >>> 16;
  const bLow = b & 0xffff;
  const bHigh = b >>> 16;
  // Both sums stay below 2^32, so the shifts lose no bits.
  const middle = aHigh * bLow + ((aLow * bLow) >>> 16);
  const carry = (middle & 0xffff) + aLow * bHigh;
  return (aHigh * bHigh + (middle >>> 16) + (carry >>> 16)) >>> 0;
}

/**
 * Maps a 32-bit draw to an integer from 0 to `count` - 1 by multiply and shift, not `%`. For a
 * larger count, the 2^32 results are evenly spaced.
 */
export function uniformBelow(count: number, draw: number): number {
  assert(Number.isSafeInteger(count) && count > 0, 'a count is a positive integer');
  return count < TWO_TO_32 ? multiplyHigh(draw, count) : Math.floor((draw / TWO_TO_32) * count);
}

/** Maps a 32-bit draw to a uniform duration in an inclusive range. */
export function uniformBetween(range: Range, draw: number): Micros {
  assert(range.low <= range.high, 'a range goes from low to high');
  return range.low + uniformBelow(range.high - range.low + 1, draw);
}

/** Returns the majority size: 2 of 3, 3 of 4. Any two majorities intersect. */
export function majoritySize(count: number): number {
  return Math.floor(count / 2) + 1;
}

export function exactly(value: number): Range {
  return { low: value, high: value };
}
