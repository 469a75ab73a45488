/** Corrections to the RPC, publish-subscribe and proxy lessons after release 0.2.0. */
import type { Pattern } from '../../kernel/events/pattern.ts';
import type { Correction } from './correction.ts';

const after = '0.2.0';
const CLIENTS = [
  'A',
  'B',
  'C',
  'D',
  'FlowAPI',
  'FlowAPI 2',
  'Stranger',
  ...Array.from({ length: 12 }, (_, n) => `C${n + 1}`),
];
const CRASH: Pattern = { kind: 'crash' };
const SECOND_CRASH: Pattern = { kind: 'crash', nth: 2 };
const STALLS: readonly Pattern[] = [{ kind: 'delay' }, { kind: 'pause' }, { kind: 'clock' }];
const WITH_TIME_LIMIT = [
  'rpc/blocked-forever',
  'rpc/executed-twice',
  'rpc/one-at-a-time',
  'rpc/paranoid-pirate',
  'rpc/should-you-use-this',
];
const WITH_CLIENTS = [...WITH_TIME_LIMIT, 'rpc/open-door', 'rpc/reconnect', 'rpc/retry-storm'];

const RPC: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['rpc/open-door'],
    events: [{ kind: 'crash' }],
    claims: ['refused-in-silence'],
    sentence: 'A client’s crash no longer hides that it was rejected without an error.',
  },
  {
    after,
    lessons: WITH_CLIENTS,
    events: CLIENTS.map((node) => ({ kind: 'restart', node })),
    sentence: 'A restarted client now gives its requests new numbers.',
  },
  {
    after,
    lessons: [...WITH_CLIENTS, 'rpc/call-cycle'],
    events: [{ kind: 'fact', type: 'dropped', part: 'rep', after: { kind: 'linkUp' } }],
    sentence: 'As in ZeroMQ, a REP socket now drops its reply if the client has reconnected.',
  },
  {
    after,
    lessons: [
      'rpc/blocked-forever',
      'rpc/paranoid-pirate',
      'rpc/reconnect',
      'rpc/should-you-use-this',
    ],
    events: [SECOND_CRASH],
    sentence: 'Another crash no longer uses up the restart that follows the lesson’s own crash.',
  },
  {
    after,
    lessons: ['rpc/executed-twice'],
    variants: ['key-with-the-effect'],
    events: [{ kind: 'crash', data: { unsynced: 'torn' } }],
    sentence: 'A torn write no longer separates a key from its effect.',
  },
  {
    after,
    lessons: WITH_TIME_LIMIT,
    events: [{ kind: 'pause' }, { kind: 'clock' }, { kind: 'duplicate' }],
    claims: ['answered-or-given-up'],
    sentence: 'A call that ends late because a fault stretched its timeout now counts as ended.',
  },
  {
    after,
    lessons: ['rpc/one-at-a-time'],
    events: [...STALLS, { kind: 'linkDown' }, { kind: 'duplicate' }],
    claims: ['short-requests-wait'],
    sentence: 'A request now counts as waiting behind another only after it reaches the server.',
  },
  {
    after,
    lessons: ['rpc/paranoid-pirate'],
    events: [
      ...STALLS,
      { kind: 'lose' },
      { kind: 'duplicate' },
      ...['W1', 'W2'].map((node) => ({ ...CRASH, node })),
    ],
    claims: ['job-given-to-a-ghost', 'job-given-to-a-busy-worker', 'waits-for-ever'],
    sentence: 'A job now counts as given to a dead worker exactly if its socket is closed.',
  },
];

const PUBSUB: readonly Correction[] = [
  {
    after,
    lessons: ['pubsub/slow-joiner'],
    variants: ['hello'],
    events: [{ kind: 'linkDown' }],
    sentence:
      'A broken connection now starts a new round of hellos, which both subscribers answer.',
  },
  {
    after,
    lessons: ['pubsub/slow-joiner', 'pubsub/blocking-subscriber'],
    variants: ['hello', 'main-loop', 'thread', 'term', 'poll'],
    sentence: 'The run now ends after a few seconds, even if hellos or heartbeats would continue.',
    events: [...STALLS, CRASH, { kind: 'linkDown' }, { kind: 'partition' }, { kind: 'clog' }],
  },
  {
    after,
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
    after,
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

const PROXY: readonly Correction[] = [
  {
    after,
    lessons: ['proxy/master-worker', 'proxy/dead-peer'],
    events: [{ kind: 'restart' }],
    claims: ['waits-for-the-dead', 'lists-the-dead', 'waits-for-its-turn'],
    sentence: 'A restarted process no longer counts as the process that crashed.',
  },
  {
    after,
    lessons: ['proxy/ack-for-result', 'proxy/driver'],
    isEdited: true,
    events: [CRASH],
    claims: ['acknowledgement-taken-for-the-result', 'worker-is-online', 'out-of-order'],
    sentence: 'Work that a crash ends no longer counts as done, nor a resent task as overtaken.',
  },
  {
    after,
    lessons: ['proxy/notification', 'proxy/slow-joiner'],
    events: [CRASH, { kind: 'pause', node: 'master' }],
    claims: ['goes-on-at-once', 'broadcast-is-missed'],
    sentence:
      'A later crash or pause no longer decides whether a call blocked or reached a worker.',
  },
  {
    after,
    lessons: ['proxy/sixty-percent'],
    events: [...STALLS, CRASH, { kind: 'linkDown' }],
    claims: ['never-fires', 'hides-what-stands-after-it'],
    sentence: 'A worker now counts as having replied once the table has its reply.',
  },
];

export const MESSAGING_CORRECTIONS: readonly Correction[] = [...RPC, ...PUBSUB, ...PROXY];
