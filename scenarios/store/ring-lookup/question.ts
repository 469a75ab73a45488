/** The entry is there, and its node moves on. How often is a client sent away? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const HAPPENED = [
  'Never: the first node had it.',
  'Once. Then it got its car.',
  'Twice. Then it got its car.',
  'Three times. Then it got an error.',
];

export const question: Question = {
  // In the last variant no node joins.
  variants: ['joins-in-a-row', 'retry-with-backoff', 'one-join'],
  stop: { kind: 'begin', node: 'A' },

  ask: ({ variant }) => ({
    text: prose`A looks for its \`car\`, which is there all the time. Meanwhile
      ${variant === 'one-join' ? 'a new node joins' : 'three nodes join, one after the other'}. How
      often will A ask in vain?`,
    choices: [
      { text: 'never', because: 'Any node can say where the car is.' },
      { text: 'once', because: 'Then it knows the new node.' },
      { text: 'twice', because: 'The car may have moved again by then.' },
      { text: 'three times or more', because: 'Each new node may get in between.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'A' });
    const refusals = refusalsIn(end ? run.before(end) : run);
    const right = Math.min(refusals.length, 3);
    const last = refusals.at(-1) ?? null;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because:
        right === 0
          ? 'No node took the car over between A’s question and its `get`.'
          : right === 3
            ? prose`Each time the ring had changed while A’s \`get\` was on its way. After three
              errors in a row the library gives up.`
            : `When A’s \`get\` arrived, ${refusals.map(whyRefused).join('. Then ')}.`,
      decides: last ?? end,
      label: last ? whyRefused(last) : 'the right node',
      shows: end,
    };
  },

  often: {
    ask: 'In how many of 100 runs is A sent away three times, and gets an error?',
    counts: [3],
    yes: 'ended in an error',
    no: 'found the car',
  },
};

function refusalsIn(run: Played): readonly TraceEvent[] {
  return run.all({ kind: 'deliver', node: 'A', type: 'reply' }).filter((reply) => {
    return saidIn(reply, 'error') !== '';
  });
}

function whyRefused(reply: TraceEvent): string {
  const node = reply.peer ?? '';
  const error = saidIn(reply, 'error');
  if (error === 'wrong_peer') return `the car was no longer ${node}’s`;
  return error === 'try_again' ? `${node} did not have the car yet` : `${node} was still joining`;
}
