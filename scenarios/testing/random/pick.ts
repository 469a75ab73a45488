/** Reproducible random choices from the engine's keyed RNG, by seed and name. */
import { assert } from '../../../sim-core/base/assert.ts';
import { uniformBelow } from '../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';

export interface Picker {
  /** Picks one item uniformly. */
  <T>(items: readonly T[]): T;
  /** Picks an integer from 0 to `count - 1`. */
  below(count: number): number;
}

/** @param name the purpose of the choices. Different names give independent choices. */
export function createPicker(seed: number, name: string): Picker {
  const rng = keyedRng(seed);
  let drawn = 0;
  const draw = (count: number): number => uniformBelow(count, rng.u32('pick', name, drawn++));
  const pick = <T>(items: readonly T[]): T => {
    assert(items.length > 0, 'there is something to pick from');
    return items[draw(items.length)] as T; // The index is less than the length.
  };
  return Object.assign(pick, { below: draw });
}
