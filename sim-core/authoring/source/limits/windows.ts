/**
 * Narrow windows on a clock, as in `me.now() % 100 < 0.002`. An elapsed time has so many values
 * that a run covers its range without hitting each of them.
 */
import { getOrAdd } from '../../../base/get-or-add.ts';
import type { Amount } from './value.ts';

/**
 * The samples do not show the range of an elapsed time. It is taken to reach its limit, and to be
 * at least this many milliseconds.
 */
const LEAST_RANGE = 100;

/** Every run hits a window with these odds, such as the band between two limits of a round trip. */
const WIDE = 100;

export class Windows {
  /** The greatest ratio of an elapsed time's range to a narrow window in it, or 0. */
  odds = 0;
  /** By elapsed time, which its noise identifies: how far from it each of its limits lies. */
  private readonly limits = new Map<number, number[]>();

  /**
   * @param difference that of the two sides of a comparison
   * @param constant the greatest one on either side
   */
  addTest(difference: Amount, constant: number, isEquality: boolean): void {
    const { grain, low, high, change, noise } = difference;
    if (grain === undefined || change !== 0 || high - low === Infinity) return;
    const isRemainder = noise === 0;
    const range = isRemainder ? high - low : Math.max(LEAST_RANGE, constant);
    const others = getOrAdd(this.limits, noise, () => (isRemainder ? [0] : []));
    const limit = Math.min(Math.abs(low), Math.abs(high));
    const widths = others.map((other) => Math.abs(other - limit)).filter((one) => one > grain / 2);
    // A test for an elapsed time of zero only asks whether any time has passed.
    const isPoint = isEquality && (isRemainder || constant > 1);
    const odds = range / (isPoint ? grain : Math.min(...widths));
    if (odds > WIDE) this.odds = Math.max(this.odds, odds);
    others.push(limit);
  }
}
