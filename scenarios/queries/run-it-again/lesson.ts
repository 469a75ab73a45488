/** Lesson on duplicate work: the cost of “just run the query again”. */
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
  text: 'The same query has been computed a second time.',
  label: 'Q is computed twice',
};

export const lesson: Lesson = {
  id: 'queries/run-it-again',
  title: 'Just run the query again',
  alsoCalled: ['idempotency', 'duplicate work', 'thundering herd', 'cache stampede'],
  theme: 'exactly-once',
  question: prose`Five people request the same query, which takes five seconds. How long does the
    database have to work?`,
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“One might argue for idempotency (i.e. just run the query again).” That is correct as far
      as results go: a query that runs five times returns the same result five times. **But each run
      costs time.** A query that keeps the database busy for minutes should run only once.`,
    prose`Without a lock, the query runs once for each of the five users. With an \`RLock\`, it runs
      once per process, because only threads of the same process wait for each other. With a
      registry that all processes share, the first user creates the table and the other users wait
      for that table.`,
    prose`The registry has a cost too: count the messages. It also guarantees only one run *at a
      time*. If a run is cancelled, the database keeps working on it.`,
  ],
  footnote: prose`The shared registry was sampled over many seeds, and model-checked for two
    users.`,
  advice: '“… but the considerable runtime of many queries suggests otherwise.”',
  challenge: 'How short would a query have to be for you to do without the registry?',
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['SELECT', 'CREATE TABLE'],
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
      sentence: 'With a shared registry, the database works less than with a lock in each process.',
      measure: 'database-seconds',
      less: 'state-machine',
      than: 'rlock',
      expect: holds,
    },
    {
      name: 'a-lock-is-worth-it',
      sentence: 'With a lock in each process, the database works less than with no lock.',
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
          when: { kind: 'begin', type: 'SELECT' },
          text: 'The first user finds no table and runs the query.',
          label: 'User 1 starts Q',
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'A second user finds no table and runs the query too.',
          label: 'User 2 starts Q too',
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 5 },
          text: 'The fifth user runs the same query as well.',
          label: 'User 5 starts Q too',
        },
        twice,
        {
          when: { kind: 'fact', type: 'executed', nth: 5 },
          text: 'The database has worked for 25 seconds to produce one result five times.',
          label: '5 × 5 s for the same result',
        },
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
          text: 'The other process has its own lock, which is free.',
          label: 'Other process starts Q too',
        },
        twice,
      ],
    },
    {
      id: 'state-machine',
      title: 'a shared registry',
      ends: '5 s',
      expect: { 'paid-twice': holds, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'awaits' },
          text: prose`The registry says that the query is executing. This user waits and polls every
            second.`,
          label: 'Q is running: wait for it',
          messages: [
            { kind: 'send', type: 'EVAL', data: { script: 'execute' } },
            { kind: 'send', type: 'CREATE TABLE' },
          ],
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok', nth: 5 },
          text: 'All five have the result, and the database computed it only once.',
          label: 'Five results, one run of Q',
        },
      ],
    },
  ],
};
