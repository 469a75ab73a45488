/** Next lesson. Finds a lesson's position in the open course, or else in its family. */
import { CARDS } from '../../scenarios/cards.ts';
import { stepAfter, type InCourse } from './course.ts';

export function stepOf(lesson: string): InCourse {
  return stepAfter(lesson) ?? stepInFamily(lesson);
}

function stepInFamily(lesson: string): InCourse {
  const family = lesson.slice(0, lesson.indexOf('/') + 1);
  const lessons = CARDS.filter(({ id }) => id.startsWith(family));
  const place = lessons.findIndex(({ id }) => id === lesson);
  // A family's last lesson is followed by the first lesson of the next family.
  const next = CARDS[CARDS.findIndex(({ id }) => id === lesson) + 1];
  return {
    number: place + 1,
    of: lessons.length,
    next: next ? { title: next.title, href: `#/${next.id}` } : null,
    text: '',
  };
}
