/** Corrections after release 0.3.0, to the rules of three protocols. */
import type { Correction } from './correction.ts';

const ADDED_BACK =
  'A leader that is added back before its removal commits no longer sends its log to itself.';

export const RULE_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.3.0',
    lessons: ['live/raft'],
    events: [
      { kind: 'deliver', type: 'AddServer', after: { kind: 'deliver', type: 'RemoveServer' } },
    ],
    sentence: ADDED_BACK,
  },
  { after: '0.3.0', lessons: ['models/raft-faults'], variants: ['mixed'], sentence: ADDED_BACK },
  {
    after: '0.3.0',
    lessons: ['kvs/stale-follower', 'kvs/out-of-band-trigger'],
    isEdited: true,
    events: [
      { kind: 'linkDown', node: 'A', peer: 'B' },
      { kind: 'linkDown', node: 'B', peer: 'A' },
    ],
    sentence: 'A client now keeps its broker when its connection to another client breaks.',
  },
  {
    after: '0.3.0',
    lessons: ['models/locks-calls'],
    variants: ['fair'],
    sentence: 'The fair lock now wakes a waiting writer when the last reader calls “promote”.',
  },
];
