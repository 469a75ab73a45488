/** Course progress. Matches stored answers to the steps of a course. */
import { CARDS } from '../../../scenarios/cards.ts';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { findStepAnswer } from '../../../sim-core/teaching/match-step.ts';
import {
  fullName,
  writeChallengeLink,
  writeStepLink,
  type Pack,
  type Step,
} from '../../../sim-core/teaching/pack.ts';

/** The lesson or challenge that a step links to. */
export interface StepTarget {
  readonly title: string;
  /** Null if this version of Lightcone does not have the target. */
  readonly href: string | null;
  /** Short note to show if there is no link. */
  readonly note: string;
  /** The lesson's question. */
  readonly question: string;
}

export function getStepTarget(step: Step): StepTarget | null {
  if ('challenge' in step) {
    const card = CHALLENGES.find(({ id }) => id === step.challenge);
    const plain = { title: card?.title ?? step.challenge, question: '' };
    return card
      ? { ...plain, href: writeChallengeLink(step), note: '' }
      : { ...plain, href: null, note: 'not in this version of Lightcone' };
  }
  if (!('lesson' in step)) return null;
  const card = CARDS.find(({ id }) => id === step.lesson);
  if (card) {
    return { title: card.title, href: writeStepLink(step), note: '', question: card.question };
  }
  return {
    title: step.lesson,
    href: null,
    note: 'not in this version of Lightcone',
    question: '',
  };
}

export function isAnswered(step: Step, pack: Pack, answers: readonly StudentAnswer[]): boolean {
  return findAnswer(step, pack, answers) !== null;
}

/** Returns the steps that can be answered in this version. */
export function getAnswerableSteps(pack: Pack): readonly Step[] {
  return pack.steps.filter(
    (step) => 'question' in step || (getStepTarget(step)?.href ?? null) !== null,
  );
}

/** Returns the answers to a course's steps. A student's other answers are not submitted. */
export function getCourseAnswers(
  pack: Pack,
  answers: readonly StudentAnswer[],
): readonly StudentAnswer[] {
  const courseAnswers = new Set(pack.steps.map((step) => findAnswer(step, pack, answers)));
  return answers.filter((answer) => courseAnswers.has(answer));
}

function findAnswer(
  step: Step,
  pack: Pack,
  answers: readonly StudentAnswer[],
): StudentAnswer | null {
  if ('lesson' in step) {
    const card = CARDS.find(({ id }) => id === step.lesson);
    return card ? findStepAnswer(step, pack.steps, card, answers) : null;
  }
  const found = answers.find((answer) => {
    if ('challenge' in answer) return 'challenge' in step && answer.challenge === step.challenge;
    return 'question' in answer && 'question' in step && answer.question === fullName(pack, step);
  });
  return found ?? null;
}
