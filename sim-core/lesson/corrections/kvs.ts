/** Corrections to the Flux lessons after release 0.2.0. */
import type { Pattern } from '../../kernel/events/pattern.ts';
import type { Correction } from './correction.ts';

const BREAKS: readonly Pattern[] = [{ kind: 'crash' }, { kind: 'linkDown' }, { kind: 'duplicate' }];

export const KVS_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['kvs/stale-follower', 'kvs/out-of-band-trigger'],
    events: [{ kind: 'linkUp', node: 'A', peer: 'B' }],
    sentence: 'A restarted client no longer mistakes another client for its broker.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/lost-setroot'],
    variants: ['full-watch'],
    sentence:
      'The connection no longer breaks while rank1 loads an earlier version, so only the ' +
      'announcement is lost.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/lost-setroot'],
    events: [{ kind: 'crash' }],
    claims: ['ranks-catch-up'],
    sentence: 'A restarted rank now counts with the version that it has after the restart.',
  },
  {
    after: '0.2.0',
    lessons: [
      'kvs/centralised-triggers',
      'kvs/global-notification',
      'kvs/notify-and-persist',
      'kvs/out-of-band-trigger',
      'kvs/out-of-order-lookups',
      'kvs/stale-follower',
    ],
    events: [{ kind: 'send', type: 'control disconnect' }],
    sentence:
      'A restarted broker now makes its children rejoin, even if they have never sent it a ' +
      'message.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/request-response'],
    events: [
      { kind: 'duplicate' },
      ...['A', 'B'].flatMap((node): Pattern[] => [
        { kind: 'crash', node },
        { kind: 'linkDown', node },
      ]),
    ],
    claims: ['request-forgotten'],
    sentence:
      'The clerk now serves a request once even if it is logged twice, and a request that is ' +
      'written on a retry counts.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/request-response'],
    variants: ['rpc'],
    events: ['A', 'B'].map((node) => ({ kind: 'timerSet', node, type: 'again', nth: 101 })),
    sentence: 'A client now backs off after 100 retries, instead of giving up.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/watch-chaining'],
    events: [...BREAKS, { kind: 'end', node: 'wreck', why: 'info' }],
    claims: ['every-state-in-order', 'reaches-the-end'],
    sentence:
      'A state that is written again or replayed now counts once, and JSC may see a state whose' +
      ' ack is lost.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/centralised-triggers'],
    events: [{ kind: 'crash' }, { kind: 'end', node: 'db', why: 'info' }],
    claims: ['stale-pair-of-triggers', 'knows-in-the-end'],
    sentence: 'An address now counts once it is stored, even if its writer gets no ack.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/notify-and-persist'],
    events: [{ kind: 'end', node: 'operator', why: 'info' }],
    claims: ['early-bird-never-knows', 'late-joiner-never-knows'],
    sentence: 'An announcement now counts as made only when it is acknowledged.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/out-of-order-lookups', 'kvs/two-caches'],
    events: BREAKS,
    claims: ['older-after-newer'],
    sentence: 'Lookups are now compared by version, and a restarted client starts with no value.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/stale-follower'],
    events: BREAKS,
    claims: ['read-older-than-acknowledged'],
    sentence: 'A read is no longer stale if the newer version has the same value.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/out-of-band-trigger'],
    events: BREAKS,
    claims: ['acted-before-the-data'],
    sentence: 'A read now counts as stale only if it follows the trigger and returns an old value.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/replacement-updates'],
    isEdited: true,
    claims: ['latest-known'],
    sentence: 'The scheduler no longer has to know the latest value if no write was committed.',
  },
  {
    after: '0.2.0',
    lessons: ['kvs/slow-handler'],
    events: [
      ...BREAKS,
      { kind: 'delay' },
      { kind: 'pause' },
      { kind: 'clock' },
      { kind: 'weather' },
    ],
    claims: ['short-requests-wait', 'heartbeat-heard-late'],
    sentence: 'A request or a heartbeat now counts as late only if it waited for the busy service.',
  },
];
