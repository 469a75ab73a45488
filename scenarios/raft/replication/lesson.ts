/** What an ok is worth, and what n servers buy. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
  STILL_ANSWERS,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const OK = { kind: 'send', type: 'ClientReply', data: { status: 'OK' } } as const;

/** From its second ok on, a leader reaches few of the others; a moment later it dies. */
const cutOff = { kind: 'partition', after: { ...OK, nth: 2 } } as const;
const newLeader = { kind: 'fact', type: 'leads', after: cutOff } as const;

/** @param enough why the leader may say ok */
function dying(enough: string): readonly Beat[] {
  return [
    { when: OK, text: `The leader tells A ok: ${enough}` },
    {
      when: cutOff,
      text: prose`The leader has just said ok for the second time. From now on it reaches only
        some of the others, or none.`,
    },
    {
      when: { kind: 'crash', after: cutOff },
      text: 'The leader dies. What only it had is gone.',
    },
    {
      when: newLeader,
      text: prose`A majority has elected another leader. From now on its log is the one that
        counts.`,
    },
  ];
}

const answered: Beat = {
  when: { kind: 'end', why: 'ok', after: newLeader },
  text: 'A is answered again: the others go on without the dead server.',
};

export const lesson: Lesson = {
  id: 'raft/replication',
  title: 'How many must have it',
  alsoCalled: ['quorum', 'replicated log', 'data loss'],
  theme: 'consensus',
  question: 'The leader says ok, and dies. On how many servers must the command have been?',
  source: raftPaper('Sections 2 and 5.3'),
  text: [
    prose`A leader appends a client’s command to its log and sends it to the others. When may it
      say ok? Answering as soon as the *leader* has it is fast, but then the client relies on a
      single machine: if that dies before the others have the command, it is lost.`,
    prose`If the leader waits until *all* have it, nothing is lost, but one dead server stops
      everything. A *majority* gives you both. Two majorities always share a server, so every
      later leader has all that was acknowledged; and a minority of the servers may be down.`,
    prose`So three servers survive one death, five survive two, and seven survive three. Four
      survive only one, like three.`,
  ],
  advice: prose`The service is available while a majority of the servers run, and can talk to each
    other and to clients.`,
  challenge: prose`With a majority, let two leaders die one after the other. How many servers does
    it take at least for A to be answered still?`,
  goal: {
    variant: 'after-a-majority',
    by: { deaths: [2, 2], servers: [5, 5] },
    keeps: ['still-answers'],
    why: prose`Five are enough: the three that are left are a majority of five. Of four servers
      two would be left, and they are no majority.`,
  },
  seed: 3,
  parameters: [
    { name: 'servers', title: 'Servers', unit: 'servers', least: 3, most: 7, usual: 5 },
    { name: 'deaths', title: 'Leaders that die', unit: 'servers', least: 1, most: 3, usual: 1 },
  ],
  picture: { messages: ['ClientRequest', 'ClientReply', 'AppendEntries'] },
  claims: [COMMITTED_ENTRY_LOST, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'after-one',
      title: 'ok after one',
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
        ...dying('it has the command itself, and does not wait for the others.'),
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`The new leader does not have a command for which A was told ok. That command
            is lost.`,
        },
        answered,
      ],
      otherwise: 'Nothing was lost this time: every command for which A was told ok is there.',
    },
    {
      id: 'after-a-majority',
      title: 'ok after a majority',
      ends: 'safe, and goes on',
      expect: {
        ...safe,
        'committed-entry-lost': holds,
        'still-answers': holds,
        'a-command-commits': holds,
      },
      story: [...dying('a majority of the servers has the command.'), answered],
    },
    {
      id: 'after-all',
      title: 'ok after all',
      ends: 'safe, and stops',
      expect: {
        ...safe,
        'committed-entry-lost': holds,
        'still-answers': breaks,
        'a-command-commits': holds,
      },
      story: [
        ...dying('all servers have the command.'),
        {
          when: { kind: 'end', why: 'info', after: newLeader },
          unless: { kind: 'crash', node: 'A' },
          text: prose`The run ends, and A still waits. All servers that are alive have the
            command. But one is dead, and the leader waits for *all*.`,
        },
      ],
    },
  ],
};
