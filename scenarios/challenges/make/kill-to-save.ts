/**
 * "Make it happen" challenge. A crash on the majority side of a partition saves a write on the
 * minority side.
 */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const killToSave: EditChallenge = {
  card: {
    id: 'make/kill-to-save',
    kind: 'make',
    level: 4,
    minutes: 8,
    title: 'Rescue a write with a crash',
    ask: prose`Leader S1, follower S2 and client A are cut off from the other servers. Only S1 and
      S2 have A’s second write, so it will be discarded when the partition heals. Save the write:
      make a server apply it. You cannot change the partition.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/raft/leader-in-the-minority?variant=keeps-on&seed=1',
      tools: ['crash', 'crash for', 'drop', 'duplicate'],
    },
  },
  goal: { kind: 'fact', type: 'executed', data: { request: 'A#2' } },
  happened: 'A’s second write is applied after all.',
  otherwise: 'No server applies A’s second write.',
  known: [
    {
      like: ({ tool, node }) => tool.startsWith('crash') && /S[12]/.test(node),
      hint: prose`The server that you crashed has the write. Which server would overwrite that
        write, and how did that server become leader?`,
    },
    {
      like: ({ tool }) => tool === 'crash for',
      hint:
        'The server restarted and voted. How many servers does the other side need to elect a ' +
        'leader?',
    },
    {
      like: ({ tool }) => tool === 'crash',
      hint:
        'You crashed a server on the correct side of the partition. How early do you need to ' +
        'crash it?',
    },
  ],
  hint: 'The partition does not destroy the write. Which server does, and who voted for it?',
  idea: prose`The danger was a new leader on the other side of the partition, and two of five
    servers cannot elect one. When the partition heals, the longer log wins, and it contains the
    write.`,
};
