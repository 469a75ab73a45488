/** Lessons by what is typed for them: `store/counter`, or a family for all of its lessons. */
import type { Lesson } from './lesson.ts';
import { ok, type Result } from '../base/result.ts';
import { findLesson } from './resolve.ts';

/** All of them if none is named. */
export function namedLessons(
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
