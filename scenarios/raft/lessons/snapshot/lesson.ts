/** Snapshots: a server rejoins and needs entries that the others have discarded. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
  SAME_LOG_OTHER_STATE,
  STILL_ANSWERS,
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
import { raftPaper, safe } from '../safe.ts';

const healed = { kind: 'heal' } as const;
const crashed = { kind: 'crash', node: 'S1' } as const;
const replyLost = { kind: 'lose', node: 'B', type: 'ClientReply', data: { status: 'OK' } } as const;

const rejected = {
  kind: 'deliver',
  node: 'S1',
  peer: 'S3',
  type: 'AppendEntriesReply',
  data: { success: false },
  after: healed,
} as const;

const isolation: readonly Beat[] = [
  {
    when: { kind: 'partition' },
    text: prose`S3 is isolated, but leader S1 and S2 are a majority and continue, replacing old
      entries with a snapshot when their logs grow long.`,
    soFar: 'S3 is isolated, but leader S1 and S2 are still a majority.',
    label: 'S3 is cut off',
    looksBeyond: true,
  },
  {
    when: healed,
    text: 'S3 rejoins and S2 is isolated, so S1 now needs S3 for every command.',
    label: 'S3 is back, S2 is cut off',
    looksBeyond: true,
  },
];

const behind: Beat = {
  when: rejected,
  text: 'S3 rejects S1’s entries because S3 lacks some earlier ones.',
  label: 'S3 lacks older entries',
};

const stuck: Beat = {
  when: { ...rejected, nth: 7 },
  unless: { ...rejected, kind: 'send', node: 'S3', peer: 'S1', data: { success: true } },
  text: prose`S3 keeps rejecting S1’s entries because it lacks some earlier ones, but S1 has
    discarded those and sends no snapshot.`,
  label: 'S3 needs discarded entries',
  looksBeyond: true,
};

const crashes: Beat = {
  when: crashed,
  text: prose`S1 crashes and S2 rejoins, so again two of the three servers are up and can reach each
    other.`,
  label: 'S1 crashes, S2 is back',
  looksBeyond: true,
};

const installed: Beat = {
  when: { kind: 'fact', type: 'installed', node: 'S3' },
  text: prose`S3 can follow the leader again after it receives a snapshot: the state that the
    entries up to {index} produced, not the entries themselves.`,
  label: 'S3 installs a snapshot',
};

const repliesResume: Beat = {
  when: { kind: 'end', why: 'ok', after: { kind: 'fact', type: 'leads', after: crashed } },
  text: '{node} gets a reply: the two remaining servers are enough.',
  label: 'Service continues',
  looksBeyond: true,
};

const retry: readonly Beat[] = [
  {
    when: replyLost,
    text: 'B’s command was executed, but {peer}’s reply is lost.',
    label: 'B’s reply is lost',
  },
  {
    when: {
      kind: 'send',
      node: 'B',
      type: 'ClientRequest',
      after: { ...crashed, after: replyLost },
    },
    text: 'B retries the same command at {peer}, with the same sequence number.',
    label: 'B retries',
    looksBeyond: true,
  },
];

const committing = { 'a-command-commits': holds } as const;

export const lesson: Lesson = {
  id: 'raft/snapshot',
  title: 'A follower too far behind',
  concept: 'Log compaction',
  alsoCalled: ['InstallSnapshot', 'log truncation', 'snapshotting'],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 replicate a counter with Raft, and clients A and B add to it. To save
    space, each server replaces its oldest log entries with a snapshot of its state.`,
  explanation: prose`A follower accepts an entry only if it has the one before. Once the others have
    compacted away the entries that it lacks, the log alone cannot bring it up to date. It needs the
    snapshot, with everything that those entries produced.`,
  reading: citeThesis('snapshots', 'Snapshotting memory-based state machines'),
  fix: {
    variant: 'state-and-sessions',
    text: prose`The leader now sends its snapshot, including the client sessions, with
      \`InstallSnapshot\`. The follower continues from there, and keeps any later entries that it
      already has.`,
  },
  question:
    'A server needs log entry 4, which the other servers have discarded. What do they send instead?',
  source: raftPaper('Section 7'),
  text: [
    prose`A log cannot grow forever. So each server replaces its oldest entries with a *snapshot* of
      the state that they produced. But then a server that was away may need entries that no longer
      exist anywhere.`,
    prose`If the others can send only entries, that server never catches up, although it is running
      and responding. Nothing seems wrong until another server fails. Then two of three servers are
      up, yet no more commands are executed.`,
    prose`So the leader sends the snapshot. If the reply is slow, the leader may send the snapshot
      twice, and the second copy may arrive late. A server that discards its log for *every*
      snapshot also discards the entries that it has acknowledged since the first copy. The leader
      relies on those acknowledgements and does not resend the entries.`,
    prose`The state alone is not enough, either. The snapshot must also record which clients’
      commands were executed. Otherwise a server that installs the snapshot executes a retried
      command again, while the others recognise the duplicate. The servers then have the same log
      but different states.`,
  ],
  advice: prose`If the follower receives a snapshot that describes a prefix of its log, then log
    entries covered by the snapshot are deleted but entries following the snapshot are still valid
    and must be retained.`,
  challenge: prose`In the variant *no InstallSnapshot*, let the servers keep longer logs. How long
    must the logs be for the cluster to survive? Would that length always be enough?`,
  goal: {
    variant: 'log-only',
    by: { after: [20, 40] },
    keeps: ['still-answers'],
    why: prose`The entries that S3 needed were still there. But no log is long enough for a server
      that stays away longer. That is why etcd keeps 5,000 old entries and still sends snapshots.`,
  },
  seed: 14,
  parameters: [
    {
      name: 'after',
      title: 'A snapshot covers at least',
      unit: 'entries',
      least: 2,
      most: 40,
      usual: 4,
    },
  ],
  picture: {
    messages: ['InstallSnapshot', 'RequestVoteReply'],
    holds: [
      { name: 'x', part: 'raft', path: ['state'], nodes: ['S2', 'S3'] },
      { name: 'first log index', part: 'raft', path: ['firstIndex'] },
    ],
  },
  claims: [STILL_ANSWERS, COMMITTED_ENTRY_LOST, SAME_LOG_OTHER_STATE, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'log-only',
      title: 'no InstallSnapshot',
      kind: 'buggy',
      rule: prose`This Raft has one bug: it has no \`InstallSnapshot\` message, so a leader can send
        only the entries that are still in its log.`,
      ends: 'no more replies',
      expect: {
        ...safe,
        ...committing,
        'still-answers': breaks,
        'committed-entry-lost': holds,
        'same-log-other-state': holds,
      },
      story: [
        ...isolation,
        stuck,
        crashes,
        {
          when: { kind: 'end', why: 'info', after: crashed },
          unless: { kind: 'end', why: 'ok', after: crashed },
          text: prose`A gives up, because no command has been executed since S1 crashed, although S2
            and S3 are up.`,
          label: '2 of 3 up, nothing commits',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'takes-every-snapshot',
      title: 'InstallSnapshot always clears the log',
      kind: 'tempting',
      rule: prose`The leader sends its snapshot to a follower that is too far behind, but with one
        bug: the follower discards its whole log for every snapshot, even a late one.`,
      ends: 'an entry is lost',
      expect: {
        'election-safety': holds,
        'leader-append-only': holds,
        'log-matching': holds,
        ...committing,
        'leader-completeness': sometimes(18),
        'state-machine-safety': sometimes(18),
        'committed-entry-lost': sometimes(18),
      },
      story: [
        ...isolation,
        behind,
        installed,
        {
          when: { kind: 'fact', type: 'installed', node: 'S3', nth: 2 },
          unless: crashed,
          text: prose`Another snapshot makes S3 discard its log again, and a late one would make S3
            lose the entries that it has acknowledged since that snapshot was sent.`,
          label: 'S3 discards its log again',
        },
        crashes,
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`{node}, the leader of term {term}, lacks an acknowledged command that S1 had,
            and that S3 had for a while.`,
          label: 'Lacks a committed entry',
          looksBeyond: true,
        },
        repliesResume,
      ],
      otherwise: prose`No committed entry was lost this time: the next leader had everything that S3
        discarded.`,
    },
    {
      id: 'without-sessions',
      title: 'snapshot without sessions',
      kind: 'tempting',
      rule: prose`The leader sends its snapshot to a follower that is too far behind, but with one
        bug: the snapshot omits the client sessions that detect retries.`,
      ends: 'one log, two states',
      expect: {
        ...safe,
        ...committing,
        'still-answers': holds,
        'committed-entry-lost': holds,
        'same-log-other-state': sometimes(29),
      },
      story: [
        ...isolation,
        behind,
        installed,
        ...retry,
        crashes,
        {
          when: { violated: 'same-log-other-state' },
          text: prose`After entry {index}, *x* is {state} on {node} but differs on another server,
            because only one of them recognised B’s command as a duplicate.`,
          label: 'Same log, different x',
          looksBeyond: true,
        },
      ],
      otherwise: prose`All states are equal this time: either B got its reply, or no remaining
        server remembered its command.`,
    },
    {
      id: 'state-and-sessions',
      title: 'snapshot with sessions',
      kind: 'fixed',
      rule: prose`This is standard Raft: the leader sends its snapshot, with the client sessions, to
        a follower that is too far behind.`,
      ends: 'caught up',
      expect: {
        ...safe,
        ...committing,
        'still-answers': holds,
        'committed-entry-lost': holds,
        'same-log-other-state': holds,
      },
      story: [
        ...isolation,
        behind,
        installed,
        crashes,
        repliesResume,
        {
          when: { kind: 'fact', type: 'recalled', data: { request: 'B#1' } },
          text: prose`{node} recognises B’s retry as a duplicate, because a server gets B’s session
            either from the log or from a snapshot.`,
          label: 'Duplicate: not executed',
          looksBeyond: true,
        },
      ],
    },
  ],
};
