/**
 * Seeded random numbers, from Chris Doty-Humphrey's sfc32. Its state has 128 bits, so the streams
 * of two processes do not overlap and their ids do not collide.
 */
import { host } from './host.ts';

const state = Int32Array.of(0x9e3779b9, host.seed, ~host.seed, 1);
for (let round = 0; round < 15; round++) drawWord();

export function drawWord(): number {
  const b = state[1] ?? 0;
  const c = state[2] ?? 0;
  const counter = state[3] ?? 0;
  const word = ((state[0] ?? 0) + b + counter) | 0;
  state[0] = b ^ (b >>> 9);
  state[1] = c + (c << 3);
  state[2] = ((c << 21) | (c >>> 11)) + word;
  state[3] = counter + 1;
  return word >>> 0;
}

export function random(): number {
  return ((drawWord() >>> 5) * 2 ** 26 + (drawWord() >>> 6)) / 2 ** 53;
}
