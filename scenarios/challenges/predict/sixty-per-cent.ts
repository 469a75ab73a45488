/** Prediction challenge. A threshold of 60% of a few workers is rounded down. */
import type { Guess } from '../../../sim-core/teaching/challenge.ts';
import type { Prediction, Truth } from '../../../sim-core/teaching/prediction.ts';
import { prose } from '../../shared/vocabulary.ts';

const NEVER = 'never';

function createGuess(id: string, workers: number): Guess {
  const counts = Array.from({ length: workers }, (_, index) => `${index + 1}`);
  const options = [...counts.map((count) => ({ id: count, text: `After ${count}` }))];
  const ask = `With *${workers === 1 ? 'one* worker' : `${workers}* workers`}`;
  return { id, ask, of: 'one', options: [...options, { id: NEVER, text: 'Never' }] };
}

function repliesNeeded(workers: number): Truth {
  return {
    of: 'most runs',
    link: `#/proxy/sixty-percent?variant=rounded-down&workers=${workers}`,
    runs: 3,
    tell: (run) => {
      const acts = run.first({ kind: 'begin', node: 'master', type: 'on_update' });
      if (!acts) return NEVER;
      const answer = { kind: 'deliver', node: 'master', type: 'update' } as const;
      return `${run.before(acts).all(answer).length}`;
    },
    says: (truth) => {
      const when = truth === NEVER ? 'it never acts' : `it acts after *${truth}*`;
      return `With ${workers} worker${workers === 1 ? '' : 's'}, ${when}.`;
    },
  };
}

export const sixtyPerCent: Prediction = {
  card: {
    id: 'predict/sixty-per-cent',
    kind: 'predict',
    level: 2,
    minutes: 2,
    title: 'Sixty per cent',
    ask: prose`A master has sent work to its workers. The master should act as soon as *60%* of them
      have replied. After how many replies does it actually act?`,
    par: 1,
    play: {
      by: 'guess',
      guesses: [createGuess('five', 5), createGuess('four', 4), createGuess('one', 1)],
    },
  },
  truths: { five: repliesNeeded(5), four: repliesNeeded(4), one: repliesNeeded(1) },
  known: [
    {
      like: ({ five }) => five !== '3',
      hint: 'Start with five workers, where 60% is a whole number.',
    },
    {
      like: ({ four }) => four === '3',
      hint: 'What is 60% of four? What if you drop the decimals?',
    },
    {
      like: ({ one }) => one === '1',
      hint: 'What is 60% of one if you drop the decimals?',
    },
  ],
  hint: 'The program computes 60% of the workers and rounds down.',
  idea: prose`60% of four is 2.4, which rounds down to two, or half of the workers. 60% of one
    rounds down to zero, and the master never acts. Always test a rule with one and with zero.`,
};
