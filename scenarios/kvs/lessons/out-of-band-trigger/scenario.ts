/** Scenario: a reload trigger overtakes the data. Variants differ in what the trigger carries. */
import { contract } from '../../protocol/claims/claims.ts';
import {
  ENDS_WITH_THE_NEW,
  READS_WHEN_NOTIFIED,
} from '../../protocol/claims/words/follower-claim-words.ts';
import { actedBeforeTheData } from '../../protocol/claims/follower-claims.ts';
import { readsAValue, learnsTheLast } from '../../protocol/claims/order-claims.ts';
import type { NotificationKind } from '../../protocol/programs/reload.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { polledConfig, twoRanks, type TwoRanksOptions } from '../two-ranks.ts';

const VARIANTS: Readonly<Record<string, NotificationKind>> = {
  'trigger-only': 'changed',
  'commit-version': 'version of the commit',
  'version-afterwards': 'version afterwards',
  'in-band': 'event',
  request: 'request',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, { threads: 'own', looks: false }),
  minimalModel: (variant) => {
    const isEvent = variant === 'in-band' || variant === 'request';
    return {
      // If the trigger goes directly to B, A also reads the key. Without that read there would be
      // hardly any interleavings.
      ...build(variant, {}, { threads: 'one', looks: !isEvent }),
      disabled: [],
      // A starts only when nothing else can happen, so that B is already listening.
      whenIdle: isEvent ? ['program/wait'] : [],
      // Responses to A are delivered immediately, since they only let A continue.
      eager: isEvent ? [] : ['rank1>A'],
    };
  },
};

function build(
  variant: string,
  { far = 0, trigger = 1 }: Parameters,
  options: Pick<TwoRanksOptions, 'threads' | 'looks'>,
): Cluster {
  const notification = lookUp(VARIANTS, variant);
  return {
    ...twoRanks({ says: notification, maxLag: far, word: trigger, again: null, ...options }),
    claims: selectClaims(lesson, variant, [
      actedBeforeTheData(),
      learnsTheLast(polledConfig, ENDS_WITH_THE_NEW),
      readsAValue(polledConfig, READS_WHEN_NOTIFIED),
      ...contract(),
    ]),
  };
}
