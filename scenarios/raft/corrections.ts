/** Corrections to Raft, which changed released runs or their verdicts. */
import type { Correction, FormerLesson } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

const CRASH: Pattern = { kind: 'crash' };

const crashesOf = (...nodes: string[]): Pattern[] => nodes.map((node) => ({ ...CRASH, node }));

const WITH_LOGS = [
  'disruptive-server',
  'duplicate-command',
  'election',
  'expired-session',
  'figure-8',
  'forgotten-vote',
  'handing-over',
  'jobs',
  'leader-in-the-minority',
  'membership',
  'new-voter',
  'partial-partition',
  'read-token-reuse',
  'reappearing-index',
  'recovery',
  'replication',
  'snapshot',
  'stale-read',
  'truncation',
].map((name) => `raft/${name}`);

const ADDED_BACK =
  'A leader that is added back before its removal commits no longer sends its log to itself.';

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '45537a2',
    lessons: ['raft/figure-8'],
    sentence:
      'The client now tries each server once and then sends a new command, so an overwritten ' +
      'entry differs from the entry that replaces it. The run lasts 5 s instead of 4 s.',
  },
  {
    after: '45537a2',
    lessons: ['raft/forgotten-vote'],
    sentence: 'A server now always crashes after it grants a vote, instead of 3 times in 10.',
  },
  {
    after: '45537a2',
    lessons: ['raft/duplicate-command'],
    above: ['patience', 100],
    sentence: 'With a long client timeout, the run now lasts longer so that a command can commit.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/expired-session'],
    events: [{ kind: 'restart', data: { disk: 'empty' } }],
    claims: ['applied-twice'],
    sentence: 'Commands of two sessions no longer count as the same request.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/jobs'],
    events: ['W1', 'W2'].map((node) => ({ kind: 'send', node, type: 'alive', nth: 40 })),
    sentence: 'The Master now reminds the workers regularly, so a lost notification loses no job.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/handing-over'],
    events: crashesOf('A', 'Operator', 'S2', 'S3'),
    sentence: 'S1 now restarts after its own crash, instead of after the first crash of any node.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/handing-over'],
    isEdited: true,
    claims: ['no-leader-for-long'],
    sentence: 'A period without a leader now also counts if it lasts until the end of the run.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/leader-in-the-minority'],
    isEdited: true,
    claims: [
      'committed-while-walled-off',
      'it-is-forgotten',
      'its-client-is-told-nothing',
      'its-client-was-not-told-ok',
    ],
    sentence:
      'The claims about the minority now refer only to the lesson’s own partition, to commands ' +
      'that S1 accepts as leader, and to a client that is up.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/disruptive-server'],
    events: [{ kind: 'send', peer: 'S3', data: { voteGranted: true } }],
    isEdited: true,
    claims: ['healthy-leader-deposed'],
    sentence: 'A leader no longer counts as healthy if one of S3’s voters has lost it too.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/duplicate-command'],
    events: crashesOf('A'),
    claims: ['refused-by-own-lock'],
    sentence: 'A client that crashed before it released the lock no longer counts as locked out.',
  },
  {
    after: '0.2.0',
    lessons: [
      'raft/handing-over',
      'raft/new-voter',
      'raft/recovery',
      'raft/replication',
      'raft/snapshot',
    ],
    events: crashesOf('A', 'B', 'O', 'Operator'),
    claims: ['still-answers'],
    sentence: 'The crash of a client no longer counts as the crash of a server.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/new-voter'],
    isEdited: true,
    claims: ['nothing-commits-meanwhile'],
    sentence:
      'A commit now counts as waiting for S4 only if S4 became a voter without the log, and a ' +
      'server crashed.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/membership'],
    isEdited: true,
    claims: ['committed-on-both-sides'],
    sentence: 'Commits on both sides of any partition now count, but only if their logs diverge.',
  },
  {
    after: '0.2.0',
    lessons: ['raft/figure-8', 'raft/membership'],
    isEdited: true,
    claims: ['committed-entry-overwritten'],
    sentence: 'An earlier leader’s late message may now replace a spare copy of a committed entry.',
  },
  {
    after: '0.2.0',
    lessons: WITH_LOGS,
    events: [{ kind: 'restart', after: { kind: 'slowSync' } }],
    claims: [
      'committed-entry-lost',
      'it-is-forgotten',
      'leader-completeness',
      'log-matching',
      'same-log-other-state',
      'split-vote',
    ],
    sentence: 'The claims now allow for a write to a slow disk that a crash has undone.',
  },
  {
    after: '0.3.0',
    lessons: ['raft/leader-in-the-minority'],
    claims: ['it-is-forgotten', 'its-client-is-told-nothing'],
    isUnexercised: true,
    sentence:
      'S1 must delete its entry only if another leader commits first, and A can expect a reply ' +
      'only if it runs, asks its own side and the partition lasts. Otherwise these claims are ' +
      'now not exercised.',
  },
  {
    after: '0.3.0',
    lessons: ['raft/partial-partition'],
    events: [{ kind: 'partition' }],
    claims: ['no-leader-lasts'],
    isUnexercised: true,
    sentence: 'A leader that still leads when the run ends just after a partition has not failed.',
  },
  {
    after: '0.3.0',
    lessons: ['live/raft'],
    events: [
      { kind: 'deliver', type: 'AddServer', after: { kind: 'deliver', type: 'RemoveServer' } },
    ],
    sentence: ADDED_BACK,
  },
];

export const FORMER_LESSONS: readonly FormerLesson[] = [
  { release: '45537a2', lesson: 'raft/duplicate-command', lacks: ['lost'] },
  { release: '45537a2', lesson: 'raft/figure-8', seed: 181 },
];
