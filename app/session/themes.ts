/** Lesson themes, which are the gallery's sections. */
import { THEMES } from '../../scenarios/cards.ts';
import type { LessonCard, Theme, ThemeInfo } from '../../sim-core/lesson/lesson.ts';

export interface ThemeGroup extends ThemeInfo {
  readonly lessons: readonly LessonCard[];
}

/** Groups lessons by theme, and omits empty themes. */
export function groupByTheme(
  lessons: readonly LessonCard[],
  theme: Theme | null,
): readonly ThemeGroup[] {
  return THEMES.filter((group) => theme === null || group.theme === theme)
    .map((group) => ({ ...group, lessons: lessons.filter((one) => one.theme === group.theme) }))
    .filter((group) => group.lessons.length > 0);
}

/** Returns the themes that have lessons, for the gallery's filter. */
export function listThemes(lessons: readonly LessonCard[]): readonly ThemeInfo[] {
  return THEMES.filter(({ theme }) => lessons.some((lesson) => lesson.theme === theme));
}

export function themeTitle(theme: Theme): string {
  return THEMES.find((known) => known.theme === theme)?.title ?? theme;
}
