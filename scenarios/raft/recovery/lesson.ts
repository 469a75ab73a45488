/** A server that comes back: with its disk, with an empty one, or as another server. */
import {
  A_COMMAND_COMMITS,
  APPLIED_AGAIN,
  COMMITTED_ENTRY_LOST,
  SAFETY,
  STILL_ANSWERS,
  UNTIL_THE_LOG_IS_BACK,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const gone: Beat = {
  when: { kind: 'crash', node: 'S2' },
  text: 'S2 dies, right after A has been told ok.',
};

/** @param text what S2 has on its disk */
function back(text: string): Beat {
  return { when: { kind: 'restart', node: 'S2' }, text };
}

const deposed = { kind: 'fact', type: 'resigns', node: 'S1' } as const;

const leaderDies: Beat = {
  when: { kind: 'crash', node: 'S1' },
  unless: deposed,
  text: 'Now S1 dies, which led. Two of three servers are there: enough to elect another leader.',
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads', after: { kind: 'crash', node: 'S1' } },
  text: 'The new leader has A’s last write: without it, it would not have been elected.',
};

const leaderIsBack: Beat = {
  when: { kind: 'restart', node: 'S1' },
  text: 'S1 is back, and has its disk.',
};

const always = {
  ...safe,
  'committed-entry-lost': holds,
  'still-answers': holds,
  'a-command-commits': holds,
};

export const lesson: Lesson = {
  id: 'raft/recovery',
  title: 'Back from the disk',
  alsoCalled: [
    'lost disk',
    'wiped disk',
    'amnesia',
    'replace a server',
    'crash recovery',
    'ephemeral storage',
  ],
  theme: 'consensus',
  question: 'A server comes back with an empty disk. Can it just go on?',
  source: raftThesis('Section 3.8'),
  text: [
    prose`A write is acknowledged once it is on two of three servers, because any two of them will
      always include one that has it. A server that comes back with an empty disk breaks this rule.
      It still has its name and its vote, but no longer what it had said it would keep.`,
    prose`The leader does not send it the log again: it has noted that this server has it. So the
      write is on one server only, until the third one gets it. If the leader dies before that, the
      other two elect one of them that does not have it. At no time is more than one server down.`,
    prose`With its own disk a server has the log as soon as it is back. Its state is not on the
      disk: it carries out the whole log again, or takes its last *snapshot* and carries out what
      follows.`,
    prose`If the disk is lost, so is the server. The machine joins under a new name, first as a
      learner, and then one change puts it in the old one’s place. That takes longer, and until then
      the cluster cannot bear another failure. But it waits, and forgets nothing.`,
  ],
  advice: prose`If a server loses any of its persistent state, it cannot safely rejoin the cluster
    with its prior identity.`,
  challenge: prose`Let S1 live longer. What has to happen before it dies, for the write to be
    safe?`,
  goal: {
    variant: 'an-empty-disk',
    by: { lives: [100, 500] },
    keeps: ['committed-entry-lost'],
    why: prose`S3 had got the write before S1 died, and did not vote for a server with less in its
      log. S2 was no help: S1 still believed that it had everything.`,
  },
  seed: 3,
  parameters: [
    {
      name: 'lives',
      title: 'When S2 is back, S1 lives for',
      unit: 'ms',
      least: 0,
      most: 500,
      usual: 15,
    },
  ],
  picture: {
    messages: ['ClientReply', 'RequestVote', 'RequestVoteReply', 'AppendEntries'],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  measures: [UNTIL_THE_LOG_IS_BACK, APPLIED_AGAIN],
  pairs: [
    {
      name: 'sooner-with-its-disk',
      sentence: 'A server with its own disk has the log sooner than a new member.',
      measure: UNTIL_THE_LOG_IS_BACK.name,
      less: 'its-log',
      than: 'as-a-new-member',
      expect: holds,
    },
    {
      name: 'less-to-apply',
      sentence: 'With a snapshot a server applies fewer old entries than without one.',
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
      title: 'an empty disk, the old name',
      ends: 'a write is lost',
      expect: {
        ...always,
        'committed-entry-lost': sometimes(17),
        'leader-completeness': sometimes(17),
        'state-machine-safety': sometimes(17),
      },
      story: [
        gone,
        back('S2 is back, with an empty disk. It does not know that it has forgotten anything.'),
        leaderDies,
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`S3 is elected without A’s last write. S2 had that write, and would never have
            voted for S3. With an empty log it does.`,
        },
        leaderIsBack,
      ],
      otherwise: 'Nothing was lost this time: the next leader had the write, too.',
    },
    {
      id: 'its-log',
      title: 'its log',
      ends: 'nothing is lost',
      expect: always,
      story: [
        gone,
        back('S2 is back, with its log. It has A’s write, and votes for no server without it.'),
        leaderDies,
        elected,
        leaderIsBack,
      ],
    },
    {
      id: 'snapshot-and-log',
      title: 'a snapshot and its log',
      ends: 'less to do again',
      expect: always,
      story: [
        gone,
        back('S2 is back. Its disk has a snapshot of its state, and the entries that follow it.'),
        leaderDies,
        elected,
        leaderIsBack,
      ],
    },
    {
      id: 'as-a-new-member',
      title: 'an empty disk, a new member',
      ends: 'waits for S1',
      expect: always,
      story: [
        { ...gone, text: 'S2 dies, right after A has been told ok, and its disk is lost.' },
        {
          when: { kind: 'crash', node: 'S1' },
          unless: deposed,
          text: 'Now S1 dies, which led. S3 is alone, and cannot be elected.',
        },
        {
          when: { kind: 'begin', node: 'O', type: 'AddLearner' },
          text: prose`O adds the machine of S2, with a new disk and a new name: S4. It is to be a
            learner.`,
        },
        { ...leaderIsBack, text: 'S1 is back, and has its disk. With S3 it is a majority again.' },
        {
          when: { kind: 'begin', node: 'O', type: 'ChangeConfiguration' },
          text: 'O has been told that S4 is a learner. It puts S4 in the place of S2, in one change.',
        },
        {
          when: { kind: 'end', node: 'O', type: 'ChangeConfiguration', why: 'ok' },
          text: 'The cluster is S1, S3 and S4. One of them may die again.',
        },
      ],
    },
  ],
};
