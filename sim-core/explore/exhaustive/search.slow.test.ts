import { describe, expect, it } from 'vitest';
import { holds, violated } from '../../checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../checkers/claims/memory.ts';
import { defineMachine, fact, persist, send, update } from '../../kernel/parts/machine.ts';
import { defineNode, definePart } from '../../kernel/parts/part.ts';
import { replayOrder } from '../../testing/replay-order.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { countOrders, countPaths, compareWalksWithRuns } from '../../testing/paths.ts';
import { measureModelCoverage } from './coverage.ts';
import { estimateStates } from './estimate.ts';
import { mergeShards, toShardResult } from './shards.ts';
import { searchAll, searchStates } from './search.ts';
import { searchShorter } from './shorter.ts';

const machineSetup = defineMachine()('tick');

/**
 * Each sender sends all its letters at once. The counter persists how many arrived and emits a
 * fact.
 */
function letters(senders, each, more = {}) {
  const names = Array.from({ length: senders }, (_, n) => `S${n + 1}`);
  const all = Array.from({ length: each }, (_, n) => {
    return send(() => ({ to: 'C/counter', type: 'letter', payload: { n } }));
  });
  const sender = definePart({
    name: 'sender',
    machine: machineSetup.createMachine({ context: {}, entry: all }),
    timers: {},
    durable: [],
  });
  const counts = [
    update(({ count }) => ({ count: count + 1 })),
    persist(),
    fact(({ count }, { n }) => ({ fact: 'believes', about: String(n), value: count })),
  ];
  const machine = machineSetup.createMachine({
    context: ({ input }) => ({ count: input.restored?.count ?? 0 }),
    on: { letter: { actions: counts } },
  });
  const counter = definePart({ name: 'counter', machine, timers: {}, durable: ['count'] });
  return {
    nodes: [defineNode('C', '', [counter]), ...names.map((name) => defineNode(name, '', [sender]))],
    network: { links: 'ordered', rules: [] },
    script: [],
    claims: [],
    disabled: [],
    symmetric: [names],
    ...more,
  };
}

const DATAGRAMS = { network: { links: 'unordered', rules: [] } };

/** A node that counts its timer's ticks forever. */
function ticking(more = {}) {
  const tick = { target: 'on', reenter: true, actions: update(({ n }) => ({ n: n + 1 })) };
  const machine = machineSetup.createMachine({
    context: { n: 0, same: 0 },
    initial: 'on',
    states: { on: { after: { tick } } },
  });
  const timers = { tick: { low: 1, high: 1 } };
  const nodes = [
    defineNode('T', '', [definePart({ name: 'clock', machine, timers, durable: [] })]),
  ];
  return { ...letters(0, 0), nodes, symmetric: [], ...more };
}

/** @param keeps true if the claim remembers only the number of letters that arrived */
function claim(name, kind, isWrong, { keeps, ...more } = { keeps: true }) {
  const monitor = () => {
    const seen = [];
    return {
      see: (event) => void (event.type === 'believes' && seen.push(event.data)),
      ...(keeps ? { state: () => seen.length } : {}),
      verdict: ({ cut }) => (isWrong(seen, cut) ? violated('', []) : holds('', 1)),
    };
  };
  return {
    name,
    kind,
    sentence: '',
    source: '',
    monitor,
    memory: { eventKinds: ['believes'] },
    ...more,
  };
}

const atMost = (max) => claim('at-most', 'always', (seen) => seen.some((s) => s.value > max));
const firstIsFirst = (more = {}) =>
  claim('first', 'always', ([one]) => one && one.about !== '0', more);
const allCome = (all) => claim('all', 'eventually', (seen, cut) => !cut && seen.length < all);

const SPEC = { scenario: '', variant: '', parameters: {}, seed: 0, interventions: [] };

function replayVerdict(config, steps, name) {
  const starts = config.nodes.map((node) => ({ take: `start ${node.name}` }));
  const { verdicts } = runCluster(config, SPEC, { order: replayOrder([...starts, ...steps]) });
  return verdicts.find((verdict) => verdict.claim === name).outcome;
}

describe('the number of states', () => {
  it('on ordered links follows from each link’s progress', () => {
    expect(searchAll(letters(3, 2))).toMatchObject({
      reach: 'all',
      states: 27,
      depth: 6,
      widths: [1, 3, 6, 7, 6, 3, 1],
      expected: 27,
    });
  });

  it('with datagrams follows from the sets that have arrived', () => {
    expect(searchAll(letters(2, 3, DATAGRAMS)).states).toBe(64);
  });

  it('shrinks if senders are symmetric', () => {
    const report = searchAll(letters(3, 2), { symmetry: true });
    expect(report).toMatchObject({ states: 10, isSymmetric: true });
    // Each sender has one of 4 sets: 4 × 5 × 6 / 3!.
    expect(searchAll(letters(3, 2, DATAGRAMS), { symmetry: true }).states).toBe(20);
  });

  it('treats nodes with different budgets as asymmetric', () => {
    const [node] = ticking().nodes;
    const two = ticking({ nodes: [node, { ...node, name: 'U' }], symmetric: [['T', 'U']] });
    const statesWith = (timeouts) =>
      searchAll(two, { symmetry: true, budgets: { timeouts } }).states;
    expect(statesWith({ '*': 2 })).toBe(6);
    expect(statesWith({ '*': 2, 'T/clock/tick': 1 })).toBe(2 * 3);
    expect(statesWith({ '*': 3, 'U/clock/tick': 1 })).toBe(4 * 2);
  });

  it('ignores messages that never arrive', () => {
    expect(searchAll(letters(2, 2, { ...DATAGRAMS, disabled: ['S1>C:letter'] })).states).toBe(4);
    expect(searchAll(letters(2, 2, { ...DATAGRAMS, disabled: ['>:letter'] })).states).toBe(1);
  });

  it('of a timer is bounded by its budget', () => {
    expect(searchAll(ticking(), { budgets: { timeouts: { 'clock/tick': 3 } } }).states).toBe(4);
    expect(searchAll(ticking({ budgets: { timeouts: { '*': 5 } } })).states).toBe(6);
  });
});

describe('the number of paths equals the number of interleavings', () => {
  const disks = { low: 1, high: 2 };
  const room = (whenFull) => ({
    network: { links: 'ordered', rules: [{ type: 'capacity', messages: 1, whenFull }] },
  });
  const partition = { type: 'partition', wall: { type: 'isolate', node: 'S1' } };
  const script = [
    { at: 0, fault: partition },
    { when: { kind: 'partition' }, fault: { type: 'heal' } },
  ];
  it.each([
    ['with a loss and a duplicate', 2, 1, { ...DATAGRAMS, budgets: { losses: 1, duplicates: 1 } }],
    ['with a crash while the disk syncs', 1, 2, { disks, budgets: { crashes: 1, mortal: ['C'] } }],
    ['with a crash at either end of a connection', 2, 1, { budgets: { crashes: 1 } }],
    ['with a connection that breaks', 2, 2, { budgets: { losses: 1 } }],
    ['with a partition that delays messages', 2, 2, { script }],
    ['with a partition that drops datagrams', 2, 1, { ...DATAGRAMS, script }],
    ['with senders that wait for room', 2, 3, room('block sender')],
  ])('%s', (_, senders, each, more) => {
    const claims = [atMost(senders * each), allCome(senders * each), firstIsFirst()];
    const config = letters(senders, each, { claims, ...more });
    const paths = countPaths(config);
    expect(paths.runs).toBeGreaterThan(10);
    expect(countOrders(config, 3000)).toEqual(paths);
    for (const { searched, real } of compareWalksWithRuns(config, 20, 12))
      expect(searched).toEqual(real);
  });
});

it('a loss breaks a node’s connection to itself and drops all its messages', () => {
  const [counter, sender] = letters(1, 3).nodes;
  const nodes = [{ ...counter, parts: [...counter.parts, ...sender.parts] }];
  const config = letters(0, 0, { nodes, budgets: { losses: 1 } });
  expect(countOrders(config, 100)).toEqual(countPaths(config));
  for (const { searched, real } of compareWalksWithRuns(config, 20, 4))
    expect(searched).toEqual(real);
});

describe('a step that reads links is not memoized:', () => {
  const letter = send(() => ({ to: 'C/counter', type: 'letter', payload: { n: 0 } }));
  const machine = machineSetup.createMachine({
    context: {},
    initial: 'on',
    states: { on: { after: { tick: { target: 'on', reenter: true, actions: letter } } } },
  });
  const timers = { tick: { low: 1, high: 1 } };
  const slow = defineNode('S1', '', [definePart({ name: 'sender', machine, timers, durable: [] })]);
  const rules = [{ type: 'capacity', messages: 1, whenFull: 'block sender' }];
  it.each([
    ['a crash, before and after a connection exists', 1, { crashes: 1, mortal: ['C'] }, []],
    ['a send, on a full link and on a free one', 3, {}, rules],
  ])('%s', (_, ticks, faults, linkRules) => {
    const config = letters(0, 0, {
      nodes: [...letters(0, 0).nodes, slow],
      network: { links: 'ordered', rules: linkRules },
      budgets: { ...faults, timeouts: { '*': ticks } },
    });
    expect(countPaths(config)).toEqual(countOrders(config, 1000));
    for (const { searched, real } of compareWalksWithRuns(config, 40, 6))
      expect(searched).toEqual(real);
  });
});

it('a claim without state() remembers every event that it observed', () => {
  const hasEqualEnds = (seen) => seen.length === 4 && seen[0].about === seen[3].about;
  const config = letters(2, 2, {
    ...DATAGRAMS,
    claims: [claim('ends', 'never', hasEqualEnds, {})],
  });
  expect(countPaths(config)).toEqual({ runs: 24, violated: { ends: 8 } });
});

describe('a violation', () => {
  it.each([
    ['a duplicate', { ...DATAGRAMS, budgets: { duplicates: 1 } }, atMost(4), 5],
    ['a message that is kept', { ...DATAGRAMS, messages: 'kept' }, atMost(4), 5],
    ['overtaking', DATAGRAMS, firstIsFirst(), 1],
    // The loss drops both letters on the connection, which then reconnects.
    ['a loss, once the run is over', { budgets: { losses: 1 } }, allCome(4), 4],
  ])('by %s has a shortest run that the kernel can replay', (_, more, one, length) => {
    const config = letters(2, 2, { claims: [one], ...more });
    for (const symmetry of [false, true]) {
      const { findings, reach } = searchAll(config, { endsAtViolation: true, symmetry });
      expect(reach).toBe('violation');
      expect(findings[0].steps).toHaveLength(length);
      expect(replayVerdict(config, findings[0].steps, one.name)).toBe('violated');
    }
  });

  it('by a permanent scripted crash is also found with a crash budget', () => {
    const script = [{ at: 0, fault: { type: 'crash', node: 'C' } }];
    const config = letters(1, 1, { script, claims: [allCome(1)] });
    const lengthWith = (crashes) =>
      searchAll(config, { budgets: { crashes } }).findings[0].steps.length;
    expect([lengthWith(0), lengthWith(1)]).toEqual([1, 1]);
  });

  it('with a restart but no crash step is searched with that restart', () => {
    const script = [{ crashAfter: { node: 'S1', part: 'sender', effect: 'message', n: 0 } }];
    const cluster = letters(1, 2, { ...DATAGRAMS, script, claims: [atMost(1)] });
    const scenario = { lesson: { parameters: [] }, build: () => cluster };
    const letter = (n) => ({ take: `S1>C:letter#${n}~0` });
    const steps = [{ fault: { type: 'restart', node: 'S1' } }, letter(0), letter(1), letter(2)];
    const search = searchShorter(scenario, withSteps(SPEC, steps), 'at-most');
    search.advance(Infinity);
    expect(search.report().findings[0].steps).toHaveLength(3);
  });

  it('is not found without its fault', () => {
    const { findings } = searchAll(
      letters(2, 2, { claims: [atMost(4), allCome(4), firstIsFirst()] }),
    );
    expect(findings).toEqual([
      { claim: 'at-most', outcome: 'holds' },
      { claim: 'all', outcome: 'holds', atRest: true },
      { claim: 'first', outcome: 'holds' },
    ]);
  });

  it('of a claim without a memory is found at the end of a run', () => {
    const config = letters(1, 3, { ...DATAGRAMS, claims: [firstIsFirst({ memory: undefined })] });
    const [{ steps }] = searchAll(config).findings;
    expect(steps).toHaveLength(3);
    expect(replayVerdict(config, steps, 'first')).toBe('violated');
  });
});

describe('a search reports its limits', () => {
  it('for a claim that depends on time', () => {
    const config = letters(1, 2, { ...DATAGRAMS, claims: [firstIsFirst({ memory: NEEDS_TIME })] });
    expect(searchAll(config).findings[0]).toMatchObject({ outcome: 'not judged' });
  });

  it('for runs that end only by exhausting their timeout budget', () => {
    const config = ticking({ claims: [allCome(1)], budgets: { timeouts: { '*': 2 } } });
    expect(searchAll(config)).toMatchObject({
      reach: 'all',
      findings: [{ outcome: 'not judged' }],
    });
  });

  it('beyond its depth', () => {
    const config = letters(2, 2, { claims: [atMost(2)] });
    const holding = { reach: 'depth', depth: 2, findings: [{ outcome: 'holds' }] };
    expect(searchAll(config, { depth: 2 })).toMatchObject(holding);
    expect(searchAll(config, { depth: 3 }).findings[0].outcome).toBe('violated');
    expect(searchAll(config, { depth: 9 }).reach).toBe('all');
  });

  it('when it runs out of memory, naming the field that varies most', () => {
    const report = searchAll(ticking(), { mostBytes: 2_000_000 });
    expect(report).toMatchObject({
      reach: 'memory',
      expected: null,
      varying: { field: 'clock.n' },
    });
    expect(report.depth).toBeGreaterThan(100);
    expect(report.bytes).toBeLessThan(2_100_000);
  });

  it('while it is in progress', () => {
    const search = searchStates(letters(3, 2));
    expect(search.advance(2)).toBe(true);
    expect(search.report()).toMatchObject({ reach: 'under way', depth: 1, widths: [1, 3] });
    expect(search.advance(100)).toBe(false);
    expect(search.report()).toEqual(searchAll(letters(3, 2)));
  });
});

describe('merged shards give the result of a single machine', () => {
  const config = letters(4, 3, { ...DATAGRAMS, claims: [atMost(4), allCome(13)] });
  const searchShards = (of, options) =>
    Array.from({ length: of }, (_, n) => {
      const search = searchStates(config, { ...options, shard: { part: n + 1, of } });
      search.advance(Infinity);
      return JSON.parse(JSON.stringify(toShardResult(search)));
    });

  it.each([1, 4, 6, 20])('to depth %i', (depth) => {
    const parts = searchShards(3, { depth });
    const whole = searchAll(config, { depth });
    expect(whole).toMatchObject(mergeShards(parts));
    expect(mergeShards(parts.toReversed())).toEqual(mergeShards(parts));
    // Beyond the first depths, no shard covers every state.
    expect(mergeShards(parts.slice(1)).states < whole.states).toBe(depth >= 4);
  });

  it('to the depth that the shard with the least memory reached', () => {
    const [full] = searchShards(2, { depth: 20, mostBytes: 600_000 });
    const merged = mergeShards([full, searchShards(2, { depth: 20 })[1]]);
    expect(merged.reach).toBe('memory');
    expect(searchAll(config, { depth: merged.depth })).toMatchObject({ ...merged, reach: 'depth' });
  });
});

describe('the estimate', () => {
  it('is close near the widest depth, and absent for pure doubling', () => {
    const { widths, states } = searchAll(letters(7, 2, DATAGRAMS));
    expect(Math.abs(estimateStates(widths.slice(0, 8)) / states - 1)).toBeLessThan(0.3);
    expect(estimateStates([1, 2, 4, 8, 16, 32, 64, 128, 256])).toBeNull();
  });
});

describe('seeds', () => {
  const latency = (low, high) => ({
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'uniform', low, high } }],
    },
  });

  it('visit all states if random latency can produce every order', () => {
    const coverage = measureModelCoverage(letters(1, 2, latency(1, 1000)));
    coverage.advance(1);
    expect(coverage.report()).toMatchObject({ seeds: 1, states: 3, known: { states: 4 } });
    coverage.advance(1001);
    expect(coverage.report()).toMatchObject({ fresh: [4, 0], known: { seen: [4, 4] } });
  });

  it('miss states if it cannot', () => {
    const coverage = measureModelCoverage(letters(2, 2, latency(5, 5)));
    coverage.advance(50);
    expect(coverage.report()).toMatchObject({ states: 5, known: { states: 16 } });
  });
});
