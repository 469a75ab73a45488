/** Reproducible random choices from the engine's keyed RNG, by seed and name. */
import { assert } from '../../sim-core/base/assert.ts';
import { below } from '../../sim-core/base/integers.ts';
import { keyedLuck } from '../../sim-core/base/luck.ts';

export interface Pick {
  /** Picks one item uniformly. */
  <T>(things: readonly T[]): T;
  /** Picks an integer from 0 to `count - 1`. */
  below(count: number): number;
}

/** @param name the purpose of the choices. Different names give independent choices. */
export function pickWith(seed: number, name: string): Pick {
  const luck = keyedLuck(seed);
  let drawn = 0;
  const draw = (count: number): number => below(count, luck.u32('pick', name, drawn++));
  const pick = <T>(things: readonly T[]): T => {
    assert(things.length > 0, 'there is something to pick from');
    return things[draw(things.length)] as T; // The index is less than the length.
  };
  return Object.assign(pick, { below: draw });
}
