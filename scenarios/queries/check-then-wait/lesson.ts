/** Two questions about one state, and the state that changes in between. */
import {
  A_RESULT_IS_THERE,
  IS_ACCEPTED,
  PAID_TWICE,
  RETURNED_WITHOUT_RESULT,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

export const lesson: Lesson = {
  id: 'queries/check-then-wait',
  title: 'Is it running? Is it queued?',
  alsoCalled: ['check-then-act', 'TOCTOU', 'non-atomic read', 'Neither running nor waiting'],
  theme: 'exactly-once',
  question: prose`Is the query running? No. Is it queued? No. Does that mean that no process works
    on it?`,
  source: { document: FLOWKIT, where: 'query_state.py, wait_until_complete' },
  text: [
    prose`A job that needs a query’s result asks the list of queries whether it should wait for it.
      *Is it executing?* No, because it is queued. *Is it queued?* No, because now it is executing.
      **Each answer is true, but together they say that no process works on it.** So the query is
      worked out again.`,
    prose`There are only a few milliseconds between the two questions, and the query has to begin
      just then. A test will hardly find this, and there is never an error: the user gets the right
      result, only later. All that shows is that the database has worked more than it had to.`,
    prose`One question is enough: *what is its state?* Then decide by that one answer. The same
      mistake is possible wherever code asks *is it this?* and then *is it that?*`,
  ],
  advice: 'Read the state once, and decide by what you have read.',
  isOurAdvice: true,
  challenge: 'How would you find this mistake in a running system?',
  goal: null,
  seed: 6,
  parameters: [],
  picture: {
    messages: ['EVAL', 'reply', 'SELECT'],
    holds: [{ name: 'D', part: 'redis', path: ['db', 'D-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [RETURNED_WITHOUT_RESULT, PAID_TWICE, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'separate-reads',
      title: 'a read for each question',
      ends: 'worked out twice',
      expect: {
        'returned-without-result': sometimes(27),
        'paid-twice': sometimes(27),
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: prose`This job was told that D is neither executing nor queued. So it has D worked
            out, too.`,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'D has been worked out a second time.',
        },
      ],
      otherwise: 'D did not begin just between two questions.',
    },
    {
      id: 'one-read',
      title: 'one read',
      ends: 'they wait',
      expect: {
        'returned-without-result': holds,
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'awaits' },
          text: 'The query is queued or executing, so the job waits for it.',
        },
      ],
    },
  ],
};
