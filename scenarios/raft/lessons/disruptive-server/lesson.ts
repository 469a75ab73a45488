/**
 * Disruptive server: a server loses contact with the leader. Three ways to stop it from deposing
 * that leader.
 */
import {
  A_COMMAND_COMMITS,
  HEALTHY_LEADER_DEPOSED,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;
const removed = { kind: 'end', node: 'O', why: 'ok' } as const;
const steppedDown = { kind: 'fact', type: 'resigns', node: 'S1' } as const;

const contactLost: readonly Beat[] = [
  {
    when: partitioned,
    text: prose`A partition isolates S3, but leader S1 still has a majority with S2, so they
      continue without S3.`,
    soFar: 'A partition isolates S3, but leader S1 still has a majority with S2.',
    label: 'S3 is isolated',
    looksBeyond: true,
  },
  {
    when: removed,
    text: prose`An operator has removed S3, and the others continue without it, but S3 never learns
      that its removal is committed.`,
    soFar: 'An operator has removed S3, but S3 has not learnt that its removal is committed.',
    label: 'S3 is removed',
    looksBeyond: true,
  },
];

const campaigns: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'stands', node: 'S3', after: partitioned },
    unless: healed,
    text: prose`S3 hears from no leader, so it keeps starting new terms and requesting votes, but
      the partition drops every request.`,
    label: 'S3 keeps raising its term',
    looksBeyond: true,
  },
  {
    when: { ...healed, after: { kind: 'fact', type: 'stands', node: 'S3', after: partitioned } },
    text: 'The partition heals, and S3 rejoins with a higher term than the others.',
    label: 'S3 rejoins',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'stands', node: 'S3', after: removed },
    text: 'S3 hears from no leader, so it starts term {term} and requests votes.',
    label: 'S3 starts a new term',
  },
];

const rejection: Beat = {
  when: {
    kind: 'send',
    node: 'S3',
    peer: 'S1',
    type: 'AppendEntriesReply',
    after: healed,
    data: { success: false },
  },
  unless: steppedDown,
  text: prose`S1’s term is lower than S3’s, so S3 rejects the heartbeat and replies with its own
    term, {term}.`,
  label: 'S3’s term is higher',
};

const deposed: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads', node: 'S3', after: removed },
    text: 'S3 wins and now leads a cluster that it is not a member of.',
    label: 'Non-member S3 is leader',
  },
  {
    when: steppedDown,
    text: prose`S1 sees the higher term and must step down, although it is healthy and can still
      reach a majority.`,
    label: 'Healthy S1 must step down',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'leads', after: steppedDown },
    text: prose`{node} is elected in term {term}, which ends a period in which no command could be
      committed.`,
    label: 'No leader until now',
    looksBeyond: true,
  },
];

const preVotes: readonly Beat[] = [
  {
    when: { ...healed, after: partitioned },
    text: 'The partition heals, and S3 rejoins with its term unchanged.',
    label: 'S3 rejoins, same term',
    looksBeyond: true,
  },
  {
    when: { kind: 'send', type: 'PreVoteReply', peer: 'S3', data: { voteGranted: true } },
    text: prose`{node} grants S3’s pre-vote because S3’s log is as up to date as its own, and
      ignores whether there is a leader.`,
    label: 'Yes: S3’s log is up to date',
  },
  {
    when: { kind: 'send', type: 'PreVoteReply', peer: 'S3', data: { voteGranted: false } },
    unless: steppedDown,
    text: prose`{node} refuses S3’s pre-vote, and without a majority of yeses S3 does not start a
      new term.`,
    label: '{node} tells S3 no',
  },
  {
    when: {
      kind: 'send',
      node: 'S3',
      peer: 'S1',
      type: 'AppendEntriesReply',
      after: healed,
      data: { success: true },
    },
    unless: steppedDown,
    text: 'S3 hears from S1 again and follows it as before.',
    label: 'S3 follows S1 again',
  },
];

const always = { ...safe, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/disruptive-server',
  title: 'One server loses its leader',
  concept: 'Disruptive servers and PreVote',
  alsoCalled: [
    'PreVote',
    'pre-vote',
    'CheckQuorum',
    'rejoining server',
    'removed server',
    'leader stickiness',
    'term inflation',
    'One server hears no leader',
  ],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1, S2 and so on are Raft servers, and A is their client. S1 is the leader, and S3
    stops hearing from it for longer than an election timeout.`,
  explanation: prose`A server that hears from no leader keeps starting elections, each in a higher
    term. Any server that sees a higher term must adopt it. So one server that comes back can depose
    a leader that was working perfectly well.`,
  reading: citeThesis('preVote', 'Preventing disruptions when a server rejoins the cluster'),
  fix: {
    variant: 'pre-vote',
    text: prose`With PreVote, a server asks whether it would win before it raises its term, and
      servers that hear from a leader say no. S3 therefore rejoins with its old term and simply
      follows S1.`,
  },
  question: 'One Raft server stops hearing from the leader. Does that server disrupt the others?',
  source: raftThesis('Sections 4.2.3 and 9.6'),
  text: [
    prose`While S3 was isolated it heard from no leader, so it started one election after another,
      each in a higher term. A server that sees a higher term adopts it, and a leader steps down. So
      when S3 rejoins, S1 must step down although it was healthy.`,
    prose`Servers can deny votes while they hear from a leader. That rule stops a removed server
      from winning votes. The rule does not stop a server that rejoins: S3 rejects S1’s heartbeats
      because S1’s term is lower than S3’s. S1 must step down, or S3 could never follow S1 again.`,
    prose`With *PreVote*, a server first asks whether it would win, and keeps its term until it
      knows. If the others only compare logs, they say yes to any server whose log is up to date. If
      they also say no while they hear from a leader, S3 never disrupts them, however it lost
      contact.`,
    prose`Both fixes depend on timing: a heartbeat must arrive within the minimum election timeout.
      If heartbeats are late, a healthy leader can still be deposed.`,
  ],
  footnote: prose`In the thesis, a removed server does not receive the entry that removes it, so its
    log soon falls behind. Here, if you choose an up-to-date log, it receives that entry, as in
    etcd.`,
  advice: prose`We recommend the Pre-Vote extension in deployments that would benefit from
    additional robustness.`,
  challenge: prose`In the variant *leader stickiness*, S1 is still deposed when S3 rejoins. In which
    other cases does denying votes help?`,
  goal: {
    variant: 'votes-refused',
    by: { story: [2, 3] },
    keeps: ['healthy-leader-deposed'],
    why: prose`A removed server receives no more heartbeats, so it has none to reject. It can only
      request votes, and servers that hear from S1 do not even adopt the removed server’s term.`,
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
        'rejoins, no write meanwhile',
        'rejoins after a write',
        'was removed, log up to date',
        'was removed, log behind',
      ],
    },
  ],
  outcomes: {
    parameter: 'story',
    claim: 'healthy-leader-deposed',
    title: 'How often S3 deposes the leader',
  },
  claims: [HEALTHY_LEADER_DEPOSED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'plain',
      title: 'basic Raft',
      kind: 'buggy',
      rule: 'This is standard Raft as in the paper, without extensions such as PreVote.',
      ends: 'S1 is deposed',
      expect: { ...always, 'healthy-leader-deposed': breaks },
      story: [...contactLost, ...campaigns, rejection, ...deposed],
    },
    {
      id: 'votes-refused',
      title: 'leader stickiness',
      kind: 'tempting',
      rule: prose`This is Raft with leader stickiness but no PreVote: a server that hears from a
        leader denies vote requests and ignores their terms, but other messages work as usual.`,
      ends: 'S1 is deposed',
      expect: { ...always, 'healthy-leader-deposed': breaks },
      story: [
        ...contactLost,
        ...campaigns,
        {
          when: {
            kind: 'send',
            type: 'RequestVoteReply',
            peer: 'S3',
            data: { voteGranted: false },
          },
          unless: steppedDown,
          text: '{node} hears from S1, so it denies S3 its vote and does not adopt S3’s term.',
          label: 'Has a leader: denies S3',
        },
        rejection,
        ...deposed,
      ],
    },
    {
      id: 'pre-vote-by-logs',
      title: 'PreVote, comparing logs only',
      kind: 'tempting',
      rule: prose`This is Raft with a partial PreVote: a server raises its term only if a majority
        says that its log is up to date, whether or not they have a leader.`,
      ends: 'S1 may be deposed',
      expect: { ...always, 'healthy-leader-deposed': sometimes(12) },
      story: [...contactLost, ...preVotes, ...deposed],
    },
    {
      id: 'pre-vote',
      title: 'PreVote',
      kind: 'fixed',
      rule: prose`This is Raft with PreVote: a server raises its term only if a majority says that
        its log is up to date and that they hear from no leader.`,
      ends: 'S1 stays leader',
      expect: { ...always, 'healthy-leader-deposed': holds },
      story: [...contactLost, ...preVotes],
    },
  ],
};
