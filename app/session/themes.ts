/** Lesson themes, which are the gallery's sections. */
import { THEMES } from '../../scenarios/cards.ts';
import type { LessonCard, Theme, ThemeWords } from '../../sim-core/run/lesson.ts';

export interface Shelf extends ThemeWords {
  readonly lessons: readonly LessonCard[];
}

/** Groups lessons by theme, and omits empty themes. */
export function shelve(lessons: readonly LessonCard[], theme: Theme | null): readonly Shelf[] {
  return THEMES.filter((shelf) => theme === null || shelf.theme === theme)
    .map((shelf) => ({ ...shelf, lessons: lessons.filter((one) => one.theme === shelf.theme) }))
    .filter((shelf) => shelf.lessons.length > 0);
}

/** Returns the themes that have lessons, for the gallery's filter. */
export function themesOf(lessons: readonly LessonCard[]): readonly ThemeWords[] {
  return THEMES.filter(({ theme }) => lessons.some((lesson) => lesson.theme === theme));
}

export function themeTitle(theme: Theme): string {
  return THEMES.find((known) => known.theme === theme)?.title ?? theme;
}
