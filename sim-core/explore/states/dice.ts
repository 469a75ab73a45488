/** The random choices of one search. They depend only on its seed and its number. */
import { outOfRange } from '../../base/checked.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { mix32 } from './values.ts';

const GOLDEN_RATIO = 0x9e3779b9;

export class Dice {
  private state: number;

  constructor(searchSeed: number, search: number) {
    this.state = keyedRng(searchSeed).u32('guided', 'order', search) | 0;
  }

  /** Makes the following choices depend only on this number. */
  restart(state: number): void {
    this.state = state;
  }

  below(count: number): number {
    this.state = (this.state + GOLDEN_RATIO) | 0;
    return (mix32(this.state) >>> 2) % count;
  }

  /** True once in this many calls, on average. */
  isOneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  pick<Item extends {}>(items: readonly Item[]): Item {
    return items[this.below(items.length)] ?? outOfRange(0, 0);
  }
}
