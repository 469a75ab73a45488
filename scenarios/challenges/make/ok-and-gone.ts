/**
 * "Make it happen" challenge. An acknowledged command survives a leader crash only by chance.
 * Dropping one message loses the command.
 */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const okAndGone: EditChallenge = {
  card: {
    id: 'make/ok-and-gone',
    kind: 'make',
    level: 3,
    minutes: 6,
    title: 'Acknowledged and gone',
    ask: prose`Five servers replicate a log. The leader replies *ok* as soon as a command is in its
      own log. The leader crashes after its second *ok*, yet the command survives. Was that chance?
      Drop one message so that the command is lost.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/raft/replication?variant=after-one&seed=1',
      tools: ['drop'],
    },
  },
  goal: { violated: 'committed-entry-lost' },
  otherwise: 'The next leader has every command that was acknowledged to A.',
  known: [
    {
      like: ({ type }) => type === 'ClientRequest' || type === 'ClientReply',
      hint: 'A retries until it gets ok. What does this leader fail to wait for before it replies?',
    },
    {
      like: ({ type, peer, n }) => type === 'AppendEntries' && n === 6 && /S[45]/.test(peer),
      hint: 'A partition already blocks that message. Which servers did receive the command?',
    },
  ],
  hint: prose`Which servers had the command when the leader crashed? Could a server be elected
    without their votes?`,
  idea: prose`Two copies happened to be enough. None of the four remaining servers could win an
    election without the vote of a server that had the command. With a single copy, a server without
    the command can win.`,
};
