/**
 * Scenario in which a cached result is cleared while a query reads it, and that query then checks
 * the result's state again.
 */
import { seconds } from '../../../../sim-core/base/time.ts';
import { aResultIsThere, deadlock, isAccepted } from '../../protocol/claims/claims.ts';
import { query } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  withSinglePoll,
  LAN,
  searchSettings,
  step,
} from '../flowkit.ts';

const BUILDS_AGAIN: Readonly<Record<string, boolean>> = { 'built-again': true, kept: false };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel(variant) {
    const config = {
      ...build(variant),
      ...searchSettings(['machine'], [], eagerRedisReplies(['machine'])),
    };
    return variant === 'kept' ? config : withSinglePoll(config);
  },
};

function build(variant: string): Cluster {
  const buildsAgain = lookUp(BUILDS_AGAIN, variant);
  const queries = { A: query(forSeconds(1)), B: query(forSeconds(1, 2), 'A') };
  const users = {
    analyst: [step('store', 'B', 0, 100)],
    cleaner: [step('clear', 'A', 1500, 4000)],
  };
  return {
    nodes: flowKit({ machine: { queries, users, buildsAgain, isAlone: true } }),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [deadlock(), isAccepted(), aResultIsThere()]),
    ends: seconds(12),
  };
}
