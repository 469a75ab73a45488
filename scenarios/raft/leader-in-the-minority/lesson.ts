/** A leader that does not know it has lost its majority, and what its client is told. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_WHILE_WALLED_OFF,
  IT_IS_FORGOTTEN,
  ITS_CLIENT_IS_TOLD_NOTHING,
  ITS_CLIENT_WAS_NOT_TOLD_OK,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const walled = { kind: 'partition' } as const;
const fallen = { kind: 'heal' } as const;
const accepted = { kind: 'fact', type: 'appended', node: 'S1', after: walled } as const;
const resigns = { kind: 'fact', type: 'resigns', node: 'S1' } as const;
const resigned = { kind: 'fact', type: 'resigns', after: fallen } as const;

const before: readonly Beat[] = [
  {
    when: { kind: 'end', node: 'A', why: 'ok' },
    text: 'A’s first write is on a majority: it is committed, and A is told ok.',
  },
  {
    when: walled,
    text: prose`A wall cuts the network in two. On one side are S1, which leads, S2 and client A;
      on the other S3, S4, S5 and client B. None of them is told.`,
  },
  {
    when: { kind: 'begin', node: 'A', after: walled },
    unless: fallen,
    text: 'A writes 2. It asks S1, which has been the leader so far.',
  },
  {
    when: accepted,
    unless: fallen,
    text: prose`S1 appends the command to its log, and sends it on. Only S2 can get it. That makes
      two servers of five, which is no majority.`,
  },
  {
    when: { kind: 'fact', type: 'leads', after: walled },
    unless: fallen,
    text: prose`S3, S4 and S5 no longer hear from S1. Three of five are a majority: they elect a
      leader of their own, in a later term.`,
  },
  {
    when: { kind: 'end', node: 'B', why: 'ok' },
    text: 'B is told ok: its 3 is on a majority of the servers, and so it is committed.',
  },
];

const after: readonly Beat[] = [
  { when: fallen, text: 'The wall falls.' },
  {
    when: { kind: 'fact', type: 'truncated', node: 'S1', after: { ...fallen, after: accepted } },
    text: prose`S1 hears from a leader of a later term, and deletes the entries that conflict with
      that leader’s log. A’s 2 is gone.`,
  },
  {
    when: { kind: 'end', node: 'A', why: 'ok', after: fallen },
    text: 'A is told ok after all: now that the wall has fallen, its 2 is on a majority.',
  },
  {
    when: { kind: 'end', node: 'A', why: 'info' },
    unless: { kind: 'crash', node: 'A' },
    text: prose`A’s call is still open when the run ends. It was told neither *ok* nor *failed*: A
      cannot know whether 2 was written. That is what *unknown* means.`,
  },
];

/** S1 steps down, and tells its client. */
const stepsDown: Beat = {
  when: { kind: 'fact', type: 'noticed', node: 'A', after: walled },
  unless: fallen,
  text: prose`S1 has not heard from a majority for the length of an election time-out. It steps
    down, and tells A to ask another server. It cannot say whether 2 will be written.`,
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
  alsoCalled: ['split brain', 'network partition', 'stale leader'],
  theme: 'consensus',
  question: 'The leader is cut off with only one follower. What is its client told?',
  source: raftThesis('Section 6.2'),
  text: [
    prose`S1 goes on leading: for all it knows, its followers are only slow. It takes A’s command,
      and cannot commit it without a majority. Meanwhile the majority has elected another leader.
      So there are two leaders, but *not in the same term*, and only one of them can commit.`,
    prose`A’s write is lost, but it was never acknowledged. While the wall stands, A is told
      *nothing*, and that does not mean “no”: if the wall falls before the others elect a leader,
      the same write is committed.`,
    prose`A leader that no longer hears from a majority can step down, and tell its clients to ask
      another server. It does not say that the command has failed, because it cannot know that.`,
    prose`Stepping down has a price. S1 now stands for election again and again, each time in a
      newer term, and cannot win. When the wall falls, the others hear of that newer term, and
      their leader has to resign although nothing was wrong with it. For about 200 ms there is no
      leader.`,
    prose`The cure for that is *PreVote* (section 9.6 of the thesis): before a server begins a new
      term, it asks the others whether it would win. Behind the wall too few can answer. So S1
      begins no new term, and the leader of the others stays when the wall falls.`,
  ],
  advice: prose`A leader in Raft steps down if an election timeout elapses without a successful
    round of heartbeats to a majority of its cluster; this allows clients to retry their requests
    with another server.`,
  challenge: prose`Let the wall fall after 200 ms. How often is A’s write committed after all, and
    what does that depend on?`,
  goal: {
    variant: 'keeps-on',
    by: { wall: [200, 200] },
    shows: [{ violated: 'it-is-forgotten' }],
    why: prose`A’s write is committed after all: the wall fell before the other side had a leader
      of its own.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The wall stands', unit: 'ms', least: 100, most: 4000, usual: 2000 },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'AppendEntries'],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  claims: [
    ITS_CLIENT_IS_TOLD_NOTHING,
    ITS_CLIENT_WAS_NOT_TOLD_OK,
    COMMITTED_WHILE_WALLED_OFF,
    IT_IS_FORGOTTEN,
    A_COMMAND_COMMITS,
    ...SAFETY,
  ],
  variants: [
    {
      id: 'keeps-on',
      title: 'the leader keeps on',
      ends: 'told nothing',
      expect: { ...always, 'its-client-is-told-nothing': breaks },
      story: [
        ...before,
        ...after,
        {
          when: { kind: 'fact', type: 'noticed', node: 'A', after: fallen },
          text: prose`Only now is A told to ask another server. This client is patient, and goes
            on waiting.`,
        },
      ],
    },
    {
      id: 'steps-down',
      title: 'it steps down',
      ends: 'told to ask elsewhere',
      expect: { ...always, 'its-client-is-told-nothing': holds },
      story: [
        ...before,
        stepsDown,
        ...after,
        ...['S3', 'S4', 'S5'].map((node) => ({
          when: { ...resigned, node },
          text: prose`${node} resigns as leader of the majority, although nothing was wrong with it:
            it has heard of a newer term, from a server that was behind the wall.`,
        })),
        {
          when: { kind: 'fact', type: 'leads', after: resigned },
          text: 'A majority has elected a leader again. In between there was none.',
        },
      ],
    },
    {
      id: 'pre-vote',
      title: 'and asks before it stands',
      ends: 'told to ask elsewhere; the new leader stays',
      expect: { ...always, 'its-client-is-told-nothing': holds },
      story: [
        ...before,
        stepsDown,
        {
          when: { kind: 'send', type: 'PreVote', node: 'S1', after: { ...resigns, after: walled } },
          unless: fallen,
          text: prose`S1 would like to be elected again. First it asks the others whether they would
            vote for it. Only S2 can hear that, so S1 does not stand, and its term stays as it is.`,
        },
        ...after,
        {
          when: { kind: 'deliver', type: 'AppendEntries', node: 'S1', after: fallen },
          text: prose`S1 hears from the leader of the others, and follows it. No newer term has
            begun behind the wall, so that leader goes on leading.`,
        },
      ],
    },
  ],
};
