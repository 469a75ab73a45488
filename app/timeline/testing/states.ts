/** Fixtures for marks on a lane: states, terms, busy intervals, queues, operations and density. */
import { readArrangement } from '../../run/arrangement.ts';
import type { Fixture } from './fixtures.ts';
import { numberLuck } from './number-luck.ts';
import { recorded, type WrittenEvent } from './recorded.ts';

type Told = readonly [node: string, ms: number, state: string, fact: string, term: number];

/** Each row is a step and the fact that it reports. */
const ELECTIONS: readonly Told[] = [
  ['S1', 0, 'follower', '', 2],
  ['S2', 0, 'follower', '', 2],
  ['S3', 0, 'follower', '', 2],
  ['S2', 10, 'candidate', 'stands', 3],
  ['S1', 14, 'follower', '', 3],
  ['S2', 24, 'leader', 'leads', 3],
];

export const states: readonly Fixture[] = [
  {
    name: 'states',
    trace: recorded(
      ['A', 'S1'],
      [step('A', 0, 'thinking'), step('A', 15, 'waiting'), step('S1', 10, 'electing'), end(40)],
    ),
  },
  { name: 'leader-candidate-follower', trace: recorded(['S1', 'S2', 'S3'], elections()) },
  { name: 'six-terms', trace: recorded(['S1', 'S2'], terms()) },
  { name: 'blocked', trace: recorded(['A', 'S1'], blocked(3)) },
  { name: 'inbox-overflow', trace: recorded(['A', 'S1'], blocked(9)) },
  { name: 'work', trace: recorded(['A', 'S1'], work()) },
  { name: 'operations', trace: recorded(['A', 'B', 'S1'], operations()) },
  {
    name: 'unfolded',
    trace: recorded(['S1', 'S2'], parts(), ['store', 'jobs']),
    arrangement: readArrangement('0u-1f', 2),
  },
  {
    name: 'held',
    trace: recorded(['A', 'S1'], car()),
    shown: { picture: { holds: [{ name: 'car', part: 'part', path: ['car'] }] } },
  },
  { name: 'lock', trace: recorded(['S1'], lock()) },
  { name: 'two-leases', trace: recorded(['S1', 'S2'], leases()) },
  { name: 'read-rounds', trace: recorded(['S1'], readRounds()) },
  { name: 'profile', trace: recorded(['S1', 'S2', 'S3'], crowded()) },
];

function step(node: string, ms: number, state: string, currentTerm?: number): WrittenEvent {
  const context = currentTerm === undefined ? {} : { currentTerm };
  return { ms, kind: 'step', node, state, context };
}

function elections(): WrittenEvent[] {
  const events: WrittenEvent[] = [];
  for (const [node, ms, state, type, term] of ELECTIONS) {
    const cause = events.length;
    events.push(step(node, ms, state, term));
    if (type) events.push({ ms, kind: 'fact', node, type, cause, data: { term } });
  }
  return [...events, end(40, 'S1')];
}

function terms(): WrittenEvent[] {
  const events = Array.from({ length: 7 }, (_none, term) => [
    step('S1', 6 * term, 'leader', term),
    { ms: 6 * term, kind: 'fact', node: 'S1', type: 'leads', data: { term } } as WrittenEvent,
    step('S2', 6 * term, 'follower', term),
  ]).flat();
  const caused = events.map((one, at) => (one.kind === 'fact' ? { ...one, cause: at - 1 } : one));
  return [...caused, end(42, 'S1')];
}

/** `count` messages arrive while the server is blocked. */
function blocked(count: number): WrittenEvent[] {
  const there = { node: 'A', peer: 'S1', type: 'ask' } as const;
  const here = { node: 'S1', peer: 'A', type: 'ask' } as const;
  const apart = 14 / count;
  const asked = Array.from({ length: count }, (_none, n) => {
    return { ms: 2 + n * apart, kind: 'send', ...there, n, request: `A#${n}` } as WrittenEvent;
  });
  const arrived = asked.map(({ ms }, n): WrittenEvent => {
    return { ms: ms + 6, kind: 'deliver', ...here, n, request: `A#${n}`, cause: 1 + n };
  });
  const block: WrittenEvent = {
    ms: 1,
    kind: 'blocked',
    node: 'S1',
    data: { state: 'awaitingSync' },
  };
  const rest: WrittenEvent[] = [{ ms: 30, kind: 'unblocked', node: 'S1', cause: 0 }];
  const taken = arrived.map((_one, n): WrittenEvent => {
    const [ms, cause] = [30 + (n * 8) / count, 1 + count + n];
    return { ms, kind: 'step', node: 'S1', type: 'ask', cause };
  });
  const sorted = [block, ...asked, ...arrived, ...rest, ...taken, end(44)];
  return inOrder(sorted);
}

function work(): WrittenEvent[] {
  const ask = { type: 'ask' } as const;
  return [
    { ms: 2, kind: 'send', node: 'A', peer: 'S1', ...ask },
    { ms: 10, kind: 'deliver', node: 'S1', peer: 'A', ...ask, cause: 0 },
    { ms: 10, kind: 'take', node: 'S1', ...ask, cause: 1, data: { micros: 20_000 } },
    { ms: 30, kind: 'step', node: 'S1', ...ask, cause: 2 },
    end(40),
  ];
}

function operations(): WrittenEvent[] {
  const call = (node: string, ms: number, name: string): WrittenEvent => {
    return { ms, kind: 'begin', node, type: name, data: { key: 'x', args: {}, process: 0 } };
  };
  return [
    call('A', 2, 'read'),
    call('B', 4, 'write'),
    { ms: 18, kind: 'end', node: 'A', type: 'read', why: 'ok', data: { value: 4 } },
    { ms: 20, kind: 'end', node: 'B', type: 'write', why: 'fail', data: { error: 'refused' } },
    { ...call('A', 22, 'read'), n: 1 },
    { ms: 40, kind: 'end', node: 'A', type: 'read', n: 1, why: 'info', data: {} },
  ];
}

function parts(): WrittenEvent[] {
  const on = (part: string, ms: number, state: string): WrittenEvent => {
    return { ms, kind: 'step', node: 'S1', part, state };
  };
  return [
    on('store', 0, 'loading'),
    on('jobs', 0, 'idle'),
    on('store', 12, 'ready'),
    on('jobs', 18, 'running'),
    { ms: 20, kind: 'send', node: 'S1', part: 'jobs', peer: 'S2', peerPart: 'jobs', type: 'run' },
    { ms: 32, kind: 'deliver', node: 'S2', part: 'jobs', peer: 'S1', type: 'run', cause: 4 },
    { ...end(40, 'S1'), part: 'store' },
  ];
}

/** The stored value changes, and then the server crashes. */
function car(): WrittenEvent[] {
  const keeps = (ms: number, name: string): WrittenEvent => {
    return { ms, kind: 'step', node: 'S1', state: 'serving', context: { car: name } };
  };
  return [
    keeps(1, 'roadster'),
    keeps(20, 'sedan'),
    { ms: 34, kind: 'crash', node: 'S1', state: null },
    { ms: 42, kind: 'restart', node: 'S1' },
    end(44),
  ];
}

/** A writer holds a lock exclusively, then two readers share it, while others wait. */
function lock(): WrittenEvent[] {
  const says = (ms: number, type: string, by: string, mode = 'exclusive'): WrittenEvent => {
    return { ms, kind: 'fact', node: 'S1', type, data: { resource: 'lock', by, mode } };
  };
  return [
    says(2, 'holds', 'W'),
    says(8, 'wants', 'R1', 'shared'),
    says(11, 'wants', 'R2', 'shared'),
    says(18, 'releases', 'W'),
    says(18, 'holds', 'R1', 'shared'),
    says(18, 'holds', 'R2', 'shared'),
    says(24, 'wants', 'W'),
    end(40, 'S1'),
  ];
}

/** S1 does not know that S2 is leader and that the others consider its lease expired. */
function leases(): WrittenEvent[] {
  const has = (ms: number, node: string, term: number): WrittenEvent[] => [
    step(node, ms, 'leader', term),
    { ms, kind: 'fact', node, type: 'leads', data: { term } },
    { ms, kind: 'fact', node, type: 'holds', data: { resource: 'lease', mode: 'exclusive' } },
  ];
  const events = [...has(2, 'S1', 1), ...has(16, 'S2', 2)];
  const data = { resource: 'lease', mode: 'exclusive' };
  const caused = events.map((one, at) => (one.type === 'leads' ? { ...one, cause: at - 1 } : one));
  return [...caused, { ms: 27, kind: 'fact', node: 'S1', type: 'releases', data }, end(40, 'S1')];
}

/** A majority acknowledges S1's first round, but not its second. */
function readRounds(): WrittenEvent[] {
  const waits = (ms: number, round: number, waiting: readonly { round: number }[]) => {
    const context = { currentTerm: 1, reading: { round, waiting } };
    return { ms, kind: 'step', node: 'S1', state: 'leader', context } as const;
  };
  const first = [waits(3, 1, [{ round: 1 }]), waits(6, 1, [])];
  return [...first, waits(14, 2, [{ round: 2 }]), waits(24, 0, []), end(40, 'S1')];
}

/** Too many events for dots. The density grows over time and differs between lanes. */
function crowded(): WrittenEvent[] {
  const luck = numberLuck(3);
  return Array.from({ length: 3000 }, (_none, n): WrittenEvent => {
    const node = luck(6) < 3 ? 'S1' : luck(2) === 0 ? 'S2' : 'S3';
    return { ms: Math.sqrt(n) * 4 + luck(8) / 1000, kind: 'timerFired', node };
  }).sort((a, b) => a.ms - b.ms);
}

/** Sorts events by time and renumbers their causes to match. */
function inOrder(events: readonly WrittenEvent[]): WrittenEvent[] {
  const places = events.map((_one, at) => at);
  places.sort((a, b) => (events[a]?.ms ?? 0) - (events[b]?.ms ?? 0) || a - b);
  const moved = new Map(places.map((was, is) => [was, is]));
  return places.flatMap((was) => {
    const event = events[was];
    if (!event) return [];
    return event.cause === undefined ? event : { ...event, cause: moved.get(event.cause) ?? -1 };
  });
}

function end(ms: number, node = 'A'): WrittenEvent {
  return { ms, kind: 'note', node, data: 'the end' };
}
