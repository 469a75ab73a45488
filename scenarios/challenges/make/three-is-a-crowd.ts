/**
 * "Make it happen" challenge. A vote among three servers splits only if all three are candidates.
 */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const threeIsACrowd: EditChallenge = {
  card: {
    id: 'make/three-is-a-crowd',
    kind: 'make',
    level: 3,
    minutes: 5,
    title: 'An election with no winner',
    ask: prose`Three servers elect a leader. A server becomes a candidate when its
      \`electionTimeout\` fires. Spoil the first election so that it has candidates but no winner.`,
    par: 2,
    play: {
      by: 'hand',
      start: '#/raft/election?variant=three&seed=4',
      tools: ['fire', 'collide'],
    },
  },
  goal: { violated: 'split-vote' },
  otherwise: 'Every election had a winner.',
  known: [
    {
      like: ({ tool }) => tool === 'collide',
      hint:
        'There are two candidates, and the third server decides between them. What if the third ' +
        'server cannot vote for either?',
    },
    {
      like: ({ tool }) => tool === 'fire',
      hint: 'The first candidate usually wins. Which server has not voted yet?',
    },
  ],
  hint: 'A candidate votes for itself. How many votes remain?',
  idea: prose`With three servers, two candidates cannot split the vote, because the third server
    decides. If the third server becomes a candidate too, no vote remains.`,
};
