/** Crash recovery: a server restarts with its disk, with an empty disk, or as a new member. */
import {
  A_COMMAND_COMMITS,
  APPLIED_AGAIN,
  COMMITTED_ENTRY_LOST,
  SAFETY,
  STILL_ANSWERS,
  LOG_RECOVERY_TIME,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const written: Beat = {
  when: { kind: 'send', node: 'S1', type: 'ClientReply', data: { status: 'OK', response: 'j' } },
  text: 'A’s write of *j* is on at least two of three servers, so S1 acknowledges it.',
  label: 'Majority: j is committed',
  messages: matchReplication({ index: 11, term: 1 }, ['S2', 'S3']),
};

const crashes: Beat = {
  when: { kind: 'crash', node: 'S2' },
  text: 'S2 crashes right after A’s write is acknowledged.',
  label: 'S2 crashes',
  looksBeyond: true,
};

/** @param text what S2 has on its disk */
function restarts(label: string, text: string): Beat {
  return { when: { kind: 'restart', node: 'S2' }, text, label };
}

const deposed = { kind: 'fact', type: 'resigns', node: 'S1' } as const;

const leaderCrashes: Beat = {
  when: { kind: 'crash', node: 'S1' },
  unless: deposed,
  text: 'Now leader S1 crashes, but S2 and S3 are up, which is enough to elect a new leader.',
  label: 'Leader crashes',
  looksBeyond: true,
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads', after: { kind: 'crash', node: 'S1' } },
  text: prose`{node}, the leader of term {term}, has all of A’s acknowledged writes, and could not
    have been elected without them.`,
  label: 'New leader has the write',
  looksBeyond: true,
};

const leaderRestarts: Beat = {
  when: { kind: 'restart', node: 'S1' },
  text: 'S1 restarts with its disk.',
  label: 'S1 restarts',
};

const always = {
  ...safe,
  'committed-entry-lost': holds,
  'still-answers': holds,
  'a-command-commits': holds,
};

export const lesson: Lesson = {
  id: 'raft/recovery',
  title: 'Recovering from disk',
  concept: 'Amnesia after disk loss',
  alsoCalled: [
    'lost disk',
    'wiped disk',
    'amnesia',
    'replace a server',
    'crash recovery',
    'ephemeral storage',
    'Back from the disk',
  ],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 are Raft servers, and A is a client that keeps writing. Some of leader
    S1’s messages to S3 are lost, so S3 may lack the latest write.`,
  explanation: prose`Quorums overlap usefully only if the shared server remembers what it stored. A
    server that loses its disk but keeps its name still votes, now for any candidate. An
    acknowledged write can then be lost, although a majority once had it.`,
  reading: citeThesis('basics', 'Persisted state and server restarts'),
  fix: {
    variant: 'as-a-new-member',
    text: prose`The machine that lost its disk now rejoins under a new name, as a non-voting
      learner, and votes only after a membership change. It cannot help to elect a leader that
      lacks the write, so the cluster waits for S1 instead.`,
  },
  question: 'A server restarts with an empty disk. Can the server simply carry on?',
  source: raftThesis('Section 3.8'),
  text: [
    prose`A write is acknowledged once it is on two of three servers, because any two servers then
      include one that has the write. A server that restarts with an empty disk breaks this rule.
      The server keeps its name and its right to vote, but has lost what it promised to store.`,
    prose`The leader does not resend the log, because its records say that this server already has
      the log. So the write is only on the leader until the third server receives it. If the leader
      crashes before then, the other two elect a leader that lacks the write. At no point is more
      than one server down.`,
    prose`A server that keeps its disk has the log as soon as it restarts. Its state is not on the
      disk, so it either replays the whole log, or loads its last *snapshot* and applies the entries
      after it.`,
    prose`A server that loses its disk must be replaced. The machine rejoins under a new name as a
      learner, and then a single change swaps the learner for the old server. That takes longer, and
      meanwhile the cluster cannot tolerate another failure. But after such a failure, the cluster
      waits rather than losing data.`,
  ],
  advice: prose`If a server loses any of its persistent state, it cannot safely rejoin the cluster
    with its prior identity.`,
  challenge: prose`Keep S1 up for longer. For the write to be safe, what must happen before S1
    crashes?`,
  goal: {
    variant: 'an-empty-disk',
    by: { lives: [100, 500] },
    keeps: ['committed-entry-lost'],
    why: prose`S3 received the write before S1 crashed, and did not vote for a server with a shorter
      log. S2 was no help, because S1 still believed that S2 had everything.`,
  },
  seed: 3,
  parameters: [
    {
      name: 'lives',
      title: 'After S2 restarts, S1 runs for',
      unit: 'ms',
      least: 0,
      most: 500,
      usual: 15,
    },
  ],
  picture: {
    messages: ['RequestVoteReply'],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  measures: [LOG_RECOVERY_TIME, APPLIED_AGAIN],
  pairs: [
    {
      name: 'sooner-with-its-disk',
      sentence: 'A server with its own disk has the log sooner than a new member.',
      measure: LOG_RECOVERY_TIME.name,
      less: 'its-log',
      than: 'as-a-new-member',
      expect: holds,
    },
    {
      name: 'less-to-apply',
      sentence: 'With a snapshot, a server replays fewer entries than without one.',
      measure: APPLIED_AGAIN.name,
      less: 'snapshot-and-log',
      than: 'its-log',
      expect: holds,
    },
  ],
  claims: [COMMITTED_ENTRY_LOST, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'an-empty-disk',
      title: 'empty disk, same identity',
      kind: 'buggy',
      rule: prose`The code is standard Raft, but one of its assumptions is broken: S2 loses its disk
        and rejoins under its old name, with an empty log.`,
      ends: 'a write is lost',
      expect: {
        ...always,
        'committed-entry-lost': sometimes(17),
        'leader-completeness': sometimes(17),
        'state-machine-safety': sometimes(17),
      },
      story: [
        written,
        crashes,
        restarts(
          'Restarts with an empty disk',
          'S2 restarts with an empty disk, and does not know that it has lost anything.',
        ),
        leaderCrashes,
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`{node} is elected without A’s last acknowledged write, because S2 has lost
            that write and so has no reason to deny its vote.`,
          label: 'Elected without the write',
          looksBeyond: true,
        },
      ],
      otherwise: 'Nothing was lost this time: the next leader had the write too.',
    },
    {
      id: 'its-log',
      title: 'recovery from the log',
      kind: 'correct',
      rule: 'This is standard Raft, and S2 restarts with its log intact.',
      ends: 'nothing is lost',
      expect: always,
      story: [
        written,
        crashes,
        restarts(
          'Restarts with its log',
          prose`S2 restarts with its log, so it denies its vote to any server that lacks a write
            that S2 has acknowledged.`,
        ),
        leaderCrashes,
        elected,
        leaderRestarts,
      ],
    },
    {
      id: 'snapshot-and-log',
      title: 'recovery from snapshot and log',
      kind: 'correct',
      rule: prose`This is standard Raft, and S2 restarts with a snapshot and the rest of its log
        intact.`,
      ends: 'less to replay',
      expect: always,
      story: [
        written,
        crashes,
        restarts(
          'Restarts from its snapshot',
          'S2 restarts, and its disk has a snapshot of its state and the entries after it.',
        ),
        leaderCrashes,
        elected,
        leaderRestarts,
      ],
    },
    {
      id: 'as-a-new-member',
      title: 'empty disk, new identity',
      kind: 'fixed',
      rule: prose`This is standard Raft: S2 loses its disk, so operator O adds its machine as a new
        server, S4, which then replaces S2.`,
      ends: 'waits for S1',
      expect: always,
      story: [
        {
          ...crashes,
          text: 'S2 crashes right after A’s write is acknowledged, and its disk is lost.',
          label: 'S2 and its disk are lost',
          looksBeyond: true,
        },
        {
          when: { kind: 'crash', node: 'S1' },
          unless: deposed,
          text: 'Now leader S1 crashes, so S3 is alone and cannot be elected.',
          label: 'Leader crashes: no majority',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'O', type: 'AddLearner' },
          text: prose`Operator O asks to add S2’s machine as a learner, with a new disk and a new
            name: S4.`,
          label: 'S4 is to be a learner',
        },
        {
          ...leaderRestarts,
          text: 'S1 restarts with its disk, and forms a majority with S3 again.',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'O', type: 'ChangeConfiguration' },
          text: prose`O learns that S4 is now a learner, and asks to replace S2 with S4 in a single
            change.`,
          label: 'S4 is to replace S2',
        },
        {
          when: { kind: 'end', node: 'O', type: 'ChangeConfiguration', why: 'ok' },
          text: 'The cluster is now S1, S3 and S4, so it can tolerate one failure again.',
          label: 'Voters: S1, S3, S4',
          looksBeyond: true,
        },
      ],
    },
  ],
};
