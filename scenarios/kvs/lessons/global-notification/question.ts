/** Question: how many messages does it take to notify all brokers? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0' },

  ask(run) {
    const brokers = getBrokerCount(run);
    return {
      text: prose`The announcement is about to reach rank0, and all ${String(brokers)} ranks
        need it. Count every hop of every message, including the operator’s request and its reply.
        How many messages are sent in total?`,
      choices: [
        { text: `About ${brokers}`, because: 'One for each rank.' },
        { text: `About ${2 * brokers}`, because: 'One for each rank, and about as many again.' },
        {
          text: `About ${3 * brokers}`,
          because: 'Each gets a notification, sends a request and gets a response.',
        },
      ],
    };
  },

  tell(run) {
    const messages = run.measured.find(({ name }) => name === 'messages')?.value ?? 0;
    const firstLoad = run.first({ kind: 'send', type: 'kvs.load' });
    return {
      right: Math.round(messages / getBrokerCount(run)) - 1,
      happened: `Informing every rank took ${messages} messages.`,
      because: firstLoad
        ? prose`The ranks learned that something had changed, but not the new value. Each had to
          ask its parent.`
        : prose`The event carried the whole announcement, so no rank had to ask. The count
          includes the event’s path to the root and the response to the operator.`,
      decides: firstLoad ?? run.first({ kind: 'send', node: 'rank0', type: 'maintenance' }),
      label: firstLoad ? 'fetches the new value' : 'carries the whole payload',
      shows: null,
    };
  },
  next: {
    ask: 'The announcement was made at the last rank. Is that rank the first to know?',
    answer: prose`No. The announcement goes up to rank0 first, and a rank acts only on what comes
      back down.`,
  },
};

function getBrokerCount({ parameters }: RunHistory): number {
  return parameters['brokers'] ?? 0;
}
