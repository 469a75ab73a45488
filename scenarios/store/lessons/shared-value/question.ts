/** Question: in the run of “Put versus update”, which client gets a value that it did not want? */
import {
  formatGap,
  getField,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, laterEvent, otherClient } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const PRICES: Readonly<Record<string, string>> = { A: '503.5', B: '504.5' };

export const question: Question = {
  // Before the first writer reads, so that its read can still come before or after the other write.
  stop: (run) => {
    const second = run.first({ kind: 'deliver', node: 'server', nth: 2 });
    return second && pickEarlier(run.first({ kind: 'end' }), second);
  },

  ask: () => ({
    text: prose`A writes *503.5* and B writes *504.5*, and every message takes a random time. The
      first writer is the client whose write reaches the server first.`,
    choices: [
      {
        text: 'Both clients read the price that they expect',
        because: 'The store executes both writes.',
      },
      {
        text: 'Only the first writer reads an unexpected price',
        because: 'Its price is overwritten.',
      },
      {
        text: 'Only the last writer reads an unexpected price',
        because: 'Its price arrives too late to count.',
        whyNot: 'No write follows the last writer’s, so its read always returns its own price.',
      },
      {
        text: 'Both clients read an unexpected price',
        because: 'There are two prices and only one entry.',
        whyNot: prose`The last writer’s price is never overwritten, so at least that client reads
          what it expects.`,
      },
    ],
  }),
  order: [3, 2, 1, 0],
  sampled,

  tell(run) {
    const { first, other } = findWriters(run);
    const write = firstArrival(run, other, 'update');
    const read = firstArrival(run, first, 'get');
    const reply = run.last({ kind: 'end', node: first, type: 'get' });
    const by = formatGap(write, read);
    const isReplaced = getField(reply, 'value') !== PRICES[first];
    const lost = [first, other].map((client) => isDisappointed(run, client));
    const right = lost[0] ? (lost[1] ? 3 : 1) : lost[1] ? 2 : 0;
    const moral =
      right > 0
        ? `This is a conflict only because ${first} wanted its own price.`
        : 'This is not a conflict.';
    return {
      right,
      happened: [
        'Both clients read the price that they expected.',
        `${first}, the first writer, read an unexpected price.`,
        `${other}, the last writer, read an unexpected price.`,
        'Both clients read an unexpected price.',
      ][right]!,
      because: isReplaced
        ? prose`${other}’s \`update\` arrived ${by} before ${first}’s \`get\`, so ${first} read the
          newest price, *${getField(reply, 'value')}*. ${moral}`
        : `${first} read the entry ${by} before ${other}’s price overwrote ${first}’s.`,
      decides: write,
      label: `${isReplaced ? other : first} was first, by ${by}`,
      shows: laterEvent(reply, write),
      measure: timeFrom(write, read),
    };
  },

  often: {
    ask: 'In how many of 100 runs does a client read an unexpected price?',
    counts: [1, 2, 3],
    yes: 'gave a client an unexpected price',
    no: 'gave both the expected price',
    by: {
      title: 'Arrival of the first writer’s `get`, relative to the other write',
      unit: 'ms',
    },
  },
  next: {
    ask: 'Which single message could you delay so that both read the price that they expect?',
    answer: 'B’s `update`, by 3 ms. A then reads its own price.',
    change: { ...drop('B', 'server', 'update'), do: 'delay', by: ms(3) },
  },
};

/** Returns the clients in the order their writes reached the server. */
function findWriters(run: RunHistory) {
  const first = run.first({ kind: 'deliver', node: 'server', type: 'update' })?.peer ?? '';
  return { first, other: otherClient(first) };
}

function isDisappointed(run: RunHistory, client: string): boolean {
  const read = firstArrival(run, client, 'get');
  const found = getField(run.last({ kind: 'end', node: client, type: 'get' }), 'value');
  if (run.variant === 'mine' || !read) return found !== PRICES[client];
  return found !== getField(run.before(read).last({ kind: 'fact', type: 'committed' }), 'value');
}
