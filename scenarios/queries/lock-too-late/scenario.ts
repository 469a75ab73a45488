/**
 * Scenario with four queries and three threads. The variants differ in whether the caller or the
 * job marks a query as queued.
 */
import { seconds } from '../../../sim-core/base/time.ts';
import {
  aResultIsThere,
  isAccepted,
  paidTwice,
  returnedWithoutResult,
} from '../../../sim-core/protocols/flowkit/claims.ts';
import { query } from '../../../sim-core/protocols/flowkit/index.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { claimsOf, lookUp } from '../../vocabulary.ts';
import { answersAtOnce, flowKit, forSeconds, looksOnce, ROOM, smallest, step } from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const SAYS: Readonly<Record<string, 'caller' | 'job'>> = {
  'when-it-starts': 'job',
  queued: 'caller',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, ['Q1', 'Q2', 'Q3', 'Q4']),
  smallest(variant) {
    const config = {
      ...build(variant, ['Q1', 'Q2']),
      ...smallest(['A'], ['colleague'], answersAtOnce(['A'])),
    };
    return variant === 'queued' ? config : looksOnce(config);
  },
};

/** @param names the queries. The pool has one thread fewer. */
function build(variant: string, names: readonly string[]): Built {
  const queues = lookUp(SAYS, variant);
  const queries = Object.fromEntries(names.map((name) => [name, query(forSeconds(1, 4))]));
  const users = {
    analyst: names.map((name) => step('store', name, 10, 20)),
    colleague: [step('get', names.at(-1) ?? '', 100, 4000)],
  };
  return {
    nodes: flowKit({ A: { queries, users, queues, threads: names.length - 1, isAlone: true } }),
    network: ROOM,
    script: [],
    claims: claimsOf(lesson, variant, [
      paidTwice(),
      returnedWithoutResult(),
      isAccepted(),
      aResultIsThere(),
    ]),
    ends: seconds(20),
  };
}
