/** The hard plan, with wrong programs that numbered seeds pass, and correct ones that are slow. */
import { expect, it } from 'vitest';
import { testNode } from './testing/test-node.ts';

/** The flags of Gossip Glomers 3c. */
const PARTITIONS = { workload: 'broadcast', timeLimit: 20, rate: 10, nemesis: ['partition'] };
const SMALL = { ...PARTITIONS, nodeCount: 2, rate: 2, testCount: 1, noShrink: true };

it.each([
  ['gives-up', 'lost-value'],
  ['on-change', 'not-recovered'],
])('fails %s in the first run, unlike seed 1', async (mode, type) => {
  const options = { ...PARTITIONS, noShrink: true };
  const report = await testNode(`retries.mjs ${mode}`, options);
  expect(report).toMatchObject({ type, runs: 1, seed: -1, repeats: true });
  expect(JSON.parse(report.recording).summary).toMatch(/^The hard plan, in virtual time/);
  const seeded = await testNode(`retries.mjs ${mode}`, { ...options, seed: 1, testCount: 1 });
  expect(seeded.outcome).toBe('holds');
});

it('waits for exponential back-off in every run, unless the recovery is given', async () => {
  const nemesis = ['partition', 'loss', 'duplicate', 'pause', 'clock'];
  const slow = 'retries.mjs backs-off 2000';
  expect(await testNode(slow, { ...SMALL, nemesis, testCount: 4 })).toMatchObject({
    outcome: 'holds',
    runs: 4,
  });
  expect((await testNode(slow, { ...SMALL, recovery: 2 })).outcome).toBe('violated');
});

it('says how long the faults lasted, and counts an overlap once', async () => {
  const report = await testNode('broadcast.mts', { ...SMALL, nemesis: ['partition', 'loss'] });
  expect(report.faultSeconds).toEqual({ total: 20.5, longest: 15 });
});

it('shrinks to a plan that has its recovery, and leaves an older plan its own', async () => {
  const { shrunk } = await testNode('retries.mjs gives-up', { ...SMALL, noShrink: false });
  const { recovery, ...older } = shrunk.plan;
  expect(recovery).toBe(30_000_000);
  const replay = (plan) => testNode('retries.mjs gives-up', { ...SMALL, plan });
  const long = await replay(shrunk.plan);
  const short = await replay(older);
  expect(long.outcome).toBe('violated');
  expect(long.simulatedSeconds - short.simulatedSeconds).toBeCloseTo(20);
});

it('restarts a killed node while requests go on', async () => {
  const report = await testNode('ids.cjs', { ...SMALL, workload: 'unique-ids', nemesis: ['kill'] });
  expect(report.type).toBe('duplicate-id');
});

it('measures a share of requests before the long fault', async () => {
  const options = { ...SMALL, workload: 'echo', nodeCount: 1, concurrency: 50, nemesis: ['kill'] };
  const run = (availability) => testNode('echo.mjs', { ...options, availability });
  expect((await run(0.45)).outcome).toBe('holds');
  expect((await run(0.99)).sentence).toContain('requests before the long fault succeeded');
});

it('does not blame a node for the calls that its faults made fail', async () => {
  const nemesis = ['partition', 'kill', 'pause'];
  const options = { ...SMALL, workload: 'lin-kv', nodeCount: 3, timeLimit: 10, rate: 5, nemesis };
  expect((await testNode('stores.mjs lin-kv', options)).outcome).toBe('holds');
  const refusing = await testNode('echo.mjs', { ...SMALL, workload: 'unique-ids', rate: 5 });
  expect(refusing.type).toBe('never-succeeds');
});
