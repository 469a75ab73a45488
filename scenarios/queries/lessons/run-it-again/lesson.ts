/** Lesson on duplicate work: the cost of “just run the query again”. */
import {
  A_RESULT_IS_THERE,
  DATABASE_SECONDS,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import { entersState } from '../patterns.ts';

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: 'The same query has been computed a second time.',
  label: 'Q is computed twice',
};

export const lesson: Lesson = {
  id: 'queries/run-it-again',
  title: 'Just run the query again',
  concept: 'Request coalescing',
  alsoCalled: [
    'Just run it again',
    'idempotency',
    'duplicate work',
    'thundering herd',
    'cache stampede',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`Five users need the result of the same slow query, Q, from the database FlowDB:
    three in process A and two in process B. A result is cached, as a table, only when its query has
    finished.`,
  explanation: prose`Repeating an idempotent query is safe, but it is not free. Unless concurrent
    requests for one result are merged into a single run, the load grows with the number of users
    who ask before the first run ends.`,
  reading: {
    title: 'Fastly, Request collapsing',
    url: 'https://fastly.com/documentation/guides/concepts/cache/request-collapsing/',
  },
  fix: {
    variant: 'state-machine',
    text: prose`The first user records the query in Redis, and the other four wait for that run,
      whichever process they are in. The database works for 5 s instead of 25 s.`,
  },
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
      kind: 'buggy',
      rule: 'A user who finds no cached result runs the query at once, without taking a lock.',
      ends: '25 s',
      expect: { 'paid-twice': breaks, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: prose`{query.by} in {query.peer} has found no cached result, so FlowDB starts the
            query.`,
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'The first run of Q',
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: prose`{query.by} in {query.peer} has found no cached result either, so FlowDB starts
            the query again.`,
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'A second run of Q',
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 5 },
          text: 'FlowDB starts the same query for the fifth time.',
          label: 'A fifth run of Q',
        },
        twice,
        {
          when: { kind: 'fact', type: 'executed', nth: 5 },
          text: 'The database has worked for 25 seconds to produce one result five times.',
          label: '5 × 5 s for the same result',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'rlock',
      title: 'a lock in each process',
      kind: 'tempting',
      rule: prose`A user who finds no cached result takes a lock that is local to the process,
        checks again, and only then runs the query.`,
      ends: '10 s',
      expect: { 'paid-twice': breaks, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: '{query.peer} has its own lock, which is free, so FlowDB starts the query again.',
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'Other process starts Q too',
          looksBeyond: true,
        },
        twice,
      ],
    },
    {
      id: 'state-machine',
      title: 'a shared registry in Redis',
      kind: 'fixed',
      rule: prose`Both processes record running queries in Redis, and a user waits for a query that
        is recorded there.`,
      ends: '5 s',
      expect: { 'paid-twice': holds, 'waits-for-ever': holds, 'a-result-is-there': holds },
      story: [
        {
          when: entersState('Q', 'executing'),
          text: '{call.peer} records in Redis that Q is executing.',
          earlier: { call: { kind: 'deliver', node: 'Redis' } },
          label: 'Q is marked as executing',
        },
        {
          when: { kind: 'fact', type: 'awaits' },
          text: prose`The registry says that the query is executing, so {by} in {node} waits and
            polls every second.`,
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
          looksBeyond: true,
        },
      ],
    },
  ],
};
