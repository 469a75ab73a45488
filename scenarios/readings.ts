/**
 * The lessons' further readings. The build inlines this list (`scripts/build/`). It is separate
 * from the cards, because only the course page needs it.
 */
import type { Reading } from '../sim-core/lesson/lesson.ts';
import { CATALOGUE } from './catalogue.ts';

export const READINGS: readonly (Reading & { readonly lesson: string })[] = CATALOGUE.flatMap(
  ({ id, reading }) => (reading ? [{ ...reading, lesson: id }] : []),
);
