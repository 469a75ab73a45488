/** Every family in teaching order, loaded at once, for tests and the build. */
import type { Family } from '../sim-core/lesson/family.ts';
import { loadFamilies } from './load.ts';

export const FAMILIES: readonly Family[] = await loadFamilies();
