/**
 * Prediction challenge. An even number of servers tolerates no more crashes than the odd number
 * below it.
 */
import type { Prediction, Truth } from '../../../sim-core/teaching/prediction.ts';
import { prose } from '../../shared/vocabulary.ts';

const yesOrNo = {
  of: 'one',
  options: [
    { id: 'yes', text: 'Yes, A still gets replies' },
    { id: 'no', text: 'No, A gets no more replies' },
  ],
} as const;

/** All runs have the same outcome, so a few are enough. */
const RUNS = 5;

function survives(servers: number, deaths: number): Truth {
  return {
    of: 'most runs',
    link: `#/raft/replication?variant=after-a-majority&servers=${servers}&deaths=${deaths}`,
    runs: RUNS,
    tell: ({ verdicts }) => {
      const answers = verdicts.find(({ claim }) => claim === 'still-answers');
      return answers?.outcome === 'holds' ? 'yes' : 'no';
    },
    says: (truth) => {
      const can = truth === 'yes' ? 'can' : 'cannot';
      return `*${servers}* servers ${can} survive ${deaths} crashes.`;
    },
  };
}

export const oneMoreServer: Prediction = {
  card: {
    id: 'predict/one-more-server',
    kind: 'predict',
    level: 2,
    minutes: 2,
    title: 'One more server',
    ask: prose`A majority of the servers must store a command before it is acknowledged to client A.
      *Three* servers survive one crash, but not two. *Five* survive two, but not three. You add one
      server to each cluster. Does either cluster survive one more crash?`,
    par: 1,
    play: {
      by: 'guess',
      guesses: [
        { ...yesOrNo, id: 'four', ask: '*Two* of *four* servers crash' },
        { ...yesOrNo, id: 'six', ask: '*Three* of *six* servers crash' },
      ],
    },
  },
  truths: { four: survives(4, 2), six: survives(6, 3) },
  known: [
    {
      like: ({ four, six }) => four === 'yes' && six === 'yes',
      hint: 'How many servers are a majority of four? How many are left?',
    },
  ],
  hint: 'If half of the servers were enough, the other half would be enough too.',
  idea: prose`A fourth server also raises the majority by one, so four servers survive no more
    crashes than three. That is why most clusters have an odd number of servers.`,
};
