/** "Make it happen" challenge. A node that restarts with empty memory forgets its promises. */
import { ms } from '../../../sim-core/base/time.ts';
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const forgetfulMajority: EditChallenge = {
  card: {
    id: 'make/forgetful-majority',
    kind: 'make',
    level: 4,
    minutes: 10,
    title: 'The forgetful majority',
    ask: prose`Three nodes store a lock, and a majority must agree before a client gets the lock. So
      only one client can hold it, even during a partition. Give the lock two owners anyway, with
      all nodes up at the end.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/store/split-ring?variant=votes-in-memory&seed=3',
      tools: ['crash for', 'pause for', 'drop', 'duplicate'],
    },
  },
  formerVariant: 'quorum',
  goal: { violated: 'one-successful-put-per-alias' },
  otherwise: 'Only one client was granted the lock.',
  known: [
    {
      like: ({ tool }) => tool === 'pause for',
      hint: 'A paused node keeps all of its state. What makes a node forget?',
    },
    {
      like: ({ tool, node }) => tool === 'crash for' && node !== 'N2',
      hint:
        'Another node still knows who holds the lock. Which nodes granted it to the first ' +
        'client?',
    },
    {
      like: ({ tool, at }) => tool === 'crash for' && at < ms(372),
      hint: prose`N2 forgot the lock, but N1 copied the entry back in time to stop the second
        client. When would that copy come too late?`,
    },
    {
      like: ({ tool }) => tool === 'crash for',
      hint:
        'That is the right node, but it crashed too late. Before which event must it forget the ' +
        'lock?',
    },
  ],
  hint:
    'Two of the three nodes granted the lock to the first client. Can one of them take back its ' +
    'grant?',
  idea: prose`A majority is a set of promises, and a node that restarts with empty memory forgets
    what it promised. That is why a Raft server writes its vote to disk before it replies.`,
};
