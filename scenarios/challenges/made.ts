/**
 * Scenarios built from a player's tiles or switches. They are not in the gallery. The grader runs
 * them and shows a run that fails.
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
  /** The family whose guide supplies the display names. */
  readonly family: Family;
  readonly source: Source;
  /** All of these claims must hold. */
  readonly claims: readonly Claim[];
  readonly story: readonly Beat[];
  build(how: How): Omit<Built, 'claims'>;
  /** Search settings for the minimal model. If omitted, interleavings are not enumerated. */
  readonly search?: Omit<Smallest, keyof Built>;
}

/**
 * Build mode. `usual` has normal latencies. `late` has long delays, which make rare interleavings
 * common. `smallest` is small enough to enumerate every interleaving.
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
      { id: 'late', title: 'your answer, with slow messages', ...variant },
    ],
  };
}
