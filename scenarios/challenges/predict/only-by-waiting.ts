/**
 * Prediction challenge. The player picks the write strategies that can fail just because messages
 * are delayed.
 */
import type { Prediction } from '../../../sim-core/teaching/prediction.ts';
import { prose } from '../../shared/vocabulary.ts';

const STRATEGIES = {
  'both-update': 'Both `update` the entry',
  'a-put-b-update': 'A uses `put`, and B uses `update`',
  'a-update-b-put': 'A uses `update`, and B uses `put`',
  'both-put': 'Both `put` the entry',
  'compare-and-swap': 'Each uses compare-and-swap, expecting the initial value *free*',
  'get-then-compare-and-swap': 'Each reads the value, then uses compare-and-swap',
};

export const onlyByWaiting: Prediction = {
  card: {
    id: 'predict/only-by-waiting',
    kind: 'predict',
    level: 3,
    minutes: 5,
    title: 'Delays only',
    ask: prose`Clients A and B each write a different value to the same entry and then read the
      entry. No message is lost and no client crashes, but messages may be delayed for any time. In
      which of these programs can a client get *ok* and then read the other client’s value? \`put\`
      creates an entry and fails if the entry already exists.`,
    par: 1,
    play: {
      by: 'guess',
      guesses: [
        {
          id: 'ways',
          ask: 'It can happen if …',
          of: 'some',
          options: Object.entries(STRATEGIES).map(([id, text]) => ({ id, text })),
        },
      ],
    },
  },
  truths: {
    ways: {
      of: 'every order',
      scenario: 'store/put-versus-update',
      violated: 'silent-conflict',
      eager: ['server>A', 'server>B'],
      says: () =>
        'It can happen in exactly the programs that you ticked. In the others, no ' +
        'interleaving allows it.',
    },
  },
  known: [
    {
      like: ({ ways }) => isTicked(ways, 'compare-and-swap') || isTicked(ways, 'both-put'),
      hint: 'Two clients find the entry free. How many of them can get ok?',
    },
    {
      like: ({ ways }) => !isTicked(ways, 'a-put-b-update') || !isTicked(ways, 'a-update-b-put'),
      hint: '`put` never overwrites an entry. Does `update`?',
    },
    {
      like: ({ ways }) => !isTicked(ways, 'get-then-compare-and-swap'),
      hint: 'What does the second client see if it reads late?',
    },
  ],
  hint: 'Suppose B starts after A has finished. Which programs then overwrite A’s value?',
  idea: prose`A compare-and-swap is only as safe as the value that it expects. A client that reads
    first accepts whatever is there, including the other client’s value.`,
};

function isTicked(
  ticked: number | string | readonly string[] | undefined,
  strategy: string,
): boolean {
  return typeof ticked === 'object' && ticked.includes(strategy);
}
