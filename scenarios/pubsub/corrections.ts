/** Corrections to publish-subscribe, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

const CRASH: Pattern = { kind: 'crash' };

const STALLS: readonly Pattern[] = [{ kind: 'delay' }, { kind: 'pause' }, { kind: 'clock' }];

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['pubsub/slow-joiner'],
    variants: ['hello'],
    events: [{ kind: 'linkDown' }],
    sentence:
      'A broken connection now starts a new round of hellos, which both subscribers answer.',
  },
  {
    after: '0.2.0',
    lessons: ['pubsub/slow-joiner', 'pubsub/blocking-subscriber'],
    variants: ['hello', 'main-loop', 'thread', 'term', 'poll'],
    sentence: 'The run now ends after a few seconds, even if hellos or heartbeats would continue.',
    events: [...STALLS, CRASH, { kind: 'linkDown' }, { kind: 'partition' }, { kind: 'clog' }],
  },
  {
    after: '0.2.0',
    lessons: ['pubsub/slow-joiner', 'pubsub/slow-subscriber', 'pubsub/blocking-subscriber'],
    events: [CRASH, { kind: 'duplicate' }],
    claims: [
      'nothing-left-out',
      'last-is-heard',
      'slow-reader-has-gaps',
      'fast-reader-has-gaps',
      'all-is-published',
    ],
    sentence:
      'Each number now counts once, and a crash no longer hides the numbers that P dropped.',
  },
  {
    after: '0.2.0',
    lessons: ['pubsub/blocking-subscriber'],
    events: [CRASH],
    claims: ['heartbeat-not-sent', 'shutdown-hangs'],
    sentence: 'A crash no longer hides a hung shutdown, and a stopped process owes no heartbeats.',
  },
  {
    after: '0.3.0',
    lessons: ['pubsub/slow-subscriber'],
    edit: 'steps',
    claims: ['slow-reader-has-gaps', 'fast-reader-has-gaps'],
    sentence: 'A message that is still in flight after the last step no longer counts as missed.',
  },
];
