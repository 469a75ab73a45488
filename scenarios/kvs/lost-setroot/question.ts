/** Who will hear of a change whose announcement is lost? */
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../moments.ts';

export const question: Question = {
  stop: {
    kind: 'send',
    node: 'rank0',
    peer: 'rank1',
    type: 'kvs.namespace-primary-setroot',
    after: commits({ key: 'power.limit' }),
  },

  ask: () => ({
    text: prose`Rank 0 is about to tell rank 1 of the new limit. If that message is lost, the next
      one has the limit, too. Who will know, the governor that watches it, or the admin that set
      it?`,
    choices: [
      { text: 'both of them', because: 'The next message makes up for a lost one.' },
      { text: 'only the governor', because: 'It keeps watching.' },
      { text: 'only the admin', because: 'It is waiting for its ok.' },
      { text: 'neither', because: 'What is lost is lost.' },
    ],
  }),

  tell(run) {
    const governor = run.last(believes('governor'));
    const admin = run.last({ kind: 'end', node: 'admin', why: 'ok' });
    const knows = saidIn(governor, 'value') === '200';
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

  often: (variant) => (variant === 'resend' ? null : OFTEN),
  next: {
    ask: 'Whose promise is broken if the admin hears nothing?',
    answer: 'The store’s: it answers every change that is asked of it.',
  },
};

const HAPPENED = [
  'Both know of the new limit.',
  'The governor knows. The admin was never answered.',
  'The admin was answered. The governor does not know.',
  'The governor does not know, and the admin was never answered.',
];

const AFTER_A_LOSS = [
  'Rank 1 saw that a message was missing, and asked for it.',
  prose`The next message had the new limit, but it did not say whose change that was. So the
    governor found it, and the admin waits for ever.`,
  'The next message had the new limit, but it did not say that it had changed.',
  prose`The next message had the new limit, but it did not say that it had changed, nor whose change
    it was.`,
];

const OFTEN: HowOften = {
  ask: 'In how many of 100 runs does one of them hear nothing?',
  counts: [1, 2, 3],
  yes: 'left one waiting',
  no: 'told both',
};
