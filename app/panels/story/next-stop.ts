/** Label of the link to the next lesson, or to the next step of a course. */
import type { CoursePosition } from '../../session/course.ts';
import { parsePageRoute } from '../../session/routes.ts';

export function describeNextStop({
  title,
  href,
  kind,
}: NonNullable<CoursePosition['next']>): string {
  if (kind === 'view') return `Next: ${title}`;
  if (kind === 'assignment') return `Next assignment: ${title}`;
  const place = parsePageRoute(href)?.place;
  if (place === undefined) return `Next lesson: ${title}`;
  return place === 'challenges' ? 'Next: a challenge' : 'Next: a question';
}
