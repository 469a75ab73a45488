/** “Just run the query again”, and what it costs. */
import {
  A_RESULT_IS_THERE,
  DATABASE_SECONDS,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: 'The same query has been worked out a second time.',
};

export const lesson: Lesson = {
  id: 'queries/run-it-again',
  title: 'Just run it again',
  alsoCalled: ['idempotency', 'duplicate work', 'thundering herd', 'cache stampede'],
  theme: 'exactly-once',
  question: prose`Five people ask for the same query, which takes five seconds. How long must the
    database work?`,
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“One might argue for idempotency (i.e. just run the query again).” That is right as far as
      results go: a query that runs five times gives the same answer five times. **But it costs
      time.** A query that keeps the database busy for minutes should be run only once.`,
    prose`Without a lock, the query runs for each of the five. With an \`RLock\`, it runs once in
      each process, because only threads of the same process wait for each other. With one list for
      all processes, the first one makes the table, and all others wait for it.`,
    prose`The list costs something as well: count the messages. And it only promises one run *at a
      time*. If a run is cancelled, the database goes on working on it.`,
  ],
  footnote: prose`That one list is enough was checked with many seeds, and for two people in all
    states.`,
  advice: '“… but the considerable runtime of many queries suggests otherwise.”',
  challenge: 'How short would a query have to be for you to do without the list?',
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['SELECT EXISTS', 'SELECT', 'CREATE TABLE', 'COMMIT', 'EVAL'],
    holds: [
      { name: 'lock', part: 'RLock', path: ['holders', '0', 'thread'] },
      { name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] },
    ],
  },
  claims: [PAID_TWICE, WAITS_FOR_EVER, A_RESULT_IS_THERE],
  measures: [DATABASE_SECONDS],
  pairs: [
    {
      name: 'fewer-database-seconds',
      sentence: 'With one list for all, the database works less than with a lock in each process.',
      measure: 'database-seconds',
      less: 'state-machine',
      than: 'rlock',
      expect: holds,
    },
    {
      name: 'a-lock-is-worth-it',
      sentence: 'With a lock in each process, the database works less than without any.',
      measure: 'database-seconds',
      less: 'rlock',
      than: 'no-lock',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'no-lock',
      title: 'no lock',
      ends: '25 s',
      expect: { 'paid-twice': breaks, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'A second user finds no table, and has the query worked out as well.',
        },
        twice,
      ],
    },
    {
      id: 'rlock',
      title: 'an RLock in each process',
      ends: '10 s',
      expect: { 'paid-twice': breaks, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'The other process has a lock of its own, and that is free.',
        },
        twice,
      ],
    },
    {
      id: 'state-machine',
      title: 'a list for all',
      ends: '5 s',
      expect: { 'paid-twice': holds, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'awaits' },
          text: prose`The list says that the query is being executed. This user waits, and checks
            again every second.`,
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok', nth: 5 },
          text: 'All five have the result, and the database has worked it out only once.',
        },
      ],
    },
  ],
};
