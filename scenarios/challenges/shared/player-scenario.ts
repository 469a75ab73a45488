/**
 * Scenarios built from a player's tiles or switches. They are not in the gallery. The grader runs
 * them and shows a run that fails.
 */
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import type { Family } from '../../../sim-core/lesson/family.ts';
import type { Beat, Lesson, Source } from '../../../sim-core/lesson/lesson.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import type { Trial } from '../../../sim-core/teaching/grade-rule.ts';
import { holds } from '../../shared/vocabulary.ts';

export interface PlayerScenario {
  readonly card: ChallengeCard;
  /** The family whose guide supplies the display names. */
  readonly family: Family;
  readonly source: Source;
  /** All of these claims must hold. */
  readonly claims: readonly Claim[];
  readonly story: readonly Beat[];
  build(mode: BuildMode): Omit<Cluster, 'claims'>;
  /** Search settings for the minimal model. If omitted, interleavings are not enumerated. */
  readonly search?: Omit<MinimalModel, keyof Cluster>;
}

/**
 * Build mode. `usual` has normal latencies. `late` has long delays, which make rare interleavings
 * common. `smallest` is small enough to enumerate every interleaving.
 */
export type BuildMode = 'usual' | 'late' | 'smallest';

export function createTrial(definition: PlayerScenario): Trial {
  const { search, claims, family, build } = definition;
  const buildCluster = (mode: BuildMode): Cluster => ({ ...build(mode), claims });
  const scenario: Scenario = {
    lesson: createLesson(definition),
    family,
    build: (variant) => buildCluster(variant === 'late' ? 'late' : 'usual'),
    ...(search ? { minimalModel: () => ({ ...buildCluster('smallest'), ...search }) } : {}),
  };
  return { scenario, variant: 'usual', late: 'late', hasOrders: search !== undefined };
}

function createLesson({ card, source, claims, story }: PlayerScenario): Lesson {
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
