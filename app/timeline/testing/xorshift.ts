/** Deterministic pseudo-random numbers, for large test traces. */

/** Each call returns an integer from 0 to `below`, exclusive (xorshift, Marsaglia 2003). */
export function xorshiftRng(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % below;
  };
}
