/**
 * Lesson on distributed deadlock. The wait cycle spans two systems, and each sees only half of it.
 */
import { A_RESULT_IS_THERE, DEADLOCK, IS_ACCEPTED } from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { entersState } from '../patterns.ts';

const cleanerWaits: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'holds', data: { by: 'B', resource: 'table A' } },
    text: 'Query B reads table A, and holds a shared lock on it until B commits.',
    label: 'Query B locks table A',
    looksBeyond: true,
  },
  {
    when: entersState('A', 'resetting'),
    text: prose`The cleaner locks table A’s entry by marking it *resetting*, so queries that need A
      must wait.`,
    label: 'Cleaner locks A in Redis',
  },
  {
    when: { kind: 'fact', type: 'wants', data: { in: 'PostgreSQL' } },
    text: 'The cleaner must wait for query B to finish reading before it can drop the table.',
    label: 'Cleaner waits for B’s lock',
  },
];

export const lesson: Lesson = {
  id: 'queries/cleared-while-read',
  title: 'A cleaner for the cache',
  concept: 'Distributed deadlock',
  alsoCalled: [
    'distributed deadlock',
    'cache eviction',
    'DROP TABLE',
    'Two systems that wait for each other',
    'deadlock',
  ],
  theme: 'waiting',
  level: 'advanced',
  setting: prose`The process “machine” caches query results as tables in FlowDB, a PostgreSQL
    database. Its cleaner locks a table’s entry in Redis, waits for the table’s readers to commit,
    drops the table and then unlocks the entry.`,
  explanation: prose`A deadlock detector sees only the waits in its own system. If a cycle of waits
    passes through two systems, each sees one ordinary wait, so neither aborts anything and the
    cycle lasts forever.`,
  reading: {
    title: 'Postgres Pro Shardman, Distributed Deadlock Detection',
    url: 'https://postgrespro.com/docs/shardman/17/distributed-deadlock-detection',
  },
  fix: {
    variant: 'kept',
    text: prose`B now remembers what it learnt about table A, so it does not ask Redis again before
      it commits. The cleaner still waits for B, but B never waits for the cleaner, so there is no
      cycle.`,
  },
  question:
    'Query B is reading the table of query A, and a cache cleaner wants to drop that table. Who waits for whom?',
  source: { document: FLOWKIT, where: 'issue 5463' },
  text: [
    prose`Query B reads the table of query A in a transaction. To free space, the cleaner marks A as
      *resetting* in Redis and then drops A’s table. PostgreSQL blocks the drop, because B is
      reading. So far, nothing is wrong.`,
    prose`When B finishes, it writes a record of what it ran. To do so, it rebuilds its SQL text,
      which means asking Redis about A. The state of A is *resetting*, so B waits for the reset to
      end. **The cleaner waits for B in PostgreSQL, and B waits for the cleaner in Redis.** Each
      system sees only one of the two waits and detects no problem.`,
    prose`PostgreSQL breaks the deadlocks that it detects, but it cannot detect this one. The fix is
      simple: B keeps the SQL text that it ran, so it does not need to ask again.`,
  ],
  footnote: prose`This bug was reported for FlowKit and fixed in this way. The last step, B’s second
    check, comes from the code and is not in the bug report.`,
  advice: 'Do not wait for another system while you hold a lock.',
  isOurAdvice: true,
  challenge: prose`In the variant *waiting on Redis inside a transaction*, find a run without a
    deadlock.`,
  goal: {
    variant: 'built-again',
    by: 'seed',
    keeps: ['deadlock'],
    why: 'The cleaner arrived while B was not reading. Under light load, that is always the case.',
  },
  seed: 3,
  parameters: [],
  picture: {
    messages: ['CREATE TABLE', 'DROP TABLE'],
    holds: [{ name: 'A', part: 'redis', path: ['db', 'A-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [DEADLOCK, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'built-again',
      title: 'waiting on Redis inside a transaction',
      kind: 'buggy',
      rule: prose`Before it commits, a query checks the entries of the tables that it has read, and
        waits without a timeout while one is locked.`,
      ends: 'both wait forever',
      expect: { deadlock: sometimes(44), 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        ...cleanerWaits,
        {
          when: { violated: 'deadlock' },
          text: prose`Query B checks table A again, and waits because the cleaner is still
            *resetting* A.`,
          label: 'B waits for the cleaner',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'clear', why: 'ok' },
          text: 'Query B has committed, so the cleaner has been able to drop the table.',
          label: 'The cleaner drops table A',
        },
      ],
      otherwise: 'The cleaner arrived before B started reading, or after B had finished.',
    },
    {
      id: 'kept',
      title: 'no waiting inside the transaction',
      kind: 'fixed',
      rule: 'Once a query has started to read, it commits without checking Redis again.',
      ends: 'one after the other',
      expect: { deadlock: holds, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        ...cleanerWaits,
        {
          when: { kind: 'end', type: 'clear', why: 'ok' },
          text: prose`Query B has finished without checking again, and the cleaner has dropped the
            table.`,
          label: 'The cleaner drops table A',
        },
      ],
    },
  ],
};
