/** Seeded random numbers for one Go process. */
import { keyedRng } from '../../sim-core/base/random/rng.ts';
import { Sfc32 } from '../../sim-core/base/random/sfc32.ts';

export class RandomStream extends Sfc32 {
  constructor(seed: number, purpose: string) {
    const rng = keyedRng(seed);
    super([0, 1, 2, 3].map((word) => rng.u32('go', purpose, word)));
  }

  fill(bytes: Uint8Array): void {
    for (let n = 0; n < bytes.length; n++) bytes[n] = this.next();
  }
}
