/** Seeded random numbers for plans and runs. */
import type { Choices } from '../../sim-core/base/random/choices.ts';
import { uniformBelow } from '../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../sim-core/base/random/rng.ts';
import type { Micros } from '../../sim-core/base/time.ts';

/** Returns an integer from 0 to `count - 1`. */
export type Draw = (count: number) => number;

/** Each purpose has a sequence of its own. */
export function createDraw(seed: number, purpose: string): Draw {
  const rng = keyedRng(seed);
  let counter = 0;
  return (count) => uniformBelow(count, rng.u32('program', purpose, counter++));
}

/**
 * The draws within a run, keyed by their time and their order at that time. When shrinking removes
 * a request, the other requests keep their times, and so their latencies, losses and stale reads.
 */
export function createTimedChoices(seed: number, readClock: () => Micros): Choices {
  const rng = keyedRng(seed);
  let latest = -1;
  let ordinal = 0;
  return {
    u32(domain) {
      const now = readClock();
      ordinal = now === latest ? ordinal + 1 : 0;
      latest = now;
      return rng.u32(domain, String(ordinal), now);
    },
  };
}
