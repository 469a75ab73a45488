/** Corrections to the classics about clocks and transactions after release 0.2.0. */
import type { Correction } from '../../../sim-core/lesson/correction.ts';

export const CLOCKS_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['classics/lamport-clocks', 'classics/vector-clocks'],
    events: [{ kind: 'lose' }, { kind: 'crash' }, { kind: 'pause' }, { kind: 'delay' }],
    claims: ['the-clocks-count-every-event'],
    sentence:
      'The clocks must now count only the events that occurred, even if a message never ' +
      'arrives.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/physical-clocks'],
    events: [{ kind: 'duplicate' }],
    sentence: 'A replica now ignores a duplicated edit.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/physical-clocks'],
    events: [{ kind: 'lose' }, { kind: 'crash' }, { kind: 'pause' }, { kind: 'delay' }],
    claims: ['the-last-edit-wins', 'the-replicas-agree'],
    sentence:
      'An edit now loses if and only if a replica has discarded it, even before a crash. Only ' +
      'running replicas must agree.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/snapshot-isolation'],
    sentence:
      'The database is now durable and commits a transaction only once, and a doctor retries a ' +
      'request that gets no reply.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/commit-wait'],
    sentence: 'Timestamps are now durable, and the client retries a commit that gets no reply.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/nakamoto'],
    sentence: 'Each node now keeps its chain on disk, and the miner repeats its last announcement.',
  },
];
