/**
 * Scenario in which several users need a result just as its query starts. The variants differ in
 * how they read the state.
 */
import { seconds } from '../../../../sim-core/base/time.ts';
import {
  aResultIsThere,
  isAccepted,
  paidTwice,
  returnedWithoutResult,
} from '../../protocol/claims/claims.ts';
import { query } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  withSinglePoll,
  LAN,
  searchSettings,
  step,
} from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const READS: Readonly<Record<string, 'once' | 'separately'>> = {
  'separate-reads': 'separately',
  'one-read': 'once',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, ['T1', 'T2', 'T3', 'T4']),
  minimalModel(variant) {
    const config = {
      ...build(variant, ['T1']),
      ...searchSettings(['A'], ['T1'], eagerRedisReplies(['A'])),
    };
    return variant === 'one-read' ? config : withSinglePoll(config);
  },
};

/**
 * Each user asks when D is about to start. The pool's only thread is busy for one second before
 * that.
 */
function build(variant: string, userNames: readonly string[]): Cluster {
  const reads = lookUp(READS, variant);
  const queries = { P: query(forSeconds(1)), D: query(forSeconds(2, 3)) };
  const userSteps = userNames.map((name) => [name, [step('get', 'D', 1000, 1040)]] as const);
  const users = {
    analyst: [step('store', 'P', 0, 2), step('store', 'D', 5, 10)],
    ...Object.fromEntries(userSteps),
  };
  return {
    nodes: flowKit({ A: { queries, users, reads, threads: 1, isAlone: true } }),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [
      returnedWithoutResult(),
      paidTwice(),
      isAccepted(),
      aResultIsThere(),
    ]),
    ends: seconds(12),
  };
}
