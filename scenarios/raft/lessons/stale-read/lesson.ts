/** Stale reads: a leader that may have been deposed serves reads from its own state. */
import {
  A_COMMAND_COMMITS,
  READ_OLDER_THAN_ACKNOWLEDGED,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;
const written = { kind: 'end', node: 'B', why: 'ok', data: { value: '2' } } as const;
const leaseEnded = { kind: 'fact', type: 'releases', node: 'S1', after: partitioned } as const;
const stale = { violated: 'read-older-than-acknowledged' } as const;

const readBefore: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok', data: { value: '1' } },
  unless: partitioned,
  text: 'A reads *x* at leader S1 and gets 1.',
  label: 'A reads 1',
};

const partitionStarts: Beat = {
  when: partitioned,
  text: prose`A partition separates leader S1 and client A from S2, S3 and client B, and no node is
    notified.`,
  label: 'Leader S1 is cut off',
  looksBeyond: true,
};

const newLeader: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads', after: partitioned },
    unless: healed,
    text: 'S2 and S3 elect {node} in term {term}, and S1 does not know that.',
    label: '{node} leads; S1 is unaware',
    looksBeyond: true,
  },
  {
    when: { ...written, after: { kind: 'fact', type: 'leads', after: partitioned } },
    unless: healed,
    text: 'B writes 2 at the new leader, {reply.peer}, and gets an ack.',
    earlier: { reply: { kind: 'deliver', type: 'ClientReply', node: 'B' } },
    label: 'x=2 is committed',
    messages: matchReplication({ index: 4, term: 2 }, ['S2', 'S3']),
  },
];

const after: readonly Beat[] = [
  { when: healed, text: 'The partition heals.', label: 'Heals' },
  {
    when: { kind: 'end', node: 'A', why: 'ok', data: { value: '2' }, after: healed },
    text: 'A reads 2.',
    label: 'A reads 2',
  },
];

const waits: Beat = {
  when: { kind: 'begin', node: 'A', after: partitioned },
  unless: healed,
  text: prose`A reads *x* again and has to wait, because S1 must first confirm that it is still
    leader, and cannot do so during the partition.`,
  label: 'S1 cannot confirm: A waits',
  looksBeyond: true,
};

const allHold = { ...safe, 'a-command-commits': holds, 'read-older-than-acknowledged': holds };

export const lesson: Lesson = {
  id: 'raft/stale-read',
  title: 'Reading at the leader',
  concept: 'Stale read',
  alsoCalled: [
    'linearizable read',
    'ReadIndex',
    'lease read',
    'leader lease',
    'CheckQuorum',
    'clock drift',
    'split brain',
  ],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 replicate a value *x* with Raft. Client A reads it, client B writes it,
    and reads do not go through the log.`,
  explanation: prose`A leader that is cut off does not know that it has been replaced. Writes are
    safe because they need a majority, but a read from local state asks no one. It can return a
    value that an acknowledged write has already overwritten.`,
  reading: citeThesis('clients', 'Processing read-only queries more efficiently'),
  fix: {
    variant: 'read-index',
    text: prose`With ReadIndex, the leader answers a read only after a majority has acknowledged a
      fresh round of heartbeats. A replaced leader cannot get that majority, so A waits instead of
      reading an old value.`,
  },
  question:
    'A leader has the latest value, as far as it knows. May it serve a read without asking the other servers?',
  source: raftThesis('Section 6.4'),
  text: [
    prose`A read changes nothing, so a leader need not write the read to the log. The leader could
      simply reply from its own state. But *is it still the leader?* During a partition it cannot
      know. The others may have elected a new leader and acknowledged a client’s write.`,
    prose`With *ReadIndex*, the leader first sends a round of heartbeats. If a majority replies, the
      leader was still in charge when the read arrived, and what it had committed by then is recent
      enough. Many reads can share a round, and nothing is written to disk.`,
    prose`To save that round, a leader can rely on time. It is not enough for the leader to *step
      down* when it no longer hears from a majority, because the others may elect a new leader
      sooner. A *lease* makes the others wait. A server that has just heard from the leader votes
      for no other server for a while, and the leader relies on that promise for slightly less
      time.`,
    prose`A lease is only as reliable as the clocks. It must also end before the leader transfers
      leadership. And a server that restarts has forgotten which leader it heard from, so it must
      not vote for a while.`,
  ],
  footnote: prose`A pause does no harm if the leader’s clock keeps running: when the leader resumes,
    its lease has expired. But the clock of a virtual machine can stop during a migration, and a
    program that counts ticks misses those that occur while it is paused.`,
  isOurAdvice: true,
  advice: prose`Check with a majority before each read, or once for a batch of reads. Use leases
    only where that is too slow, because they rely on clocks.`,
  challenge: prose`Choose the variant *leader lease, stopped clock*. How long can S1 be paused
    without giving A a stale value?`,
  goal: {
    variant: 'lease-clock-stops',
    by: { pause: [10, 100] },
    keeps: ['read-older-than-acknowledged'],
    why: prose`S1 resumed in time: its lease expired before the others wrote anything new. But Raft
      has no control over how long a machine is paused.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The partition lasts', unit: 'ms', least: 100, most: 2000, usual: 450 },
    { name: 'pause', title: 'S1 is paused for', unit: 'ms', least: 10, most: 1000, usual: 300 },
  ],
  picture: {
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [READ_OLDER_THAN_ACKNOWLEDGED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'local',
      title: 'local reads',
      kind: 'buggy',
      rule: prose`This Raft has one bug: a server that believes it is leader answers reads at once
        from its own state, and it steps down only when it sees a higher term.`,
      ends: 'a stale value',
      expect: { ...allHold, 'read-older-than-acknowledged': sometimes(41) },
      story: [
        readBefore,
        partitionStarts,
        ...newLeader,
        {
          when: stale,
          text: prose`A reads *x* after that write and gets 1, because S1 still believed that it was
            leader and replied from its own state.`,
          label: 'Old leader returns stale 1',
          looksBeyond: true,
        },
      ],
      otherwise: prose`A happened not to read between B’s write and the end of the partition. So 1
        was still correct when S1 returned it.`,
    },
    {
      id: 'read-index',
      title: 'ReadIndex',
      kind: 'fixed',
      rule: prose`This is standard Raft with ReadIndex: the leader answers a read only after a
        majority has acknowledged new heartbeats, and it steps down only when it sees a higher
        term.`,
      ends: 'no reply, then the new value',
      expect: allHold,
      story: [readBefore, partitionStarts, ...newLeader, waits, ...after],
    },
    {
      id: 'check-quorum',
      title: 'local reads with CheckQuorum',
      kind: 'tempting',
      rule: prose`This Raft omits the check before reads: the leader answers at once from its own
        state, but steps down and redirects clients some time after it last heard from a majority.`,
      ends: 'sometimes a stale value',
      expect: { ...allHold, 'read-older-than-acknowledged': sometimes(16) },
      story: [
        readBefore,
        partitionStarts,
        ...newLeader,
        {
          when: stale,
          text: prose`A reads *x* after that write and gets 1, because the others elected a new
            leader before their silence made S1 step down.`,
          label: 'Old leader returns stale 1',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'resigns', node: 'S1', after: partitioned },
          unless: healed,
          text: prose`S1 has not heard from a majority for an election timeout, so it steps down and
            serves no more reads.`,
          label: 'S1 steps down',
        },
        ...after,
      ],
      otherwise: prose`A happened not to read between B’s write and the moment when S1 stepped
        down.`,
    },
    {
      id: 'lease-clock-stops',
      title: 'leader lease, stopped clock',
      kind: 'tempting',
      rule: prose`This is Raft with lease reads: the leader answers from its own state until its
        lease ends by its own clock, but S1 is paused for a while as the partition starts, and its
        clock stops too.`,
      ends: 'sometimes a stale value',
      expect: { ...allHold, 'read-older-than-acknowledged': sometimes(39) },
      story: [
        readBefore,
        {
          when: { kind: 'pause', node: 'S1' },
          text: prose`S1’s machine is paused and its clock stops while it holds a lease: a
            majority’s promise to elect no other leader for a while.`,
          label: 'S1 and its clock pause',
          looksBeyond: true,
        },
        partitionStarts,
        ...newLeader,
        {
          when: { kind: 'resume', node: 'S1' },
          unless: healed,
          text: 'S1 resumes, and by its clock no time has passed, so its lease still seems valid.',
          label: 'Lease still seems valid',
        },
        {
          when: stale,
          text: 'A reads *x* after B’s write and gets 1.',
          label: 'Old leader returns stale 1',
          looksBeyond: true,
        },
        ...after,
      ],
      otherwise: 'When A read, either S1’s lease had expired or B had not written yet.',
    },
    {
      id: 'lease-handed-over',
      title: 'leader lease, leadership transfer',
      kind: 'correct',
      rule: prose`This is Raft with lease reads: just before the partition, an operator starts a
        transfer to S2, so S1 gives up its lease and must confirm each read with a majority until it
        sees a higher term.`,
      ends: 'no reply, then the new value',
      expect: allHold,
      story: [
        readBefore,
        {
          when: { kind: 'begin', node: 'operator' },
          text: 'An operator asks S1 to transfer leadership to S2.',
          label: 'Transfer to S2 requested',
        },
        {
          when: { kind: 'fact', type: 'releases', node: 'S1' },
          unless: partitioned,
          text: prose`S1 gives up its lease before it asks S2 to start an election, because the
            others will vote for S2 at once, although they have just heard from S1.`,
          label: 'S1 gives up its lease',
          looksBeyond: true,
        },
        partitionStarts,
        ...newLeader,
        waits,
        ...after,
      ],
    },
    {
      id: 'lease-restart',
      title: 'leader lease, voter restarts',
      kind: 'correct',
      rule: prose`This is Raft with lease reads: the leader answers from its own state while its
        lease lasts, and a server that has just restarted denies votes for an election timeout.`,
      ends: 'never a stale value',
      expect: allHold,
      story: [
        readBefore,
        {
          when: partitioned,
          text: prose`A partition separates S1 and client A from S2 and client B, but both sides
            reach S3, so S1 keeps its majority and its lease.`,
          label: 'Only S3 reaches both sides',
          looksBeyond: true,
        },
        {
          when: { kind: 'restart', node: 'S3' },
          text: prose`Just as candidate S2 requests its vote, S3 restarts and forgets that it has
            heard from S1.`,
          label: 'S3 restarts, forgets S1',
          looksBeyond: true,
        },
        {
          when: { ...partitioned, nth: 2 },
          text: 'S1 can no longer reach S3 either, but its lease is still valid for a moment.',
          label: 'S1 loses S3 too',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'send',
            node: 'S3',
            type: 'RequestVoteReply',
            data: { voteGranted: false },
            after: { kind: 'restart' },
          },
          text: prose`S3 denies its vote, because just before the crash it may have heard from a
            leader that is still relying on S3.`,
          label: 'Just restarted: no vote',
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', data: { value: '1' }, after: partitioned },
          unless: healed,
          text: prose`S1 correctly answers A’s read of *x* with 1, because while its lease lasts, no
            other server can be elected or change *x*.`,
          label: 'Lease valid: 1 is correct',
          looksBeyond: true,
        },
        ...newLeader,
        { ...waits, when: { ...waits.when, after: leaseEnded } },
        ...after,
      ],
    },
  ],
};
