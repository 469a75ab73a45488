/** Corrections to the store, which changed released runs or their verdicts. */
import type { Correction, FormerLesson } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

const SERVES_DURING_SYNC =
  'A store node now serves other calls while it waits for its disk; only calls for the entries ' +
  'being written wait.';

/** The store lessons of release 45537a2. */
const FIRST_STORE = `put-versus-update shared-value client-order counter last-seat take-all aba
  two-entries unless-otherwise-noted streaming one-writer update-delay lost-reply reply-means-done
  put-as-lock ring-lookup migration-hole one-copy replica-read split-ring`
  .split(/\s+/)
  .map((name) => `store/${name}`);

const HIVES = listLessons(
  'unless-otherwise-noted ring-lookup migration-hole one-copy replica-read split-ring',
);

const STORE = [
  ...listLessons(`put-versus-update shared-value client-order counter thread-safe last-seat take-all
    aba two-entries streaming one-writer update-delay lost-reply reply-means-done put-as-lock`),
  ...HIVES,
];

const CLIENT_RESTARTS = listRestarts('A', 'B', 'C', 'till');

const TIMEOUT: Pattern = { kind: 'end', data: { error: 'timeout' } };

const GIVES_UP: Pattern = { kind: 'step', enters: 'gaveUp' };

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '45537a2',
    lessons: ['store/reply-means-done'],
    sentence: SERVES_DURING_SYNC,
  },
  {
    after: '45537a2',
    lessons: FIRST_STORE.filter((lesson) => lesson !== 'store/reply-means-done'),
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
    lessons: FIRST_STORE,
    events: [{ kind: 'bound', why: 'repeats' }],
    sentence: 'A run that would repeat itself forever now ends early.',
  },
  {
    after: '0.2.0',
    lessons: listLessons('ring-lookup migration-hole'),
    variants: [
      'joins-in-a-row',
      'retry-with-backoff',
      'one-join',
      'stable',
      'copy-hand-over-join',
      'try-again',
    ],
    events: [
      { kind: 'send', type: 'migrate' },
      { kind: 'send', data: { error: 'try_again' } },
    ],
    sentence:
      'A node now serves only the range that was handed over to it, and keeps rejecting requests ' +
      'while the node that has the entries is silent.',
  },
  {
    after: '0.2.0',
    lessons: ['store/split-ring'],
    variants: ['quorum'],
    sentence: 'A node now keeps its votes on disk, and its own proposal counts as its one vote.',
  },
  {
    after: '0.2.0',
    lessons: listLessons('one-copy replica-read'),
    variants: ['two-copies', 'four-copies', 'replica-down', 'after-restabilisation'],
    events: [{ kind: 'send', data: { error: 'try_again' } }],
    sentence: 'A restarted node now rejects requests until it has fetched its entries.',
  },
  {
    after: '0.2.0',
    lessons: HIVES,
    isEdited: true,
    events: [{ kind: 'linkUp' }, ...listRestarts('N1', 'N2', 'N3', 'N4', 'N5')],
    sentence:
      'A node now repeats a neighbour check that a broken connection lost, and a restarted node ' +
      'rejoins a running ring instead of starting a second one.',
  },
  {
    after: '0.2.0',
    lessons: STORE,
    events: CLIENT_RESTARTS,
    sentence: 'A restarted client now uses new request ids, and counts as a new session.',
  },
  {
    after: '0.2.0',
    lessons: STORE,
    events: [{ kind: 'crash', data: { unsynced: 'torn' } }],
    sentence: 'A torn write no longer separates an entry from its version.',
  },
  {
    after: '0.2.0',
    lessons: ['store/lost-reply'],
    variants: ['token-and-get'],
    events: CLIENT_RESTARTS,
    sentence: 'A restarted client now reads the entry before it puts again.',
  },
  {
    after: '0.2.0',
    lessons: ['store/two-entries'],
    variants: ['version-last', 'version-before-and-after', 'aliases-then-pointer'],
    events: listRestarts('A'),
    sentence: 'A restarted writer no longer reuses version numbers.',
  },
  {
    after: '0.2.0',
    lessons: ['store/streaming'],
    events: [{ ...TIMEOUT, type: 'open_stream' }],
    sentence: 'A now repeats an open_stream that gets no reply.',
  },
  {
    after: '0.2.0',
    lessons: ['store/update-delay'],
    events: [TIMEOUT, ...listRestarts('A')],
    sentence: 'A now stops when it finds that its earlier order succeeded.',
  },
  {
    after: '0.2.0',
    lessons: listLessons('counter thread-safe one-writer update-delay'),
    variants: `get-and-update get-update two-calls mutex second-process everybody poll poll-faster
      read-again`.split(/\s+/),
    events: [
      { kind: 'duplicate', node: 'server' },
      { ...TIMEOUT, type: 'update' },
    ],
    claims: [
      'update-lost',
      'lost-silently',
      'every-loss-is-noticed',
      'increment-lost',
      'acted-on-an-old-price',
    ],
    sentence: 'A repeated write that replaces only itself no longer counts as a lost update.',
  },
  {
    after: '0.2.0',
    lessons: ['store/last-seat'],
    events: [
      {
        kind: 'fact',
        type: 'holds',
        after: { kind: 'crash', after: { kind: 'fact', type: 'holds' } },
      },
    ],
    claims: ['booked-twice'],
    sentence: 'A booking now still counts after its client has crashed.',
  },
  {
    after: '0.2.0',
    lessons: ['store/take-all'],
    events: [{ kind: 'restart', node: 'server', data: { disk: 'empty' } }, { kind: 'bound' }],
    claims: ['letter-lost'],
    sentence:
      'A letter on a wiped disk now counts as lost, and one in a reply that is in flight does not.',
  },
  {
    after: '0.2.0',
    lessons: ['store/put-as-lock'],
    events: [
      { kind: 'fact', type: 'committed', after: GIVES_UP },
      { ...GIVES_UP, after: { kind: 'fact', type: 'releases' } },
      { kind: 'pause' },
      { kind: 'bound' },
    ],
    claims: ['lock-never-free'],
    sentence: 'A lock whose entry was removed now counts as free, even if a client never took it.',
  },
  {
    after: '0.2.0',
    lessons: ['store/unless-otherwise-noted'],
    variants: ['batch', 'one-entry'],
    events: [{ kind: 'end', data: { error: 'alias_not_found' } }],
    claims: ['half-done'],
    sentence: 'An entry whose node is missing no longer counts as changed by the call.',
  },
  {
    after: '0.2.0',
    lessons: HIVES.filter((lesson) => lesson !== 'store/split-ring'),
    events: [{ ...TIMEOUT, why: 'fail' }],
    claims: ['everyone-is-answered'],
    sentence: 'A call whose lookups time out no longer counts as answered.',
  },
  {
    after: '0.3.0',
    lessons: [
      'store/put-versus-update',
      'store/shared-value',
      'store/client-order',
      'store/counter',
      'store/thread-safe',
    ],
    isEdited: true,
    claims: [
      'both-clients-read-back',
      'conflict-refused',
      'everybody-looks',
      'everybody-counts',
      'cas-loop-ends',
      'every-thread-adds-one',
    ],
    isUnexercised: true,
    sentence:
      'A claim that needs the clients to finish is now not exercised if a lost message, a broken ' +
      'connection or a crash interrupted their calls.',
  },
];

export const FORMER_LESSONS: readonly FormerLesson[] = [
  { release: '45537a2', lesson: 'store/split-ring', lacks: ['votes-in-memory'] },
  { release: '45537a2', lesson: 'store/lost-reply', lacks: ['breaks'] },
  {
    release: '45537a2',
    lesson: 'store/reply-means-done',
    lacks: ['evicted', 'transient'],
    seed: 9,
  },
  { release: '0.2.0', lesson: 'store/split-ring', lacks: ['votes-in-memory'] },
];

function listLessons(names: string): string[] {
  return names.split(/\s+/).map((name) => `store/${name}`);
}

function listRestarts(...nodes: readonly string[]): Pattern[] {
  return nodes.map((node) => ({ kind: 'restart', node }));
}
