/** Chris Doty-Humphrey's generator sfc32, for the random streams of programs under test. */
export class Sfc32 {
  private readonly state: Int32Array;

  /** @param words the state: three words and a counter */
  constructor(words: readonly number[]) {
    this.state = Int32Array.from(words);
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
}
