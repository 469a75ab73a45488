/** Corrections after release 45537a2. */
import { LONGER_OUTAGE, NO_HEARTBEAT, NO_SECOND_CRASH } from './clusters.ts';
import type { Correction } from './correction.ts';

/** The store lessons of release 45537a2. */
const STORE = `put-versus-update shared-value client-order counter last-seat take-all aba
  two-entries unless-otherwise-noted streaming one-writer update-delay lost-reply reply-means-done
  put-as-lock ring-lookup migration-hole one-copy replica-read split-ring`
  .split(/\s+/)
  .map((name) => `store/${name}`);

/** The Flux lessons of release 45537a2. */
const KVS = `watch-chaining replacement-updates centralised-triggers notify-and-persist
  global-notification stale-follower out-of-band-trigger out-of-order-lookups unheard-write
  request-response commit-merge lost-setroot broker-dies slow-handler blocked-reactor two-caches`
  .split(/\s+/)
  .map((name) => `kvs/${name}`);

const SERVES_DURING_SYNC =
  'A store node now serves other calls while it waits for its disk; only calls for the entries ' +
  'being written wait.';

export const FIRST_RELEASE_CORRECTIONS: readonly Correction[] = [
  {
    after: '45537a2',
    lessons: ['raft/figure-8'],
    sentence:
      'The client now tries each server once and then sends a new command, so an overwritten ' +
      'entry differs from the entry that replaces it. The run lasts 5 s instead of 4 s.',
  },
  {
    after: '45537a2',
    lessons: ['raft/forgotten-vote'],
    sentence: 'A server now always crashes after it grants a vote, instead of 3 times in 10.',
  },
  {
    after: '45537a2',
    lessons: ['raft/duplicate-command'],
    above: ['patience', 100],
    sentence: 'With a long client timeout, the run now lasts longer so that a command can commit.',
  },
  {
    after: '45537a2',
    lessons: ['store/reply-means-done'],
    sentence: SERVES_DURING_SYNC,
  },
  {
    after: '45537a2',
    lessons: STORE.filter((lesson) => lesson !== 'store/reply-means-done'),
    events: [{ kind: 'slowSync' }],
    sentence: SERVES_DURING_SYNC,
  },
  {
    after: '45537a2',
    lessons: ['store/reply-means-done'],
    variants: ['no-memory'],
    sentence:
      'A node with full memory now evicts entries instead of rejecting a write, so this ' +
      'variant now uses a single entry that is too large.',
  },
  {
    after: '45537a2',
    lessons: ['store/unless-otherwise-noted'],
    variants: ['remove-all'],
    sentence: 'remove_all now replies only after every reachable node has removed its entries.',
  },
  {
    after: '45537a2',
    lessons: ['store/two-entries'],
    events: [{ kind: 'end', why: 'info' }],
    sentence:
      'A call that gets no reply is now retried. Previously, the writer moved on and the ' +
      'reader treated the entry as empty.',
  },
  {
    after: '45537a2',
    lessons: ['store/one-writer'],
    variants: ['everybody'],
    above: ['think', 20],
    sentence: 'With a long think time, the till now waits until both lists are written.',
  },
  {
    after: '45537a2',
    lessons: ['store/put-as-lock'],
    variants: ['expiry-and-remove', 'expiry-and-remove-if'],
    above: ['expiry', 120],
    sentence: 'With a long expiry, a waiting client now retries until the lock has expired.',
  },
  {
    after: '45537a2',
    lessons: ['store/replica-read'],
    above: ['pause', 60],
    sentence: 'With a long pause, the run now lasts until the last read gets its reply.',
  },
  {
    after: '45537a2',
    lessons: ['store/split-ring'],
    above: ['wall', 400],
    sentence: 'With a long partition, the client timeout and the run are now longer too.',
  },
  {
    after: '45537a2',
    lessons: ['store/one-writer', 'store/lost-reply'],
    events: [{ kind: 'timerSet', type: 'rest' }],
    sentence: 'A client now backs off after 20 attempts without a reply.',
  },
  {
    after: '45537a2',
    lessons: [...STORE, ...KVS],
    events: [{ kind: 'bound', why: 'repeats' }],
    sentence: 'A run that would repeat itself forever now ends early.',
  },
  {
    after: '45537a2',
    lessons: KVS,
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
    lessons: KVS,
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
    lessons: KVS,
    events: [{ kind: 'timerSet', type: 'subscribed' }],
    sentence: 'A rank now subscribes to KVS events only after it has received the root.',
  },
  {
    after: '45537a2',
    lessons: KVS,
    events: [{ kind: 'duplicate' }],
    sentence: 'A broker now forwards a late or duplicated reply instead of dropping it.',
  },
  {
    after: '45537a2',
    lessons: ['kvs/replacement-updates', 'kvs/commit-merge'],
    sentence: 'Rank 0 now replies to lookups while it stores a transaction, instead of afterwards.',
  },
  LONGER_OUTAGE,
  {
    after: '45537a2',
    lessons: ['kvs/stale-follower'],
    events: [{ kind: 'timerSet', type: 'again', nth: 2 }],
    sentence: 'The reader now keeps polling for several seconds until it reads the new value.',
  },
  NO_HEARTBEAT,
  NO_SECOND_CRASH,
];
