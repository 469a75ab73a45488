/** Lesson catalogue, without state machines. This is all that the page needs before a run. */
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import { FAMILIES } from './families.ts';

/** All lessons, in course order. */
export const CATALOGUE: readonly Lesson[] = FAMILIES.flatMap(({ lessons }) => lessons);
