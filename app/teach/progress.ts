/** Course progress. Matches stored answers to the steps of a course. */
import { CARDS } from '../../scenarios/cards.ts';
import { CHALLENGES } from '../../scenarios/challenges/all.ts';
import type { GivenAnswer } from '../../sim-core/teaching/answer.ts';
import { answerToStep } from '../../sim-core/teaching/step-meant.ts';
import {
  fullName,
  linkOfChallenge,
  linkOfStep,
  type Pack,
  type Step,
} from '../../sim-core/teaching/pack.ts';

/** The lesson or challenge that a step links to. */
export interface Way {
  readonly title: string;
  /** Null if this version of Lightcone does not have the target. */
  readonly href: string | null;
  /** Short note to show if there is no link. */
  readonly note: string;
  /** The lesson's question. */
  readonly question: string;
}

export function wayOf(step: Step): Way | null {
  if ('challenge' in step) {
    const card = CHALLENGES.find(({ id }) => id === step.challenge);
    const plain = { title: card?.title ?? step.challenge, question: '' };
    return card
      ? { ...plain, href: linkOfChallenge(step), note: '' }
      : { ...plain, href: null, note: 'not in this version of Lightcone' };
  }
  if (!('lesson' in step)) return null;
  const card = CARDS.find(({ id }) => id === step.lesson);
  if (card) {
    return { title: card.title, href: linkOfStep(step), note: '', question: card.question };
  }
  return {
    title: step.lesson,
    href: null,
    note: 'not in this version of Lightcone',
    question: '',
  };
}

export function isAnswered(step: Step, pack: Pack, answers: readonly GivenAnswer[]): boolean {
  return answerTo(step, pack, answers) !== null;
}

/** Returns the steps that can be answered in this version. */
export function askingSteps(pack: Pack): readonly Step[] {
  return pack.steps.filter((step) => 'question' in step || (wayOf(step)?.href ?? null) !== null);
}

/** Returns the answers to a course's steps. A student's other answers are not submitted. */
export function answersIn(pack: Pack, answers: readonly GivenAnswer[]): readonly GivenAnswer[] {
  const theirs = new Set(pack.steps.map((step) => answerTo(step, pack, answers)));
  return answers.filter((answer) => theirs.has(answer));
}

function answerTo(step: Step, pack: Pack, answers: readonly GivenAnswer[]): GivenAnswer | null {
  if ('lesson' in step) {
    const card = CARDS.find(({ id }) => id === step.lesson);
    return card ? answerToStep(step, pack.steps, card, answers) : null;
  }
  const found = answers.find((answer) => {
    if ('challenge' in answer) return 'challenge' in step && answer.challenge === step.challenge;
    return 'question' in answer && 'question' in step && answer.question === fullName(pack, step);
  });
  return found ?? null;
}
