/** The list of who does what is lost. */
import {
  AN_ERROR_FOR_A_RESULT,
  A_RESULT_IS_THERE,
  PAID_TWICE,
  TWO_OWNERS,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const emptied: Beat = {
  when: { kind: 'restart', node: 'Redis' },
  text: 'Redis is back, but it kept no file, so its list is empty. A is still working on Q.',
};

const twoOwners: Beat = {
  when: { violated: 'two-owners' },
  text: 'B is told that no process is working on Q. So it begins to make the same table as A.',
};

const SPARED = 'A had finished before B asked.';

export const lesson: Lesson = {
  id: 'queries/redis-lost',
  title: 'The list of running queries is lost',
  alsoCalled: ['cache loss', 'failover', 'split state', 'source of truth', 'amnesia'],
  theme: 'membership',
  question: prose`A list says which process works on which query. It is lost while A is working.
    What does B do?`,
  source: { document: DECISION, where: 'Consequences' },
  text: [
    prose`FlowKit keeps the list of its queries in Redis, a small database. Its decision record
      names one consequence: “to manage an additional docker container for redis”. The list decides
      which process works on what. For a time, this was the one container that was not restarted
      automatically, and it kept no file.`,
    prose`**Now the state of a query is in two places: in its table, and on the list.** If the list
      is emptied, a finished query looks as if it had never been run, and a query that is running
      may be started again. If an old copy of the list takes over, it is no better: the list then
      says what was true a while ago.`,
    prose`The finished queries can be entered in the list again, because their tables are there.
      That has to be done before the first process asks, and while no query is running: no table
      shows what is still being made. And if Redis is not restarted at all, users get errors, and A
      cannot say that it has finished.`,
  ],
  footnote: prose`That results were worked out again after Redis had been emptied is FlowKit’s issue
    636. The list is not filled again automatically today. The copy that takes over is our addition.
    That entering the tables again helps was checked with many seeds, and not in every possible
    order of events.`,
  advice: 'Keep the truth in one place, so that all else can be made from it again.',
  isOurAdvice: true,
  challenge: prose`Which of the two, the tables or the list, should be the one that counts? What
    would have to be in it?`,
  goal: null,
  seed: 16,
  parameters: [],
  picture: {
    messages: ['EVAL', 'SELECT', 'CREATE TABLE', 'COMMIT'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'] }],
  },
  claims: [TWO_OWNERS, PAID_TWICE, AN_ERROR_FOR_A_RESULT, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'flushed',
      title: 'emptied',
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(57),
        'paid-twice': sometimes(29),
        'a-result-is-there': holds,
      },
      story: [emptied, twoOwners],
      otherwise: SPARED,
    },
    {
      id: 'failed-over',
      title: 'an old copy takes over',
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(52),
        'paid-twice': sometimes(26),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'note', node: 'copy' },
          text: 'The copy takes over. Its connection had been cut, so it knows nothing of Q.',
        },
        twoOwners,
      ],
      otherwise: SPARED,
    },
    {
      id: 'down',
      title: 'down, and not restarted',
      ends: 'an error for all',
      expect: { 'error-for-a-result': breaks, 'two-owners': holds, 'a-result-is-there': holds },
      story: [
        { when: { kind: 'crash', node: 'Redis' }, text: 'Redis goes down while A works on Q.' },
        {
          when: { kind: 'fact', type: 'executed', data: { request: 'Q' } },
          text: prose`Q has been worked out, and its table is there. But A cannot enter that in the
            list.`,
        },
        {
          when: { violated: 'error-for-a-result' },
          text: 'B asks whether there is a result, and gets a `ConnectionError`.',
        },
      ],
    },
    {
      id: 'forgotten',
      title: 'emptied afterwards',
      ends: 'worked out again',
      expect: { 'two-owners': holds, 'paid-twice': breaks, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'restart', node: 'Redis' },
          text: 'Q had been worked out, and its table is there. But it is no longer on the list.',
        },
        {
          when: { violated: 'paid-twice' },
          text: 'So B has Q worked out again, although its table is there.',
        },
      ],
    },
    {
      id: 'resync',
      title: 'emptied, and filled again',
      ends: 'as before',
      expect: { 'two-owners': holds, 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'end', type: 'resync' },
          text: 'All queries whose tables are there have been entered again.',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'B reads the result from its table.',
        },
      ],
    },
    {
      id: 'resync-too-early',
      title: 'filled again while A works',
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(56),
        'paid-twice': sometimes(30),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'resync' },
          text: prose`The finished queries have been entered. The table that A is making is not
            there yet.`,
        },
        twoOwners,
      ],
      otherwise: SPARED,
    },
  ],
};
