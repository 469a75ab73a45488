/** Queries that wait, inside the pool, for one that stands in front of it. */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
  PAID_TWICE,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const stuck: Beat = {
  when: { violated: 'deadlock' },
  text: prose`Every thread is taken by a query that needs D, and D waits for a thread. The database
    has nothing to do.`,
};

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: prose`A query needed D before D had been stored. So it worked out D itself, and D was worked
    out again later.`,
};

const SPARED = 'D got a thread in time.';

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
  question: prose`All threads are taken by queries that need the result of another query. When does
    that one run?`,
  source: { document: FLOWKIT, where: 'issue 2390' },
  text: [
    prose`Q1 and Q2 each need the result of D. A job keeps its thread until it has finished, even
      while it waits for another query. **If such queries have taken all threads, D can never
      begin.** None of the threads does anything.`,
    prose`One more thread does not solve this: with one more query that needs D, they get stuck
      again. Tests pass as long as there are fewer queries than threads. It can also end in another
      way: if a query needs D before D has been stored, it finds nothing, and works out D itself.
      Then nothing gets stuck, but D is worked out twice.`,
    prose`What helps is the right order. If all that a query needs is stored before the query
      itself, D is before it in the queue, and gets a thread first. This was reported for FlowKit,
      and fixed in version 1.9.`,
  ],
  advice: 'Store what a query needs before the query itself.',
  isOurAdvice: true,
  challenge: prose`With *in any order*, add threads until nothing gets stuck. Does that solve the
    problem?`,
  goal: {
    variant: 'any-order',
    by: { threads: [3, 8] },
    keeps: ['deadlock'],
    why: prose`With a thread to spare, D always gets one. But how many threads are enough depends on
      how many queries come at a time, and the users decide that.`,
  },
  seed: 1,
  parameters: [
    { name: 'threads', title: 'Threads of the pool', unit: 'threads', least: 1, most: 8, usual: 2 },
  ],
  picture: {
    holds: [
      { name: 'thread 1', part: 'pool', path: ['running', '0', 'query'] },
      { name: 'thread 2', part: 'pool', path: ['running', '1', 'query'] },
    ],
  },
  claims: [DEADLOCK, PAID_TWICE, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'any-order',
      title: 'in any order',
      ends: 'stuck, or worked out twice',
      expect: {
        deadlock: sometimes(42),
        'paid-twice': sometimes(16),
        'is-accepted': holds,
      },
      story: [stuck, twice],
      otherwise: SPARED,
    },
    {
      id: 'one-more-thread',
      title: 'one more thread and query',
      ends: 'the same again',
      expect: {
        deadlock: sometimes(29),
        'paid-twice': sometimes(22),
        'is-accepted': holds,
      },
      story: [stuck, twice],
      otherwise: SPARED,
    },
    {
      id: 'dependencies-first',
      title: 'dependencies first',
      ends: 'all are done',
      expect: { deadlock: holds, 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'executed', data: { request: 'D' } },
          text: prose`D has been worked out. The first query that needed it had stored it before
            itself.`,
        },
      ],
    },
  ],
};
