/** Manifest of the `store` family: its lessons, and the guide to reading its traces. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { FAMILY as INFO } from './family-info.ts';
import { introduction } from './introduction.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = { ...INFO, lessons: LESSONS, introductions: [introduction] };
