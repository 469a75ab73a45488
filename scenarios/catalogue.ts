/** Every lesson without its state machines, loaded at once, for tests and the build. */
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import { FAMILIES } from './families.ts';

/** All lessons, in course order. */
export const CATALOGUE: readonly Lesson[] = FAMILIES.flatMap(({ lessons }) => lessons);
