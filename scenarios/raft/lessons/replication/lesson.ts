/** Replication: what an acknowledgement guarantees, and how many crashes n servers tolerate. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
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
import { matchFirst } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';

const OK = { kind: 'send', type: 'ClientReply', data: { status: 'OK' } } as const;

const secondOk = { ...OK, nth: 2 } as const;
const secondWrite = { kind: 'deliver', type: 'ClientRequest', data: { sequenceNum: 2 } } as const;

/** After its second ack, a leader reaches few of the others and crashes a moment later. */
const cutOff = { kind: 'partition', after: secondOk } as const;
const newLeader = { kind: 'fact', type: 'leads', after: cutOff } as const;

/**
 * @param reason why the leader may acknowledge the command
 * @param acks the number of followers that a leader of five servers waits for
 */
function leaderCrash(reason: string, label: string, acks: number): readonly Beat[] {
  return [
    {
      when: secondOk,
      text: `Leader {node} acknowledges A’s command: ${reason}`,
      label,
      messages: [
        secondWrite,
        ...matchFirst(4, { kind: 'send', type: 'AppendEntries', after: secondWrite }),
        ...matchFirst(acks, {
          kind: 'deliver',
          type: 'AppendEntriesReply',
          data: { matchIndex: 3 },
        }),
      ],
    },
    {
      when: { kind: 'crash', node: 'A' },
      text: 'Client A crashes, but the servers keep what it has written.',
      label: 'A crashes',
    },
    {
      when: cutOff,
      text: 'From now on, the messages of leader {from.0} reach only some of the others, or none.',
      label: '{from.0}’s links fail',
      looksBeyond: true,
    },
    {
      when: { kind: 'crash', after: cutOff },
      text: prose`Leader {node} crashes, so an entry survives only if a copy has reached another
        server or is on its way.`,
      label: 'Leader crashes',
    },
  ];
}

const elected: Beat = {
  when: newLeader,
  text: 'A majority has elected {node} in term {term}, so its log is now authoritative.',
  label: '{node} is the new leader',
};

const repliesResume: Beat = {
  when: { kind: 'end', why: 'ok', after: newLeader },
  text: 'A gets replies again: the others continue without the crashed {crash.node}.',
  earlier: { crash: { kind: 'crash' } },
  label: 'Service continues',
  messages: matchFirst(2, { kind: 'deliver', type: 'AppendEntriesReply', data: { matchIndex: 5 } }),
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'raft/replication',
  title: 'How many replicas?',
  concept: 'Majority quorum',
  alsoCalled: ['quorum', 'replicated log', 'data loss', 'How many must have it'],
  theme: 'consensus',
  level: 'beginner',
  setting: prose`S1, S2 and so on are servers that replicate a log of writes with Raft, and A is
    their client.`,
  explanation: prose`A write is sure to survive a leader only if every group that can elect the next
    one includes a server that has it. Any two majorities overlap, so a majority of copies is
    enough. With fewer copies, a leader can be elected without the write.`,
  reading: citeThesis('basics', 'Log replication'),
  fix: {
    variant: 'after-a-majority',
    text: prose`The leader now acknowledges a write only once a majority has it. Every election then
      involves a server with the write, and that server will not vote for a candidate without it.`,
  },
  question:
    'The leader acknowledges a command and crashes. How many servers need a copy for the command to survive?',
  source: raftPaper('Sections 2 and 5.3'),
  text: [
    prose`A leader appends a client’s command to its log and sends the command to the others. When
      may the leader acknowledge the command? Replying as soon as the *leader* has the command is
      fast, but the client then relies on a single machine. If that machine crashes before the
      others have the command, the command is lost.`,
    prose`If the leader waits until *all* servers have the command, nothing is lost, but one crashed
      server stops everything. Waiting for a *majority* avoids both problems. Any two majorities
      share a server, so every later leader has everything that was acknowledged, and a minority of
      the servers may be down.`,
    prose`So three servers tolerate one crash, five tolerate two, and seven tolerate three. Four
      tolerate only one, like three.`,
  ],
  advice: prose`The service is available while a majority of the servers run, and can talk to each
    other and to clients.`,
  challenge: prose`In the variant *majority quorum*, crash two leaders one after the other. What is
    the smallest cluster in which A still gets replies?`,
  goal: {
    variant: 'after-a-majority',
    by: { deaths: [2, 2], servers: [5, 5] },
    keeps: ['still-answers'],
    why: prose`Five servers are enough: the remaining three are a majority. With four servers only
      two would remain, which is not a majority.`,
  },
  seed: 3,
  parameters: [
    { name: 'servers', title: 'Servers', unit: 'servers', least: 3, most: 7, usual: 5 },
    { name: 'deaths', title: 'Leaders that crash', unit: 'servers', least: 1, most: 3, usual: 1 },
  ],
  claims: [COMMITTED_ENTRY_LOST, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'after-one',
      title: 'asynchronous replication',
      kind: 'buggy',
      rule: prose`This Raft has one bug: the leader acknowledges a write as soon as it is in its own
        log, without waiting for any follower.`,
      ends: 'lost',
      expect: {
        'election-safety': holds,
        'leader-append-only': holds,
        'log-matching': holds,
        'leader-completeness': sometimes(44),
        'committed-entry-lost': sometimes(44),
        'still-answers': holds,
        'a-command-commits': holds,
      },
      story: [
        ...leaderCrash(
          'it has the command itself and does not wait for the others.',
          'Ok without waiting',
          0,
        ),
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`{node}, the leader of term {term}, lacks a command that was acknowledged to A,
            so that command is lost.`,
          label: 'New leader lacks the write',
          looksBeyond: true,
        },
      ],
      otherwise: 'Nothing was lost this time: every acknowledged command survived.',
    },
    {
      id: 'after-a-majority',
      title: 'majority quorum',
      kind: 'fixed',
      rule: prose`This is standard Raft: the leader acknowledges a write once a majority of the
        servers have it.`,
      ends: 'safe and available',
      expect: {
        ...safe,
        'committed-entry-lost': holds,
        'still-answers': holds,
        'a-command-commits': holds,
      },
      story: [
        ...leaderCrash(
          'a majority of the servers has the command.',
          'Says ok: a majority has it',
          2,
        ),
        elected,
        repliesResume,
      ],
    },
    {
      id: 'after-all',
      title: 'waiting for all replicas',
      kind: 'tempting',
      rule: prose`This Raft has one change: the leader acknowledges a write only once every server
        has it.`,
      ends: 'safe but unavailable',
      expect: {
        ...safe,
        'committed-entry-lost': holds,
        'still-answers': breaks,
        'a-command-commits': holds,
      },
      story: [
        ...leaderCrash('all servers have the command.', 'Says ok: all servers have it', 4),
        elected,
        {
          when: { kind: 'end', why: 'info', after: newLeader },
          unless: { kind: 'crash', node: 'A' },
          text: prose`The run ends with A still waiting: every live server has the command, but the
            leader waits for *all* servers, and one has crashed.`,
          label: 'No reply: a server is down',
          looksBeyond: true,
        },
      ],
    },
  ],
};
