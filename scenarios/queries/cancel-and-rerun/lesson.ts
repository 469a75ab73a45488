/** The owner of a cancelled run speaks for the next one. */
import {
  A_RESULT_IS_THERE,
  FAILED_THOUGH_THERE,
  OLD_OWNER_ENDS_NEW_RUN,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const SPARED = 'A had finished when B wanted to cancel its run.';

export const lesson: Lesson = {
  id: 'queries/cancel-and-rerun',
  title: 'Cancelled, and run again',
  alsoCalled: [
    'stale owner',
    'zombie worker',
    'fencing',
    'execution number',
    'A cancelled run reports back',
  ],
  theme: 'conflicts',
  question: prose`A’s run was cancelled, and B runs the query again. Now A says that it failed. What does
      the list say?`,
  source: { document: FLOWKIT, where: 'query_state.py, finish and error' },
  text: [
    prose`FlowKit keeps a list in Redis of the state of each query. To cancel a query only changes
      that state. The database does not know, so A’s SQL goes on running. Then B runs the same query
      again, and the list says *executing*, as it did before.`,
    prose`**The list does not say which process is executing the query.** When A is done, or has
      lost its connection, it says so, and the list accepts that: from *executing*, a query may
      finish or fail. If A has failed, the state is now *errored*. B makes the table, and wants to
      say that it has finished. That is refused, because a query that has failed cannot finish.`,
    prose`What helps is a number for each run. \`execute\` returns a new number, and \`finish\` and
      \`error\` have to send it along. A’s number is old, so A is refused. The table needs care as
      well: the second \`CREATE TABLE\` waits for the first one, and then fails because the table
      exists.`,
  ],
  footnote: prose`Over HTTP, users cannot cancel a query. An administrator can, with the library,
    and B does that here. How PostgreSQL treats the second table is taken from its manual. That the
    numbers help was checked with many seeds, and, as long as no connection breaks, in all states.`,
  advice: 'Only the process that runs a query now may say how it has ended.',
  isOurAdvice: true,
  challenge: 'With *as built*, find a run in which A ends B’s run, and no harm is done.',
  goal: {
    variant: 'as-built',
    by: 'seed',
    shows: [{ violated: 'old-owner-ends-the-new-run' }],
    keeps: ['failed-though-there'],
    why: prose`A had finished without an error, so *completed* was even true, only a little early.
      The mistake does harm only if A fails.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['EVAL', 'CREATE TABLE', 'COMMIT'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [OLD_OWNER_ENDS_NEW_RUN, FAILED_THOUGH_THERE, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-built',
      title: 'as built',
      ends: 'there, but listed as failed',
      expect: {
        'old-owner-ends-the-new-run': sometimes(35),
        'failed-though-there': sometimes(35),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'begin', type: 'cancel' },
          text: 'B cancels the run. The database is not told, and goes on working.',
        },
        {
          when: { violated: 'old-owner-ends-the-new-run' },
          text: 'A says how its run has ended. The list takes that for B’s run.',
        },
        {
          when: { violated: 'failed-though-there' },
          text: 'The table is there, but the list says *errored*, and `finish` is refused.',
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'numbered',
      title: 'a number for each run',
      ends: 'A is refused',
      expect: {
        'old-owner-ends-the-new-run': holds,
        'failed-though-there': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'begin', type: 'rerun' },
          text: 'B runs the query again. This run gets the next number.',
        },
        {
          when: {
            kind: 'fact',
            type: 'committed',
            data: { key: 'Q-state', value: 'completed' },
            after: { kind: 'begin', type: 'rerun' },
          },
          text: 'The run with the latest number has finished. Only that one may say so.',
        },
      ],
    },
  ],
};
