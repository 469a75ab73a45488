/** Repair challenge. Queries fill the thread pool and wait for a query that is still queued. */
import { seconds } from '../../../sim-core/base/time.ts';
import { aResultIsThere, deadlock, paidTwice } from '../../queries/protocol/claims/claims.ts';
import { query, type Queries } from '../../queries/protocol/index.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createSwitchChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../queries/family.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  LAN,
  searchSettings,
  step,
} from '../../queries/lessons/flowkit.ts';
import { lesson as poolDeadlock } from '../../queries/lessons/pool-deadlock/lesson.ts';
import { prose } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { ONE_MORE_THREAD as card } from './cards.ts';

export const challenge = createSwitchChallenge(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), feedback),
);

export function trial(does: string): Trial {
  const poolSize = does === 'thread' ? 3 : 2;
  const after = does === 'later' ? 1000 : 15;
  return createTrial({
    card,
    family: FAMILY,
    source: poolDeadlock.source,
    claims: [deadlock(), paidTwice(), aResultIsThere()],
    story: poolDeadlock.variants[0]?.story ?? [],
    build: (mode) => {
      const threads = mode === 'smallest' ? 1 : poolSize;
      // For each thread, one query that needs D.
      const names = Array.from({ length: threads }, (_, n) => `Q${n + 1}`);
      const dependents = names.map((name) => [name, query(forSeconds(1, 2), 'D')] as const);
      const queries: Queries = { D: query(forSeconds(1, 2)), ...Object.fromEntries(dependents) };
      const users = {
        ...Object.fromEntries(
          names.map((name) => [`analyst${name.slice(1)}`, [step('store', name, 0, 60)]]),
        ),
        analyst: [step('store', 'D', after, after + 60)],
      };
      const stores = does === 'first' ? 'dependencies first' : 'the query alone';
      return {
        nodes: flowKit({ A: { queries, users, stores, threads, isAlone: true } }),
        network: LAN,
        script: [],
        ends: seconds(15),
      };
    },
    search: searchSettings(['A'], [], eagerRedisReplies(['A'])),
  });
}

const feedback: Feedback<string> = {
  known: [
    {
      like: (does) => does === 'thread',
      hint: 'Now there are three threads and three queries that need D. Who gets the last thread?',
    },
    {
      like: (does) => does === 'later',
      hint: 'The deadlock is gone. But how many times was D computed?',
    },
  ],
  hint: 'Every thread waits for D. Where in the queue would D have to be?',
  idea: prose`Adding a thread only moves the limit. The right order removes the limit: if D is
    submitted before the queries that need it, D gets a thread first.`,
};
