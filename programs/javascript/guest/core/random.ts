/**
 * Seeded random numbers. The generator's state has 128 bits, so the streams of two processes do not
 * overlap and their ids do not collide.
 */
import { Sfc32 } from '../../../../sim-core/base/random/sfc32.ts';
import { host } from './host.ts';

const stream = new Sfc32([0x9e3779b9, host.seed, ~host.seed, 1]);
for (let round = 0; round < 15; round++) drawWord();

export function drawWord(): number {
  return stream.next();
}

export function random(): number {
  return ((drawWord() >>> 5) * 2 ** 26 + (drawWord() >>> 6)) / 2 ** 53;
}
