/** Challenge progress on this device. */
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import type { ChallengeAnswer } from '../../../sim-core/teaching/answer.ts';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import type { Notebook } from '../../session/notebook.ts';

export function findAnswer({ answers }: Notebook, challenge: string): ChallengeAnswer | null {
  const found = answers.find((answer) => 'challenge' in answer && answer.challenge === challenge);
  return found && 'challenge' in found ? found : null;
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
