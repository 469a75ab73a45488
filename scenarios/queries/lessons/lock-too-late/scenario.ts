/**
 * Scenario with four queries and three threads. The variants differ in whether the caller or the
 * job marks a query as queued.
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

const QUEUED_BY: Readonly<Record<string, 'caller' | 'job'>> = {
  'when-it-starts': 'job',
  queued: 'caller',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, ['Q1', 'Q2', 'Q3', 'Q4']),
  minimalModel(variant) {
    const config = {
      ...build(variant, ['Q1', 'Q2']),
      ...searchSettings(['A'], ['colleague'], eagerRedisReplies(['A'])),
    };
    return variant === 'queued' ? config : withSinglePoll(config);
  },
};

/** @param names the queries. The pool has one thread fewer. */
function build(variant: string, names: readonly string[]): Cluster {
  const queues = lookUp(QUEUED_BY, variant);
  const queries = Object.fromEntries(names.map((name) => [name, query(forSeconds(1, 4))]));
  const users = {
    analyst: names.map((name) => step('store', name, 10, 20)),
    colleague: [step('get', names.at(-1) ?? '', 100, 4000)],
  };
  return {
    nodes: flowKit({ A: { queries, users, queues, threads: names.length - 1, isAlone: true } }),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [
      paidTwice(),
      returnedWithoutResult(),
      isAccepted(),
      aResultIsThere(),
    ]),
    ends: seconds(20),
  };
}
