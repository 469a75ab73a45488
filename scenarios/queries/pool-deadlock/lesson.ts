/** Lesson on thread pool starvation. Running queries wait for a query that is still queued. */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
  PAID_TWICE,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const deadlockBeat: Beat = {
  when: { violated: 'deadlock' },
  text: prose`Every thread is held by a query that needs D, and D is waiting for a thread. The
    database is idle.`,
  label: 'All threads wait for D',
};

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: prose`A query needed D before D was submitted. So that query computed D itself, and D was
    computed twice.`,
  label: 'D is computed twice',
};

/** Returns the steps that build the wait-for cycle among these queries and D. */
function buildCycle(queries: readonly string[]): Beat[] {
  const takesThread = (by: string): Beat => ({
    when: { kind: 'fact', part: 'pool', type: 'holds', data: { by } },
    text: `${by} gets a thread and holds it until it finishes.`,
    label: `${by} takes a thread`,
  });
  const waitsFirst = (by: string): Beat => ({
    when: { kind: 'fact', type: 'awaits', data: { by, of: 'D' } },
    unless: { kind: 'fact', type: 'awaits' },
    text: `${by} needs the result of D. It waits for D and keeps its thread.`,
    label: `${by} waits for D`,
  });
  const noThread: Beat = {
    when: { kind: 'fact', part: 'pool', type: 'wants', data: { by: 'D' } },
    text: 'D is submitted, but no thread is free.',
    label: 'D waits for a thread',
  };
  return [...queries.map(takesThread), noThread, ...queries.map(waitsFirst), deadlockBeat];
}

const NO_RACE = 'D got a thread in time.';

export const lesson: Lesson = {
  id: 'queries/pool-deadlock',
  title: 'Two threads, three queries',
  alsoCalled: [
    'thread pool starvation',
    'nested tasks',
    'pool exhaustion',
    'Waiting for a thread while holding one',
    'deadlock',
  ],
  theme: 'waiting',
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
  challenge: prose`In the variant *in any order*, add threads until there is no deadlock. Does that
    solve the problem?`,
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
    messages: ['EVAL', 'CREATE TABLE'],
    holds: [
      { name: 'thread 1', part: 'pool', path: ['running', '0', 'query'] },
      { name: 'thread 2', part: 'pool', path: ['running', '1', 'query'] },
      { name: 'D', part: 'redis', path: ['db', 'D-state', 'value'], nodes: ['Redis'] },
    ],
  },
  claims: [DEADLOCK, PAID_TWICE, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'any-order',
      title: 'in any order',
      ends: 'deadlock, or computed twice',
      expect: {
        deadlock: sometimes(42),
        'paid-twice': sometimes(16),
        'is-accepted': holds,
      },
      story: [...buildCycle(['Q1', 'Q2']), twice],
      otherwise: NO_RACE,
    },
    {
      id: 'one-more-thread',
      title: 'one more thread and query',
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
      ends: 'all finish',
      expect: { deadlock: holds, 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'executed', data: { request: 'D' } },
          text: prose`D has been computed. The first query that needed D submitted D first.`,
          label: 'D, queued first, is done',
        },
      ],
    },
  ],
};
