/**
 * Re-appearing index: a log index is reused, and a client gets the ack for another client's write.
 */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  A_COMMAND_COMMITS,
  ANSWERED_FOR_ANOTHER_COMMAND,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeStudentsGuide } from '../readings.ts';
import { safe } from '../safe.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;

const redirect: Pattern = {
  kind: 'deliver',
  node: 'A',
  peer: 'S1',
  type: 'ClientReply',
  data: { status: 'NOT_LEADER' },
  after: healed,
};

const before: readonly Beat[] = [
  {
    when: partitioned,
    text: 'The network partitions: leader S1 and client A are on one side; S2, S3 and B are on the other.',
    label: 'Leader S1 is cut off',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'appended', node: 'S1', after: partitioned },
    unless: healed,
    text: prose`S1 appends A’s write of *2* as entry 2 and will acknowledge it when entry 2 is
      applied, but S1 cannot reach S2 or S3.`,
    label: 'A waits for entry 2',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'leads', after: partitioned },
    unless: healed,
    text: 'S2 and S3 no longer hear from S1 and elect {node} in term {term}.',
    label: '{node} is the new leader',
  },
  {
    when: { kind: 'end', node: 'B', why: 'ok' },
    unless: healed,
    text: 'B’s write of *3* is entry 2 on S2 and S3, which are a majority, so B gets an ack.',
    label: 'B’s write commits as entry 2',
    messages: matchReplication({ index: 2, term: 2 }, ['S2', 'S3']),
  },
  {
    when: healed,
    text: 'The partition heals.',
    label: 'Heals',
  },
  {
    when: { kind: 'fact', type: 'truncated', node: 'S1', after: partitioned },
    text: 'S1 replaces its entry 2 with the new leader’s entry 2.',
    label: 'S1’s entry 2 is replaced',
  },
];

export const lesson: Lesson = {
  id: 'raft/reappearing-index',
  title: 'Waiting for entry 2',
  concept: 'Re-appearing indices',
  alsoCalled: ['false acknowledgement', 'wrong reply', 'index reuse'],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 are Raft servers. Client A has sent a write to leader S1, which was cut
    off, and client B has sent one to the new leader.`,
  explanation: prose`An index identifies an entry only once that entry is committed. Until then, a
    new leader may put another command at the same index. A server that waits only for the index
    then reports success for a command that was discarded.`,
  reading: citeStudentsGuide('Applying client operations'),
  fix: {
    variant: 'by-index-and-term',
    text: prose`The server now remembers the entry’s term as well as its index. Together they
      identify one entry forever, so S1 does not mistake B’s write for A’s, and tells A to retry.`,
  },
  question:
    'A leader logs a write as entry 2 and acknowledges it once entry 2 is applied. Is entry 2 still that write?',
  source: {
    document: 'Gjengset, Students’ Guide to Raft (2016)',
    where: 'Applying client operations; Re-appearing indices',
  },
  text: [
    prose`A server appends a client’s command to the log and waits until the command is applied. The
      simplest way is to remember the command’s *index*: when entry 2 is applied, the client waiting
      for entry 2 gets an ack.`,
    prose`But an uncommitted entry can be replaced. Another leader assigns the same index to another
      command, and that command is applied instead. Client A gets the ack for client B’s write,
      while A’s own write is in no log.`,
    prose`This violates none of Raft’s own guarantees: the logs agree, and nothing committed is
      lost. The bug is in the layer above, so tests of the log alone do not find it.`,
    prose`An index and a *term* together identify one entry forever, because a term has one leader,
      which assigns each index once. So the server compares both, or the command itself, and asks a
      client whose entry was replaced to retry.`,
  ],
  advice: prose`Once the operation at that index is sent to \`apply()\`, you can tell whether or not
    the client’s operation succeeded based on whether the operation that came up for that index is
    in fact the one you put there.`,
  challenge: prose`Heal the partition sooner, so that A’s ack is correct although S1 checks only the
    index.`,
  goal: {
    variant: 'by-index',
    by: { wall: [50, 150] },
    keeps: ['answered-for-another-command'],
    why: prose`S1 is still leader when the partition heals and commits its own entry 2. The index
      happens to refer to the right command.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The partition lasts', unit: 'ms', least: 50, most: 1000, usual: 400 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply'],
    labels: {
      operations: {
        write: ['{outcome=ok}write {value} → ok, wrote {result}', '{outcome=ok}write {value}: ok'],
      },
    },
    holds: [{ name: 'client of entry 2', part: 'raft', path: ['log', '1', 'command', 'clientId'] }],
  },
  claims: [ANSWERED_FOR_ANOTHER_COMMAND, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'by-index',
      title: 'replies matched by index',
      kind: 'buggy',
      rule: prose`Raft is standard, but the service on top has one bug: a server remembers only
        which of its clients waits for which index, and replies *ok* when that index is applied,
        even if it is no longer leader.`,
      ends: 'ack for another’s write',
      expect: {
        ...safe,
        'answered-for-another-command': sometimes(82),
        'a-command-commits': holds,
      },
      story: [
        ...before,
        {
          when: { violated: 'answered-for-another-command' },
          text: prose`A gets an ack for its write of *2*, but the entry 2 that S1 applied is B’s
            write of *3*.`,
          label: 'A gets the ok for B’s write',
          looksBeyond: true,
        },
      ],
      otherwise: 'This time A’s own write was applied before it was acknowledged.',
    },
    {
      id: 'by-index-and-term',
      title: 'replies matched by index and term',
      kind: 'fixed',
      rule: prose`Raft is standard, and a server replies *ok* to a waiting client only if the
        applied entry has the index and the term that the client’s write was given.`,
      ends: 'redirected',
      expect: { ...safe, 'answered-for-another-command': holds, 'a-command-commits': holds },
      story: [
        ...before,
        {
          when: redirect,
          text: prose`S1 is no longer leader and asks A to try another server, but cannot say what
            will happen to A’s write.`,
          label: 'A is redirected',
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', after: healed },
          text: 'A’s own write is applied and acknowledged.',
          label: 'A’s own write commits',
        },
      ],
    },
  ],
};
