/** Fixtures for messages and their delivery outcomes. */
import { readArrangement } from '../../run/arrangement.ts';
import type { Fixture } from './fixtures.ts';
import { recorded, type WrittenEvent } from './recorded.ts';

const ASK = { type: 'ask', request: 'A#1' } as const;
const THERE = { node: 'A', peer: 'S1' } as const;
const BACK = { node: 'S1', peer: 'A' } as const;

export const messages: readonly Fixture[] = [
  {
    name: 'request-and-reply',
    trace: recorded(['A', 'S1'], [...sent(5, 20), ...answered(20, 35), end(40)]),
  },
  {
    name: 'beside-the-point',
    trace: recorded(['A', 'S1'], [...sent(5, 20), ...answered(20, 35), end(40)]),
    shown: { picture: { messages: ['ask'] } },
  },
  { name: 'between-servers', trace: recorded(['A', 'S1', 'S2'], [...among(5), end(40)]) },
  { name: 'lost', trace: recorded(['A', 'S1'], [...lost(5, 22, 'loss'), end(40)]) },
  {
    name: 'lost-connection-broke',
    trace: recorded(['A', 'S1'], [...lost(5, 22, 'reset'), end(40)]),
  },
  { name: 'lost-not-running', trace: recorded(['A', 'S1'], [...lost(5, 22, 'down'), end(40)]) },
  { name: 'lost-link-full', trace: recorded(['A', 'S1'], [...lost(5, 22, 'full'), end(40)]) },
  { name: 'dropped-by-you', trace: recorded(['A', 'S1'], [...lost(5, 22, 'you'), end(40)]) },
  { name: 'dropped', trace: recorded(['S1', 'S2'], [...news(), end(40)]) },
  { name: 'no-condition', trace: recorded(['S1', 'S2'], [...unwanted(), end(40)]) },
  {
    name: 'batch',
    trace: recorded(['S1', 'S2', 'S3'], [...gathered(), end(40)]),
    shown: { selection: 6 },
  },
  { name: 'kept-back', trace: recorded(['A', 'S1'], [...held('retransmission'), end(40)]) },
  { name: 'delayed-by-you', trace: recorded(['A', 'S1'], [...held('you'), end(40)]) },
  { name: 'copy', trace: recorded(['A', 'S1'], [...doubled(''), end(40)]) },
  { name: 'doubled-by-you', trace: recorded(['A', 'S1'], [...doubled('you'), end(40)]) },
  {
    name: 'underway',
    trace: recorded(['A', 'S1'], [{ ms: 8, kind: 'send', ...THERE, ...ASK }, end(30)]),
  },
  { name: 'heartbeats', trace: recorded(['S1', 'S2'], [...[0, 1, 2].flatMap(beat), end(40)]) },
  {
    name: 'to-a-hidden-lane',
    trace: recorded(['A', 'S1', 'S2'], [...among(5), end(40)]),
    arrangement: readArrangement('0-1-2h', 3),
  },
];

function sent(from: number, until: number): WrittenEvent[] {
  return [
    { ms: from, kind: 'send', ...THERE, ...ASK },
    { ms: until, kind: 'deliver', ...BACK, ...ASK, cause: 0 },
  ];
}

function answered(from: number, until: number): WrittenEvent[] {
  const answer = { type: 'reply', request: 'A#1', data: { content: 'yes' } } as const;
  return [
    { ms: from, kind: 'send', ...BACK, ...answer },
    { ms: until, kind: 'deliver', ...THERE, ...answer, cause: 2 },
  ];
}

/** A message between servers, in a run with a client. */
function among(from: number): WrittenEvent[] {
  const append = { type: 'append', node: 'S1', peer: 'S2' } as const;
  return [
    { ms: from, kind: 'send', ...THERE, ...ASK },
    { ms: from + 10, kind: 'deliver', ...BACK, ...ASK, cause: 0 },
    { ms: from + 12, kind: 'send', ...append },
    { ms: from + 24, kind: 'deliver', type: 'append', node: 'S2', peer: 'S1', cause: 2 },
  ];
}

function lost(from: number, until: number, why: string): WrittenEvent[] {
  return [
    { ms: from, kind: 'send', ...THERE, ...ASK },
    { ms: until, kind: 'lose', ...BACK, ...ASK, cause: 0, why },
  ];
}

/** One message is sent. The receiver then stops reading, and the queue fills up. */
function news(): WrittenEvent[] {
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
function unwanted(): WrittenEvent[] {
  return [
    { ms: 4, kind: 'send', type: 'update', node: 'S2', peer: 'S1' },
    { ms: 14, kind: 'deliver', type: 'update', node: 'S1', peer: 'S2', cause: 0 },
    { ms: 14, kind: 'fact', node: 'S1', type: 'dropped', data: { to: '', why: 'no condition' } },
  ];
}

/** A handler fires after three messages, two of them from S2. */
function gathered(): WrittenEvent[] {
  const ways = [
    ['S2', 2, 8],
    ['S3', 4, 13],
    ['S2', 11, 18],
  ] as const;
  const bodies = ways.map((_way, n) => ({ body: { message_id: `m${n}` } }));
  const batch = ways.map(([source], n) => ({ source, tag: 'update', id: `m${n}` }));
  const sent = ways.map(([node, ms], n): WrittenEvent => {
    return { ms, kind: 'send', node, peer: 'S1', type: 'update', n, data: bodies[n] ?? null };
  });
  const arrived = ways.map(([peer, , ms], n): WrittenEvent => {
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

function held(why: string): WrittenEvent[] {
  return [
    { ms: 5, kind: 'send', ...THERE, ...ASK },
    { ms: 14, kind: 'delay', ...BACK, ...ASK, cause: 0, why },
    { ms: 32, kind: 'deliver', ...BACK, ...ASK, cause: 0 },
  ];
}

function doubled(why: string): WrittenEvent[] {
  return [
    { ms: 5, kind: 'send', ...THERE, ...ASK },
    { ms: 5, kind: 'duplicate', ...BACK, ...ASK, cause: 0, copy: 1, why },
    { ms: 15, kind: 'deliver', ...BACK, ...ASK, cause: 0 },
    { ms: 32, kind: 'deliver', ...BACK, ...ASK, cause: 0, copy: 1 },
  ];
}

/** The first heartbeat announces S1 as leader. The later ones change nothing. */
function beat(n: number): WrittenEvent[] {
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
function end(ms: number): WrittenEvent {
  return { ms, kind: 'note', data: 'the end' };
}
