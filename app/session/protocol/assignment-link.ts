/** The way from a user's lesson to the assignment that the same file declares. */
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { linkToAssignment } from '../../model/run/students-links.ts';
import { course } from '../course.ts';
import { isPreviewOf } from './preview.ts';

/** Prefers the open course's step, because the course collects only that step's draft. */
export function findAssignmentLink({ code, assignment }: Lesson): string | null {
  if (code === undefined || !assignment) return null;
  const link = linkToAssignment(code);
  const stops = isPreviewOf(code) ? [] : (course.getState().open?.stops ?? []);
  return stops.find(({ href }) => href.startsWith(`${link}&`))?.href ?? link;
}
