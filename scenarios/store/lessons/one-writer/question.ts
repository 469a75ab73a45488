/** Question: each client changes a different price. Do both changes survive? */
import { ms } from '../../../../sim-core/base/time.ts';
import { beforeOrAfter, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, otherClient } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const often: RateQuestion = {
  ask: 'In how many of 100 runs is one of the new prices missing?',
  counts: [1, 2],
  yes: 'lost a new price',
  no: 'had both new prices',
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`Tea goes up from *2* to *3*, and milk from *1* to *2*. The till reads the prices
      after both clients have written.`,
    choices: [
      { text: 'The till finds both new prices', because: 'The clients change different things.' },
      {
        text: 'The till finds only one new price',
        because: 'One client overwrites the other’s change.',
      },
      {
        text: 'The till finds neither new price',
        because: 'Each client undoes the other’s change.',
        whyNot: 'The last list to be written stays, and it contains its own writer’s new price.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const read = run.all({ kind: 'end', node: 'till' });
    const found = read.map((event) => getField(event, 'value')).join(', ');
    const prices = ['tea 3', 'milk 2'].filter((price) => found.includes(price));
    const first = run.first({ kind: 'fact', type: 'committed' });
    const writer = firstArrival(run, 'A', 'update')?.at === first?.at ? 'A' : 'B';
    const other = otherClient(writer);
    const otherRead = firstArrival(run, other, 'get');
    const readTiming = beforeOrAfter(otherRead, first);
    const hasSeparateEntries = run.variant !== 'everybody';
    return {
      right: 2 - prices.length,
      happened:
        prices.length === 2
          ? 'The till found both new prices.'
          : `The till found only one new price: *${prices.join('')}*.`,
      because: hasSeparateEntries
        ? 'Each price has its own entry, and only one client writes it.'
        : prices.length === 2
          ? `${other} read the list ${readTiming} ${writer}’s new list arrived.`
          : prose`${other} read the list ${readTiming} ${writer}’s new list arrived, and wrote back
            the old price of ${writer === 'A' ? 'tea' : 'milk'}.`,
      decides: otherRead ?? first,
      label: hasSeparateEntries ? 'a separate entry' : `${other} reads the list`,
      shows: read.at(-1) ?? null,
      measure: timeFrom(first, otherRead),
    };
  },

  often: (variant) =>
    variant === 'everybody'
      ? {
          ...often,
          by: { title: 'The second client’s read, relative to the first write', unit: 'ms' },
        }
      : often,
  next: {
    ask: 'Which single message could you delay to keep both prices?',
    answer: 'A’s `get`, by 10 ms. A then sees B’s new price in the list.',
    change: { ...drop('A', 'server', 'get'), do: 'delay', by: ms(10) },
  },
};
