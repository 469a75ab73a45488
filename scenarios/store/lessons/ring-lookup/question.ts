/** Question: an entry keeps changing owner. How often is the client's request rejected? */
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const HAPPENED = [
  'A read the car at the first attempt.',
  'A was rejected once, and then read the car.',
  'A was rejected twice, and then read the car.',
  'A was rejected three times in a row.',
];

/** Choices that only the timing of the joins excludes, by variant. They are not offered. */
const UNLIKELY: Readonly<Record<string, readonly number[]>> = {
  'retry-with-backoff': [3],
  'one-join': [2, 3],
};

export const question: Question = {
  // Omits the last variant, in which no node joins.
  variants: ['joins-in-a-row', 'retry-with-backoff', 'one-join'],
  stop: { kind: 'deliver', peer: 'A' },

  ask: () => ({
    text: prose`A reads \`car\`, which exists the whole time, and no node fails. A node can join
      while any of A’s messages is in flight, and the entry takes a moment to follow.`,
    choices: [
      {
        text: 'A reads the car at the first attempt',
        because: 'Any node can say where the car is.',
      },
      {
        text: 'A reads the car at the second attempt',
        because: 'After one rejection, A knows the new owner.',
      },
      {
        text: 'A reads the car at the third attempt',
        because: 'The car has moved again by the second.',
      },
      {
        text: 'A is rejected three times in a row',
        because: 'Each attempt meets another change.',
      },
      {
        text: 'A is told that `car` does not exist',
        because: 'The new owner does not have the entry yet.',
        whyNot:
          'A node that does not have its entries yet rejects the read instead of answering it.',
      },
    ],
  }),
  order: (variant) => [4, 0, 1, 2, 3].filter((choice) => !UNLIKELY[variant]?.includes(choice)),
  sampled,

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
            ? prose`Each time, the ring changed while A’s \`get\` was in flight. A then
              ${end?.why === 'ok' ? 'waited and tried again' : 'gave up with an error'}.`
            : `When A’s \`get\` arrived, ${rejections.map(describeRejection).join('. Then ')}.`,
      decides: last ?? end,
      label: last ? describeRejection(last) : 'the right node',
      shows: end,
    };
  },

  often: {
    ask: 'In how many of 100 runs is A rejected three times in a row?',
    counts: [3],
    yes: 'rejected A three times',
    no: 'found the car sooner',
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
