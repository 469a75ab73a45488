/** A vote that was not on the disk. */
import { ratio } from '../../../sim-core/base/integers.ts';
import {
  A_COMMAND_COMMITS,
  ONE_LEADER,
  SAFETY,
  TWO_LEADERS_IN_A_TERM,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const granted = { kind: 'send', type: 'RequestVoteReply', data: { voteGranted: true } } as const;
const crash = { kind: 'crash' } as const;

const voted: readonly Beat[] = [
  {
    when: granted,
    text: 'A server votes for a candidate. Its vote is on its way, and cannot be taken back.',
  },
  { when: { ...crash, after: granted }, text: 'A server dies right after it has voted.' },
];

const twice: Beat = {
  when: { violated: 'two-leaders-in-a-term' },
  text: prose`A second leader of the same term. Each was elected by a majority: one server has
    voted twice, and does not know it.`,
};

export const lesson: Lesson = {
  id: 'raft/forgotten-vote',
  title: 'A voter that comes back',
  alsoCalled: ['A forgotten vote', 'double vote', 'persistent state', 'amnesia'],
  theme: 'consensus',
  question: 'A server votes, dies, and comes back. May it vote again?',
  source: raftPaper('Figure 2: persistent state'),
  text: [
    prose`A term has at most one leader because no server votes twice in it. A vote that is only
      in memory is forgotten when the server dies, while the candidate still counts it. The server
      comes back, another candidate asks, and it votes again. Then one term has two majorities,
      and two leaders.`,
    prose`So the vote must be on the disk *before* it is sent. A store that acknowledges a write
      before it is durable makes the same mistake.`,
    prose`Crashes at random would hardly ever show this: a voter has to die in the few
      milliseconds between the requests of two candidates. So here every server dies as soon as it
      has voted for another one, and comes back a little later.`,
  ],
  advice: 'Updated on stable storage before responding to RPCs.',
  challenge: prose`Let the voter stay away for longer. When does its second vote come too late to
    do harm?`,
  goal: {
    variant: 'in-memory',
    by: { down: [3, 100] },
    keeps: ['two-leaders-in-a-term'],
    why: prose`When the voter came back, the election of that term was over, and it could not vote
      in it again.`,
  },
  seed: 1,
  parameters: [
    { name: 'down', title: 'A voter is back after', unit: 'ms', least: 1, most: 100, usual: 2 },
  ],
  picture: {
    messages: ['RequestVote', 'RequestVoteReply'],
    holds: [{ name: 'votes for', part: 'raft', path: ['votedFor'] }],
  },
  claims: [TWO_LEADERS_IN_A_TERM, ONE_LEADER, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'in-memory',
      title: 'the vote in memory',
      ends: 'two leaders',
      expect: {
        'two-leaders-in-a-term': sometimes(38),
        'one-leader': holds,
        // Very seldom every term has a split vote, or two leaders that depose each other.
        'a-command-commits': { is: 'sometimes', share: ratio(1, 5000) },
      },
      story: [
        ...voted,
        {
          when: { kind: 'restart' },
          text: 'It is back. Its disk has the term, but not the vote.',
        },
        twice,
      ],
      otherwise: 'No term had two leaders this time: no forgotten vote decided an election.',
    },
    {
      id: 'on-the-disk',
      title: 'the vote on the disk',
      ends: 'one leader a term',
      expect: {
        ...safe,
        'two-leaders-in-a-term': holds,
        'one-leader': holds,
        'a-command-commits': holds,
      },
      story: [
        ...voted,
        {
          when: { kind: 'restart' },
          text: 'It is back. Its disk has the term, and for whom it voted in it.',
        },
      ],
    },
  ],
};
