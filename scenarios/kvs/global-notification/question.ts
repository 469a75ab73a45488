/** How many messages does it take to tell all machines? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0' },

  ask(run) {
    const all = brokersOf(run);
    return {
      text: prose`The news of tonight’s maintenance has come up to rank 0. All ${String(all)}
        brokers have to know of it. How many messages will that take, all in all?`,
      choices: [
        { text: `about ${all}`, because: 'One for each broker.' },
        { text: `about ${2 * all}`, because: 'One to each broker, and one back.' },
        { text: `about ${3 * all}`, because: 'Each is told, asks for more, and is answered.' },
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
        ? prose`The brokers were told that something had changed, but not what. So each had to ask
            the one above it.`
        : prose`The announcement had everything in it, so no broker had to ask. Its way up and the
            answer to its sender count, too.`,
      decides: asks ?? run.first({ kind: 'send', node: 'rank0', type: 'maintenance' }),
      label: asks ? 'and what has changed?' : 'all is in it',
      shows: null,
    };
  },
  next: {
    ask: 'The news was written at the last of the brokers. Is that one the first to know?',
    answer: prose`No. It has to go up to rank 0 first, and only what comes down again counts.`,
  },
};

function brokersOf({ parameters }: Played): number {
  return parameters['brokers'] ?? 0;
}
