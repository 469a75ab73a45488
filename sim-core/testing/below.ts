/** Seeded random numbers for tests that generate their inputs. */
import { Hash64 } from '../base/hash.ts';

/** Returns a function that draws an integer from 0 up to, but not including, its argument. */
export function createBelow(seed: number): (count: number) => number {
  let draws = 0;
  return (count) => {
    const hash = new Hash64();
    hash.text(`${seed} ${draws++}`);
    return Number.parseInt(hash.digest().slice(8), 16) % count;
  };
}
