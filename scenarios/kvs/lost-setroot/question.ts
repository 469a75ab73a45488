/** Question: which clients learn of a change if its root update (`setroot`) is lost? */
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../patterns.ts';

export const question: Question = {
  stop: {
    kind: 'send',
    node: 'rank0',
    peer: 'rank1',
    type: 'kvs.namespace-primary-setroot',
    after: commits({ key: 'power.limit' }),
  },

  ask: () => ({
    text: prose`Rank 0 is about to send the new limit to rank 1. If that message is lost, the next
      one also contains the limit. Who learns of it: the governor that watches it, or the
      admin that set it?`,
    choices: [
      { text: 'both of them', because: 'The next message makes up for a lost one.' },
      { text: 'only the governor', because: 'The governor keeps watching.' },
      { text: 'only the admin', because: 'The admin is waiting for its ack.' },
      { text: 'neither', because: 'A lost message cannot be recovered.' },
    ],
  }),

  tell(run) {
    const governor = run.last(believes('governor'));
    const admin = run.last({ kind: 'end', node: 'admin', why: 'ok' });
    const knows = getField(governor, 'value') === '200';
    const right = (admin ? 0 : 1) + (knows ? 0 : 2);
    const lost = run.first({ kind: 'lose', type: 'kvs.namespace-primary-setroot' });
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: lost ? (AFTER_A_LOSS[right] ?? '') : 'The message was not lost this time.',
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
  'Both know of the new limit.',
  'The governor knows. The admin never got a response.',
  'The admin got a response. The governor does not know.',
  'The governor does not know, and the admin never got a response.',
];

const AFTER_A_LOSS = [
  'Rank 1 noticed that a message was missing and requested it.',
  prose`The next message had the new limit, but did not name the admin’s commit. The governor found
    the limit, and the admin waits forever.`,
  'The next message had the new limit, but did not list it as changed.',
  prose`The next message had the new limit, but neither listed it as changed nor named the admin’s
    commit.`,
];

const RATE_QUESTION: RateQuestion = {
  ask: 'In how many of 100 runs is the governor or the admin never notified?',
  counts: [1, 2, 3],
  yes: 'left one waiting',
  no: 'notified both',
};
