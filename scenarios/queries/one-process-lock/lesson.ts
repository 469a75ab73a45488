/** What an RLock does for threads, and no more. */
import {
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const fine = { 'paid-twice': holds, 'waits-for-ever': holds, 'a-result-is-there': holds };

const twice: Beat = {
  when: { violated: 'paid-twice' },
  text: 'The database has worked out Q a second time.',
};

const SPARED = 'The result was there before the second user asked.';

export const lesson: Lesson = {
  id: 'queries/one-process-lock',
  title: 'Two users want the same result',
  alsoCalled: [
    'double-checked locking',
    'RLock across processes',
    'cache stampede',
    'A lock that works in one process only',
  ],
  theme: 'exactly-once',
  question:
    'Two users need the same result, which takes minutes. Will the database work it out twice?',
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`“\`RLock\` is used to ensure that while a query is being written to cache other queries
      using it will wait until the cached version is available, instead of running it again.” That
      worked as long as there was one process.`,
    prose`The lock alone is not enough. A thread that has waited for it has to **look for the table
      again**. If it does not, the query is still worked out twice, one time after the other.`,
    prose`With two processes, each has an \`RLock\` of its own. **Both locks are free, so the query
      runs twice at the same time.** A lock in one process does not exist for another one. What both
      processes can see is the database, or a list beside it.`,
  ],
  advice:
    '“This has some limitations – `RLock` functions only with threads, and within a single instance of a program.”',
  challenge: 'With *two processes*, find a run in which the query is worked out only once.',
  goal: {
    variant: 'two-processes',
    by: 'seed',
    keeps: ['paid-twice'],
    why: prose`The second user asked when the table was already there. A cache seems to work as long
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
      ends: 'worked out twice',
      expect: { ...fine, 'paid-twice': sometimes(63) },
      story: [twice],
      otherwise: SPARED,
    },
    {
      id: 'rlock',
      title: 'RLock',
      ends: 'worked out once',
      expect: fine,
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`The second thread waits for the lock. When it gets the lock, it looks for the
            table again.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'no-second-look',
      title: 'RLock, without looking again',
      ends: 'worked out twice, one after the other',
      expect: { ...fine, 'paid-twice': sometimes(63) },
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`The second thread waits for the lock. It has looked for the table before, and
            will not look again.`,
        },
        twice,
      ],
      otherwise: SPARED,
    },
    {
      id: 'two-processes',
      title: 'two processes',
      ends: 'worked out twice',
      expect: { ...fine, 'paid-twice': sometimes(61) },
      story: [
        {
          when: { kind: 'fact', type: 'holds', data: { resource: 'RLock' }, nth: 2 },
          text: 'Both processes have the lock, because each has a lock of its own.',
        },
        twice,
      ],
      otherwise: SPARED,
    },
    {
      id: 'state-machine',
      title: 'a list for both',
      ends: 'worked out once',
      expect: fine,
      story: [
        {
          when: { kind: 'fact', type: 'awaits', node: 'B' },
          text: 'The list says that Q is being executed. B waits, and will read the table.',
        },
      ],
      otherwise: SPARED,
    },
  ],
};
