/** Lesson on in-process locks. An RLock coordinates threads, but not processes. */
import {
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import { entersState, FINDS_NO_TABLE } from '../patterns.ts';

const allHold = { 'paid-twice': holds, 'waits-for-ever': holds, 'a-result-is-there': holds };

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: 'The database has computed Q a second time.',
  label: 'Q is computed twice',
};

const NO_RACE = 'The result existed before the second user asked.';

export const lesson: Lesson = {
  id: 'queries/one-process-lock',
  title: 'Two users want the same result',
  concept: 'Cache stampede',
  alsoCalled: [
    'double-checked locking',
    'RLock across processes',
    'cache stampede',
    'A lock that works in one process only',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`Server processes run slow queries in the database FlowDB and cache each result in
    a table. The table becomes visible only when it is committed, shortly after the query ends.`,
  explanation: prose`A cache shows finished results, but not work in progress. Every request that
    misses the cache before the first result is stored starts the same work again, and the slower
    the work, the more requests do so.`,
  reading: {
    title: 'dogpile.cache, dogpile Core',
    url: 'https://github.com/sqlalchemy/dogpile.cache/blob/761dc0a9e4c08f9af4b732ced3604e72d74f09af/docs/build/core_usage.rst',
  },
  fix: {
    variant: 'state-machine',
    text: prose`The first user now marks the query as executing in Redis, and later users wait for
      its table. Unlike a thread lock, that mark is visible to every process, so here the second
      user is in another process, B.`,
  },
  question:
    'Two users need the same result, which takes minutes to compute. Will the database compute it twice?',
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“\`RLock\` is used to ensure that while a query is being written to cache other queries
      using it will wait until the cached version is available, instead of running it again.” That
      worked as long as there was only one process.`,
    prose`The lock alone is not enough. A thread that has waited for the lock must **check again
      whether the result’s table exists**. Otherwise the query is still computed twice, one run
      after the other.`,
    prose`With two processes, each has its own \`RLock\`. **Both locks are free, so the query runs
      twice at the same time.** A lock in one process is invisible to the other. Only shared
      storage, such as the database or a separate registry, is visible to both processes.`,
  ],
  advice:
    '“This has some limitations – `RLock` functions only with threads, and within a single instance of a program.”',
  challenge: prose`In the variant *a separate lock in each process*, find a run in which the query
    is computed only once.`,
  goal: {
    variant: 'two-processes',
    by: 'seed',
    keeps: ['paid-twice'],
    why: prose`The second user asked when the table already existed. A cache appears to work as long
      as requests are far apart.`,
  },
  seed: 6,
  parameters: [],
  picture: {
    messages: ['SELECT EXISTS', 'SELECT', 'CREATE TABLE', 'COMMIT', 'EVAL'],
    holds: [
      { name: 'lock', part: 'RLock', path: ['holders', '0', 'thread'] },
      { name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] },
    ],
  },
  claims: [PAID_TWICE, WAITS_FOR_EVER, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'no-lock',
      title: 'no lock',
      kind: 'buggy',
      rule: prose`In process A, each user checks for the table once and runs the query if there is
        none, without taking a lock.`,
      ends: 'computed twice',
      expect: { ...allHold, 'paid-twice': sometimes(63) },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: 'The {query.by} has found no table, so FlowDB starts computing Q.',
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'FlowDB starts Q',
          messages: [FINDS_NO_TABLE],
        },
        {
          when: { ...FINDS_NO_TABLE, nth: 2 },
          text: 'A second check finds no table either, and no lock says that Q is being computed.',
          label: 'Still no table',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'FlowDB starts computing Q again, for the {query.by}.',
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'FlowDB starts Q again',
        },
        twice,
        {
          when: { kind: 'end', type: 'get', data: { value: 'from its table' } },
          text: 'The table exists by now, so the {part} reads it through {node}.',
          label: 'A user reads the table',
        },
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'rlock',
      title: 'double-checked locking',
      kind: 'fixed',
      rule: prose`In process A, a user who finds no table takes a lock, checks again, and runs the
        query only if there is still none.`,
      ends: 'computed once',
      expect: allHold,
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`The {by}’s thread waits for the lock, and checks for the table again once it
            has the lock.`,
          label: 'The {by} waits',
        },
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'no-second-look',
      title: 'lock without a second check',
      kind: 'tempting',
      rule: prose`In process A, a user who finds no table takes a lock and then runs the query,
        without checking again.`,
      ends: 'computed twice in a row',
      expect: { ...allHold, 'paid-twice': sometimes(63) },
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`The {by}’s thread waits for the lock, but has already checked for the table
            and does not check again.`,
          label: 'Waits, will not check again',
        },
        twice,
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'two-processes',
      title: 'a separate lock in each process',
      kind: 'tempting',
      rule: prose`The users are in processes A and B, and one who finds no table takes that
        process’s own lock, checks again and runs the query.`,
      ends: 'computed twice',
      expect: { ...allHold, 'paid-twice': sometimes(61) },
      story: [
        {
          when: { kind: 'fact', type: 'holds', data: { resource: 'RLock' }, nth: 2 },
          text: 'B gets the lock at once, because A and B each have their own.',
          label: 'Each has its own lock',
          looksBeyond: true,
        },
        twice,
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'state-machine',
      title: 'a shared registry in Redis',
      kind: 'fixed',
      rule: prose`The users are in processes A and B, which record running queries in Redis and wait
        for a query that is recorded there.`,
      ends: 'computed once',
      expect: allHold,
      story: [
        {
          when: entersState('Q', 'executing'),
          text: 'Redis records that Q is executing.',
          label: 'Q is marked as executing',
          isContext: true,
        },
        {
          when: { kind: 'fact', type: 'awaits', node: 'B' },
          text: 'Redis says that Q is executing, so B waits for the table.',
          label: 'B waits for A’s result',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: 'B reads the result from the table, so Q was computed only once.',
          label: 'B reads the table',
          isContext: true,
          looksBeyond: true,
        },
      ],
      otherwise: NO_RACE,
    },
  ],
};
