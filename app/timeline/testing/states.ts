/** Fixtures for marks on a lane: states, terms, busy intervals, queues, operations and density. */
import { readArrangement } from '../../model/run/arrangement.ts';
import type { Fixture } from './fixtures.ts';
import { xorshiftRng } from './xorshift.ts';
import { buildTrace, type EventSpec } from './build-trace.ts';

type ElectionStep = readonly [node: string, ms: number, state: string, fact: string, term: number];

/** Each row is a step and the fact that it reports. */
const ELECTIONS: readonly ElectionStep[] = [
  ['S1', 0, 'follower', '', 2],
  ['S2', 0, 'follower', '', 2],
  ['S3', 0, 'follower', '', 2],
  ['S2', 10, 'candidate', 'stands', 3],
  ['S1', 14, 'follower', '', 3],
  ['S2', 24, 'leader', 'leads', 3],
];

export const stateFixtures: readonly Fixture[] = [
  {
    name: 'states',
    trace: buildTrace(
      ['A', 'S1'],
      [step('A', 0, 'thinking'), step('A', 15, 'waiting'), step('S1', 10, 'electing'), end(40)],
    ),
  },
  { name: 'leader-candidate-follower', trace: buildTrace(['S1', 'S2', 'S3'], elections()) },
  { name: 'six-terms', trace: buildTrace(['S1', 'S2'], terms()) },
  { name: 'blocked', trace: buildTrace(['A', 'S1'], blocked(3)) },
  { name: 'inbox-overflow', trace: buildTrace(['A', 'S1'], blocked(9)) },
  { name: 'work', trace: buildTrace(['A', 'S1'], work()) },
  { name: 'operations', trace: buildTrace(['A', 'B', 'S1'], operations()) },
  {
    name: 'unfolded',
    trace: buildTrace(['S1', 'S2'], parts(), ['store', 'jobs']),
    arrangement: readArrangement('0u-1f', 2),
  },
  {
    name: 'held',
    trace: buildTrace(['A', 'S1'], car()),
    shown: { options: { holds: [{ name: 'car', part: 'part', path: ['car'] }] } },
  },
  { name: 'lock', trace: buildTrace(['S1'], lock()) },
  { name: 'two-leases', trace: buildTrace(['S1', 'S2'], leases()) },
  { name: 'read-rounds', trace: buildTrace(['S1'], readRounds()) },
  { name: 'profile', trace: buildTrace(['S1', 'S2', 'S3'], crowded()) },
];

function step(node: string, ms: number, state: string, currentTerm?: number): EventSpec {
  const context = currentTerm === undefined ? {} : { currentTerm };
  return { ms, kind: 'step', node, state, context };
}

function elections(): EventSpec[] {
  const events: EventSpec[] = [];
  for (const [node, ms, state, type, term] of ELECTIONS) {
    const cause = events.length;
    events.push(step(node, ms, state, term));
    if (type) events.push({ ms, kind: 'fact', node, type, cause, data: { term } });
  }
  return [...events, end(40, 'S1')];
}

function terms(): EventSpec[] {
  const events = Array.from({ length: 7 }, (_none, term) => [
    step('S1', 6 * term, 'leader', term),
    { ms: 6 * term, kind: 'fact', node: 'S1', type: 'leads', data: { term } } as EventSpec,
    step('S2', 6 * term, 'follower', term),
  ]).flat();
  const caused = events.map((one, at) => (one.kind === 'fact' ? { ...one, cause: at - 1 } : one));
  return [...caused, end(42, 'S1')];
}

/** `count` messages arrive while the server is blocked. */
function blocked(count: number): EventSpec[] {
  const toServer = { node: 'A', peer: 'S1', type: 'ask' } as const;
  const atServer = { node: 'S1', peer: 'A', type: 'ask' } as const;
  const apart = 14 / count;
  const sent = Array.from({ length: count }, (_none, n) => {
    return { ms: 2 + n * apart, kind: 'send', ...toServer, n, request: `A#${n}` } as EventSpec;
  });
  const arrived = sent.map(({ ms }, n): EventSpec => {
    return { ms: ms + 6, kind: 'deliver', ...atServer, n, request: `A#${n}`, cause: 1 + n };
  });
  const block: EventSpec = {
    ms: 1,
    kind: 'blocked',
    node: 'S1',
    data: { state: 'awaitingSync' },
  };
  const rest: EventSpec[] = [{ ms: 30, kind: 'unblocked', node: 'S1', cause: 0 }];
  const taken = arrived.map((_one, n): EventSpec => {
    const ms = 30 + (n * 8) / count;
    const cause = 1 + count + n;
    return { ms, kind: 'step', node: 'S1', type: 'ask', cause };
  });
  const sorted = [block, ...sent, ...arrived, ...rest, ...taken, end(44)];
  return sortByTime(sorted);
}

function work(): EventSpec[] {
  const ask = { type: 'ask' } as const;
  return [
    { ms: 2, kind: 'send', node: 'A', peer: 'S1', ...ask },
    { ms: 10, kind: 'deliver', node: 'S1', peer: 'A', ...ask, cause: 0 },
    { ms: 10, kind: 'take', node: 'S1', ...ask, cause: 1, data: { micros: 20_000 } },
    { ms: 30, kind: 'step', node: 'S1', ...ask, cause: 2 },
    end(40),
  ];
}

function operations(): EventSpec[] {
  const call = (node: string, ms: number, name: string): EventSpec => {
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

function parts(): EventSpec[] {
  const on = (part: string, ms: number, state: string): EventSpec => {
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
function car(): EventSpec[] {
  const keeps = (ms: number, name: string): EventSpec => {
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
function lock(): EventSpec[] {
  const fact = (ms: number, type: string, by: string, mode = 'exclusive'): EventSpec => {
    return { ms, kind: 'fact', node: 'S1', type, data: { resource: 'lock', by, mode } };
  };
  return [
    fact(2, 'holds', 'W'),
    fact(8, 'wants', 'R1', 'shared'),
    fact(11, 'wants', 'R2', 'shared'),
    fact(18, 'releases', 'W'),
    fact(18, 'holds', 'R1', 'shared'),
    fact(18, 'holds', 'R2', 'shared'),
    fact(24, 'wants', 'W'),
    end(40, 'S1'),
  ];
}

/** S2 becomes leader and takes a lease while S1, unaware of this, still holds its own. */
function leases(): EventSpec[] {
  const has = (ms: number, node: string, term: number): EventSpec[] => [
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
function readRounds(): EventSpec[] {
  const waits = (ms: number, round: number, waiting: readonly { round: number }[]) => {
    const context = { currentTerm: 1, reading: { round, waiting } };
    return { ms, kind: 'step', node: 'S1', state: 'leader', context } as const;
  };
  const first = [waits(3, 1, [{ round: 1 }]), waits(6, 1, [])];
  return [...first, waits(14, 2, [{ round: 2 }]), waits(24, 0, []), end(40, 'S1')];
}

/** Too many events for dots. The density grows over time and differs between lanes. */
function crowded(): EventSpec[] {
  const rng = xorshiftRng(3);
  return Array.from({ length: 3000 }, (_none, n): EventSpec => {
    const node = rng(6) < 3 ? 'S1' : rng(2) === 0 ? 'S2' : 'S3';
    return { ms: Math.sqrt(n) * 4 + rng(8) / 1000, kind: 'timerFired', node };
  }).sort((a, b) => a.ms - b.ms);
}

/** Sorts events by time and renumbers their causes to match. */
function sortByTime(events: readonly EventSpec[]): EventSpec[] {
  const indices = events.map((_one, at) => at);
  indices.sort((a, b) => (events[a]?.ms ?? 0) - (events[b]?.ms ?? 0) || a - b);
  const moved = new Map(indices.map((was, is) => [was, is]));
  return indices.flatMap((was) => {
    const event = events[was];
    if (!event) return [];
    return event.cause === undefined ? event : { ...event, cause: moved.get(event.cause) ?? -1 };
  });
}

function end(ms: number, node = 'A'): EventSpec {
  return { ms, kind: 'note', node, data: 'the end' };
}
