/** Random draws for the generators of sketches. */
import { getItem } from '../../base/checked.ts';
import { keyedRng } from '../../base/random/rng.ts';

export const LEVELS = [1, 2, 3] as const;
export type Level = (typeof LEVELS)[number];

export const LEVEL_NAMES = { 1: 'Easy', 2: 'Medium', 3: 'Hard' } as const;

export interface Dice {
  /** Returns an integer from 0 to `limit - 1`. */
  below(limit: number): number;
  pick<Item extends {}>(items: readonly Item[]): Item;
}

/** @param purpose keeps the draws of one kind and level apart from all others */
export function createDice(seed: number, purpose: string): Dice {
  const choices = keyedRng(seed);
  let draws = 0;
  const below = (limit: number): number => choices.u32('sketch', purpose, draws++) % limit;
  return { below, pick: (items) => getItem(items, below(items.length)) };
}
