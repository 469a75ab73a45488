/**
 * Lesson cards: the catalogue that the page shows before a lesson is opened. The build computes
 * these lists and inlines them (`scripts/build/`), so the page loads only the open lesson's text.
 */
import type { Family } from '../sim-core/lesson/family.ts';
import type { IntroductionCard } from '../sim-core/lesson/introduction.ts';
import { toLessonCard, type LessonCard, type ThemeInfo } from '../sim-core/lesson/lesson.ts';
import { MODELS_ID } from '../sim-core/spec/model-id.ts';
import { CATALOGUE } from './catalogue.ts';
import { FAMILIES } from './families.ts';
import { STARTER_IDS } from './starters.ts';
import { FIRST_THEMES, THEMES as SHARED } from './themes.ts';

export const CARDS: readonly LessonCard[] = CATALOGUE.map(toLessonCard);

const DECLARED = [...SHARED, ...FAMILIES.flatMap(({ themes = [] }) => themes)];

/** Themes in gallery order: the first themes, the shared ones, those of families, the models. */
export const THEMES: readonly ThemeInfo[] = [
  ...FIRST_THEMES.flatMap((first) => DECLARED.filter(({ theme }) => theme === first)),
  ...DECLARED.filter(({ theme }) => !FIRST_THEMES.includes(theme)),
  {
    theme: MODELS_ID,
    title: 'Models',
    about: 'Small protocols for the model checker, such as ports of TLA+ specifications.',
  },
];

/** The families, which the page calls systems. */
export const SYSTEMS: readonly Pick<Family, 'id' | 'title'>[] = FAMILIES.map(({ id, title }) => ({
  id,
  title,
}));

export const INTRODUCTIONS: readonly IntroductionCard[] = FAMILIES.flatMap(
  ({ introductions = [] }) => introductions.map(({ title, scope }) => ({ title, scope })),
);

export const STARTERS: readonly string[] = STARTER_IDS;
