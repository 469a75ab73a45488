/**
 * Leader in the minority: a leader loses its majority without noticing, while a client waits for a
 * reply.
 */
import {
  A_COMMAND_COMMITS,
  COMMITTED_IN_MINORITY,
  MINORITY_ENTRY_DELETED,
  MINORITY_CLIENT_GETS_NO_REPLY,
  MINORITY_CLIENT_NOT_ACKED,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;
const accepted = { kind: 'fact', type: 'appended', node: 'S1', after: partitioned } as const;
const majorityElects = { kind: 'fact', type: 'leads', after: partitioned } as const;
const s1StepsDown = { kind: 'fact', type: 'resigns', node: 'S1' } as const;
const deposed = { kind: 'fact', type: 'resigns', after: healed } as const;

const twoLeaders: readonly Beat[] = [
  {
    when: partitioned,
    text: prose`A partition separates leader S1, S2 and client A from S3, S4, S5 and client B, and
      no node is notified.`,
    label: 'Partition: 2 and 3 servers',
    looksBeyond: true,
  },
  {
    when: accepted,
    unless: healed,
    text: prose`S1 appends A’s write of 2 to its log, but can replicate it only to S2, and two of
      five servers are not a majority.`,
    label: 'Only 2 of 5: cannot commit',
    messages: matchReplication({ index: 3, term: 1 }, ['S2', 'S3']),
    looksBeyond: true,
  },
  {
    when: majorityElects,
    unless: healed,
    text: prose`S3, S4 and S5 no longer hear from S1, and three of five are a majority, so they
      elect {node} in term {term}.`,
    label: 'Second leader, higher term',
    looksBeyond: true,
  },
];

const before: readonly Beat[] = [
  ...twoLeaders,
  {
    when: { kind: 'end', node: 'B', why: 'ok' },
    text: prose`B gets an ack: its write of {value} is on a majority of the servers, so the write is
      committed.`,
    label: '3 of 5: committed',
    messages: [2, 3].flatMap((term) => matchReplication({ index: 4, term }, ['S3', 'S4', 'S5'])),
  },
];

const heals: Beat = { when: healed, text: 'The partition heals.', label: 'Partition heals' };

const after: readonly Beat[] = [
  heals,
  {
    when: { kind: 'fact', type: 'truncated', node: 'S1', after: { ...healed, after: accepted } },
    text: prose`S1 hears from a leader with a higher term and deletes the entries that conflict with
      that leader’s log, including A’s write of 2.`,
    label: 'Write 2 is deleted',
  },
  {
    when: { kind: 'end', node: 'A', why: 'ok', after: healed },
    text: 'A gets an ack after all: now that the partition has healed, A’s write of 2 is on a majority.',
    label: 'Write 2 commits after all',
    looksBeyond: true,
  },
  {
    when: { kind: 'end', node: 'A', why: 'info' },
    unless: { kind: 'crash', node: 'A' },
    text: prose`A’s call has got neither *ok* nor *failed* when the run ends, so its outcome is
      *unknown*: A cannot know whether its value was written.`,
    label: 'Outcome unknown to A',
  },
];

/** S1 steps down and notifies its client. */
const stepsDown: Beat = {
  when: { kind: 'fact', type: 'noticed', node: 'A', after: partitioned },
  unless: healed,
  text: prose`S1 heard from no majority for an election timeout, so it has stepped down; its reply
    tells A so, but cannot say whether 2 will be written.`,
  label: 'S1 stepped down, tells A',
};

const always = {
  ...safe,
  'its-client-was-not-told-ok': holds,
  'committed-while-walled-off': holds,
  'it-is-forgotten': holds,
  'a-command-commits': holds,
};

export const lesson: Lesson = {
  id: 'raft/leader-in-the-minority',
  title: 'A leader in the minority',
  concept: 'Stale leader',
  alsoCalled: ['split brain', 'network partition'],
  theme: 'consensus',
  level: 'beginner',
  setting: prose`S1 to S5 are Raft servers. Clients A and B send them writes, and A waits for a
    reply without a timeout.`,
  explanation: prose`A leader cannot tell a partition from slow followers, so it keeps accepting
    writes. Without a majority it cannot commit them. Nor can it report failure, because they may
    still commit. Raft stays safe, but the minority is unavailable.`,
  reading: citeThesis('clients', 'Routing requests to the leader'),
  fix: {
    variant: 'pre-vote',
    text: prose`With CheckQuorum, a leader that hears from no majority steps down and tells its
      clients to try another server. PreVote then keeps it from raising its term and deposing the
      new leader when the partition heals.`,
  },
  question:
    'The leader and one follower are cut off from the other three servers. What response does the leader’s client get?',
  source: raftThesis('Section 6.2'),
  text: [
    prose`S1 remains leader: for all it knows, its followers are merely slow. It accepts A’s command
      but cannot commit it without a majority. Meanwhile the majority elects another leader. So
      there are two leaders, but *not in the same term*, and only one of them can commit.`,
    prose`A’s write is lost, but it was never acknowledged. During the partition A gets *no reply*,
      which does not mean that the write failed: if the partition heals before the others elect a
      leader, the same write is committed.`,
    prose`A leader that no longer hears from a majority can step down and ask its clients to try
      another server. The leader does not report that the command failed, because the command may
      still be committed.`,
    prose`Stepping down has a cost. S1 now starts one election after another, each in a higher term,
      and cannot win. When the partition heals, the others see that higher term, and their healthy
      leader must step down. There is no leader for about 200 ms.`,
    prose`The fix is *PreVote* (section 9.6 of the thesis): before a server starts a new term, it
      asks the others whether it would win. In the minority too few servers can reply. So S1 starts
      no new term, and the majority keeps its leader when the partition heals.`,
  ],
  advice: prose`A leader in Raft steps down if an election timeout elapses without a successful
    round of heartbeats to a majority of its cluster; this allows clients to retry their requests
    with another server.`,
  challenge: prose`Heal the partition after 200 ms. How often is A’s write committed after all, and
    what does that depend on?`,
  goal: {
    variant: 'keeps-on',
    by: { wall: [200, 200] },
    shows: [{ kind: 'fact', type: 'applied', data: { index: 3, term: 1 } }],
    why: prose`A’s write is committed after all: the partition healed before the other side elected
      its own leader.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The partition lasts', unit: 'ms', least: 100, most: 4000, usual: 2000 },
  ],
  claims: [
    MINORITY_CLIENT_GETS_NO_REPLY,
    MINORITY_CLIENT_NOT_ACKED,
    COMMITTED_IN_MINORITY,
    MINORITY_ENTRY_DELETED,
    A_COMMAND_COMMITS,
    ...SAFETY,
  ],
  variants: [
    {
      id: 'keeps-on',
      title: 'basic Raft',
      kind: 'correct',
      rule: prose`This is standard Raft as in the paper, without extensions: a leader steps down
        only when it sees a higher term.`,
      ends: 'no reply',
      expect: { ...always, 'its-client-is-told-nothing': observed(breaks) },
      story: [...before, ...after],
    },
    {
      id: 'steps-down',
      title: 'CheckQuorum',
      kind: 'fixed',
      rule: prose`This is Raft with CheckQuorum: a leader that hears from no majority for an
        election timeout steps down and redirects its waiting clients.`,
      ends: 'redirected',
      expect: { ...always, 'its-client-is-told-nothing': holds },
      story: [
        ...before,
        stepsDown,
        ...after,
        ...['S3', 'S4', 'S5'].map((node): Beat => ({
          when: { ...deposed, node },
          text: prose`${node}, the majority’s healthy leader, steps down because it has seen a
            higher term from the former minority.`,
          label: 'Healthy leader is deposed',
          looksBeyond: true,
        })),
        {
          when: { kind: 'fact', type: 'leads', after: deposed },
          text: 'A majority has elected {node} in term {term}, after a period without a leader.',
          label: 'A leader again',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'pre-vote',
      title: 'CheckQuorum and PreVote',
      kind: 'fixed',
      rule: prose`This is Raft with CheckQuorum and PreVote: a leader that hears from no majority
        steps down and redirects its waiting clients, and a server starts a term only if it could
        win.`,
      ends: 'redirected; the new leader stays',
      expect: { ...always, 'its-client-is-told-nothing': holds },
      story: [
        ...twoLeaders,
        stepsDown,
        {
          when: {
            kind: 'send',
            type: 'PreVote',
            node: 'S1',
            after: { ...s1StepsDown, after: partitioned },
          },
          unless: healed,
          text: prose`Before it stands again, S1 asks whether the others would vote for it, but only
            S2 gets the request, so S1 keeps its term and is no candidate.`,
          label: 'PreVote reaches only S2',
          looksBeyond: true,
        },
        heals,
        {
          when: {
            kind: 'deliver',
            type: 'AppendEntries',
            node: 'S1',
            after: { ...healed, after: majorityElects },
          },
          text: prose`S1 follows {peer}, the majority’s leader in term {term}, which stays in place
            because the minority started no higher term.`,
          label: 'S1 follows the new leader',
          looksBeyond: true,
        },
      ],
    },
  ],
};
