/** Label of the link to the next lesson, or to the next step of a course. */
import type { CoursePosition } from '../../session/course.ts';
import { parsePageRoute } from '../../session/routes.ts';

type Stop = NonNullable<CoursePosition['next']>;

/** @param isBrief true to leave out a lesson's title */
export function describeNextStop({ title, href, kind }: Stop, isBrief = false): string {
  if (kind === 'view') return `Next: ${title}`;
  if (kind === 'assignment') return `Next assignment: ${title}`;
  const place = parsePageRoute(href)?.place;
  if (place === undefined) return isBrief ? 'Next lesson' : `Next lesson: ${title}`;
  return place === 'challenges' ? 'Next: a challenge' : 'Next: a question';
}
