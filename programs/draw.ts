/** Seeded random integers for plans and services. Each purpose has a sequence of its own. */
import { uniformBelow } from '../sim-core/base/integers.ts';
import { keyedRng } from '../sim-core/base/rng.ts';

/** Returns an integer from 0 to `count - 1`. */
export type Draw = (count: number) => number;

export function createDraw(seed: number, purpose: string): Draw {
  const rng = keyedRng(seed);
  let counter = 0;
  return (count) => uniformBelow(count, rng.u32('program', purpose, counter++));
}
