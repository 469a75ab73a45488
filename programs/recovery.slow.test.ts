/** Slow programs pass, and their broken twins are violations only where the run proves it. */
import { describe, expect, it } from 'vitest';
import { readRecording } from '../sim-core/formats/exchange/recording/read.ts';
import { testNode } from './testing/test-node.ts';

const SPLIT = {
  workload: 'broadcast',
  nodeCount: 2,
  timeLimit: 3,
  nemesis: ['partition'],
  testCount: 1,
};
const CALM = { nodeCount: 2, timeLimit: 5, testCount: 1 };

describe.each([
  ['broadcast', '', {}, 'lost-value'],
  ['g-set', 'g-set', {}, 'lost-value'],
  ['g-counter', 'counter', { rate: 20 }, 'wrong-final-read'],
  ['pn-counter', 'counter', { rate: 20 }, 'wrong-final-read'],
  ['kafka', '', { nodeCount: 1, nemesis: [], rate: 20, keyCount: 2 }, 'unseen-message'],
])('%s', (workload, kind, flags, type) => {
  const run = (settings: string, more = {}) =>
    testNode(`gossip.mjs ${kind} ${settings}`, { ...SPLIT, workload, ...flags, ...more });

  it.each([20, 60, 600])('waits for gossip every %i s', async (seconds) => {
    const report = await run(`every=${seconds}`);
    expect(report).toMatchObject({ outcome: 'holds', repeats: true });
    expect(report.simulatedSeconds).toBeLessThan(2 * seconds + 70);
  });

  it('holds a program to a deadline that the user set', async () => {
    expect(await run('every=60', { recovery: 15 })).toMatchObject({ outcome: 'violated', type });
    expect((await run('every=60', { recovery: '15+' })).outcome).toBe('holds');
  });

  it('finds a loss in a cluster at rest, in the run that the first final reads end', async () => {
    const report = await run('', { noShrink: true });
    expect(report).toMatchObject({ outcome: 'violated', type, repeats: true });
    const recovery = workload === 'kafka' ? 10 : 13;
    expect(report.fingerprints).toEqual((await run('', { recovery, noShrink: true })).fingerprints);
  });

  it('has no verdict on a loss while timers run', async () => {
    const report = await run('heartbeat=30');
    expect(report).toMatchObject({ outcome: 'unknown', type: 'not-recovered', shrunk: null });
    expect(report.sentence).toMatch(/After 3,\d+ s .* --recovery/);
    expect(readRecording(report.recording).ok).toBe(true);
    expect(JSON.parse(report.recording).verdicts[0].outcome).toBe('unknown');
  });
});

it('waits in seeds too, and for exponential back-off', async () => {
  const options = { ...SPLIT, seed: 1, testCount: 5 };
  expect((await testNode('retries.mjs backs-off 90000', options)).outcome).toBe('holds');
  expect(
    (await testNode('retries.mjs backs-off 90000', { ...options, recovery: 10 })).outcome,
  ).toBe('violated');
});

it('takes a deadline beyond its own limit', async () => {
  expect((await testNode('gossip.mjs every=5000', SPLIT)).type).toBe('not-recovered');
  const report = await testNode('gossip.mjs every=5000', { ...SPLIT, recovery: 5000 });
  expect(report.outcome).toBe('holds');
});

it.each([0, 1000])('waits for a repair that a read starts after %i s', async (seconds) => {
  expect((await testNode(`gossip.mjs pull=${seconds}`, SPLIT)).outcome).toBe('holds');
});

it('shrinks a loss to a plan that a slow program passes', async () => {
  const { shrunk } = await testNode('gossip.mjs', SPLIT);
  const replay = (settings: string) =>
    testNode(`gossip.mjs ${settings}`, { ...SPLIT, plan: shrunk.plan });
  expect((await replay('')).type).toBe('lost-value');
  expect((await replay('every=600')).outcome).toBe('holds');
});

it('does not shrink a real loss to one that a read repairs', async () => {
  const requests = [{ at: 0, client: 0, request: { type: 'broadcast', message: 7 } }];
  const faults = [
    { type: 'partition', nodes: [0], at: 0, until: 2000 },
    { type: 'kill', nodes: [0], at: 4000, until: 6000 },
  ];
  const plan = { workload: 'broadcast', seed: 1, nodeCount: 2, clientCount: 2, requests, faults };
  const { type, shrunk } = await testNode('gossip.mjs pull=0', { workload: 'broadcast', plan });
  expect(type).toBe('lost-value');
  expect(shrunk.plan.faults.map((fault) => fault.type)).toContain('kill');
});

it('reports an invented value, and not the late one beside it', async () => {
  const report = await testNode('gossip.mjs every=600 invents', SPLIT);
  expect(report).toMatchObject({ outcome: 'violated', type: 'unexpected-value' });
});

describe('with kills', () => {
  const kill = (node: number, at: number) => ({
    type: 'kill',
    nodes: [node],
    at,
    until: at + 1000,
  });
  const requests = [{ at: 0, client: 0, request: { type: 'broadcast', message: 7 } }];
  const plan = { workload: 'broadcast', seed: 1, nodeCount: 2, clientCount: 2, requests };

  it.each([
    ['a peer has the value', [kill(0, 5000)], 'holds'],
    ['the value is in flight', [kill(0, 400)], 'holds'],
    ['both nodes die in turn', [kill(0, 5000), kill(1, 9000)], 'violated'],
    [
      'the value never left',
      [{ type: 'partition', nodes: [0], at: 0, until: 900 }, kill(0, 5000)],
      'violated',
    ],
    ['gossip passes it back in time', [kill(0, 5000), kill(1, 70_000_000)], 'holds'],
  ])('knows whether gossip can help if %s', async (_, faults, outcome) => {
    const options = { workload: 'broadcast', noShrink: true, plan: { ...plan, faults } };
    expect((await testNode('gossip.mjs every=60', options)).outcome).toBe(outcome);
  });
});

describe('a custom workload', () => {
  const workload = {
    claim: 'all-arrive',
    generate: (_, n) => ({ type: 'broadcast', message: n }),
    result: ({ messages }) => messages ?? null,
    final: { type: 'read' },
    check(history) {
      const sent = history.filter(({ isFinal, outcome }) => !isFinal && outcome === 'ok');
      const finals = history.filter(({ isFinal, outcome }) => isFinal && outcome === 'ok');
      const witness = finals.filter(({ value }) => value.length < sent.length);
      return { outcome: witness.length > 0 ? 'violated' : 'holds', sentence: 'Counted.', witness };
    },
  };

  it.each([
    ['every=600', 'holds'],
    ['', 'violated'],
    ['heartbeat=30', 'unknown'],
  ])('with "%s": %s', async (settings, outcome) => {
    const report = await testNode(`gossip.mjs ${settings}`, { ...SPLIT, workload });
    expect(report).toMatchObject({ outcome, repeats: true });
  });

  it('keeps a violation that needs no final request, although timers run', async () => {
    const check = (history) => {
      const witness = history.filter(({ args }) => args.message === 2);
      return { outcome: witness.length > 0 ? 'violated' : 'holds', sentence: 'Two.', witness };
    };
    const report = await testNode('gossip.mjs every=60', {
      ...SPLIT,
      workload: { ...workload, check },
    });
    expect(report).toMatchObject({ outcome: 'violated', shrunk: { nodes: 1 } });
  });

  it('does not pass without an answer to the final request', async () => {
    const unanswered = {
      ...workload,
      final: { type: 'poll', offsets: {} },
      check: () => ({ outcome: 'holds', sentence: 'Fine.' }),
    };
    const options = { ...CALM, workload: unanswered };
    expect((await testNode('gossip.mjs', options)).outcome).toBe('holds');
    expect((await testNode('gossip.mjs delay=6', options)).outcome).toBe('unknown');
  });
});

it.each([
  ['start=100', 'echo', {}, 'holds', ''],
  ['start=100', 'echo', { replyTimeout: 20 }, 'violated', 'within 20 s'],
  ['start=5000', 'echo', {}, 'unknown', '--reply-timeout'],
  ['delay=6', 'echo', {}, 'unknown', '--reply-timeout'],
  ['delay=6', 'echo', { replyTimeout: 7 }, 'holds', ''],
  ['delay=6', 'echo', { replyTimeout: 5 }, 'violated', 'in time'],
  ['delay=6', 'echo', { availability: 'total' }, 'violated', 'in time'],
  ['delay=6', 'broadcast', { timeLimit: 60 }, 'unknown', '--reply-timeout'],
  ['delay=6', 'broadcast', { timeLimit: 60, replyTimeout: 7 }, 'holds', ''],
  ['warm-up=30', 'unique-ids', {}, 'unknown', '--time-limit'],
  ['warm-up=30', 'broadcast', {}, 'unknown', '--time-limit'],
  ['warm-up=30', 'unique-ids', { timeLimit: 60 }, 'holds', ''],
  ['warm-up=1e9', 'unique-ids', {}, 'violated', 'No generate succeeded'],
])('judges a node with %s in %s, with %j: %s', async (settings, workload, flags, outcome, part) => {
  const report = await testNode(`gossip.mjs ${settings}`, { ...CALM, workload, ...flags });
  expect(report).toMatchObject({ outcome, sentence: expect.stringContaining(part) });
});

it('has no verdict on a missed default deadline in real time', async () => {
  const requests = [{ at: 0, client: 0, request: { type: 'broadcast', message: 7 } }];
  const faults = [{ type: 'partition', at: 0, until: 500_000, nodes: [0] }];
  const shape = { workload: 'broadcast', seed: 1, nodeCount: 2, clientCount: 2, recovery: 0 };
  const plan = { ...shape, requests, faults };
  const report = await testNode('gossip.mjs every=60', {
    workload: 'broadcast',
    realTime: true,
    plan,
  });
  expect(report).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringContaining('--recovery'),
  });
});
