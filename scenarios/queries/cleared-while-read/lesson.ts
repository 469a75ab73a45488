/** A circle of waits through two systems, of which each sees one half. */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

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
  question: 'B is reading A’s table, and a cleaner wants to drop it. Who waits for whom?',
  source: { document: FLOWKIT, where: 'issue 5463' },
  text: [
    prose`Query B reads the table of query A in a transaction. The cleaner makes room: it marks A as
      *resetting* in Redis, and then drops A’s table. PostgreSQL makes it wait, because B is
      reading. So far all is well.`,
    prose`When B has finished, it writes a record of what it ran. For that it builds its SQL text
      again, and asks Redis about A. A is *resetting*, so B waits until that is over. **The cleaner
      waits for B in PostgreSQL, and B waits for the cleaner in Redis.** Each system sees only one
      of the two waits, and finds nothing wrong.`,
    prose`PostgreSQL ends a deadlock when it sees one, but it cannot see this one. The solution is
      simple: B keeps the text that it ran, and does not have to ask.`,
  ],
  footnote: prose`This was reported for FlowKit, and fixed in this way. The last step, B’s second
    question, is taken from the code, and is not in the report.`,
  advice: 'Do not wait for another system while you hold a lock.',
  isOurAdvice: true,
  challenge: 'With *builds its text again*, find a run in which nothing gets stuck.',
  goal: {
    variant: 'built-again',
    by: 'seed',
    keeps: ['deadlock'],
    why: 'The cleaner came when B was not reading. When there is little to do, that is always so.',
  },
  seed: 3,
  parameters: [],
  picture: {
    messages: ['EVAL', 'CREATE TABLE', 'COMMIT', 'DROP TABLE'],
    holds: [{ name: 'A', part: 'redis', path: ['db', 'A-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [DEADLOCK, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'built-again',
      title: 'builds its text again',
      ends: 'both wait for ever',
      expect: { deadlock: sometimes(44), 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'wants', data: { in: 'PostgreSQL' } },
          text: prose`The cleaner has marked A. It has to wait until B has read the table, and then
            drops it.`,
        },
        {
          when: { violated: 'deadlock' },
          text: 'B asks about A again. The cleaner is still *resetting* A, so B waits.',
        },
      ],
      otherwise: 'The cleaner came before B began to read, or after it had finished.',
    },
    {
      id: 'kept',
      title: 'keeps the text it ran',
      ends: 'one after the other',
      expect: { deadlock: holds, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'end', type: 'clear', why: 'ok' },
          text: 'B has finished without asking again, and the cleaner has dropped the table.',
        },
      ],
    },
  ],
};
