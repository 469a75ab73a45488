/** Corrections to the classics about replication after release 0.2.0. */
import type { Correction } from '../../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';

const CRASH: Pattern = { kind: 'crash' };

const OVERTAKEN_QUESTIONS = ['Bob', 'Carol', 'sequencer'].map((node): Pattern => {
  const arrival = { kind: 'deliver', node, peer: 'Alice' } as const;
  return { ...arrival, data: { text: 'Q1' }, after: { ...arrival, data: { text: 'Q2' } } };
});

const LOSS: Pattern = { kind: 'lose' };

const DUPLICATE: Pattern = { kind: 'duplicate' };

/** A message carries the number of its sender's marks, so a new mark changes later messages. */
const PAYMENTS_AFTER_A_REPORT = ['B1', 'B2', 'B3', 'B4', 'B5'].map((node): Pattern => {
  const report: Pattern = { kind: 'fact', type: 'marked', node, data: { label: 'report' } };
  return { kind: 'send', node, after: report };
});

export const REPLICATION_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['classics/chain-replication'],
    variants: ['read-at-the-tail', 'craq'],
    sentence: 'A client now retries after a timeout, and the master then removes silent servers.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/chain-replication'],
    events: [{ kind: 'crash', nth: 2 }],
    claims: ['all-writes-return', 'all-reads-return', 'a-history-is-a-prefix-of-the-one-before'],
    sentence:
      'A second crash no longer returns an empty server to the chain. A client that crashes ' +
      'does not start again, and its completed operations still count.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/primary-backup'],
    variants: ['forward-everything'],
    sentence: 'A client that gets no reply now asks the view service for another view change.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/primary-backup'],
    events: [CRASH],
    claims: ['acknowledged-writes-survive', 'both-clients-finish'],
    sentence:
      'A server that reboots empty no longer serves, and a write survives if the backup has it.' +
      ' A client that crashes does not start again, and its completed operations still count.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/primary-backup'],
    events: [
      LOSS,
      DUPLICATE,
      { kind: 'deliver', type: 'ack', node: 'S1', after: { kind: 'timerFired', node: 'views' } },
    ],
    sentence:
      'A server now accepts a forwarded request or an acknowledgement only in its own view, and' +
      ' a state transfer only once.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/crdts'],
    sentence: 'A device now keeps its cart on disk, and resends it until it is acknowledged.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/gossip'],
    variants: ['push-pull-with-tombstones'],
    sentence: 'A replica now keeps its tombstone on disk, and calls for as long as it has x.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/gossip'],
    events: [CRASH],
    claims: ['a-deleted-entry-stays-deleted', 'every-round-runs'],
    sentence:
      'The claims now notice when a restart brings x back, and expect no rounds from a replica ' +
      'that is down.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/causal-broadcast'],
    variants: ['deliver-on-arrival', 'sequencer-without-fifo-links'],
    events: OVERTAKEN_QUESTIONS,
    claims: ['causal-q1-before-its-answer'],
    sentence: 'Causal order implies FIFO order, so its claim now also requires Q1 before Q2.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/causal-broadcast'],
    events: [CRASH, LOSS, DUPLICATE, { kind: 'pause' }, { kind: 'clog' }],
    claims: [
      'fifo-q1-before-q2',
      'causal-q1-before-its-answer',
      'total-one-order-for-all',
      'every-post-is-delivered',
    ],
    sentence:
      'A repeated post is now ignored. A missing post breaks causal order if a later post is ' +
      'delivered, but not total order, and the claims remember a crashed user’s screen.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/consistency-models'],
    events: [CRASH],
    claims: ['every-process-finishes', 'a-majority-finishes'],
    sentence:
      'A process that loses its replica no longer continues its session, and a finished process' +
      ' stays finished after a crash.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/snapshot'],
    events: PAYMENTS_AFTER_A_REPORT,
    sentence:
      'A bank now reports its part of the snapshot, so that a crash cannot erase it. The ' +
      'transfers are the same.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/snapshot'],
    events: [CRASH],
    claims: ['the-snapshot-has-all-the-money', 'the-snapshot-completes'],
    sentence: 'The claims now count a bank’s finished part of the snapshot even after a crash.',
  },
];
