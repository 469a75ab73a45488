/** Download of an answers file, to submit or to restore later. */
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { writeAnswers, type StudentAnswers } from '../../../sim-core/teaching/submission.ts';
import { fileName, saveJson } from '../../ui/page/save.ts';

export function createSubmission(
  name: string,
  answers: readonly StudentAnswer[],
  pack?: string,
): StudentAnswers {
  const typed = name.trim();
  return {
    ...(typed === '' ? {} : { name: typed }),
    ...(pack === undefined ? {} : { pack }),
    answers,
  };
}

export function saveAnswers(submission: StudentAnswers): void {
  const text = writeAnswers({ ...submission, saved: currentTime() });
  saveJson(fileName([submission.name ?? 'answers'], 'json'), text);
}

export function currentTime(): string {
  return `${new Date().toISOString().slice(0, 19)}Z`;
}
