/** How Raft works: one election and one replicated write. */
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

const entry = { index: 2 };
const appended: Pattern = { kind: 'fact', type: 'appended', node: 'S2', data: entry };
const committed: Pattern = { kind: 'fact', type: 'applied', node: 'S2', data: entry };

export const introduction: Introduction = {
  title: 'Raft',
  scope: 'raft',
  setting: prose`Servers S1, S2 and S3 keep identical logs of commands, and A is their client. They
    elect one leader, which decides the order of the commands.`,
  summary: prose`A leader needs votes from a majority, and a command is committed once a majority
    has it. Any two majorities share a server, so every later leader has the committed commands.`,
  run: {
    scenario: 'raft/replication',
    variant: 'after-a-majority',
    seed: 24,
    parameters: { servers: 3 },
  },
  story: [
    {
      when: { kind: 'deliver', type: 'ClientReply', node: 'A', data: { status: 'NOT_LEADER' } },
      text: prose`S1 refuses A’s write of 1, because all three servers start as followers and only a
        leader accepts a command.`,
      label: 'No leader yet',
      messages: [{ kind: 'send', type: 'ClientRequest', peer: 'S1' }],
    },
    {
      when: { kind: 'fact', type: 'stands', node: 'S2', data: { term: 1 } },
      text: prose`S2’s random election timeout expires first, so S2 becomes a candidate in term 1,
        votes for itself and asks S1 and S3 for their votes.`,
      label: 'S2 is a candidate',
      messages: [
        { kind: 'send', type: 'RequestVote', peer: 'S1' },
        { kind: 'send', type: 'RequestVote', peer: 'S3' },
      ],
    },
    {
      when: { kind: 'fact', type: 'leads', node: 'S2', data: { term: 1 } },
      text: prose`S3’s vote gives S2 a majority, two of three, so S2 becomes the leader of term 1
        and starts its log with an empty entry.`,
      label: 'S2 is the leader',
      messages: [{ kind: 'deliver', type: 'RequestVoteReply', peer: 'S3' }],
    },
    {
      when: appended,
      text: prose`A tries again at S2, which appends the write of 1 to its log as entry 2 and sends
        that entry to S1 and S3.`,
      label: 'S2 appends entry 2',
      messages: [
        { kind: 'send', type: 'AppendEntries', peer: 'S1', after: appended },
        { kind: 'send', type: 'AppendEntries', peer: 'S3', after: appended },
      ],
    },
    {
      when: { kind: 'fact', type: 'appended', node: 'S3', data: entry },
      text: 'S1 and then S3 append entry 2 to their own logs, and acknowledge it.',
      label: 'Entry 2 is copied',
    },
    {
      when: committed,
      text: prose`S1’s acknowledgement tells S2 that a majority has entry 2, so S2 commits the
        entry, applies the write and replies to A.`,
      label: 'Entry 2 is committed',
      messages: [
        { kind: 'deliver', type: 'AppendEntriesReply', peer: 'S1', data: { matchIndex: 2 } },
        { kind: 'send', type: 'ClientReply', data: { status: 'OK' } },
      ],
    },
    {
      when: { kind: 'fact', type: 'applied', data: entry, nth: 2, after: committed },
      text: prose`S2’s next heartbeat says that entry 2 is committed, so S1 and S3 apply the write
        too; heartbeats also stop them from starting an election.`,
      label: 'All have applied it',
      messages: [
        { kind: 'send', type: 'AppendEntries', peer: 'S1', data: { leaderCommit: 2 } },
        { kind: 'send', type: 'AppendEntries', peer: 'S3', data: { leaderCommit: 2 } },
      ],
    },
  ],
};
