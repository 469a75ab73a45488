/** The Raft family: its lessons, sources and display names. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { FAMILY as INFO } from './family-info.ts';
import { introduction } from './introduction.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = { ...INFO, lessons: LESSONS, introductions: [introduction] };
