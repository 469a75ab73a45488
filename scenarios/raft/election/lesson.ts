/** Terms, votes, and the vote that is split. */
import {
  ELECTIONS_ARE_HELD,
  NO_LEADER,
  ONE_LEADER,
  SAFETY,
  SPLIT_VOTE,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const stands: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'stands' },
    text: prose`The first timer runs out. This server goes to term 1, votes for itself, and asks
      the others for their votes.`,
  },
  {
    when: { kind: 'fact', type: 'stands', data: { term: 1 }, nth: 2 },
    text: prose`A second candidate in the same term: its timer ran out before the first one’s
      request reached it. It has voted for itself, and a server votes only once in a term.`,
  },
  {
    when: { kind: 'send', type: 'RequestVoteReply', data: { term: 1, voteGranted: false } },
    text: 'This server refuses its vote: it has already voted in term 1.',
  },
  {
    when: { violated: 'split-vote' },
    text: prose`A timer runs out again, and no candidate has a majority: the vote was split. In
      the next term every server may vote again.`,
  },
];

const leads: Beat = {
  when: { kind: 'fact', type: 'leads' },
  text: prose`A majority has voted for this server in one term. It leads, and tells the others at
    once. From now on its heartbeats keep their timers from running out.`,
};

const elected: readonly Beat[] = [...stands, leads];

const NOT_SPLIT = 'No vote was split this time.';

export const lesson: Lesson = {
  id: 'raft/election',
  title: 'An election',
  alsoCalled: ['leader election', 'randomized time-outs'],
  theme: 'consensus',
  question: 'Each server waits, and then asks to be elected. What if all wait equally long?',
  source: raftPaper('Sections 5.2 and 9.3'),
  text: [
    prose`A server that hears of no leader for a while stands for election: it begins a new
      *term*, votes for itself, and asks the others. Each server has one vote in each term, and a
      candidate with a majority leads. If two stand at almost the same time, they may split the
      votes: neither has a majority, and all wait again.`,
    prose`Time-outs that *differ* avoid split votes: they have to differ by more than a message
      takes. If all are the same, every vote is split. If they differ by up to 10 ms, and messages
      take up to 20 ms, five runs in six have a split vote, and one in twenty has no leader after
      a second and a half. If they differ by up to 150 ms, two runs in a hundred have a split
      vote, and all have a leader.`,
    prose`*Long* time-outs keep the leader in place: its heartbeats have to arrive before a follower
      loses patience. Where messages take up to 100 ms, time-outs of 150 to 300 ms depose a healthy
      leader in 30 of 40 runs within three seconds, and time-outs of 600 to 750 ms in none.`,
    prose`Four servers do not agree more easily than three, because their votes can be split two
      and two. Of three, four and five servers, *four* have a split vote most often: in one run in
      eleven.`,
  ],
  advice: prose`Raft uses randomized election timeouts to ensure that split votes are rare and that
    they are resolved quickly.`,
  challenge: prose`Let messages take up to 50 ms: nearly every vote is split. By how much do
    time-outs have to differ in such a network, so that one server is elected at once?`,
  goal: {
    variant: 'nearly-equal',
    by: { travel: [50, 100], spread: [50, 300] },
    keeps: ['split-vote', 'one-leader'],
    why: prose`No vote was split. Time-outs that differ by several times what a message takes are
      hardly ever split; with less it is luck.`,
  },
  seed: 3,
  parameters: [
    { name: 'travel', title: 'A message takes up to', unit: 'ms', least: 2, most: 100, usual: 20 },
    {
      name: 'spread',
      title: 'Time-outs differ by another',
      unit: 'ms',
      least: 0,
      most: 300,
      usual: 0,
    },
    {
      name: 'longer',
      title: 'All time-outs are longer by',
      unit: 'ms',
      least: 0,
      most: 600,
      usual: 0,
    },
  ],
  picture: {
    messages: ['RequestVote', 'RequestVoteReply'],
    holds: [{ name: 'votes for', part: 'raft', path: ['votedFor'] }],
  },
  claims: [SPLIT_VOTE, ONE_LEADER, NO_LEADER, ELECTIONS_ARE_HELD, ...SAFETY],
  variants: [
    {
      id: 'nearly-equal',
      title: '150 to 160 ms',
      ends: 'split',
      expect: {
        ...safe,
        'split-vote': sometimes(84),
        'one-leader': sometimes(5),
        'elections-are-held': holds,
      },
      story: elected,
      otherwise: NOT_SPLIT,
    },
    {
      id: 'equal',
      title: 'all the same',
      ends: 'never a leader',
      // Without a leader there is nothing that the five properties could be held to.
      expect: { 'split-vote': breaks, 'no-leader': holds, 'elections-are-held': holds },
      story: [
        ...stands,
        {
          when: { kind: 'fact', type: 'stands', data: { term: 3 } },
          text: prose`All have waited equally long again, and so all stand at once again. It will
            be the same in every term.`,
        },
      ],
    },
    {
      id: 'three',
      title: 'three servers',
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(1)), 'one-leader': holds },
      story: elected,
      otherwise: NOT_SPLIT,
    },
    {
      id: 'four',
      title: 'four servers',
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(9)), 'one-leader': holds },
      story: elected,
      otherwise: NOT_SPLIT,
    },
    {
      id: 'five',
      title: 'five servers',
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(2)), 'one-leader': holds },
      story: elected,
      otherwise: NOT_SPLIT,
    },
  ],
};
