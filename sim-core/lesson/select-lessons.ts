/**
 * Lesson selection by name: a lesson id such as `store/counter`, or a family id for all its
 * lessons.
 */
import type { Lesson } from './lesson.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { err, ok, type Result } from '../base/result.ts';
import { findLesson } from './resolve.ts';

/** Returns all lessons if `names` is empty. */
export function selectLessons(
  names: readonly string[],
  lessons: readonly Lesson[],
): Result<readonly Lesson[]> {
  for (const name of names) {
    if (!lessons.some(isNamed(name))) return rejectName(name, lessons);
  }
  return ok(
    lessons.filter((lesson) => names.length === 0 || names.some((name) => isNamed(name)(lesson))),
  );
}

/** Suggests families as well as lessons for a name without a slash. */
function rejectName(name: string, lessons: readonly Lesson[]): Result<never> {
  if (name.includes('/')) return findLesson(name, lessons) as Result<never>;
  const ids = lessons.map(({ id }) => id);
  const families = new Set(ids.map((id) => id.slice(0, id.indexOf('/'))));
  const hint = suggest(name, [...families, ...ids]);
  return err(`Unknown family or lesson ${quoted(name)}. ${hint} Run “lightcone list” to see all.`);
}

export function isNamed(name: string): (lesson: Pick<Lesson, 'id'>) => boolean {
  return ({ id }) => id === name || id.startsWith(`${name}/`);
}
