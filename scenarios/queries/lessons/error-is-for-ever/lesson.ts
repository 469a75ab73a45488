/**
 * Lesson on cached failures. After one lost connection, a query is accepted again but never rerun.
 */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  NEVER_RUN_AGAIN,
  AN_ERROR_FOR_A_RESULT,
  IS_ACCEPTED,
} from '../../protocol/claims/claim-words.ts';
import { CLIENT_HAS_THE_RESULT } from '../../protocol/claims/http-claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { entersState } from '../patterns.ts';

const retried: Pattern = { kind: 'end', type: 'run', nth: 2 };

const lost: Beat = {
  when: entersState('Q', 'errored'),
  text: prose`A loses its database connection and marks the query *errored*, while FlowDB goes on
    building a table that is never committed.`,
  soFar: 'A loses its database connection and marks the query *errored*.',
  label: 'Connection lost: Q fails',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'queries/error-is-for-ever',
  title: 'Retry after an error',
  concept: 'Negative caching',
  alsoCalled: [
    'Ask again after an error',
    'terminal state',
    'negative caching',
    'poisoned cache',
    'Once failed, always failed',
    'retry',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`Client C submits queries to the web server FlowAPI, and backend A runs them in the
    database FlowDB. Redis keeps each query’s state indefinitely, so that identical requests share
    one run.`,
  explanation: prose`A cache that stores failures as well as results replays them to every later
    caller. Without an expiry or a reset, a fault that lasted a second becomes permanent, and
    retries have no effect.`,
  reading: {
    title: 'Google Cloud CDN, Use negative caching',
    url: 'https://docs.cloud.google.com/cdn/docs/using-negative-caching',
  },
  fix: {
    variant: 'like-cancelled',
    text: prose`Submitting a failed query now resets its state and runs it again. The first attempt
      still fails, but the failure is no longer cached, so the retry succeeds.`,
  },
  question: prose`A connection broke briefly, and your query failed. You submit the query again.
    Does it run?`,
  source: { document: FLOWKIT, where: 'action_handlers.py, run_query; issue 2035' },
  text: [
    prose`The query registry saves database work, because a registered query is not run again. But a
      failed query is registered too. **So \`run\` returns *202* Accepted, as always, and starts
      nothing.** The next poll finds the state *errored* and returns 500. The same will happen
      tomorrow, and to every other user who needs this query.`,
    prose`Nothing was wrong with the query. It failed because of a cable or a restart, and that
      fault lasted a second. But users cannot recover, because no HTTP call resets a query.`,
    prose`Cancelled queries already have a rule: \`run\` resets and reruns them. Failed queries can
      be treated the same way. An invalid query then fails every time, but that is cheap, because it
      usually fails at once.`,
  ],
  footnote: prose`This bug was reported for FlowKit, whose users still cannot reset a query. The fix
    was sampled over many seeds, not checked in every interleaving.`,
  advice: 'Cache results, but not failures that may be transient.',
  isOurAdvice: true,
  challenge: prose`In the variant *failures cached forever*, when does the client learn that its
    retry had no effect?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['POST run', 'run_query'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [NEVER_RUN_AGAIN, AN_ERROR_FOR_A_RESULT, IS_ACCEPTED, CLIENT_HAS_THE_RESULT],
  variants: [
    {
      id: 'as-built',
      title: 'failures cached forever',
      kind: 'buggy',
      rule: prose`Every submission is accepted, but it starts a run only if the query is new or was
        cancelled.`,
      ends: '202, then 500, forever',
      expect: {
        'never-run-again': breaks,
        'error-for-a-result': breaks,
        'is-accepted': holds,
      },
      story: [
        lost,
        {
          when: retried,
          text: 'C retries and gets 202 Accepted, but the query does not run.',
          label: 'Retry accepted, but not run',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'get', nth: 2 },
          text: 'C gets 500 again, which is still the old error.',
          label: 'The old error again',
          messages: [
            { kind: 'send', type: 'GET poll', after: retried },
            { kind: 'send', type: 'poll_query', after: retried },
          ],
        },
        {
          when: { violated: 'never-run-again' },
          text: 'Every retry is accepted, but the query never runs again.',
          label: 'Q never runs again',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'like-cancelled',
      title: 'rerun failed queries',
      kind: 'fixed',
      rule: prose`Every submission is accepted, and it starts a run if the query is new, was
        cancelled or has failed.`,
      ends: 'the retry runs',
      expect: {
        'never-run-again': holds,
        'error-for-a-result': observed(breaks),
        'client-has-the-result': holds,
      },
      story: [
        lost,
        {
          when: entersState('Q', 'resetting'),
          text: 'C has retried, so the failed query is reset and runs again.',
          soFar: 'C has retried, so the failed query is reset.',
          label: 'The retry resets Q',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'C gets the result.',
          label: 'C gets the result',
        },
      ],
    },
  ],
};
