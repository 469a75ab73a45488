/** The seed of a search, which gives the readings and random numbers that it does not vary. */
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import type { Lesson } from './lesson.ts';

/** `sim.lesson` chooses the seed of a protocol's first run, which must change no verdict. */
export function getSearchSeed({ id, seed }: Pick<Lesson, 'id' | 'seed'>): number {
  return id === PROTOCOL_ID ? 1 : seed;
}
