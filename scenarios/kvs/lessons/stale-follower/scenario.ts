/** Scenario: a key is written at one rank and read at two. Variants differ in what A sends to B. */
import { contract } from '../../protocol/claims/claims.ts';
import { ENDS_WITH_THE_NEW } from '../../protocol/claims/words/follower-claim-words.ts';
import { readOlderThanAcknowledged } from '../../protocol/claims/follower-claims.ts';
import { learnsTheLast } from '../../protocol/claims/order-claims.ts';
import type { NotificationKind } from '../../protocol/programs/reload.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { polledConfig, twoRanks } from '../two-ranks.ts';

const VARIANTS: Readonly<Record<string, NotificationKind>> = {
  'plain-get': 'changed',
  'wait-version': 'version afterwards',
  'pinned-root': 'root',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, 'own'),
  minimalModel: (variant) => ({
    ...build(variant, {}, 'one'),
    disabled: [],
    whenIdle: ['program/again'],
    // Responses are delivered immediately, since they only let the clients continue. B's are exempt
    // with a plain lookup, which has few interleavings anyway.
    eager: variant === 'plain-get' ? ['rank1>A'] : ['rank1>A', 'rank2>B'],
  }),
};

function build(
  variant: string,
  { far = 0, again = 0 }: Parameters,
  threads: 'own' | 'one',
): Cluster {
  const notification = lookUp(VARIANTS, variant);
  return {
    ...twoRanks({ says: notification, maxLag: far, word: 10, looks: true, again, threads }),
    claims: selectClaims(lesson, variant, [
      readOlderThanAcknowledged(),
      learnsTheLast(polledConfig, ENDS_WITH_THE_NEW),
      ...contract(),
    ]),
  };
}
