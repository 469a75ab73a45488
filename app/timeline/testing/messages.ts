/** Fixtures for messages and their delivery outcomes. */
import { readArrangement } from '../../model/run/arrangement.ts';
import type { Fixture } from './fixtures.ts';
import { buildTrace, type EventSpec } from './build-trace.ts';

const ASK = { type: 'ask', request: 'A#1' } as const;
const TO_SERVER = { node: 'A', peer: 'S1' } as const;
const TO_CLIENT = { node: 'S1', peer: 'A' } as const;

export const messageFixtures: readonly Fixture[] = [
  {
    name: 'request-and-reply',
    trace: buildTrace(['A', 'S1'], [...sent(5, 20), ...replied(20, 35), end(40)]),
  },
  {
    name: 'beside-the-point',
    trace: buildTrace(['A', 'S1'], [...sent(5, 20), ...replied(20, 35), end(40)]),
    shown: { options: { messages: ['ask'] } },
  },
  {
    name: 'folded-wait',
    trace: buildTrace(['A', 'S1', 'S2'], [...lookedUp(), end(40)]),
    shown: {
      shown: {
        window: { from: 0, until: 40_000 },
        key: new Set(),
        near: new Set([0, 7]),
        faint: new Set(),
      },
    },
  },
  {
    name: 'folded-arrival',
    trace: buildTrace(
      ['A', 'S1'],
      [
        ...sent(5, 20),
        {
          ms: 20,
          kind: 'begin',
          node: 'S1',
          type: 'work',
          data: { key: '', args: {}, process: 0 },
          cause: 1,
        },
        { ms: 35, kind: 'fact', node: 'S1', type: 'read' },
        { ms: 35, kind: 'end', node: 'S1', type: 'work', why: 'ok', data: {} },
        end(40),
      ],
    ),
    shown: {
      shown: {
        window: { from: 0, until: 40_000 },
        key: new Set(),
        near: new Set(),
        faint: new Set(),
      },
    },
  },
  {
    name: 'between-servers',
    trace: buildTrace(['A', 'S1', 'S2'], [...betweenServers(5), end(40)]),
  },
  { name: 'lost', trace: buildTrace(['A', 'S1'], [...lost(5, 22, 'loss'), end(40)]) },
  {
    name: 'lost-connection-broke',
    trace: buildTrace(['A', 'S1'], [...lost(5, 22, 'reset'), end(40)]),
  },
  { name: 'lost-not-running', trace: buildTrace(['A', 'S1'], [...lost(5, 22, 'down'), end(40)]) },
  { name: 'lost-link-full', trace: buildTrace(['A', 'S1'], [...lost(5, 22, 'full'), end(40)]) },
  { name: 'dropped-by-you', trace: buildTrace(['A', 'S1'], [...lost(5, 22, 'you'), end(40)]) },
  { name: 'dropped', trace: buildTrace(['S1', 'S2'], [...news(), end(40)]) },
  { name: 'no-condition', trace: buildTrace(['S1', 'S2'], [...unwanted(), end(40)]) },
  {
    name: 'batch',
    trace: buildTrace(['S1', 'S2', 'S3'], [...batched(), end(40)]),
    shown: { selection: 6 },
  },
  { name: 'kept-back', trace: buildTrace(['A', 'S1'], [...delayed('retransmission'), end(40)]) },
  { name: 'delayed-by-you', trace: buildTrace(['A', 'S1'], [...delayed('you'), end(40)]) },
  { name: 'copy', trace: buildTrace(['A', 'S1'], [...duplicated(''), end(40)]) },
  { name: 'doubled-by-you', trace: buildTrace(['A', 'S1'], [...duplicated('you'), end(40)]) },
  {
    name: 'underway',
    trace: buildTrace(['A', 'S1'], [{ ms: 8, kind: 'send', ...TO_SERVER, ...ASK }, end(30)]),
  },
  {
    name: 'heartbeats',
    trace: buildTrace(['S1', 'S2'], [...[0, 1, 2].flatMap(heartbeat), end(40)]),
  },
  {
    name: 'to-a-hidden-lane',
    trace: buildTrace(['A', 'S1', 'S2'], [...betweenServers(5), end(40)]),
    arrangement: readArrangement('0-1-2h', 3),
  },
];

function sent(from: number, until: number): EventSpec[] {
  return [
    { ms: from, kind: 'send', ...TO_SERVER, ...ASK },
    { ms: until, kind: 'deliver', ...TO_CLIENT, ...ASK, cause: 0 },
  ];
}

function replied(from: number, until: number): EventSpec[] {
  const reply = { type: 'reply', request: 'A#1', data: { content: 'yes' } } as const;
  return [
    { ms: from, kind: 'send', ...TO_CLIENT, ...reply },
    { ms: until, kind: 'deliver', ...TO_SERVER, ...reply, cause: 2 },
  ];
}

/** A message between servers, in a run with a client. */
function betweenServers(from: number): EventSpec[] {
  const append = { type: 'append', node: 'S1', peer: 'S2' } as const;
  return [
    { ms: from, kind: 'send', ...TO_SERVER, ...ASK },
    { ms: from + 10, kind: 'deliver', ...TO_CLIENT, ...ASK, cause: 0 },
    { ms: from + 12, kind: 'send', ...append },
    { ms: from + 24, kind: 'deliver', type: 'append', node: 'S2', peer: 'S1', cause: 2 },
  ];
}

/** S1 asks S2 before it answers A. */
function lookedUp(): EventSpec[] {
  const there = { node: 'S1', peer: 'S2' };
  const back = { node: 'S2', peer: 'S1' };
  const reply = { ...ASK, type: 'reply' };
  return [
    ...sent(5, 15),
    { ms: 15, kind: 'send', ...there, type: 'fetch', cause: 1 },
    { ms: 17, kind: 'deliver', ...back, type: 'fetch', cause: 2 },
    { ms: 17, kind: 'send', ...back, type: 'value', cause: 3 },
    { ms: 19, kind: 'deliver', ...there, type: 'value', cause: 4 },
    { ms: 19, kind: 'fact', node: 'S1', type: 'read', cause: 5 },
    { ms: 19, kind: 'send', ...TO_CLIENT, ...reply, cause: 5 },
    { ms: 30, kind: 'deliver', ...TO_SERVER, ...reply, cause: 7 },
  ];
}

function lost(from: number, until: number, why: string): EventSpec[] {
  return [
    { ms: from, kind: 'send', ...TO_SERVER, ...ASK },
    { ms: until, kind: 'lose', ...TO_CLIENT, ...ASK, cause: 0, why },
  ];
}

/** One message is sent. The receiver then stops reading, and the queue fills up. */
function news(): EventSpec[] {
  const publish = { type: 'news', node: 'S1', peer: 'S2' } as const;
  const drop = { kind: 'fact', node: 'S1', type: 'dropped' } as const;
  return [
    { ms: 3, ...drop, data: { to: '', why: 'no subscriber' } },
    { ms: 8, kind: 'send', ...publish },
    { ms: 14, kind: 'deliver', type: 'news', node: 'S2', peer: 'S1', cause: 1 },
    ...[17, 17.5, 18].map((ms) => ({ ms, ...drop, data: { to: 'S2', why: 'full' } })),
  ];
}

/** A message arrives that matches no condition. */
function unwanted(): EventSpec[] {
  return [
    { ms: 4, kind: 'send', type: 'update', node: 'S2', peer: 'S1' },
    { ms: 14, kind: 'deliver', type: 'update', node: 'S1', peer: 'S2', cause: 0 },
    { ms: 14, kind: 'fact', node: 'S1', type: 'dropped', data: { to: '', why: 'no condition' } },
  ];
}

/** A handler fires after three messages, two of them from S2. */
function batched(): EventSpec[] {
  const deliveries = [
    ['S2', 2, 8],
    ['S3', 4, 13],
    ['S2', 11, 18],
  ] as const;
  const bodies = deliveries.map((_delivery, n) => ({ body: { message_id: `m${n}` } }));
  const batch = deliveries.map(([source], n) => ({ source, tag: 'update', id: `m${n}` }));
  const sent = deliveries.map(([node, ms], n): EventSpec => {
    return { ms, kind: 'send', node, peer: 'S1', type: 'update', n, data: bodies[n] ?? null };
  });
  const arrived = deliveries.map(([peer, , ms], n): EventSpec => {
    const data = bodies[n] ?? null;
    return { ms, kind: 'deliver', node: 'S1', peer, type: 'update', n, data, cause: n };
  });
  const call = { node: 'S1', type: 'on_update' } as const;
  return [
    ...sent,
    ...arrived,
    { ms: 18, kind: 'begin', ...call, data: { key: '', args: { messages: batch }, process: 0 } },
    { ms: 32, kind: 'end', ...call, why: 'ok', data: {} },
  ];
}

function delayed(why: string): EventSpec[] {
  return [
    { ms: 5, kind: 'send', ...TO_SERVER, ...ASK },
    { ms: 14, kind: 'delay', ...TO_CLIENT, ...ASK, cause: 0, why },
    { ms: 32, kind: 'deliver', ...TO_CLIENT, ...ASK, cause: 0 },
  ];
}

function duplicated(why: string): EventSpec[] {
  return [
    { ms: 5, kind: 'send', ...TO_SERVER, ...ASK },
    { ms: 5, kind: 'duplicate', ...TO_CLIENT, ...ASK, cause: 0, copy: 1, why },
    { ms: 15, kind: 'deliver', ...TO_CLIENT, ...ASK, cause: 0 },
    { ms: 32, kind: 'deliver', ...TO_CLIENT, ...ASK, cause: 0, copy: 1 },
  ];
}

/** The first heartbeat announces S1 as leader. The later ones change nothing. */
function heartbeat(n: number): EventSpec[] {
  const append = { type: 'append', node: 'S1', peer: 'S2' } as const;
  const first = 5 * n;
  const heard = n === 0 ? { state: 'follower' } : {};
  return [
    { ms: 4 + 12 * n, kind: 'timerFired', node: 'S1', type: 'heartbeat' },
    { ms: 4 + 12 * n, kind: 'step', node: 'S1', cause: first },
    { ms: 4 + 12 * n, kind: 'send', ...append, cause: first + 1 },
    { ms: 10 + 12 * n, kind: 'deliver', type: 'append', node: 'S2', peer: 'S1', cause: first + 2 },
    { ms: 10 + 12 * n, kind: 'step', node: 'S2', cause: first + 3, ...heard },
  ];
}

/** Ends the run, so that all fixtures have the same length. */
function end(ms: number): EventSpec {
  return { ms, kind: 'note', data: 'the end' };
}
