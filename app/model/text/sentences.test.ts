/** Tests of the sentence for every kind of event. */
import { expect, it } from 'vitest';
import { at } from '../../../sim-core/base/time.ts';
import { EVENT_KINDS, type TraceEvent } from '../../../sim-core/trace/event.ts';
import type { DisplayEvent } from '../../../sim-core/trace/trace.ts';
import { describeEventFully, wordEvent, describeTimedEvent } from './sentences.ts';

const put = { node: 'server', peer: 'A', type: 'put', data: { alias: 'car', content: 'roadster' } };

/** A message between parts of one node. */
const OWN = {
  kind: 'deliver',
  node: 'JSC',
  part: 'program',
  peer: 'JSC',
  type: 'start',
  data: {},
} as const;

it.each<[string, Partial<DisplayEvent>]>([
  ['server received put (alias car, content roadster) from A', { kind: 'deliver', ...put }],
  ['JSC’s program received start', { ...put, ...OWN }],
  ['server sent reply to A', { kind: 'send', ...put, type: 'reply', data: { content: null } }],
  ['put from A to server was lost: partition', { kind: 'lose', ...put, why: 'partition' }],
  [
    'a duplicate put from A to server was lost: your edit',
    { kind: 'lose', ...put, copy: 1, why: 'you' },
  ],
  ['put from A to server was duplicated by you', { kind: 'duplicate', ...put, why: 'you' }],
  [
    'put from A to server is delayed: it must be retransmitted',
    { kind: 'delay', ...put, why: 'retransmission' },
  ],
  [
    'A calls put (alias car, content roadster)',
    { kind: 'begin', type: 'put', data: { key: 'car', args: put.data } },
  ],
  [
    'put from A to server is released by you',
    { kind: 'delay', ...put, why: 'you', data: { by: 0 } },
  ],
  ['A’s put succeeded', { kind: 'end', type: 'put', why: 'ok', data: {} }],
  ['A’s get returned sedan', { kind: 'end', type: 'get', why: 'ok', data: { value: 'sedan' } }],
  [
    'A’s acquire returned (granted false, owner B)',
    {
      kind: 'end',
      type: 'acquire',
      why: 'ok',
      data: { value: { granted: false, owner: 'B' } },
    },
  ],
  [
    'server sent AppendEntries (4 entries, term 2) to A',
    {
      ...put,
      kind: 'send',
      type: 'AppendEntries',
      data: {
        entries: [1, 2, 3, 4].map((n) => ({ term: 2, command: `write ${n} to x` })),
        term: 2,
      },
    },
  ],
  [
    'A’s put failed: alias_already_exists',
    { kind: 'end', type: 'put', why: 'fail', data: { error: 'alias_already_exists' } },
  ],
  [
    'A’s put ended with an unknown outcome: timeout',
    { kind: 'end', type: 'put', why: 'info', data: { error: 'timeout' } },
  ],
  [
    'A set its “timeout” timer for 60 s',
    { kind: 'timerSet', type: 'timeout', data: { length: 60_000_000 } },
  ],
  [
    'A stores car = sedan (version 2)',
    { kind: 'fact', type: 'committed', data: { key: 'car', value: 'sedan', version: 2 } },
  ],
  [
    'A removes car (version 3)',
    { kind: 'fact', type: 'committed', data: { key: 'car', value: null, version: 3 } },
  ],
  [
    'A believes that car is roadster',
    { kind: 'fact', type: 'believes', data: { about: 'car', value: 'roadster' } },
  ],
  [
    'A notices that it was wrong about car',
    { kind: 'fact', type: 'noticed', data: { about: 'car', value: null } },
  ],
  [
    'JSC.1 is notified that next-id is 7 (version 2)',
    {
      kind: 'fact',
      type: 'observed',
      data: { watcher: 'JSC.1', key: 'next-id', value: '7', version: 2, response: 1 },
    },
  ],
  [
    'rank1/jobs waits for rank2/nodes',
    { kind: 'fact', type: 'awaits', data: { by: 'rank1/jobs', of: 'rank2/nodes', request: 'a' } },
  ],
  [
    'A drops a message for B/news (the queue is full)',
    { kind: 'fact', type: 'dropped', data: { to: 'B/news', why: 'full' } },
  ],
  [
    'A drops a message (it has no subscriber)',
    { kind: 'fact', type: 'dropped', data: { to: '', why: 'no subscriber' } },
  ],
  [
    'A drops a message for a socket of B (no such peer is connected)',
    { kind: 'fact', type: 'dropped', data: { to: 'B/ask 1', why: 'no peer' } },
  ],
  [
    'server sent kvs.commit (key car, value sedan) to A',
    {
      ...put,
      kind: 'send',
      type: 'kvs.commit',
      data: { msg: { matchtag: 1, route: [] } },
      said: { type: 'kvs.commit', data: { key: 'car', value: 'sedan' } },
    },
  ],
  ['put from A to server was lost: the recipient was down', { kind: 'lose', ...put, why: 'down' }],
  [
    'put from A to server was lost: the connection was reset',
    { kind: 'lose', ...put, why: 'reset' },
  ],
  ['A crashes', { kind: 'crash', data: { unsynced: 'lost' } }],
  [
    'A crashes just after the persist of its raft, in the middle of a write',
    { kind: 'crash', data: { unsynced: 'torn', after: { part: 'raft', effect: 'persist', n: 2 } } },
  ],
  ['A restarts with its disk intact', { kind: 'restart' }],
  ['A restarts with an empty disk', { kind: 'restart', data: { disk: 'empty' } }],
  ['A’s “timeout” timer fired', { kind: 'timerFired', type: 'patience' }],
  ['A calls add (1)', { kind: 'begin', type: 'add', data: { args: { by: 1 } } }],
  ['bank handles deposit', { kind: 'step', node: 'bank', part: 'bank', type: 'deposit' }],
  [
    'A marks “paid” with 5',
    { kind: 'fact', type: 'marked', data: { label: 'paid', data: 5, past: {} } },
  ],
  ['A reports moved: to B', { kind: 'fact', type: 'moved', data: { to: 'B' } }],
  ['A’s call returned 1', { kind: 'end', type: 'call', why: 'ok', data: { value: { result: 1 } } }],
  [
    'A’s watch failed: ENODATA (end of stream)',
    { kind: 'end', type: 'watch', why: 'fail', said: { data: { error: 'ENODATA' } } },
  ],
  [
    'A stores log = a / b (version 1)',
    { kind: 'fact', type: 'committed', data: { key: 'log', value: 'a\nb\n', version: 1 } },
  ],
  ['A is paused', { kind: 'pause' }],
  ['A resumes', { kind: 'resume' }],
  ['A’s store starts processing put', { kind: 'take', type: 'put', data: { micros: 5 } }],
  ['A’s store writes to disk', { kind: 'persist' }],
  ['A’s store is synced to disk', { kind: 'synced' }],
  ['A opens its watcher#7', { kind: 'open', peer: 'A', peerPart: 'watcher#7', data: {} }],
  ['A closes its watcher#7', { kind: 'close', peer: 'A', peerPart: 'watcher#7' }],
  ['messages from A to B are held', { kind: 'clog', data: { from: 'A', to: 'B' } }],
  ['all messages are released', { kind: 'unclog', data: {} }],
  ['A loses its connection to B', { kind: 'linkDown', peer: 'B' }],
  ['A reconnects to B', { kind: 'linkUp', peer: 'B' }],
  [
    'the network changes: loss 1 in 2',
    { kind: 'weather', data: { rules: [{ type: 'loss', chance: { num: 1, of: 2 } }] } },
  ],
  ['A’s clock jumps forward by 5 ms', { kind: 'clock', data: { by: 5000 } }],
  ['A’s clock loses 200 µs per second', { kind: 'clock', data: { ppm: -200 } }],
  ['A’s disk takes 5 ms to sync', { kind: 'slowSync', data: { low: 5000, high: 5000 } }],
  [
    'A and B recover, and all other faults become permanent',
    { kind: 'liveness', data: { core: ['A', 'B'] } },
  ],
  [
    'A’s store blocks: its thread handles only the input that it awaits',
    { kind: 'blocked', data: { state: 'asking' } },
  ],
  ['A runs “put car "a van"”', { kind: 'command', data: { name: 'put', args: ['car', 'a van'] } }],
  ['A’s store is unblocked', { kind: 'unblocked' }],
  ['A becomes a candidate in term 3', { kind: 'fact', type: 'stands', data: { term: 3 } }],
  ['A becomes leader in term 3', { kind: 'fact', type: 'leads', data: { term: 3 } }],
  [
    'A appends set x at index 4 (term 3)',
    { kind: 'fact', type: 'appended', data: { index: 4, term: 3, command: { set: 'x' } } },
  ],
  [
    'A appends write 3 at index 4 (term 3, request B#2)',
    {
      kind: 'fact',
      type: 'appended',
      data: {
        index: 4,
        term: 3,
        command: { clientId: 'B', sequenceNum: 2, command: { op: 'write', value: 3 } },
      },
    },
  ],
  ['A truncates its log from index 4', { kind: 'fact', type: 'truncated', data: { index: 4 } }],
  [
    'A applies a no-op at index 1 (term 3)',
    { kind: 'fact', type: 'applied', data: { index: 1, term: 3, command: null } },
  ],
  [
    'a partition starts between A and {B, C}',
    { kind: 'partition', data: { type: 'groups', groups: [['A'], ['B', 'C']] } },
  ],
  ['a partition starts around A', { kind: 'partition', data: { type: 'isolate', node: 'A' } }],
  [
    'a partition starts in which each of A, B, C sees a different majority',
    { kind: 'partition', data: { type: 'majorityRing', ring: ['A', 'B', 'C'] } },
  ],
  ['all partitions heal', { kind: 'heal' }],
  ['a partition heals around A', { kind: 'heal', data: { type: 'isolate', node: 'A' } }],
  [
    'a one-way partition starts from A to B, C',
    { kind: 'partition', data: { type: 'oneWay', from: ['A'], to: ['B', 'C'] } },
  ],
  ['the run is cut off: it reached its limit on events', { kind: 'bound', why: 'events' }],
])('says “%s”', (sentence, fields) => {
  expect(wordEvent({ data: {} }, createEvent(fields))).toBe(sentence);
});

it('has a sentence for every kind of event, even with missing fields', () => {
  for (const kind of EVENT_KINDS)
    expect(wordEvent({ data: {} }, createEvent({ kind }))).toMatch(/\S+ \S+/);
});

it('puts the time first in timed sentences', () => {
  const lost = createEvent({ kind: 'lose', ...put, why: 'partition', at: at(12_400) });
  expect(describeTimedEvent({ data: {}, event: () => lost }, 0)).toBe(
    '12.4 ms, put from A to server was lost: partition',
  );
  expect(describeEventFully({ data: {}, event: () => lost }, 0)).toBe(
    '12.4 ms: put from A to server was lost: partition.',
  );
});

function createEvent(fields: Partial<DisplayEvent>): TraceEvent {
  return {
    index: 0,
    at: at(0),
    kind: 'note',
    node: 'A',
    part: 'store',
    peer: '',
    peerPart: '',
    type: '',
    cause: -1,
    n: 0,
    copy: 0,
    request: '',
    why: '',
    data: null,
    text: '',
    ...fields,
  };
}
