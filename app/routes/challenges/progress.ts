/** Challenge progress on this device. */
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import type { ChallengeAnswer } from '../../../sim-core/teaching/answer.ts';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import { findChallengeStop, getOrigin } from '../../session/course-answers.ts';
import { flagIfShown, noteShown } from '../../session/answers/shown-answers.ts';
import { noteAttempt } from '../../session/answers/give-answers.ts';
import { isPrediction, type Notebook } from '../../session/answers/notebook.ts';

/** Finds the best attempt, in any course or in practice. Of predictions, the first counts. */
export function findAnswer({ answers }: Notebook, challenge: string): ChallengeAnswer | null {
  const own = answers
    .filter((one) => 'challenge' in one)
    .filter((one) => one.challenge === challenge);
  const [first = null] = own;
  if (!first || isPrediction(first)) return first;
  return own.reduce((best, one) => ((one.points ?? 0) > (best.points ?? 0) ? one : best));
}

/**
 * Stores a graded attempt for the open course, or as practice. Grading shows a prediction's answer.
 * @returns whether the attempt counts
 */
export function recordAttempt(attempt: ChallengeAnswer): boolean {
  const stop = findChallengeStop(attempt.challenge);
  const flag = stop && flagIfShown(attempt.challenge);
  const counts = noteAttempt({ ...attempt, ...getOrigin(stop), ...flag });
  if (isPrediction(attempt)) noteShown(attempt.challenge);
  return counts;
}

/** Returns the points earned, or null if the challenge is not solved yet. */
export function getPoints(notes: Notebook, challenge: string): number | null {
  return findAnswer(notes, challenge)?.points ?? null;
}

export function totalPoints(notes: Notebook): number {
  return CHALLENGES.reduce((sum, { id }) => sum + (getPoints(notes, id) ?? 0), 0);
}

/** Returns the next unsolved challenge in the list, or null if there is none. */
export function findNextUnsolved(notes: Notebook, id: string): ChallengeCard | null {
  const index = CHALLENGES.findIndex((card) => card.id === id);
  const order = [...CHALLENGES.slice(index + 1), ...CHALLENGES.slice(0, Math.max(0, index))];
  return order.find((card) => getPoints(notes, card.id) === null) ?? null;
}
