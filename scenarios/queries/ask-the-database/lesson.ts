/** Why the database cannot say what it is working on. */
import {
  ANOTHER_ASKS,
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const fine = {
  'paid-twice': holds,
  'waits-for-ever': holds,
  'another-asks': holds,
  'a-result-is-there': holds,
};

const dies: Beat = { when: { kind: 'crash' }, text: 'A dies in the middle of its work.' };

export const lesson: Lesson = {
  id: 'queries/ask-the-database',
  title: 'Ask the database',
  alsoCalled: [
    'isolation',
    'advisory lock',
    'uncommitted',
    'A table that is not committed yet',
    'read committed',
  ],
  theme: 'notification',
  question: prose`A is writing its result into a new table. B checks whether the table exists. What
    does B find?`,
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“The backend needs to know whether a particular query is in the process of being
      calculated, but this cannot be reliably determined directly from the database itself.” Why
      not? The table is created inside a transaction. **Until that is committed, no one else can see
      the table.** For minutes the answer is *no*, and then suddenly it is *yes*.`,
    prose`A row with a unique key can say *I am working on Q*. A inserts it in the same transaction.
      B cannot see the row either, but if B inserts the same row, its \`INSERT\` has to wait for A’s
      transaction. And if A dies, the database removes A’s row by itself.`,
    prose`A key in Redis, a small database beside the large one, can be seen at once, and costs the
      large one nothing. But nothing removes the key when its owner dies. FlowKit chose Redis, and
      had that problem later: see *A query whose process dies*.`,
  ],
  footnote: prose`How PostgreSQL makes a second \`INSERT\` wait, and removes the row of a dead
    connection, is taken from its manual. The row whose owner dies was checked with many seeds, and
    not in every possible order of events.`,
  advice: '“… hence a method of indicating what is currently running is required.”',
  challenge: 'What does the row cost that the key does not? Count connections, not messages.',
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
      title: 'look for the table',
      ends: 'worked out twice',
      expect: { ...fine, 'paid-twice': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT', nth: 2 },
          text: 'B finds no table, because A is still working on it, and has not committed.',
        },
        {
          when: { violated: 'paid-twice' },
          text: 'The query has been worked out twice.',
        },
      ],
    },
    {
      id: 'row',
      title: 'a row as a lock',
      ends: 'B waits',
      expect: fine,
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: 'B inserts the same row. It has to wait until A’s transaction is over.',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: 'A has committed. B is told that the row exists. So the table exists, too.',
        },
      ],
    },
    {
      id: 'row-owner-dies',
      title: 'a row, and A dies',
      ends: 'B takes over',
      expect: fine,
      story: [
        dies,
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: prose`A’s row was removed when A’s connection broke. So B’s row was accepted, and B
            did the work.`,
        },
      ],
    },
    {
      id: 'redis',
      title: 'a key in Redis',
      ends: 'B waits',
      expect: fine,
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: 'B sees the key at once, and looks for the table every second.',
        },
      ],
    },
    {
      id: 'redis-owner-dies',
      title: 'a key, and A dies',
      ends: 'B waits for ever',
      expect: { 'paid-twice': holds, 'waits-for-ever': breaks, 'another-asks': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'B sees the key, and waits for the table.',
        },
        {
          when: { kind: 'crash' },
          text: 'A dies in the middle of its work. Its key stays, and B will wait for ever.',
        },
      ],
    },
  ],
};
