/**
 * Narrow windows on a clock, as in `me.now() % 100 < 0.002`. An elapsed time has so many values
 * that a run covers its range without hitting each of them.
 */
import { getOrAdd } from '../../../base/get-or-add.ts';
import type { Amount } from './value.ts';

export class Windows {
  /** By elapsed time, which its noise identifies: how far from it each of its limits lies. */
  private readonly limits = new Map<number, number[]>();
  /** The greatest ratio of an elapsed time's range to a window in it. */
  odds = 1;

  /** Takes the difference between the two sides of a comparison. */
  addTest({ grain, low, high, change, noise }: Amount, isEquality: boolean): void {
    const range = high - low + noise;
    const isInReach = low - range <= 0 && high + range >= 0;
    if (grain === undefined || change !== 0 || !isInReach || range === Infinity) return;
    // A remainder's range ends at zero.
    const others = getOrAdd(this.limits, noise, () => (noise === 0 ? [0] : []));
    const limit = Math.min(Math.abs(low), Math.abs(high));
    const widths = others.map((other) => Math.abs(other - limit)).filter((one) => one > grain / 2);
    this.odds = Math.max(this.odds, range / (isEquality ? grain : Math.min(...widths)));
    others.push(limit);
  }
}
