/** Lesson on non-atomic reads. A query's state changes between two checks. */
import {
  A_RESULT_IS_THERE,
  IS_ACCEPTED,
  PAID_TWICE,
  RETURNED_WITHOUT_RESULT,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { callsScript, entersState } from '../patterns.ts';
import { ISOLATION } from '../readings.ts';

const starts: Beat = {
  when: entersState('D', 'executing'),
  text: 'Query P has finished, so query D starts executing.',
  label: 'D starts',
  looksBeyond: true,
};

const allRead: Beat = {
  when: { kind: 'end', type: 'get', data: { value: 'from its table' }, nth: 4 },
  text: 'All four users have waited for D and read its table, so D was computed only once.',
  label: 'All four read D’s table',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'queries/check-then-wait',
  title: 'Two checks of a query’s state',
  concept: 'Non-repeatable read',
  alsoCalled: [
    'Is it running? Is it queued?',
    'check-then-act',
    'TOCTOU',
    'non-atomic read',
    'Neither running nor waiting',
  ],
  theme: 'exactly-once',
  level: 'intermediate',
  setting: prose`Process A runs queries in the database FlowDB. Redis holds each query’s state,
    which changes atomically from *queued* to *executing*, and seconds later to *completed*.`,
  explanation: prose`Two reads of a changing value can see different moments. Each reply is true,
    but together they can describe a state that never existed. Code that tests one value twice has a
    race between the tests.`,
  reading: ISOLATION,
  fix: {
    variant: 'one-read',
    text: prose`A user now reads the state once and makes both tests on that one value. The value is
      either *queued* or *executing*, so the user always waits.`,
  },
  question: prose`You check that a query is not running, and then that it is not queued. Does that
    mean that no process is working on it?`,
  source: { document: FLOWKIT, where: 'query_state.py, wait_until_complete' },
  text: [
    prose`A job that needs a query’s result checks the query registry to decide whether to wait. *Is
      it executing?* No, because it is queued. *Is it queued?* No, because by now it is executing.
      **Each reply is true, but together they suggest that no process is working on the query.** So
      the query is computed again.`,
    prose`The two checks are only a few milliseconds apart, and the query must start between them. A
      test is unlikely to hit this, and there is never an error: the user gets the correct result,
      only later. The only symptom is extra work in the database.`,
    prose`One check is enough: read the state once and decide from that value. The same bug is
      possible wherever code tests a changing value twice.`,
  ],
  advice: 'Read the state once, and decide from that value.',
  isOurAdvice: true,
  challenge: 'How would you find this bug in a running system?',
  goal: null,
  seed: 6,
  parameters: [],
  picture: {
    messages: ['SELECT', 'CREATE TABLE'],
    holds: [{ name: 'D', part: 'redis', path: ['db', 'D-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [RETURNED_WITHOUT_RESULT, PAID_TWICE, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'separate-reads',
      title: 'one read per check',
      kind: 'buggy',
      rule: prose`A user asks Redis whether a query is *executing*, waits for the reply, and after a
        *no* asks whether it is *queued*.`,
      ends: 'computed twice',
      expect: {
        'returned-without-result': sometimes(27),
        'paid-twice': sometimes(27),
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'step', enters: 'isItQueued', after: callsScript('A', 'finish') },
          text: prose`User {part} checks whether D is executing, and the reply says that it is still
            queued.`,
          label: 'Is D executing? No',
        },
        starts,
        {
          when: { kind: 'step', enters: 'isItResetting' },
          text: 'User {part} checks whether D is queued, but by now it is executing.',
          label: 'Is D queued? No',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: prose`User {query.by} saw that D is neither executing nor queued, so FlowDB computes
            D for {query.by} too.`,
          earlier: { query: { kind: 'deliver', type: 'SELECT' } },
          label: 'Neither, so it computes D',
        },
        {
          when: { violated: 'paid-twice' },
          text: 'D has been computed a second time.',
          label: 'D is computed twice',
        },
        allRead,
      ],
      otherwise: 'D did not start between two checks.',
    },
    {
      id: 'one-read',
      title: 'a single read',
      kind: 'fixed',
      rule: 'A user reads a query’s state once, and waits if it is *queued* or *executing*.',
      ends: 'every user waits for D',
      expect: {
        'returned-without-result': holds,
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'awaits' },
          text: 'The query is queued or executing, so user {by} waits for it.',
          label: 'One read: {by} waits',
        },
        starts,
        allRead,
      ],
    },
  ],
};
