/** Corrections to Flux and its key-value store, which changed released runs or their verdicts. */
import type { Correction, FormerLesson } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';
import { ms } from '../../sim-core/base/time.ts';
import { at, when } from '../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../sim-core/network/faults.ts';

/** The Flux lessons of release 45537a2. */
const FIRST_KVS = `watch-chaining replacement-updates centralised-triggers notify-and-persist
  global-notification stale-follower out-of-band-trigger out-of-order-lookups unheard-write
  request-response commit-merge lost-setroot broker-dies slow-handler blocked-reactor two-caches`
  .split(/\s+/)
  .map((name) => `kvs/${name}`);

const BREAKS: readonly Pattern[] = [{ kind: 'crash' }, { kind: 'linkDown' }, { kind: 'duplicate' }];

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '45537a2',
    lessons: FIRST_KVS,
    events: [{ kind: 'bound', why: 'repeats' }],
    sentence: 'A run that would repeat itself forever now ends early.',
  },
  {
    after: '45537a2',
    lessons: FIRST_KVS,
    events: [
      { kind: 'step', part: 'broker', enters: 'unheard' },
      { kind: 'timerSet', type: 'hello' },
      { kind: 'restart', node: 'rank0' },
    ],
    sentence:
      'As in Flux, a broker that loses its parent now restarts with all brokers below it, and ' +
      'rejoins before it serves requests.',
  },
  {
    after: '45537a2',
    lessons: FIRST_KVS,
    events: [
      { kind: 'send', type: 'state-machine.wait' },
      { kind: 'call', type: 'comms_error' },
    ],
    sentence:
      'A client that restarts or loses its connection now reconnects itself, and waits until its ' +
      'broker is ready.',
  },
  {
    after: '45537a2',
    lessons: ['kvs/lost-setroot'],
    events: [{ kind: 'linkDown', node: 'rank1', peer: 'rank0' }],
    sentence: 'The two brokers no longer notice when their connection breaks.',
  },
  {
    after: '45537a2',
    lessons: FIRST_KVS,
    events: [{ kind: 'timerSet', type: 'subscribed' }],
    sentence: 'A rank now subscribes to KVS events only after it has received the root.',
  },
  {
    after: '45537a2',
    lessons: FIRST_KVS,
    events: [{ kind: 'duplicate' }],
    sentence: 'A broker now forwards a late or duplicated reply instead of dropping it.',
  },
  {
    after: '45537a2',
    lessons: ['kvs/replacement-updates', 'kvs/commit-merge'],
    sentence: 'Rank 0 now replies to lookups while it stores a transaction, instead of afterwards.',
  },
  {
    after: '45537a2',
    lessons: ['kvs/replacement-updates'],
    variants: ['watcher-restarts', 'appended'],
    sentence: 'The scheduler now stays down three times as long, until the jobs are stored.',
    formerScript: ({ parameters }) => {
      const think = ms(Number(parameters['think'] ?? 30));
      return [
        at(Math.floor(think / 3), crash('scheduler')),
        at(Math.floor((2 * think) / 3), restart('scheduler')),
      ];
    },
  },
  {
    after: '45537a2',
    lessons: ['kvs/stale-follower'],
    events: [{ kind: 'timerSet', type: 'again', nth: 2 }],
    sentence: 'The reader now keeps polling for several seconds until it reads the new value.',
  },
  {
    after: '45537a2',
    lessons: ['kvs/broker-dies'],
    sentence:
      'Rank 0 no longer has a heartbeat module, so the run ends when its work is done instead ' +
      'of at a fixed time.',
    removedParts: [{ node: 'rank0', name: 'heartbeat', timers: { period: true } }],
  },
  {
    after: '45537a2',
    lessons: ['kvs/broker-dies'],
    variants: ['interior', 'mid-commit'],
    sentence: 'The lesson no longer crashes rank 3 itself, and restarts rank 1 after every crash.',
    formerScript: (_, script) => [
      ...script,
      when({ kind: 'linkDown', node: 'rank3', peer: 'rank1' }, crash('rank3')),
    ],
  },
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
];

export const FORMER_LESSONS: readonly FormerLesson[] = [
  { release: '45537a2', lesson: 'kvs/out-of-band-trigger', lacks: ['request'] },
  { release: '45537a2', lesson: 'kvs/replacement-updates', seed: 9 },
  { release: '45537a2', lesson: 'kvs/commit-merge', seed: 3 },
];
