/**
 * Lesson cards: the catalogue that the page shows before a lesson is opened. The build computes
 * these lists and inlines them (`vite.config.ts`), so the page loads only the open lesson's text.
 */
import { toLessonCard, type LessonCard, type ThemeInfo } from '../sim-core/lesson/lesson.ts';
import { CATALOGUE } from './catalogue.ts';
import { FAMILIES } from './families.ts';
import { THEMES as SHARED } from './themes.ts';

export const CARDS: readonly LessonCard[] = CATALOGUE.map(toLessonCard);

/** Themes in gallery order: the shared ones first, then those of individual families. */
export const THEMES: readonly ThemeInfo[] = [
  ...SHARED,
  ...FAMILIES.flatMap(({ themes = [] }) => themes),
];
