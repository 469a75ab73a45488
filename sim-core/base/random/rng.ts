/**
 * Keyed random numbers. A draw is a pure function of the seed and its purpose (domain, key,
 * counter). There is no shared stream, so one draw never shifts another. For a given seed, the 17th
 * put from A to the server has the same latency whatever else happens.
 *
 * The generator is Philox4x32-10, which is counter-based and uses 32-bit integers (Salmon, Moraes,
 * Dror and Shaw, "Parallel Random Numbers: As Easy as 1, 2, 3", SC 2011).
 */
import type { Choices } from './choices.ts';
import { hashName } from '../hash.ts';

const M0 = 0xd2511f53 | 0;
const M1 = 0xcd9e8d57 | 0;
const W0 = 0x9e3779b9 | 0;
const W1 = 0xbb67ae85 | 0;
const ROUNDS = 10;

/** Seeds are integers from 0 to this value. */
export const MAX_SEED = 0xffffffff;

/** Creates the RNG for a seed. */
export function keyedRng(seed: number): Choices {
  return {
    u32: (domain, key, counter) =>
      philox(hashName(domain), hashName(key), key.length, counter | 0, seed | 0, PROJECT_KEY) >>> 0,
  };
}

/** The constant half of the key, which makes our draws differ from other users of Philox. */
const PROJECT_KEY = 0x11c0;

/** Returns the first word of a Philox4x32-10 block. It is signed, so that V8 does not box it. */
function philox(c0: number, c1: number, c2: number, c3: number, k0: number, k1: number): number {
  let a = c0 | 0;
  let b = c1 | 0;
  let c = c2 | 0;
  let d = c3 | 0;
  let first = k0 | 0;
  let second = k1 | 0;
  for (let round = 0; round < ROUNDS; round++) {
    const high0 = multiplyHigh32(M0, a);
    const high1 = multiplyHigh32(M1, c);
    const low0 = Math.imul(M0, a);
    a = high1 ^ b ^ first;
    b = Math.imul(M1, c);
    c = high0 ^ d ^ second;
    d = low0;
    first = (first + W0) | 0;
    second = (second + W1) | 0;
  }
  words[1] = b;
  words[2] = c;
  words[3] = d;
  return a;
}

/** Words 1 to 3 of the last block. The array is reused so that a draw does not allocate. */
const words = new Uint32Array(4);

/**
 * Like `multiplyHigh`, but stays within signed 32-bit integers. Both sums are below 2^32, so their
 * bits are correct even when they appear negative.
 */
function multiplyHigh32(a: number, b: number): number {
  const aLow = a & 0xffff;
  const aHigh = a >>> 16;
  const bLow = b & 0xffff;
  const bHigh = b >>> 16;
  const middle = (Math.imul(aHigh, bLow) + (Math.imul(aLow, bLow) >>> 16)) | 0;
  const carry = ((middle & 0xffff) + Math.imul(aLow, bHigh)) | 0;
  return (Math.imul(aHigh, bHigh) + (middle >>> 16) + (carry >>> 16)) | 0;
}

type Block = readonly [number, number, number, number];

/** @internal Returns a whole block, for comparison with the published test vectors. */
export function philoxBlock(counter: Block, key: readonly [number, number]): Block {
  const first = philox(...counter, ...key) >>> 0;
  const [, second = 0, third = 0, fourth = 0] = words;
  return [first, second, third, fourth];
}
