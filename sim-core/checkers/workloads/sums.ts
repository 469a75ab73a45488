/**
 * Subset sums of integers, as sorted ranges. Adding a number merges the ranges with a shifted copy.
 * Small numbers soon fill the gaps, so thousands of them leave only a few ranges.
 */
import { getItem } from '../../base/checked.ts';
import { bisect } from '../../base/lists.ts';

/** More ranges are joined into one, which only adds sums. This bounds the cost of each number. */
const MAX_RANGES = 256;

export class SubsetSums {
  /** False if the set also has values that are no sums. */
  isExact = true;
  /** The lowest and highest value of each range, in units. */
  private bounds: number[] = [0, 0];
  private readonly unit: number;

  /** @param candidates all numbers that may be included later */
  constructor(candidates: readonly number[]) {
    this.unit = candidates.reduce(findCommonDivisor, 0) || 1;
  }

  get lowest(): number {
    return getItem(this.bounds, 0) * this.unit;
  }

  get highest(): number {
    return getItem(this.bounds, this.bounds.length - 1) * this.unit;
  }

  include(number: number): void {
    const { bounds } = this;
    const shift = number / this.unit;
    const merged: number[] = [];
    for (let plain = 0, shifted = 0; plain < bounds.length || shifted < bounds.length;) {
      const isPlain = (bounds[plain] ?? Infinity) <= (bounds[shifted] ?? Infinity) + shift;
      const low = isPlain ? bounds[plain++]! : bounds[shifted++]! + shift;
      const high = isPlain ? bounds[plain++]! : bounds[shifted++]! + shift;
      const last = merged.length - 1;
      if (last > 0 && low <= merged[last]! + 1) merged[last] = Math.max(merged[last]!, high);
      else merged.push(low, high);
    }
    this.bounds = merged;
    if (merged.length <= 2 * MAX_RANGES) return;
    merged.splice(1, merged.length - 2);
    this.isExact = false;
  }

  has(sum: number): boolean {
    if (sum % this.unit !== 0) return false;
    const units = sum / this.unit;
    const ranges = this.bounds.length / 2;
    const range = bisect(ranges, (index) => getItem(this.bounds, 2 * index + 1) < units);
    return range < ranges && getItem(this.bounds, 2 * range) <= units;
  }
}

function findCommonDivisor(a: number, b: number): number {
  return b === 0 ? Math.abs(a) : findCommonDivisor(b, a % b);
}
