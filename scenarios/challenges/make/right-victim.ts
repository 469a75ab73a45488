/**
 * "Make it happen" challenge. Only a member that gives up jobs needs to receive the new member
 * list.
 */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const rightVictim: EditChallenge = {
  card: {
    id: 'make/right-victim',
    kind: 'make',
    level: 3,
    minutes: 6,
    title: 'Which member must not miss a message?',
    ask: prose`Members A, B and C divide numbered jobs among themselves. Then D joins. The Master
      sends each member three \`SYNC\` messages: *stop*, *here is the new list* and *resume*. Drop
      one of these messages so that a job is executed twice.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/ring/resize?variant=first-only&seed=1',
      tools: ['drop'],
    },
  },
  goal: { violated: 'executed-twice' },
  otherwise: 'No job was executed twice.',
  known: [
    {
      like: ({ type, n }) => type === 'SYNC' && n !== 1,
      hint: prose`A stopped member executes nothing twice. What if it resumes with the old list?`,
    },
    {
      like: ({ type, peer }) => type === 'SYNC' && peer === 'D',
      hint: prose`D is new, so without the list it has no jobs. Who could execute jobs that now
        belong to D?`,
    },
    {
      like: ({ type }) => type === 'SYNC',
      hint: 'Compare that member’s jobs in the old and new lists. Which member loses jobs?',
    },
  ],
  hint: 'Which of the three messages carries the new list, and which member must not miss it?',
  idea: prose`B and C have the same jobs in both lists. A gives some of its jobs to D. If A misses
    the new list, those jobs are executed twice.`,
};
