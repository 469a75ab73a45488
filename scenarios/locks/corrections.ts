/** Corrections to the locks, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['locks/lease'],
    events: [{ kind: 'clock', node: 'Redis' }],
    sentence: 'A key now expires even if Redis’s clock was set back to before the run’s start.',
  },
  {
    after: '0.2.0',
    lessons: ['locks/lease'],
    events: [{ kind: 'resume' }],
    sentence: 'The first lock holder now resumes within 500 ms, even if another pause came first.',
  },
  {
    after: '0.2.0',
    lessons: ['locks/lease'],
    events: [{ kind: 'restart', node: 'file' }],
    sentence: 'The file now keeps its count and its highest token when it restarts.',
  },
  {
    after: '0.2.0',
    lessons: ['locks/lease'],
    events: [
      { kind: 'linkUp' },
      { kind: 'duplicate' },
      { kind: 'restart' },
      { kind: 'linkDown', peer: 'Redis' },
    ],
    sentence:
      'A process now repeats its request after a broken connection, and ignores older replies.',
  },
  {
    after: '0.2.0',
    lessons: ['locks/lease'],
    variants: ['no-lease'],
    events: [
      { kind: 'crash', nth: 2 },
      { kind: 'crash', node: 'Redis' },
      { kind: 'crash', node: 'file' },
      { kind: 'restart' },
      { kind: 'partition' },
      { kind: 'pause' },
      { kind: 'delay' },
      { kind: 'linkUp' },
    ],
    claims: ['dead-owner-blocks'],
    sentence: 'A wait now counts against a crashed owner only while Redis has that owner’s key.',
  },
  {
    after: '0.2.0',
    lessons: [
      'locks/reentrant',
      'locks/readers-writer',
      'locks/double-promote',
      'locks/lock-order',
    ],
    events: [{ kind: 'restart' }],
    claims: [
      'waits-for-itself',
      'others-wait-for-ever',
      'deadlock',
      'writer-starves',
      'reader-starves',
    ],
    sentence: 'The claims no longer count locks that a process held before its restart.',
  },
];
