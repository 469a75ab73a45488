/**
 * "Make it happen" challenge. A client that does not know whether it released its lock removes
 * another client's lock.
 */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const aFriendFreesIt: EditChallenge = {
  card: {
    id: 'make/a-friend-frees-it',
    kind: 'make',
    level: 2,
    minutes: 5,
    title: 'Releasing another client’s lock',
    ask: prose`Clients A and B take turns using one entry as a lock. Neither client crashes or
      cheats. Change what happens to one message so that A removes the lock while B holds it.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/store/put-as-lock?variant=put-and-remove&seed=39',
      tools: ['drop', 'duplicate'],
    },
  },
  goal: { violated: 'removed-anothers-lock' },
  otherwise: 'Each client removed only its own lock.',
  known: [
    {
      like: ({ tool, node, type }) => tool === 'drop' && node === 'A' && type === 'remove',
      hint: prose`When A retried, it still held the lock. What if the first \`remove\` succeeds and
        A never finds out?`,
    },
    {
      like: ({ tool, type }) => tool === 'duplicate' && type === 'remove',
      hint: prose`The duplicate arrives at once, before B has the lock. What would make A itself
        retry later?`,
    },
  ],
  hint: 'Why would A remove a lock twice?',
  idea: prose`Repeating a \`remove\` just to be sure is dangerous. By then the lock may belong to
    another client.`,
};
