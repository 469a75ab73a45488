/** Corrections to RPC, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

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

const WITH_TIME_LIMIT = [
  'rpc/blocked-forever',
  'rpc/executed-twice',
  'rpc/one-at-a-time',
  'rpc/paranoid-pirate',
  'rpc/should-you-use-this',
];

const WITH_CLIENTS = [...WITH_TIME_LIMIT, 'rpc/open-door', 'rpc/reconnect', 'rpc/retry-storm'];

const SECOND_CRASH: Pattern = { kind: 'crash', nth: 2 };

const STALLS: readonly Pattern[] = [{ kind: 'delay' }, { kind: 'pause' }, { kind: 'clock' }];

const CRASH: Pattern = { kind: 'crash' };

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['rpc/open-door'],
    events: [{ kind: 'crash' }],
    claims: ['refused-in-silence'],
    sentence: 'A client’s crash no longer hides that it was rejected without an error.',
  },
  {
    after: '0.2.0',
    lessons: WITH_CLIENTS,
    events: CLIENTS.map((node) => ({ kind: 'restart', node })),
    sentence: 'A restarted client now gives its requests new numbers.',
  },
  {
    after: '0.2.0',
    lessons: [...WITH_CLIENTS, 'rpc/call-cycle'],
    events: [{ kind: 'fact', type: 'dropped', part: 'rep', after: { kind: 'linkUp' } }],
    sentence: 'As in ZeroMQ, a REP socket now drops its reply if the client has reconnected.',
  },
  {
    after: '0.2.0',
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
    after: '0.2.0',
    lessons: ['rpc/executed-twice'],
    variants: ['key-with-the-effect'],
    events: [{ kind: 'crash', data: { unsynced: 'torn' } }],
    sentence: 'A torn write no longer separates a key from its effect.',
  },
  {
    after: '0.2.0',
    lessons: WITH_TIME_LIMIT,
    events: [{ kind: 'pause' }, { kind: 'clock' }, { kind: 'duplicate' }],
    claims: ['answered-or-given-up'],
    sentence: 'A call that ends late because a fault stretched its timeout now counts as ended.',
  },
  {
    after: '0.2.0',
    lessons: ['rpc/one-at-a-time'],
    events: [...STALLS, { kind: 'linkDown' }, { kind: 'duplicate' }],
    claims: ['short-requests-wait'],
    sentence: 'A request now counts as waiting behind another only after it reaches the server.',
  },
  {
    after: '0.2.0',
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
  {
    after: '0.3.0',
    lessons: ['rpc/one-at-a-time'],
    isEdited: true,
    events: [{ kind: 'lose' }, { kind: 'fact', type: 'dropped' }],
    claims: ['short-requests-wait'],
    sentence: 'A request that was lost no longer counts as waiting behind another request.',
  },
  {
    after: '0.3.0',
    lessons: ['live/rpc', 'rpc/executed-twice', 'rpc/retry-storm', 'rpc/should-you-use-this'],
    edit: 'crashAfter',
    claims: [
      'done-too-late',
      'every-job-gets-a-result',
      'every-resize-finishes',
      'executed-twice',
      'never-executed',
      'result-recorded-twice',
    ],
    sentence: 'Work that a server has written to disk now counts, even if it crashes just after.',
  },
];
