/** Answering a question. The first prediction counts, and other answers may be revised. */
import type { AnswerOrigin, ChallengeAnswer } from '../../../sim-core/teaching/answer.ts';
import type { LessonAnswer, ProtocolAnswer } from '../../../sim-core/teaching/answer.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { mergeText } from '../../ui/page/merge-text.ts';
import { isPrediction, notebook, questionKey, type Deletion } from './notebook.ts';

/** The fields that identify the run behind a lesson's question. */
export type LessonRun = Pick<LessonAnswer, 'variant' | 'seed' | 'parameters'> &
  ((Pick<LessonAnswer, 'lesson'> & AnswerOrigin) | Pick<ProtocolAnswer, 'protocol'>);

/** Replaces the answer to the same question. For answers that may be revised. */
export function note(answer: StudentAnswer): void {
  giveAnswers((answers) => withAnswer(answers, answer));
}

/** Stores an answer only if its question has none. Returns the earlier answer, or null. */
export function notePrediction<Answer extends StudentAnswer>(answer: Answer): Answer | null {
  let earlier: Answer | null = null;
  giveAnswers((answers) => {
    earlier = findEarlier(answers, answer);
    return earlier ? answers : withAnswer(answers, answer);
  });
  return earlier;
}

/** Adds the guessed rate to a lesson's prediction, unless it already has one. */
export function noteRateGuess(answer: LessonAnswer | ProtocolAnswer, often: number): void {
  giveAnswers((answers) => {
    const first = findEarlier(answers, answer) ?? answer;
    return first.often === undefined ? withAnswer(answers, { ...first, often }) : answers;
  });
}

/**
 * Stores a graded attempt. A prediction counts once; other challenges store the best attempt.
 * @returns whether the attempt counts
 */
export function noteAttempt(attempt: ChallengeAnswer): boolean {
  if (isPrediction(attempt)) return notePrediction(attempt) === null;
  giveAnswers((answers) => {
    const earlier = findEarlier(answers, attempt);
    const isBetter = earlier?.points === undefined || (attempt.points ?? 0) > earlier.points;
    return isBetter ? withAnswer(answers, attempt) : answers;
  });
  return true;
}

/**
 * Stores the edit of a free-text answer from `before` to `after`. A blank text deletes the answer.
 */
export function noteText(question: string, before: string, after: string): void {
  giveAnswers((answers) => {
    const stored = findAnswer(answers, { question, text: before });
    const text = stored ? mergeText(before, after, stored.text) : after;
    if (text.trim() === '') return answers.filter((answer) => answer !== stored);
    return withAnswer(answers, { question, text });
  });
}

/** Stores what the user has just answered. An answer that follows a deleted one gets a flag. */
export function giveAnswers(
  change: (answers: readonly StudentAnswer[]) => readonly StudentAnswer[],
): void {
  notebook.update((stored) => {
    const answers = change(stored.answers);
    if (answers === stored.answers) return stored;
    const withFlag = (answer: StudentAnswer): StudentAnswer => {
      if (stored.answers.includes(answer)) return answer;
      const earlier = findAnswer(stored.answers, answer);
      const kept = earlier && 'flag' in earlier ? earlier.flag : undefined;
      const flag = !earlier && findDeleted(stored.deletions, answer) ? 'repeated' : kept;
      return flag ? { ...answer, flag } : answer;
    };
    return { ...stored, answers: answers.map(withFlag) };
  });
}

/** Finds the answer to the same question as `like`. */
export function findAnswer<Answer extends StudentAnswer>(
  answers: readonly StudentAnswer[],
  like: Answer,
): Answer | null {
  const key = questionKey(like);
  // Answers with the same key are of the same kind.
  return (answers.find((answer) => questionKey(answer) === key) as Answer | undefined) ?? null;
}

/** Finds the prediction that counts for a run. */
export function findPrediction(
  answers: readonly StudentAnswer[],
  run: LessonRun,
): LessonAnswer | ProtocolAnswer | null {
  return findEarlier(answers, { ...run, choice: 0, sure: 'guess' });
}

/** Finds the answer to the same question that the user has deleted from the same course. */
export function findDeleted(
  deletions: readonly Deletion[],
  answer: StudentAnswer,
): StudentAnswer | null {
  if ('isPractice' in answer) return null;
  const course = 'course' in answer ? answer.course : undefined;
  const own = deletions.filter((one) => (course ?? one.course) === one.course);
  const deleted = own.flatMap(({ answers }) => answers);
  return findEarlier(deleted, answer);
}

function withAnswer(
  answers: readonly StudentAnswer[],
  answer: StudentAnswer,
): readonly StudentAnswer[] {
  const key = questionKey(answer);
  return [...answers.filter((other) => questionKey(other) !== key), answer];
}

/** An answer of a release up to 0.4.0 names no course, and counts everywhere. */
function findEarlier<Answer extends StudentAnswer>(
  answers: readonly StudentAnswer[],
  like: Answer,
): Answer | null {
  const nowhere = { ...like, course: undefined, isPractice: undefined };
  return findAnswer(answers, like) ?? findAnswer(answers, nowhere);
}
