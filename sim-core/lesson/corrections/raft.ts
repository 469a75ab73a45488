/** Corrections to the Raft lessons after release 0.2.0. */
import type { Pattern } from '../../kernel/events/pattern.ts';
import type { Correction } from './correction.ts';

const after = '0.2.0';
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

export const RAFT_CORRECTIONS: readonly Correction[] = [
  {
    after,
    lessons: ['raft/expired-session'],
    events: [{ kind: 'restart', data: { disk: 'empty' } }],
    claims: ['applied-twice'],
    sentence: 'Commands of two sessions no longer count as the same request.',
  },
  {
    after,
    lessons: ['raft/jobs'],
    events: ['W1', 'W2'].map((node) => ({ kind: 'send', node, type: 'alive', nth: 40 })),
    sentence: 'The Master now reminds the workers regularly, so a lost notification loses no job.',
  },
  {
    after,
    lessons: ['raft/handing-over'],
    events: crashesOf('A', 'Operator', 'S2', 'S3'),
    sentence: 'S1 now restarts after its own crash, instead of after the first crash of any node.',
  },
  {
    after,
    lessons: ['raft/handing-over'],
    isEdited: true,
    claims: ['no-leader-for-long'],
    sentence: 'A period without a leader now also counts if it lasts until the end of the run.',
  },
  {
    after,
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
    after,
    lessons: ['raft/disruptive-server'],
    events: [{ kind: 'send', peer: 'S3', data: { voteGranted: true } }],
    isEdited: true,
    claims: ['healthy-leader-deposed'],
    sentence: 'A leader no longer counts as healthy if one of S3’s voters has lost it too.',
  },
  {
    after,
    lessons: ['raft/duplicate-command'],
    events: crashesOf('A'),
    claims: ['refused-by-own-lock'],
    sentence: 'A client that crashed before it released the lock no longer counts as locked out.',
  },
  {
    after,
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
    after,
    lessons: ['raft/new-voter'],
    isEdited: true,
    claims: ['nothing-commits-meanwhile'],
    sentence:
      'A commit now counts as waiting for S4 only if S4 became a voter without the log, and a ' +
      'server crashed.',
  },
  {
    after,
    lessons: ['raft/membership'],
    isEdited: true,
    claims: ['committed-on-both-sides'],
    sentence: 'Commits on both sides of any partition now count, but only if their logs diverge.',
  },
  {
    after,
    lessons: ['raft/figure-8', 'raft/membership'],
    isEdited: true,
    claims: ['committed-entry-overwritten'],
    sentence: 'An earlier leader’s late message may now replace a spare copy of a committed entry.',
  },
  {
    after,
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
    after,
    lessons: [
      'chang-roberts',
      'lamport-mutex',
      'mc-paxos',
      'paxos',
      'transaction-commit',
      'two-phase',
    ].map((name) => `models/${name}`),
    events: [CRASH],
    claims: ['consistent', 'correctness', 'mutex', 'one-value-chosen'],
    sentence:
      'An invariant now remembers the votes and decisions of a crashed node, which is no longer ' +
      'a candidate or in a critical section.',
  },
];
