/** One server that hears no leader, and three attempts to keep it from deposing the others'. */
import {
  A_COMMAND_COMMITS,
  HEALTHY_LEADER_DEPOSED,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const walled = { kind: 'partition' } as const;
const back = { kind: 'heal' } as const;
const removed = { kind: 'end', node: 'O', why: 'ok' } as const;
const resigned = { kind: 'fact', type: 'resigns', node: 'S1' } as const;

const lost: readonly Beat[] = [
  {
    when: walled,
    text: 'A wall cuts S3 off. S1, which leads, and S2 are a majority, and go on without it.',
  },
  {
    when: removed,
    text: prose`An operator has removed S3. The others go on without it, and S3 is not told that
      this is decided.`,
  },
];

const stands: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'stands', node: 'S3', after: walled },
    unless: back,
    text: prose`S3 hears no leader, so it wants to lead. It begins a new term and asks for votes,
      again and again. The wall stops every request.`,
  },
  {
    when: { ...back, after: { kind: 'fact', type: 'stands', node: 'S3', after: walled } },
    text: 'The wall falls. S3 is back, and its term is later than that of the others.',
  },
  {
    when: { kind: 'fact', type: 'stands', node: 'S3', after: removed },
    text: 'S3 hears no leader, so it wants to lead. It begins a new term, and asks for votes.',
  },
];

const refusal: Beat = {
  when: {
    kind: 'send',
    node: 'S3',
    peer: 'S1',
    type: 'AppendEntriesReply',
    after: back,
    data: { success: false },
  },
  unless: resigned,
  text: 'S1’s term is older than S3’s: S3 refuses its heartbeat, and says in which term it is.',
};

const deposed: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads', node: 'S3', after: removed },
    text: 'S3 has won, and leads a cluster to which it does not belong.',
  },
  {
    when: resigned,
    text: prose`S1 hears of the later term, and has to resign, although the others have followed it
      all the time.`,
  },
  {
    when: { kind: 'fact', type: 'leads', after: resigned },
    text: 'There is a leader again. In between, no command could be committed.',
  },
];

const asked: readonly Beat[] = [
  { when: { ...back, after: walled }, text: 'The wall falls. S3 is back, in the term it had.' },
  {
    when: { kind: 'send', type: 'PreVoteReply', peer: 'S3', data: { voteGranted: true } },
    text: prose`S3 has asked whether it would win. The answer is yes: its log is as up to date as
      the other’s. Whether there is a leader does not matter.`,
  },
  {
    when: { kind: 'send', type: 'PreVoteReply', peer: 'S3', data: { voteGranted: false } },
    unless: resigned,
    text: 'S3 has asked whether it would win. The answer is no, and so it begins no new term.',
  },
  {
    when: {
      kind: 'send',
      node: 'S3',
      peer: 'S1',
      type: 'AppendEntriesReply',
      after: back,
      data: { success: true },
    },
    unless: resigned,
    text: 'S3 hears S1 again, and follows it as before.',
  },
];

const always = { ...safe, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/disruptive-server',
  title: 'One server hears no leader',
  alsoCalled: [
    'Disruptive server',
    'PreVote',
    'pre-vote',
    'CheckQuorum',
    'rejoining server',
    'removed server',
    'leader stickiness',
    'term inflation',
  ],
  theme: 'consensus',
  question: 'One server no longer hears the leader. Does it disturb the others?',
  source: raftThesis('Sections 4.2.3 and 9.6'),
  text: [
    prose`While S3 was alone it heard no leader, so it began one election after the other, each in
      a later term. A server that hears of a later term takes it over, and a leader resigns. So
      when S3 comes back, S1 has to resign, although nothing was wrong with it.`,
    prose`Servers can refuse to vote while they hear a leader. That stops a server which was removed
      from the cluster, and asks for votes. It does not stop one that comes back: S3 refuses S1’s
      heartbeats, because S1’s term is older than its own. S1 has to give way, or S3 could never
      follow it again.`,
    prose`With *PreVote* a server first asks whether it would win, and keeps its term until then. If
      the others only compare logs, they say yes to every server whose log is up to date. If they
      also say no while they hear a leader, S3 disturbs none of them, however it was lost.`,
    prose`Both cures rest on time: a heartbeat has to come before the shortest election time-out is
      over. If heartbeats are late, a healthy leader can still be deposed.`,
  ],
  footnote: prose`In the thesis a removed server does not get the entry that removes it, so its log
    is soon behind. Here it gets that entry if its log is to be up to date, as in etcd.`,
  advice: prose`We recommend the Pre-Vote extension in deployments that would benefit from
    additional robustness.`,
  challenge: prose`Votes are *refused while a leader is heard*, and yet S1 is deposed. In which
    other cases does it help?`,
  goal: {
    variant: 'votes-refused',
    by: { story: [2, 3] },
    keeps: ['healthy-leader-deposed'],
    why: prose`A server that was removed gets no more heartbeats, so it has none to refuse. It can
      only ask for votes, and those who hear S1 do not even take its term.`,
  },
  seed: 27,
  parameters: [
    {
      name: 'story',
      title: 'S3',
      unit: 'choice',
      least: 0,
      most: 3,
      usual: 0,
      choices: [
        'comes back, no write meanwhile',
        'comes back after a write',
        'was removed, its log is up to date',
        'was removed, its log is behind',
      ],
    },
  ],
  outcomes: {
    parameter: 'story',
    claim: 'healthy-leader-deposed',
    title: 'How often S3 deposes the leader',
  },
  picture: {
    messages: ['AppendEntriesReply', 'RequestVote', 'PreVote', 'PreVoteReply'],
    holds: [{ name: 'term', part: 'raft', path: ['currentTerm'] }],
  },
  claims: [HEALTHY_LEADER_DEPOSED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'plain',
      title: 'as in the paper',
      ends: 'S1 is deposed',
      expect: { ...always, 'healthy-leader-deposed': breaks },
      story: [...lost, ...stands, refusal, ...deposed],
    },
    {
      id: 'votes-refused',
      title: 'no votes while a leader is heard',
      ends: 'S1 is deposed',
      expect: { ...always, 'healthy-leader-deposed': breaks },
      story: [
        ...lost,
        ...stands,
        {
          when: {
            kind: 'send',
            type: 'RequestVoteReply',
            peer: 'S3',
            data: { voteGranted: false },
          },
          unless: resigned,
          text: prose`S3 gets no vote from a server that hears S1, and that server does not take
            over its term.`,
        },
        refusal,
        ...deposed,
      ],
    },
    {
      id: 'pre-vote-by-logs',
      title: 'PreVote that compares logs',
      ends: 'S1 may be deposed',
      expect: { ...always, 'healthy-leader-deposed': sometimes(12) },
      story: [...lost, ...asked, ...deposed],
    },
    {
      id: 'pre-vote',
      title: 'full PreVote',
      ends: 'S1 leads on',
      expect: { ...always, 'healthy-leader-deposed': holds },
      story: [...lost, ...asked],
    },
  ],
};
