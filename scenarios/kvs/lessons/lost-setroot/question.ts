/** Question: which clients learn of a change if its root update (`setroot`) is lost? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { believes, commits } from '../patterns.ts';
import releasedKeys from './released-keys.json' with { type: 'json' };
import sampled from './outcomes.json' with { type: 'json' };

const BOTH_OR_NEITHER =
  'One announcement lists both the key and the commit, so both clients hear or neither does.';
const CHECKS_EVERY_VERSION =
  'The governor’s key is checked in the next version too, which has the new limit.';

export const question: Question = {
  stop: {
    kind: 'send',
    node: 'rank0',
    peer: 'rank1',
    type: 'kvs.namespace-primary-setroot',
    after: commits({ key: 'power.limit' }),
  },

  ask: ({ variant }) => ({
    text: prose`The announcement of the new limit is lost in some runs, and nothing else is ever
      lost. The logger then writes again, and that version also contains the new limit.`,
    choices: [
      {
        text: 'The admin gets its ack, and the governor learns the limit',
        because: 'The announcement arrives, or the next makes up for it.',
      },
      {
        text: 'The admin gets no ack, but the governor learns the limit',
        because: 'The governor keeps watching.',
        whyNot: BOTH_OR_NEITHER,
      },
      {
        text: 'The admin gets its ack, but the governor never learns the limit',
        because: 'The commit succeeded at rank0.',
        whyNot: variant === 'full-watch' ? CHECKS_EVERY_VERSION : BOTH_OR_NEITHER,
      },
      {
        text: 'The admin gets no ack, and the governor never learns the limit',
        because: 'A lost announcement is never repeated.',
        whyNot: CHECKS_EVERY_VERSION,
        violates: 'watcher-never-told',
      },
    ],
  }),
  order: [1, 0, 2, 3],
  sampled,
  releasedKeys,

  tell(run) {
    const governor = run.last(believes('governor'));
    const admin = run.last({ kind: 'end', node: 'admin', why: 'ok' });
    const knows = getField(governor, 'value') === '200';
    const right = (admin ? 0 : 1) + (knows ? 0 : 2);
    const lost = run.first({ kind: 'lose', type: 'kvs.namespace-primary-setroot' });
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: lost ? (AFTER_A_LOSS[right] ?? '') : 'The announcement was not lost this time.',
      decides:
        lost ??
        run.first({ kind: 'deliver', node: 'rank1', after: commits({ key: 'power.limit' }) }),
      ...(lost ? { label: 'the message is lost' } : {}),
      shows: null,
    };
  },

  often: (variant) => (variant === 'resend' ? null : RATE_QUESTION),
  next: {
    ask: 'Which guarantee is violated if the admin gets no response?',
    answer: 'The store’s guarantee that every commit gets a response.',
  },
};

const HAPPENED = [
  'Both clients heard of the new limit.',
  'Only the governor heard of the new limit.',
  'Only the admin heard of the new limit.',
  'Neither client heard of the new limit.',
];

const AFTER_A_LOSS = [
  'rank1 noticed that a message was missing and requested it.',
  prose`The announcement was lost.
    The next one had the new limit, but did not name the admin’s commit. The governor found
    the limit, and the admin waits forever.`,
  'The next message had the new limit, but did not list it as changed.',
  prose`The announcement was lost.
    The next one had the new limit, but neither listed it as changed nor named the admin’s
    commit.`,
];

const RATE_QUESTION: RateQuestion = {
  ask: 'In how many of 100 runs is the governor or the admin never notified?',
  counts: [1, 2, 3],
  yes: 'left one waiting',
  no: 'notified both',
};
