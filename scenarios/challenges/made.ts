/**
 * A scenario that a player has made, by what was laid or turned. It is in no gallery: it is tried,
 * and shown where it goes wrong.
 */
import type { Claim } from '../../sim-core/checkers/claim.ts';
import type { Family } from '../../sim-core/run/family.ts';
import type { Beat, Lesson, Source } from '../../sim-core/run/lesson.ts';
import type { Built, Scenario, Smallest } from '../../sim-core/run/scenario.ts';
import type { ChallengeCard } from '../../sim-core/teaching/challenge.ts';
import type { Trial } from '../../sim-core/teaching/grade-rule.ts';
import { holds } from '../vocabulary.ts';

export interface Made {
  readonly card: ChallengeCard;
  /** Its guide says how the run is to be read. */
  readonly family: Family;
  readonly source: Source;
  /** All of them have to hold. */
  readonly claims: readonly Claim[];
  readonly story: readonly Beat[];
  build(how: How): Omit<Built, 'claims'>;
  /** How its smallest configuration is searched; left out: its orders are not tried. */
  readonly search?: Omit<Smallest, keyof Built>;
}

/**
 * *usual*: as a test would run it. *late*: messages may take so long that rare orders are not rare.
 * *smallest*: so little that all its orders can be tried.
 */
export type How = 'usual' | 'late' | 'smallest';

export function trialOf(made: Made): Trial {
  const { search, claims, family, build } = made;
  const built = (how: How): Built => ({ ...build(how), claims });
  const scenario: Scenario = {
    lesson: lessonOf(made),
    family,
    build: (variant) => built(variant === 'late' ? 'late' : 'usual'),
    ...(search ? { smallest: () => ({ ...built('smallest'), ...search }) } : {}),
  };
  return { scenario, variant: 'usual', late: 'late', hasOrders: search !== undefined };
}

function lessonOf({ card, source, claims, story }: Made): Lesson {
  const expect = Object.fromEntries(claims.map(({ name }) => [name, holds]));
  const variant = { ends: '', expect, story, otherwise: 'Nothing went wrong this time.' };
  return {
    id: card.id,
    title: card.title,
    theme: '',
    question: card.ask,
    source,
    text: [],
    advice: '',
    challenge: card.ask,
    goal: null,
    seed: 1,
    parameters: [],
    claims: claims.map(({ monitor: _, ...words }) => words),
    variants: [
      { id: 'usual', title: 'your answer', ...variant },
      { id: 'late', title: 'your answer, and slow messages', ...variant },
    ],
  };
}
