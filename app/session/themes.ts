/** Lesson themes and systems. The themes are the gallery's topics. */
import { SYSTEMS, THEMES } from '../../scenarios/cards.ts';
import { capitalise } from '../../sim-core/base/text/format.ts';
import type { LessonCard, Theme, ThemeInfo } from '../../sim-core/lesson/lesson.ts';

export interface ThemeGroup extends ThemeInfo {
  readonly lessons: readonly LessonCard[];
}

/** Groups lessons by theme, and omits empty themes. */
export function groupByTheme(lessons: readonly LessonCard[]): readonly ThemeGroup[] {
  return THEMES.map((group) => ({
    ...group,
    lessons: lessons.filter((one) => one.theme === group.theme),
  })).filter((group) => group.lessons.length > 0);
}

export function themeTitle(theme: Theme): string {
  return THEMES.find((known) => known.theme === theme)?.title ?? capitalise(theme);
}

/** Returns the name of the system that a lesson models. */
export function getSystemTitle(lesson: string): string {
  return SYSTEMS.find(({ id }) => lesson.startsWith(`${id}/`))?.title ?? '';
}
