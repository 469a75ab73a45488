/** Work that is queued holds no lock yet. */
import {
  A_RESULT_IS_THERE,
  IS_ACCEPTED,
  PAID_TWICE,
  RETURNED_WITHOUT_RESULT,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

export const lesson: Lesson = {
  id: 'queries/lock-too-late',
  title: 'The fourth query has to wait',
  alsoCalled: ['lock acquired too late', 'task queue', 'In the queue, but not on the list'],
  theme: 'exactly-once',
  question: prose`Query 4 has been handed in, and waits for a thread. A colleague needs it, too.
    What is the colleague told?`,
  source: { document: FLOWKIT, where: 'issues 280 and 283' },
  text: [
    prose`Three queries can run at a time, and four are handed in. Each one takes its lock when its
      job begins. The fourth has no lock yet, because its job waits for a thread. **A colleague who
      needs the same query finds no lock, and has it worked out at once.** When the job gets its
      thread, the query is worked out again.`,
    prose`The lock is right, but it is taken too late. A query may wait in the queue for a long time
      before its job begins. So it needs one more state: *queued*. The process that hands in the
      query writes that state at once.`,
    prose`This was reported for FlowKit in 2019: of 50 queries handed in to a pool of five threads,
      45 had no lock. That is why it has its list of states today.`,
  ],
  advice: 'Take the lock when the work is handed in, not when it begins.',
  isOurAdvice: true,
  challenge: 'With *a lock when the job begins*, find a run in which the lock is taken in time.',
  goal: {
    variant: 'when-it-starts',
    by: 'seed',
    keeps: ['paid-twice', 'is-accepted'],
    why: prose`The colleague came after the job had begun. If the queue is empty, that is always so.
      That is why tests do not find it.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    messages: ['EVAL', 'SELECT', 'CREATE TABLE'],
    holds: [{ name: 'Q4', part: 'redis', path: ['db', 'Q4-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [PAID_TWICE, RETURNED_WITHOUT_RESULT, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'when-it-starts',
      title: 'a lock when the job begins',
      ends: 'worked out twice',
      expect: {
        'paid-twice': sometimes(44),
        'returned-without-result': sometimes(44),
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'begin', type: 'get' },
          text: 'A colleague needs Q4, which has been handed in.',
        },
        {
          when: { violated: 'paid-twice' },
          text: prose`There was no lock, so the colleague had Q4 worked out at once. Now it has been
            worked out a second time.`,
        },
      ],
      otherwise: 'When the colleague came, Q4 was already being worked out, or was done.',
    },
    {
      id: 'queued',
      title: 'a state for what waits',
      ends: 'the colleague waits',
      expect: {
        'returned-without-result': holds,
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'awaits' },
          text: 'The list says *queued*. The colleague waits, and checks again every second.',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'The result is there, and the colleague reads it from its table.',
        },
      ],
    },
  ],
};
