/** Corrections to the standalone models, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

const CRASH: Pattern = { kind: 'crash' };

const ADDED_BACK =
  'A leader that is added back before its removal commits no longer sends its log to itself.';

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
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
  { after: '0.3.0', lessons: ['models/raft-faults'], variants: ['mixed'], sentence: ADDED_BACK },
  {
    after: '0.3.0',
    lessons: ['models/locks-calls'],
    variants: ['fair'],
    sentence: 'The fair lock now wakes a waiting writer when the last reader calls “promote”.',
  },
];
