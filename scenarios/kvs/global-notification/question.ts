/** Question: how many messages does it take to notify all brokers? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0' },

  ask(run) {
    const all = brokersOf(run);
    return {
      text: prose`The announcement of tonight’s maintenance has reached rank 0. All ${String(all)}
        brokers have to know of it. How many messages will that take in total?`,
      choices: [
        { text: `about ${all}`, because: 'One for each broker.' },
        { text: `about ${2 * all}`, because: 'One to each broker, and one back.' },
        {
          text: `about ${3 * all}`,
          because: 'Each gets a notification, sends a request and gets a response.',
        },
      ],
    };
  },

  tell(run) {
    const messages = run.measured.find(({ name }) => name === 'messages')?.value ?? 0;
    const asks = run.first({ kind: 'send', type: 'kvs.load' });
    return {
      right: Math.round(messages / brokersOf(run)) - 1,
      happened: `It took ${messages} messages.`,
      because: asks
        ? prose`The brokers learned that something had changed, but not the new value. Each had to
          ask its parent.`
        : prose`The event carried the whole announcement, so no broker had to ask. The count
          includes its path to the root and the response to its sender.`,
      decides: asks ?? run.first({ kind: 'send', node: 'rank0', type: 'maintenance' }),
      label: asks ? 'fetches the new value' : 'carries the whole payload',
      shows: null,
    };
  },
  next: {
    ask: 'The announcement was made at the last broker. Is that broker the first to know?',
    answer: prose`No. The announcement goes up to rank 0 first, and a broker acts only on what comes
      back down.`,
  },
};

function brokersOf({ parameters }: Played): number {
  return parameters['brokers'] ?? 0;
}
