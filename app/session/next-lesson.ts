/** Next lesson. Finds a lesson's position in the open course, or else in its family. */
import { CARDS } from '../../scenarios/cards.ts';
import { findCoursePosition, type CoursePosition } from './course.ts';

export function findLessonPosition(lesson: string): CoursePosition {
  return findCoursePosition(lesson) ?? findFamilyPosition(lesson);
}

function findFamilyPosition(lesson: string): CoursePosition {
  const family = lesson.slice(0, lesson.indexOf('/') + 1);
  const lessons = CARDS.filter(({ id }) => id.startsWith(family));
  const index = lessons.findIndex(({ id }) => id === lesson);
  // A family's last lesson is followed by the first lesson of the next family.
  const next = CARDS[CARDS.findIndex(({ id }) => id === lesson) + 1];
  return {
    number: index + 1,
    of: lessons.length,
    next: next ? { title: next.title, href: `#/${next.id}` } : null,
    text: '',
  };
}
