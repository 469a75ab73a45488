/** Question: whether the call waits for a reply to a notification. */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

const notifies = { kind: 'send', node: 'master', type: 'news' } as const;

export const question: Question = {
  stop: notifies,

  ask: () => ({
    text: prose`The master is about to send its notification, and needs no answer to it. When will
      the master start its own work?`,
    choices: [
      { text: 'As soon as it has sent the message', because: 'There is nothing to wait for.' },
      {
        text: 'Once worker_1 has read the message',
        because: 'Then it knows that the message arrived.',
      },
      { text: 'Never: the call does not return', because: 'The call waits for a reply anyway.' },
    ],
  }),

  tell(run) {
    const sent = run.first(notifies);
    const masterWork = run.first({ kind: 'begin', node: 'master', type: 'work' });
    const read = run.first({ kind: 'end', node: 'worker_1', type: 'work' });
    if (!masterWork) {
      return {
        right: 2,
        decides: read,
        label: 'worker_1 does not reply',
        shows: null,
        happened: 'The master never starts its own work.',
        because: prose`\`send\` always waits for a reply, whatever the kind of message. worker_1 has
          read the notification and does not reply.`,
      };
    }
    const waited = masterWork.index > (read?.index ?? 0);
    return {
      right: waited ? 1 : 0,
      decides: masterWork,
      shows: masterWork,
      label: waited ? 'The reply has arrived' : 'The call has returned',
      happened: waited ? 'The master waited for the reply.' : 'The master continued immediately.',
      because: waited
        ? prose`\`send\` returned with worker_1’s reply after ${formatGap(sent, masterWork)}. So the
          master knows that the notification was read.`
        : prose`A non-blocking call returns immediately. The notification was still in flight, and
          the master will not learn whether it arrived.`,
    };
  },
};
