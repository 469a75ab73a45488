/**
 * Lesson on distributed deadlock. The wait cycle spans two systems, and each sees only half of it.
 */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { entersState } from '../patterns.ts';

export const lesson: Lesson = {
  id: 'queries/cleared-while-read',
  title: 'A cleaner for the cache',
  alsoCalled: [
    'distributed deadlock',
    'cache eviction',
    'DROP TABLE',
    'Two systems that wait for each other',
    'deadlock',
  ],
  theme: 'waiting',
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
  challenge: 'In the variant *B rebuilds its SQL*, find a run without a deadlock.',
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
      title: 'B rebuilds its SQL',
      ends: 'both wait forever',
      expect: { deadlock: sometimes(44), 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'holds', data: { by: 'B', resource: 'table A' } },
          text: 'B reads the table of A, and holds a shared lock on it until B commits.',
          label: 'Query B locks table A',
        },
        {
          when: entersState('A', 'resetting'),
          text: 'The cleaner marks A as *resetting*. Jobs that need A now have to wait.',
          label: 'Cleaner locks A in Redis',
        },
        {
          when: { kind: 'fact', type: 'wants', data: { in: 'PostgreSQL' } },
          text: 'The cleaner must wait for B to finish reading before it can drop the table.',
          label: 'Cleaner waits for B’s lock',
        },
        {
          when: { violated: 'deadlock' },
          text: 'B checks A again. The cleaner is still *resetting* A, so B waits.',
          label: 'B waits for the cleaner',
        },
      ],
      otherwise: 'The cleaner arrived before B started reading, or after B had finished.',
    },
    {
      id: 'kept',
      title: 'B keeps the SQL that it ran',
      ends: 'one after the other',
      expect: { deadlock: holds, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'end', type: 'clear', why: 'ok' },
          text: 'B has finished without checking again, and the cleaner has dropped the table.',
          label: 'The cleaner drops table A',
        },
      ],
    },
  ],
};
