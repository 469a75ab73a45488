/** Leader election: terms, votes and split votes. */
import {
  ELECTIONS_ARE_HELD,
  NO_LEADER,
  ONE_LEADER,
  SAFETY,
  SPLIT_VOTE,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { matchFirst } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';

const granted = {
  kind: 'send',
  type: 'RequestVoteReply',
  data: { term: 1, voteGranted: true },
} as const;

const campaigns: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'stands' },
    text: prose`{node}’s election timer fires, so {node} moves to term {term}, votes for itself and
      requests votes from the others.`,
    label: 'Times out, votes for itself',
  },
  {
    when: { kind: 'fact', type: 'stands', data: { term: 1 }, nth: 2 },
    text: prose`{node} times out before any request reaches it, so it becomes a second candidate and
      gives its only vote in term 1 to itself.`,
    label: '{node} times out too',
  },
  {
    when: granted,
    text: prose`{node} has not voted in term 1 yet, so it votes for {peer}, the first candidate that
      asks it.`,
    label: '{node} votes for {peer}',
    messages: matchFirst(4, granted),
  },
  {
    when: { kind: 'send', type: 'RequestVoteReply', data: { term: 1, voteGranted: false } },
    // Once there is a leader, a server may deny a late request because its own log is newer.
    unless: { kind: 'fact', type: 'leads' },
    text: '{node} denies {peer} its vote because it has already voted in term 1.',
    label: 'Has already voted',
  },
];

const split: Beat = {
  when: { violated: 'split-vote' },
  text: prose`{node}’s timer fires, and still no candidate has a majority: the vote was split, and
    every server may vote again in term {term}.`,
  label: 'Split, so term {term} starts',
  looksBeyond: true,
};

function elected(servers: number): readonly Beat[] {
  const leads: Beat = {
    when: { kind: 'fact', type: 'leads' },
    text: prose`A majority has voted for {node} in term {term}, so it becomes leader and sends
      heartbeats, which reset each receiver’s election timer.`,
    label: `Leader with ${getMajority(servers)} of ${servers} votes`,
  };
  return [...campaigns, split, leads];
}

function getMajority(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

const NOT_SPLIT = 'No vote was split this time.';

export const lesson: Lesson = {
  id: 'raft/election',
  title: 'An election',
  concept: 'Split vote',
  alsoCalled: ['leader election', 'randomized timeouts'],
  theme: 'consensus',
  level: 'beginner',
  setting: prose`S1, S2 and so on are servers that start together and use Raft to elect a leader.
    None of them crashes, and no message is lost.`,
  explanation: prose`A server has one vote per term, and a candidate gives it to itself. If several
    servers time out before the first request reaches them, the votes divide and no one may get a
    majority. That is safe, but the cluster must wait for another timeout.`,
  reading: citeThesis('basics', 'Leader election'),
  fix: {
    variant: 'five',
    text: prose`Timeouts are now drawn from a range that is much wider than the message latency. One
      server usually times out alone and collects its votes before another can start, so split votes
      become rare.`,
  },
  question:
    'Each server waits for a timeout and then starts an election. What if all the timeouts are equal?',
  source: raftPaper('Sections 5.2 and 9.3'),
  text: [
    prose`A server that hears from no leader for a while becomes a candidate: it starts a new
      *term*, votes for itself and requests votes from the others. Each server has one vote per
      term, and a candidate with a majority becomes leader. Two candidates that start at almost the
      same time may split the vote. Then neither has a majority, and all servers wait again.`,
    prose`Timeouts that *differ* avoid split votes, provided that they differ by more than the
      message latency. If the timeouts are all equal, every vote is split. If they differ by up to
      10 ms and messages take up to 20 ms, five runs in six have a split vote, and one in twenty has
      no leader after 1.5 seconds. If the timeouts differ by up to 150 ms, two runs in a hundred
      have a split vote, and every run elects a leader.`,
    prose`*Long* timeouts keep the leader in place, because its heartbeats must arrive before a
      follower times out. When messages take up to 100 ms, timeouts of 150 to 300 ms depose a
      healthy leader within three seconds in 30 of 40 runs. Timeouts of 600 to 750 ms do so in
      none.`,
    prose`Four servers do not agree more easily than three, because their votes can split two
      against two. Among clusters of three, four and five servers, *four* split the vote most often:
      in one run in eleven.`,
  ],
  advice: prose`Raft uses randomized election timeouts to ensure that split votes are rare and that
    they are resolved quickly.`,
  challenge: prose`Let messages take up to 50 ms, so that nearly every vote is split. By how much
    must timeouts differ on such a network for the first election to succeed?`,
  goal: {
    variant: 'nearly-equal',
    by: { travel: [50, 100], spread: [50, 300] },
    keeps: ['split-vote', 'one-leader'],
    why: prose`No vote was split. Timeouts that differ by several times the message latency hardly
      ever split a vote. With a smaller spread, the outcome is down to chance.`,
  },
  seed: 3,
  parameters: [
    { name: 'travel', title: 'A message takes up to', unit: 'ms', least: 2, most: 100, usual: 20 },
    {
      name: 'spread',
      title: 'Extra timeout spread',
      unit: 'ms',
      least: 0,
      most: 300,
      usual: 0,
    },
    {
      name: 'longer',
      title: 'All timeouts are longer by',
      unit: 'ms',
      least: 0,
      most: 600,
      usual: 0,
    },
  ],
  picture: {
    holds: [{ name: 'votedFor', part: 'raft', path: ['votedFor'] }],
  },
  claims: [SPLIT_VOTE, ONE_LEADER, NO_LEADER, ELECTIONS_ARE_HELD, ...SAFETY],
  variants: [
    {
      id: 'nearly-equal',
      title: 'nearly equal timeouts',
      kind: 'correct',
      rule: prose`This is standard Raft with five servers, but the range of its random election
        timeouts is very narrow.`,
      ends: 'split',
      expect: {
        ...safe,
        'split-vote': observed(sometimes(84)),
        'one-leader': sometimes(5),
        'elections-are-held': holds,
      },
      story: elected(5),
      otherwise: NOT_SPLIT,
    },
    {
      id: 'equal',
      title: 'equal timeouts',
      kind: 'buggy',
      rule: prose`This Raft has five servers and one change: their election timeouts are fixed
        instead of random.`,
      ends: 'never a leader',
      // The five safety properties are not exercised without a leader.
      expect: { 'split-vote': breaks, 'no-leader': holds, 'elections-are-held': holds },
      story: [
        ...campaigns,
        split,
        {
          when: { kind: 'fact', type: 'stands', data: { term: 3 } },
          text: prose`{node} times out again and starts term {term}, because with equal timeouts all
            servers become candidates together and split every vote.`,
          soFar: prose`{node} times out again and starts term {term}, because with equal timeouts
            all servers become candidates together.`,
          label: 'And so on, in every term',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'three',
      title: 'randomised timeouts, three servers',
      kind: 'fixed',
      rule: prose`This is standard Raft with three servers and a wide range of random election
        timeouts.`,
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(1)), 'one-leader': holds },
      story: elected(3),
      otherwise: NOT_SPLIT,
    },
    {
      id: 'four',
      title: 'randomised timeouts, four servers',
      kind: 'fixed',
      rule: 'This is standard Raft with four servers and a wide range of random election timeouts.',
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(9)), 'one-leader': holds },
      story: elected(4),
      otherwise: NOT_SPLIT,
    },
    {
      id: 'five',
      title: 'randomised timeouts, five servers',
      kind: 'fixed',
      rule: 'This is standard Raft with five servers and a wide range of random election timeouts.',
      ends: 'split',
      expect: { ...safe, 'split-vote': observed(sometimes(2)), 'one-leader': holds },
      story: elected(5),
      otherwise: NOT_SPLIT,
    },
  ],
};
