/** Question: an entry keeps changing owner. How often is the client's request rejected? */
import { getField, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const HAPPENED = [
  'Never. The first node that A asked had the car.',
  'Once. Then A got its car.',
  'Twice. Then A got its car.',
  'Three times. Then A got an error.',
];

export const question: Question = {
  // Omits the last variant, in which no node joins.
  variants: ['joins-in-a-row', 'retry-with-backoff', 'one-join'],
  stop: { kind: 'begin', node: 'A' },

  ask: ({ variant }) => ({
    text: prose`Client A reads \`car\`, which exists the whole time. Meanwhile
      ${variant === 'one-join' ? 'a new node joins' : 'three nodes join, one after the other'}. How
      often will A’s request be rejected?`,
    choices: [
      { text: 'never', because: 'Any node can say where the car is.' },
      { text: 'once', because: 'Then A knows the new node.' },
      { text: 'twice', because: 'The car may have moved again by then.' },
      { text: 'three times or more', because: 'Each new node may take over the car.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'A' });
    const rejections = findRejections(end ? run.before(end) : run);
    const right = Math.min(rejections.length, 3);
    const last = rejections.at(-1) ?? null;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because:
        right === 0
          ? 'No node took over the car between A’s lookup and its `get`.'
          : right === 3
            ? prose`Each time, the ring changed while A’s \`get\` was in flight. The library gives
              up after three errors in a row.`
            : `When A’s \`get\` arrived, ${rejections.map(describeRejection).join('. Then ')}.`,
      decides: last ?? end,
      label: last ? describeRejection(last) : 'the right node',
      shows: end,
    };
  },

  often: {
    ask: 'In how many of 100 runs is A rejected three times, so that it gets an error?',
    counts: [3],
    yes: 'ended in an error',
    no: 'found the car',
  },
};

function findRejections(run: RunHistory): readonly TraceEvent[] {
  return run.all({ kind: 'deliver', node: 'A', type: 'reply' }).filter((reply) => {
    return getField(reply, 'error') !== '';
  });
}

function describeRejection(reply: TraceEvent): string {
  const node = reply.peer ?? '';
  const error = getField(reply, 'error');
  if (error === 'wrong_peer') return `${node} no longer owned the car`;
  return error === 'try_again' ? `${node} did not have the car yet` : `${node} was still joining`;
}
