/** One lost connection, and a query that is accepted and never runs again. */
import {
  NEVER_RUN_AGAIN,
  AN_ERROR_FOR_A_RESULT,
  IS_ACCEPTED,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { CLIENT_HAS_THE_RESULT } from '../../../sim-core/protocols/flowkit/http-claim-words.ts';
import { breaks, holds, observed, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const lost: Beat = {
  when: { kind: 'fact', type: 'committed', data: { key: 'Q-state', value: 'errored' } },
  text: 'The connection to the database is lost, so the query fails. Its state is *errored*.',
};

export const lesson: Lesson = {
  id: 'queries/error-is-for-ever',
  title: 'Ask again after an error',
  alsoCalled: [
    'terminal state',
    'negative caching',
    'poisoned cache',
    'Once failed, always failed',
    'retry',
  ],
  theme: 'exactly-once',
  question: prose`A connection broke for a moment, and your query failed. You ask for it again. Does
    it run?`,
  source: { document: FLOWKIT, where: 'action_handlers.py, run_query; issue 2035' },
  text: [
    prose`The list of queries saves the database work: a query that is on the list is not run again.
      A failed query is on the list, too. **So \`run\` answers *202*, accepted, as always, and
      starts nothing.** The next poll finds the state *errored*, and answers 500. It will be the
      same tomorrow, and for every other user who needs this query.`,
    prose`There was nothing wrong with the query. It failed because of a cable or a restart, and
      that was over in a second. But users can do nothing about it: there is no HTTP call that
      resets a query.`,
    prose`For cancelled queries there is already a rule: \`run\` resets them, and runs them again.
      Failed queries can be treated in the same way. A query that is wrong will then fail each time,
      but that costs little, because it mostly fails at once.`,
  ],
  footnote: prose`This was reported for FlowKit: its users still cannot reset a query. That the rule
    helps was checked with many seeds, and not in every possible order of events.`,
  advice: 'Remember results, but not failures that may be over.',
  isOurAdvice: true,
  challenge: 'When does the client learn that its second try was useless?',
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['POST run', 'GET poll', 'GET get', 'run_query', 'poll_query', 'reply'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [NEVER_RUN_AGAIN, AN_ERROR_FOR_A_RESULT, IS_ACCEPTED, CLIENT_HAS_THE_RESULT],
  variants: [
    {
      id: 'as-built',
      title: 'as built',
      ends: '202, then 500, for ever',
      expect: {
        'never-run-again': breaks,
        'error-for-a-result': breaks,
        'is-accepted': holds,
      },
      story: [
        lost,
        {
          when: { kind: 'end', type: 'run', nth: 2 },
          text: 'The client asks again, and is told 202, accepted. But the query is not run.',
        },
        {
          when: { kind: 'end', type: 'get', nth: 2 },
          text: 'The client gets 500 again. It is still the old error.',
        },
      ],
    },
    {
      id: 'like-cancelled',
      title: 'treated like a cancelled one',
      ends: 'the second try runs',
      expect: {
        'never-run-again': holds,
        'error-for-a-result': observed(breaks),
        'client-has-the-result': holds,
      },
      story: [
        lost,
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'Q-state', value: 'resetting' } },
          text: 'The client asks again. The failed query is reset, and runs again.',
        },
        { when: { kind: 'end', type: 'get', why: 'ok' }, text: 'The result is there.' },
      ],
    },
  ],
};
