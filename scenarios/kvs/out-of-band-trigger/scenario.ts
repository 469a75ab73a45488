/** Scenario: a reload trigger overtakes the data. Variants differ in what the trigger carries. */
import { contract } from '../../../sim-core/protocols/kvs/claims.ts';
import {
  ENDS_WITH_THE_NEW,
  LOOKS_WHEN_TOLD,
} from '../../../sim-core/protocols/kvs/follower-claim-words.ts';
import { actedBeforeTheData } from '../../../sim-core/protocols/kvs/follower-claims.ts';
import { isAnswered, learnsTheLast } from '../../../sim-core/protocols/kvs/order-claims.ts';
import type { Saying } from '../../../sim-core/protocols/kvs/programs/reload.ts';
import type { Built, Parameters, Scenario } from '../../../sim-core/run/scenario.ts';
import { claimsOf, lookUp } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { loading, twoRanks, type TwoRanks } from '../two-ranks.ts';

const WAYS: Readonly<Record<string, Saying>> = {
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
  smallest: (variant) => {
    const isEvent = variant === 'in-band' || variant === 'request';
    return {
      // If the trigger is a single message, A also reads. Otherwise there are hardly any
      // interleavings.
      ...build(variant, {}, { threads: 'one', looks: !isEvent }),
      disabled: [],
      // Nothing is sent until there is a listener.
      whenIdle: isEvent ? ['program/wait'] : [],
      // Responses to A only let it continue.
      eager: isEvent ? [] : ['rank1>A'],
    };
  },
};

function build(
  variant: string,
  { far = 0, trigger = 1 }: Parameters,
  way: Pick<TwoRanks, 'threads' | 'looks'>,
): Built {
  const says = lookUp(WAYS, variant);
  return {
    ...twoRanks({ says, maxLag: far, word: trigger, again: null, ...way }),
    claims: claimsOf(lesson, variant, [
      actedBeforeTheData(),
      learnsTheLast(loading, ENDS_WITH_THE_NEW),
      isAnswered(loading, LOOKS_WHEN_TOLD),
      ...contract(),
    ]),
  };
}
