/** Corrections to the store after release 0.2.0. */
import type { Pattern } from '../../kernel/events/pattern.ts';
import type { Correction } from './correction.ts';

const HIVES = listLessons(
  'unless-otherwise-noted ring-lookup migration-hole one-copy replica-read split-ring',
);
const STORE = [
  ...listLessons(`put-versus-update shared-value client-order counter thread-safe last-seat take-all
    aba two-entries streaming one-writer update-delay lost-reply reply-means-done put-as-lock`),
  ...HIVES,
];

const CLIENT_RESTARTS = listRestarts('A', 'B', 'C', 'till');
const GIVES_UP: Pattern = { kind: 'step', enters: 'gaveUp' };
const TIMEOUT: Pattern = { kind: 'end', data: { error: 'timeout' } };

const RULES: readonly Omit<Correction, 'after'>[] = [
  {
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
    lessons: ['store/split-ring'],
    variants: ['quorum'],
    sentence: 'A node now keeps its votes on disk, and its own proposal counts as its one vote.',
  },
  {
    lessons: listLessons('one-copy replica-read'),
    variants: ['two-copies', 'four-copies', 'replica-down', 'after-restabilisation'],
    events: [{ kind: 'send', data: { error: 'try_again' } }],
    sentence: 'A restarted node now rejects requests until it has fetched its entries.',
  },
  {
    lessons: HIVES,
    isEdited: true,
    events: [{ kind: 'linkUp' }, ...listRestarts('N1', 'N2', 'N3', 'N4', 'N5')],
    sentence:
      'A node now repeats a neighbour check that a broken connection lost, and a restarted node ' +
      'rejoins a running ring instead of starting a second one.',
  },
  {
    lessons: STORE,
    events: CLIENT_RESTARTS,
    sentence: 'A restarted client now uses new request ids, and counts as a new session.',
  },
  {
    lessons: STORE,
    events: [{ kind: 'crash', data: { unsynced: 'torn' } }],
    sentence: 'A torn write no longer separates an entry from its version.',
  },
  {
    lessons: ['store/lost-reply'],
    variants: ['token-and-get'],
    events: CLIENT_RESTARTS,
    sentence: 'A restarted client now reads the entry before it puts again.',
  },
  {
    lessons: ['store/two-entries'],
    variants: ['version-last', 'version-before-and-after', 'aliases-then-pointer'],
    events: listRestarts('A'),
    sentence: 'A restarted writer no longer reuses version numbers.',
  },
  {
    lessons: ['store/streaming'],
    events: [{ ...TIMEOUT, type: 'open_stream' }],
    sentence: 'A now repeats an open_stream that gets no reply.',
  },
  {
    lessons: ['store/update-delay'],
    events: [TIMEOUT, ...listRestarts('A')],
    sentence: 'A now stops when it finds that its earlier order succeeded.',
  },
];

const CLAIMS: readonly Omit<Correction, 'after'>[] = [
  {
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
    lessons: ['store/take-all'],
    events: [{ kind: 'restart', node: 'server', data: { disk: 'empty' } }, { kind: 'bound' }],
    claims: ['letter-lost'],
    sentence:
      'A letter on a wiped disk now counts as lost, and one in a reply that is in flight does not.',
  },
  {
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
    lessons: ['store/unless-otherwise-noted'],
    variants: ['batch', 'one-entry'],
    events: [{ kind: 'end', data: { error: 'alias_not_found' } }],
    claims: ['half-done'],
    sentence: 'An entry whose node is missing no longer counts as changed by the call.',
  },
  {
    lessons: HIVES.filter((lesson) => lesson !== 'store/split-ring'),
    events: [{ ...TIMEOUT, why: 'fail' }],
    claims: ['everyone-is-answered'],
    sentence: 'A call whose lookups time out no longer counts as answered.',
  },
];

export const STORE_CORRECTIONS: readonly Correction[] = [...RULES, ...CLAIMS].map((correction) => {
  return { after: '0.2.0', ...correction };
});

function listLessons(names: string): string[] {
  return names.split(/\s+/).map((name) => `store/${name}`);
}

function listRestarts(...nodes: readonly string[]): Pattern[] {
  return nodes.map((node) => ({ kind: 'restart', node }));
}
