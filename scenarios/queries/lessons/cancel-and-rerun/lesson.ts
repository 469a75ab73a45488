/** Lesson on stale owners. The owner of a cancelled run reports the outcome of the next run. */
import {
  A_RESULT_IS_THERE,
  FAILED_THOUGH_THERE,
  OLD_OWNER_ENDS_NEW_RUN,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { callsScript, entersState, replyToScript } from '../patterns.ts';

const NO_RACE = 'A had already finished when B tried to cancel its run.';

export const lesson: Lesson = {
  id: 'queries/cancel-and-rerun',
  title: 'Cancel and rerun',
  concept: 'Zombie workers and fencing',
  alsoCalled: [
    'Cancelled, and run again',
    'stale owner',
    'zombie worker',
    'fencing',
    'execution number',
    'A cancelled run reports back',
  ],
  theme: 'conflicts',
  level: 'advanced',
  setting: prose`Processes A and B run queries in the database FlowDB, and Redis holds each query’s
    state. Cancelling only sets the state to *cancelled* and does not stop the work, and a rerun
    sets it to *executing* again.`,
  explanation: prose`A worker that has been cancelled or replaced may not know it, and keeps
    running. If the shared state does not record which attempt is current, that worker’s late report
    is applied to its successor’s attempt.`,
  reading: {
    title: 'etcd, Expired leases and fencing tokens',
    url: 'https://github.com/etcd-io/etcd/blob/444526583099c42931154fd97cfe147955ed9ce7/contrib/lock/README.md',
  },
  fix: {
    variant: 'numbered',
    text: prose`Each run now gets a higher number, which acts as a fencing token. A report must
      carry the current number, so Redis rejects A’s late report and only B’s run decides the
      state.`,
  },
  question: prose`Process B cancels process A’s run of a query and reruns the query. Now A reports a
    failure. What state is recorded for the query?`,
  source: { document: FLOWKIT, where: 'query_state.py, finish and error' },
  text: [
    prose`FlowKit keeps the state of each query in a registry in Redis. Cancelling a query only
      changes that state. The database is not notified, so A’s SQL keeps running. Then B reruns the
      same query, and the state is *executing* again.`,
    prose`**The registry does not record which process is executing the query.** When A finishes or
      loses its connection, it reports that. The registry accepts the report, because an *executing*
      query may finish or fail. If A failed, the state is now *errored*. B creates the table and
      reports that the query has finished. That report is rejected, because a failed query cannot
      finish.`,
    prose`The fix is to number the runs. \`execute\` returns a new number, and \`finish\` and
      \`error\` must include it. A’s number is stale, so its report is rejected. The table needs
      care too: the second \`CREATE TABLE\` waits for the first and then fails because the table
      exists.`,
  ],
  footnote: prose`Users cannot cancel a query over HTTP. An administrator can cancel one with the
    library, as B does here. We follow the PostgreSQL manual for how the second table is treated.
    The variant with run numbers was sampled over many seeds, and model-checked for runs in which no
    connection breaks.`,
  advice: 'Only the current owner of a query may report its outcome.',
  isOurAdvice: true,
  challenge: prose`In the variant *reports without fencing*, find a run in which A’s report ends B’s
    run of the query without doing harm.`,
  goal: {
    variant: 'as-built',
    by: 'seed',
    shows: [{ violated: 'old-owner-ends-the-new-run' }],
    keeps: ['failed-though-there'],
    why: prose`A finished without an error, so the state *completed* was correct, only slightly
      early. The bug does harm only if A fails.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['CREATE TABLE'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [OLD_OWNER_ENDS_NEW_RUN, FAILED_THOUGH_THERE, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-built',
      title: 'reports without fencing',
      kind: 'buggy',
      rule: prose`While the state is *executing*, the first report from any process changes it to
        *completed* or *errored*.`,
      ends: 'done, but marked as failed',
      expect: {
        'old-owner-ends-the-new-run': sometimes(38),
        'failed-though-there': sometimes(35),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: entersState('Q', 'executing'),
          text: 'A starts running Q.',
          label: 'A starts Q',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'cancel' },
          text: prose`B asks Redis to cancel A’s run, which can change only the state, and never
            stops work in the database.`,
          label: 'B asks to cancel A’s run',
          messages: [callsScript('B', 'cancel')],
          looksBeyond: true,
        },
        {
          when: { ...entersState('Q', 'executing'), after: callsScript('B', 'execute') },
          text: prose`B reruns Q, so the state is *executing* again, but it does not say whose run
            it is.`,
          label: 'B starts a new run of Q',
          looksBeyond: true,
        },
        {
          when: { kind: 'linkDown', node: 'A', peer: 'FlowDB' },
          text: 'A loses its connection to the database.',
          label: 'A loses its connection',
        },
        {
          when: { violated: 'old-owner-ends-the-new-run' },
          text: 'A reports the outcome of its run, and Redis applies the report to B’s run.',
          label: 'A’s report ends B’s run',
          looksBeyond: true,
        },
        {
          when: { violated: 'failed-though-there' },
          text: prose`The table is built, but the state is *errored*, so Redis rejects any report
            that Q has finished.`,
          label: 'Q is built, but “errored”',
          messages: [callsScript('B', 'finish'), replyToScript('B', 'finish')],
          looksBeyond: true,
        },
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'numbered',
      title: 'run numbers as fencing tokens',
      kind: 'fixed',
      rule: prose`Each run has a number, and only a report from the latest run changes the state to
        *completed* or *errored*.`,
      ends: 'A is rejected',
      expect: {
        'old-owner-ends-the-new-run': holds,
        'failed-though-there': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'begin', type: 'rerun' },
          text: 'B asks to rerun Q, and each new run gets the next number.',
          label: 'Reruns get a new number',
          messages: [callsScript('B', 'execute')],
          looksBeyond: true,
        },
        {
          when: replyToScript('A', 'error'),
          text: 'A reports a failure with its old number, and Redis rejects the report.',
          label: 'A’s stale report is rejected',
          messages: [callsScript('A', 'error')],
        },

        {
          when: {
            kind: 'fact',
            type: 'committed',
            data: { key: 'Q-state', value: 'completed' },
            after: { kind: 'begin', type: 'rerun' },
          },
          text: prose`The run with the latest number has finished, and only that run may report an
            outcome.`,
          label: 'Only the latest run counts',
          looksBeyond: true,
        },
      ],
    },
  ],
};
