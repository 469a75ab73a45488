/** Lesson on thread pool starvation. Running queries wait for a query that is still queued. */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
  PAID_TWICE,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const deadlockBeat: Beat = {
  when: { violated: 'deadlock' },
  text: prose`Every thread is held by a query that needs D, and D is waiting for a thread, so the
    database is idle.`,
  label: 'All threads wait for D',
  looksBeyond: true,
};

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: prose`One of the queries needed D before D was submitted, so it computed D itself, and D was
    computed twice.`,
  label: 'D is computed twice',
};

/** Returns the steps that build the wait-for cycle among these queries and D. */
function buildCycle(queries: readonly string[]): Beat[] {
  const takesThread = (by: string): Beat => ({
    when: { kind: 'fact', part: 'pool', type: 'holds', data: { by } },
    text: `${by} gets a thread and holds it until it finishes.`,
    label: `${by} takes a thread`,
    looksBeyond: true,
  });
  const waitsFirst = (by: string): Beat => ({
    when: { kind: 'fact', type: 'awaits', data: { by, of: 'D' } },
    unless: { kind: 'fact', type: 'awaits' },
    text: `${by} needs the result of D, so it waits for D and keeps its thread.`,
    label: `${by} waits for D`,
  });
  const noThread: Beat = {
    when: { kind: 'fact', part: 'pool', type: 'wants', data: { by: 'D' } },
    text: 'Query D is submitted, but no thread is free.',
    label: 'D waits for a thread',
  };
  return [...queries.map(takesThread), noThread, ...queries.map(waitsFirst), deadlockBeat];
}

const NO_RACE = 'D got a thread in time.';

export const lesson: Lesson = {
  id: 'queries/pool-deadlock',
  title: 'Two threads, three queries',
  concept: 'Thread starvation deadlock',
  alsoCalled: [
    'thread pool starvation',
    'nested tasks',
    'pool exhaustion',
    'Waiting for a thread while holding one',
    'deadlock',
  ],
  theme: 'waiting',
  level: 'intermediate',
  setting: prose`Process A runs queries in the database FlowDB on a thread pool, and tracks them in
    Redis. A query keeps its thread until it ends: it waits for a result that it needs if that query
    has been submitted, and otherwise computes the result itself.`,
  explanation: prose`A task that waits for another task in the same pool keeps its thread while it
    waits. If such tasks hold every thread, the task that they need can never start. A larger pool
    only raises the load at which this happens.`,
  reading: {
    title: 'Python, concurrent.futures: ThreadPoolExecutor',
    url: 'https://github.com/python/cpython/blob/0049ba4e11e85b8be9ff56a534fac25a964119a8/Doc/library/concurrent.futures.rst',
  },
  fix: {
    variant: 'dependencies-first',
    text: prose`Submitting a query now submits its dependencies first. The queue is first in, first
      out, so D gets a thread before any query that waits for it.`,
  },
  question: prose`Every thread of a pool is held by a query that needs the result of another query.
    When does that other query run?`,
  source: { document: FLOWKIT, where: 'issue 2390' },
  text: [
    prose`Queries Q1 and Q2 each need the result of a third query, D. A job holds its thread until
      it finishes, even while it waits for another query. **If such queries hold every thread, D can
      never start.** No thread makes progress.`,
    prose`One more thread does not fix this, because one more query that needs D causes the deadlock
      again. Tests pass as long as there are fewer queries than threads. There is also a second
      outcome. If a query needs D before D has been submitted, that query finds nothing and computes
      D itself. There is then no deadlock, but D is computed twice.`,
    prose`The fix is the right order. If a query’s dependencies are submitted before the query
      itself, D is ahead of Q1 and Q2 in the queue and gets a thread first. This bug was reported
      for FlowKit and fixed in version 1.9.`,
  ],
  advice: 'Submit a query’s dependencies before the query itself.',
  isOurAdvice: true,
  challenge: prose`In the variant *submitted in any order*, add threads until there is no deadlock.
    Does that solve the problem?`,
  goal: {
    variant: 'any-order',
    by: { threads: [3, 8] },
    keeps: ['deadlock'],
    why: prose`With a spare thread, D always gets one. But the number of threads needed depends on
      how many queries arrive at once, and the users decide that.`,
  },
  seed: 1,
  parameters: [
    { name: 'threads', title: 'Pool size', unit: 'threads', least: 1, most: 8, usual: 2 },
  ],
  picture: {
    holds: [
      { name: 'threads', part: 'pool', path: ['running', '*', 'query'] },
      { name: 'D', part: 'redis', path: ['db', 'D-state', 'value'], nodes: ['Redis'] },
    ],
  },
  claims: [DEADLOCK, PAID_TWICE, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'any-order',
      title: 'submitted in any order',
      kind: 'buggy',
      rule: 'Queries are submitted independently, in any order, and queue for a thread.',
      ends: 'deadlock, or computed twice',
      expect: {
        deadlock: sometimes(45),
        'paid-twice': sometimes(16),
        'is-accepted': holds,
      },
      story: [...buildCycle(['Q1', 'Q2']), twice],
      otherwise: NO_RACE,
    },
    {
      id: 'one-more-thread',
      title: 'one more thread and query',
      kind: 'tempting',
      rule: prose`The pool has one more thread and one more query, and queries are still submitted
        in any order.`,
      ends: 'the same problem',
      expect: {
        deadlock: sometimes(29),
        'paid-twice': sometimes(22),
        'is-accepted': holds,
      },
      story: [...buildCycle(['Q1', 'Q2', 'Q3']), twice],
      otherwise: NO_RACE,
    },
    {
      id: 'dependencies-first',
      title: 'dependencies first',
      kind: 'fixed',
      rule: prose`Submitting a query first submits the queries that it needs, and threads are
        assigned in that order.`,
      ends: 'all finish',
      expect: { deadlock: holds, 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', part: 'pool', type: 'holds', data: { by: 'D' } },
          text: 'Query D is ahead of the queries that need it, so it gets a thread first.',
          label: 'D takes a thread first',
        },
        {
          when: { kind: 'fact', type: 'executed', data: { request: 'D' } },
          text: prose`Query D has been computed, because it was queued ahead of the queries that
            need it.`,
          label: 'D, queued first, is done',
        },
        {
          when: { kind: 'fact', type: 'executed', nth: 3 },
          text: 'Q1 and Q2 have read the result of D and finished.',
          label: 'All three are done',
          looksBeyond: true,
        },
      ],
    },
  ],
};
