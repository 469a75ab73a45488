/** Question: a message arrives while the master waits for another one. */
import { timeFrom, pickEarlier } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const checksIn = { kind: 'deliver', node: 'master', type: 'check_in' } as const;
const requestSent = { kind: 'send', node: 'master', type: 'question' } as const;
const answer = { kind: 'deliver', node: 'master', type: 'answer' } as const;

export const question: Question = {
  // Stop before worker_2 sends its request, and before worker_1 gets the master's.
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'send', type: 'check_in' }),
      run.first({ kind: 'deliver', type: 'question' }),
    ),

  ask: () => ({
    text: prose`The handler asks worker_1, which will reply. worker_2 sends its request
      once, and it may arrive before, during or after that exchange.`,
    choices: [
      {
        text: 'The request waits for worker_1’s reply, and is then answered',
        because: 'The master does one thing at a time.',
        whyNot: prose`A request that arrives during the wait goes to the cache, which the event
          loop never reads.`,
      },
      {
        text: 'The request is answered as soon as it arrives',
        because: 'The master has nothing else to do.',
      },
      {
        text: 'The request arrives, but is never answered',
        because: 'The master only looks for worker_1’s reply.',
        violates: 'arrived-and-never-handled',
      },
    ],
  }),
  sampled,

  tell(run) {
    const checkIn = run.first(checksIn);
    const handled = run.first({ kind: 'begin', node: 'master', type: 'on_check_in' });
    const requestEvent = run.first(requestSent);
    const replyEvent = run.first(answer);
    const isMeanwhile = isBetween(checkIn, requestEvent, replyEvent);
    const measure = timeFrom(replyEvent, checkIn);
    if (!handled) {
      return {
        right: 2,
        decides: checkIn,
        label: 'cached',
        shows: replyEvent,
        measure,
        happened: 'The master never replies to worker_2.',
        because: prose`The request arrived while the master was blocked in \`send\`, waiting for
          worker_1’s reply. \`send\` reads all messages and caches everything except that reply.`,
      };
    }
    const isEarly = (checkIn?.index ?? 0) < (requestEvent?.index ?? 0);
    const hasWaited = isMeanwhile && handled.index > (replyEvent?.index ?? 0);
    return {
      right: hasWaited ? 0 : 1,
      decides: checkIn,
      shows: handled,
      measure,
      label: 'The master reads it immediately',
      happened: 'The master replied as soon as it read the request.',
      because:
        run.variant === 'one-loop'
          ? 'Here one loop reads all messages and has a handler for each.'
          : prose`The request arrived
            ${isEarly ? 'before the master started waiting for' : 'after the reply from'} worker_1.
            If it had arrived during the wait, it would have been cached.`,
    };
  },

  often: (variant) =>
    variant === 'nested'
      ? {
          ask: 'In how many of 100 runs does worker_2 wait forever?',
          counts: [2],
          yes: 'waited forever',
          no: 'got a reply',
          by: { title: 'Arrival of worker_2’s request, relative to worker_1’s reply', unit: 'ms' },
        }
      : null,
};

type IndexedEvent = { readonly index: number } | null;

function isBetween(event: IndexedEvent, from: IndexedEvent, until: IndexedEvent): boolean {
  const index = event?.index ?? 0;
  return index > (from?.index ?? Infinity) && index < (until?.index ?? Infinity);
}
