/**
 * Lesson selection by name: a lesson id such as `store/counter`, or a family id for all its
 * lessons.
 */
import type { Lesson } from './lesson.ts';
import { ok, type Result } from '../base/result.ts';
import { findLesson } from './resolve.ts';

/** Returns all lessons if `names` is empty. */
export function selectLessons(
  names: readonly string[],
  lessons: readonly Lesson[],
): Result<readonly Lesson[]> {
  for (const name of names) {
    if (!lessons.some(isNamed(name))) return findLesson(name, lessons) as Result<never>;
  }
  return ok(
    lessons.filter((lesson) => names.length === 0 || names.some((name) => isNamed(name)(lesson))),
  );
}

export function isNamed(name: string): (lesson: Pick<Lesson, 'id'>) => boolean {
  return ({ id }) => id === name || id.startsWith(`${name}/`);
}
