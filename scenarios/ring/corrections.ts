/** Corrections to the ring, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';

/** The variants that run the repaired ring, by lesson. */
const REPAIRED: Readonly<Record<string, readonly string[]>> = {
  'ring/resize': ['repaired', 'repaired-lossy'],
  'ring/member-dies': ['health-checks', 'pings', 'repaired'],
  'ring/master-dies': ['on-raft', 'on-raft-behind-a-wall'],
  'ring/stale-ack': ['two-rounds', 'epoch'],
  'ring/lost-release': ['repeated'],
  'ring/false-suspicion': ['drop', 'refuse-results', 'lease'],
  'ring/jobs': ['on-raft'],
};

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: Object.keys(REPAIRED),
    variants: [...new Set(Object.values(REPAIRED).flat())],
    sentence:
      'The record now keeps on disk exactly which jobs have a result, and a restarted member ' +
      'always rejoins in a new round. Previously, a restart could lose a job or stall the ring.',
  },
  {
    after: '0.2.0',
    lessons: ['ring/member-dies'],
    variants: ['repaired'],
    sentence:
      'A lease now lasts 550 ms instead of 600 ms, so that the lease and the longest job end ' +
      'before the Master drops the member.',
  },
  {
    after: '0.2.0',
    lessons: ['ring/master-dies'],
    variants: ['standby', 'standby-behind-a-wall'],
    isEdited: true,
    events: [
      { kind: 'restart' },
      { kind: 'pause' },
      { kind: 'clog' },
      { kind: 'lose', type: 'SYNC' },
      { kind: 'crash', after: { kind: 'fact', type: 'leads', node: 'Deputy' } },
    ],
    claims: ['ring-stopped-for-ever', 'sync_to-below-done'],
    sentence:
      'The claims no longer take the standby for a working member, or one Master’s cut for the ' +
      'other’s.',
  },
  {
    after: '0.3.0',
    lessons: ['live/ring'],
    isEdited: true,
    events: [{ kind: 'pause' }, { kind: 'partition' }, { kind: 'clog' }],
    claims: ['every-resize-finishes'],
    sentence: 'The ring may now leave out a member that is paused or cut off from the Master.',
  },
  {
    after: '0.3.0',
    lessons: [
      'live/ring',
      'ring/false-suspicion',
      'ring/master-dies',
      'ring/member-dies',
      'ring/resize',
      'ring/stale-ack',
    ],
    isEdited: true,
    events: [{ kind: 'pause' }],
    claims: ['stopped-before-phase-2', 'two-member-lists-at-work'],
    sentence: 'A paused member now counts as working only once it starts or continues a job.',
  },
  {
    after: '0.3.0',
    lessons: ['live/ring', 'ring/false-suspicion'],
    edit: 'crashAfter',
    claims: [
      'done-too-late',
      'every-job-gets-a-result',
      'every-resize-finishes',
      'executed-twice',
      'never-executed',
      'result-recorded-twice',
    ],
    sentence: 'Work that a server has written to disk now counts, even if it crashes just after.',
  },
];
