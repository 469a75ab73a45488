/** Seeded random numbers for one Go process, from Chris Doty-Humphrey's generator sfc32. */
import { keyedRng } from '../../sim-core/base/rng.ts';

export class RandomStream {
  private readonly state: Int32Array;

  constructor(seed: number, purpose: string) {
    const rng = keyedRng(seed);
    this.state = Int32Array.from([0, 1, 2, 3], (word) => rng.u32('go', purpose, word));
  }

  /** Returns 32 bits, without a sign. */
  next(): number {
    const { state } = this;
    const b = state[1] ?? 0;
    const c = state[2] ?? 0;
    const counter = state[3] ?? 0;
    const result = ((state[0] ?? 0) + b + counter) | 0;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + result;
    state[3] = counter + 1;
    return result >>> 0;
  }

  fill(bytes: Uint8Array): void {
    for (let n = 0; n < bytes.length; n++) bytes[n] = this.next();
  }
}
