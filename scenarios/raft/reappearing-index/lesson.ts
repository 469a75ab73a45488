/** A place in the log that is given out twice, and a client that is told ok for another's write. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  A_COMMAND_COMMITS,
  ANSWERED_FOR_ANOTHER_COMMAND,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { safe } from '../safe.ts';

const walled = { kind: 'partition' } as const;
const fallen = { kind: 'heal' } as const;

const sentAway: Pattern = {
  kind: 'deliver',
  node: 'A',
  peer: 'S1',
  type: 'ClientReply',
  data: { status: 'NOT_LEADER' },
  after: fallen,
};

const before: readonly Beat[] = [
  {
    when: walled,
    text: 'A wall rises: S1, which leads, and client A on one side; S2, S3 and B on the other.',
  },
  {
    when: { kind: 'fact', type: 'appended', node: 'S1', after: walled },
    unless: fallen,
    text: prose`S1 puts A’s *2* into its log as entry 2. It will tell A ok when entry 2 is carried
      out. But it reaches no other server.`,
  },
  {
    when: { kind: 'fact', type: 'leads', after: walled },
    unless: fallen,
    text: 'S2 and S3 no longer hear from S1, and elect a leader of their own.',
  },
  {
    when: { kind: 'end', node: 'B', why: 'ok' },
    unless: fallen,
    text: 'B’s *3* is on two of three servers, and B is told ok. There it is entry 2.',
  },
  { when: fallen, text: 'The wall falls. The servers reach each other again.' },
  {
    when: { kind: 'fact', type: 'truncated', node: 'S1', after: walled },
    text: 'S1 deletes its entry 2, and takes over that of the new leader.',
  },
];

export const lesson: Lesson = {
  id: 'raft/reappearing-index',
  title: 'Waiting for entry 2',
  alsoCalled: ['re-appearing indices', 'false acknowledgement', 'wrong reply', 'index reuse'],
  theme: 'consensus',
  question: 'A leader tells its client ok when entry 2 is carried out. Whose entry is that?',
  source: {
    document: 'Gjengset, Students’ Guide to Raft (2016)',
    where: 'Applying client operations; Re-appearing indices',
  },
  text: [
    prose`A client’s command is put into the log, and the server that took it waits until it is
      carried out. The simplest way is to remember its *index*: when entry 2 is carried out, the
      client that waits for it is told ok.`,
    prose`But an entry that is not committed can be replaced. Another leader gives the same index to
      another command, and that is the one that is carried out. A is told ok for B’s write, and its
      own is in no log.`,
    prose`None of Raft’s own promises is broken by that: the logs agree, and nothing committed is
      lost. The mistake is in the layer above, and tests of the log alone do not find it.`,
    prose`An index with its *term* names one entry for ever, since a term has one leader, which
      gives out each index once. So the server compares both, or the command itself, and tells
      clients whose entry was replaced to ask again.`,
  ],
  advice: prose`Once the operation at that index is sent to \`apply()\`, you can tell whether or not
    the client’s operation succeeded based on whether the operation that came up for that index is
    in fact the one you put there.`,
  challenge: prose`Let the wall fall sooner, so that A’s ok is true although S1 looks at the index
    alone.`,
  goal: {
    variant: 'by-index',
    by: { wall: [50, 150] },
    keeps: ['answered-for-another-command'],
    why: prose`S1 still leads when the wall falls, and commits its own entry 2. The index stands for
      the right command, by luck.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The wall stands', unit: 'ms', least: 50, most: 1000, usual: 400 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'AppendEntries'],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  claims: [ANSWERED_FOR_ANOTHER_COMMAND, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'by-index',
      title: 'by its index',
      ends: 'ok for another’s write',
      expect: {
        ...safe,
        'answered-for-another-command': sometimes(82),
        'a-command-commits': holds,
      },
      story: [
        ...before,
        {
          when: { violated: 'answered-for-another-command' },
          text: prose`A is told ok. But *2* was never written: entry 2 is B’s *3*.`,
        },
      ],
      otherwise: 'A’s own write was carried out this time before it was told ok.',
    },
    {
      id: 'by-index-and-term',
      title: 'by index and term',
      ends: 'told to ask again',
      expect: { ...safe, 'answered-for-another-command': holds, 'a-command-commits': holds },
      story: [
        ...before,
        {
          when: sentAway,
          text: prose`S1 leads no more, and tells A to ask another server. It cannot say what will
            become of A’s write.`,
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', after: fallen },
          text: 'A’s own write is carried out, and A is told ok.',
        },
      ],
    },
  ],
};
