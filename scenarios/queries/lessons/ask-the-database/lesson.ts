/**
 * Lesson on uncommitted tables. The database cannot tell other clients which queries are running.
 */
import {
  ANOTHER_ASKS,
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import { FINDS_NO_TABLE } from '../patterns.ts';
import { ISOLATION } from '../readings.ts';

const allHold = {
  'paid-twice': holds,
  'waits-for-ever': holds,
  'another-asks': holds,
  'a-result-is-there': holds,
};

const crashBeat: Beat = {
  when: { kind: 'crash' },
  text: '{node} crashes in the middle of its work.',
  label: '{node} crashes',
};

export const lesson: Lesson = {
  id: 'queries/ask-the-database',
  title: 'Ask the database',
  concept: 'Transaction isolation',
  alsoCalled: [
    'isolation',
    'advisory lock',
    'uncommitted',
    'An uncommitted table',
    'read committed',
  ],
  theme: 'notification',
  level: 'beginner',
  setting: prose`Processes A and B cache query results as tables in FlowDB, a PostgreSQL database
    with the default isolation level, read committed. A process computes a result and creates its
    table in one transaction.`,
  explanation: prose`A transaction’s changes are invisible to other clients until it commits.
    Reading the database therefore cannot tell work in progress from work that has never started.
    That needs a lock, or a marker that is visible before the commit.`,
  reading: ISOLATION,
  fix: {
    variant: 'row',
    text: prose`Each process first inserts a row with the query’s unique key. B still cannot see A’s
      row, but B’s insert blocks until A’s transaction ends. If A crashes, the database removes the
      row, and B takes over.`,
  },
  question: prose`Process A is writing a query’s result into a new table. Process B checks whether
    the table exists. What does B find?`,
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“The backend needs to know whether a particular query is in the process of being
      calculated, but this cannot be reliably determined directly from the database itself.” The
      reason is that the table is created inside a transaction. **No other client can see the table
      until that transaction commits.** For minutes the table does not exist, and then suddenly it
      does.`,
    prose`A row with a unique key can mean *I am working on query Q*. A inserts the row in the
      transaction that creates the table. B cannot see the row either, but if B inserts the same
      row, its \`INSERT\` blocks until A’s transaction ends. If A crashes, the database removes A’s
      row automatically.`,
    prose`A key in Redis, a small database next to the main one, is visible at once and puts no load
      on the main database. But nothing removes the key when its owner crashes. FlowKit chose Redis
      and later hit that problem. See the lesson *A query whose process crashes*.`,
  ],
  footnote: prose`We follow the PostgreSQL manual for how a second \`INSERT\` blocks and how the row
    of a broken connection is removed. The variant in which the row’s owner crashes was sampled over
    many seeds, not checked in every interleaving.`,
  advice: '“… hence a method of indicating what is currently running is required.”',
  challenge:
    'What does a row in the database cost that a key in Redis does not? Count connections, not messages.',
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['SELECT EXISTS', 'INSERT', 'SETNX', 'SELECT', 'CREATE TABLE', 'COMMIT'],
    holds: [
      { name: 'running Q', part: 'redis', path: ['db', 'running Q', 'value'], nodes: ['Redis'] },
    ],
  },
  claims: [PAID_TWICE, WAITS_FOR_EVER, ANOTHER_ASKS, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'look-for-the-table',
      title: 'check for the table',
      kind: 'buggy',
      rule: 'Before it starts a query, a process only checks whether the table exists.',
      ends: 'computed twice',
      expect: { ...allHold, 'paid-twice': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: 'A finds no table and starts computing Q in a transaction.',
          label: 'A starts Q, uncommitted',
          messages: [FINDS_NO_TABLE],
          looksBeyond: true,
        },
        {
          when: { ...FINDS_NO_TABLE, node: 'B' },
          text: 'B finds no table, because A is still working and has not committed.',
          label: 'B cannot see A’s work',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'B starts computing Q too.',
          label: 'B starts Q too',
          looksBeyond: true,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'The query has been computed twice.',
          label: 'Q is computed twice',
        },
      ],
    },
    {
      id: 'row',
      title: 'a unique row as a lock',
      kind: 'fixed',
      rule: prose`The transaction first inserts a row with the query’s unique key, and a second
        insert of that key blocks.`,
      ends: 'B waits',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'FlowDB', peer: 'A', type: 'INSERT' },
          text: 'A inserts the row for Q in its transaction.',
          label: 'A inserts the row for Q',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'wants' },
          text: 'B inserts the same row and blocks until A’s transaction ends.',
          label: 'B’s INSERT waits for A',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: prose`A has committed, so B learns that the row exists, which means that the table
            exists too.`,
          label: 'B reads A’s table',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'row-owner-dies',
      title: 'a unique row as a lock, A crashes',
      kind: 'fixed',
      rule: prose`The transaction first inserts a row with the query’s unique key, which blocks a
        second insert, and A crashes after B has asked.`,
      ends: 'B takes over',
      expect: allHold,
      story: [
        crashBeat,
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: prose`A’s row was removed when its connection broke, so B’s insert succeeded and B
            did the work.`,
          label: 'B has taken over',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'redis',
      title: 'a Redis key as a lock',
      kind: 'tempting',
      rule: prose`Before it starts a query, a process sets a key for it in the separate store Redis,
        unless that key exists.`,
      ends: 'B waits',
      expect: allHold,
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: 'B sees the key at once and polls for the table every second.',
          label: 'B sees A’s key and waits',
        },
      ],
    },
    {
      id: 'redis-owner-dies',
      title: 'a Redis key as a lock, A crashes',
      kind: 'buggy',
      rule: prose`Before it starts a query, a process sets a key for it in the separate store Redis,
        unless that key exists, and A crashes after B has asked.`,
      ends: 'B waits forever',
      expect: { 'paid-twice': holds, 'waits-for-ever': breaks, 'another-asks': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'B asks for Q, and will find A’s key in Redis and wait for the table.',
          label: 'B waits for A’s table',
          messages: [{ kind: 'deliver', node: 'B', peer: 'Redis', type: 'reply' }],
          looksBeyond: true,
        },
        {
          when: { kind: 'crash' },
          text: 'A crashes in the middle of its work, but its key remains, so B will wait forever.',
          soFar: 'A crashes in the middle of its work, but its key remains.',
          label: 'A crashes, its key stays',
          looksBeyond: true,
        },
      ],
    },
  ],
};
