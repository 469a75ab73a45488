/** Deletion of one course's answers. They are set aside, so that it can be undone at any time. */
import { isSameData } from '../../ui/page/merge.ts';
import { createId } from '../../ui/page/stored-list.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { findAnswer } from './give-answers.ts';
import { mergeAnswers, notebook, studentName, type Deletion } from './notebook.ts';

type Answers = readonly StudentAnswer[];

/**
 * @param course null for the answers that were given outside any course
 * @param choose picks the answers to delete, and the copies that other courses keep of them
 */
export function deleteAnswers(
  course: string | null,
  choose: (stored: Answers) => Pick<Deletion, 'answers' | 'copies'>,
): void {
  studentName.sync();
  let clearsName = false;
  notebook.update((stored) => {
    const { answers, copies } = choose(stored.answers);
    if (answers.length === 0) return stored;
    const kept = [...stored.answers.filter((one) => !answers.includes(one)), ...copies];
    // The next person at a shared device must not hand in under this name.
    clearsName = kept.every((one) => copies.includes(one));
    const name = clearsName ? studentName.getState() : '';
    const deletion = { id: createId(), course, name };
    const deletions = [...stored.deletions, { ...deletion, answers, copies }];
    return { ...stored, answers: kept, deletions };
  });
  if (clearsName) studentName.update(() => '');
}

/** True if a deleted free text has been written again, so that Undo would keep both. */
export function joinsTexts({ answers }: Deletion, stored: Answers): boolean {
  const texts = answers.filter((one) => 'question' in one && one.choice === undefined);
  return texts.some((one) => findAnswer(stored, one) !== null);
}

/** The first answer counts, so a deleted choice replaces one that was given since. */
export function undoDeletion({ id, answers, copies, name }: Deletion): void {
  notebook.update((stored) => {
    const deletions = stored.deletions.filter((one) => one.id !== id);
    if (deletions.length === stored.deletions.length) return stored;
    const kept = stored.answers.filter((one) => !copies.some((copy) => isSameData(copy, one)));
    return { ...stored, answers: mergeAnswers([], kept, answers), deletions };
  });
  studentName.update((stored) => stored || name);
}
