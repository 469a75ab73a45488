/** Label of the link to the next lesson, or to the next step of a course. */
import { locateStop } from '../../session/course.ts';
import type { Course, CoursePosition, CourseStop } from '../../session/course.ts';
import { linkToCourseStep, linkToHandIn } from '../../session/next-lesson.ts';
import { parsePageRoute } from '../../session/routes.ts';

type Stop = NonNullable<CoursePosition['next']>;

export interface NextLink {
  readonly href: string;
  readonly label: string;
}

/** The last step leads to “Hand in”. */
export function findNextLink(open: Course, stop: CourseStop): NextLink {
  const { next } = locateStop(stop, open.stops);
  if (next) return { href: linkToCourseStep(next.href), label: describeNextStop(next) };
  const { href, title } = linkToHandIn(open);
  return { href, label: title };
}

/** @param isBrief true to leave out a lesson's title */
export function describeNextStop({ title, href, kind }: Stop, isBrief = false): string {
  if (kind === 'end') return title;
  if (kind === 'view' || kind === 'sketch') return `Next: ${title}`;
  if (kind === 'assignment') return `Next assignment: ${title}`;
  const place = parsePageRoute(href)?.place;
  if (place === undefined) return isBrief ? 'Next lesson' : `Next lesson: ${title}`;
  return place === 'challenges' ? 'Next: a challenge' : 'Next: a question';
}
