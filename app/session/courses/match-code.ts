/** Whether a file of code is a student's answer to a course, or some other protocol. */
import { readTitle } from '../../../grading/downloads/readers/code.ts';
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { findPack, packs } from './packs.ts';

/** An answer keeps the protocol title of its assignment's starter. */
export function isAnswerToCourse(source: string, courseId: string): boolean {
  const title = readTitle(source);
  const steps = findPack(courseId, packs.getState().opened)?.steps ?? [];
  return steps.some((step) => {
    if (!('assignment' in step)) return false;
    if ('source' in step) return readTitle(step.source) === title;
    return ASSIGNMENTS.find(({ id }) => id === step.assignment)?.title === title;
  });
}
