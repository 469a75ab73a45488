/** No program passes by doing nothing. */
import { expect, it } from 'vitest';
import { testNode } from './testing/test-node.ts';
import { WORKLOADS } from './workloads/all.ts';

const SHORT = { nodeCount: 2, timeLimit: 5, testCount: 1, noShrink: true };

it.each([...WORKLOADS.keys()])('passes no idle node in %s', async (workload) => {
  for (const mode of ['refuses 11', 'refuses 1001', 'mute', 'mute ticks', 'forgets']) {
    const options = { ...SHORT, workload, consistencyModels: 'read-uncommitted' };
    const { outcome } = await testNode(`idle.mjs ${mode} ${workload}`, options);
    expect(outcome, mode).not.toBe('holds');
  }
});

it.each([
  ['refuses 10 ticks', 'violated'],
  ['refuses 11 ticks', 'unknown'],
])('blames a busy node only for a permanent error: %s', async (mode, outcome) => {
  const report = await testNode(`idle.mjs ${mode}`, { ...SHORT, workload: 'g-counter' });
  expect(report.outcome).toBe(outcome);
});

it('passes no counter without an add', async () => {
  const report = await testNode('idle.mjs forgets', { ...SHORT, workload: 'g-counter', rate: 0 });
  expect(report.sentence).toMatch(/^Nothing was tested/);
});

it('passes a log only if it lists some commit', async () => {
  const options = { ...SHORT, workload: 'kafka', nodeCount: 1, rate: 40, keyCount: 2 };
  expect(await testNode('gossip.mjs every=0.1', options)).toMatchObject({ outcome: 'holds' });
  expect(await testNode('gossip.mjs every=0.1 uncommitted', options)).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringMatching(/^Committed offsets were not tested/),
  });
});

it('passes a short plan that a node refuses only during a fault', async () => {
  const requests = [{ at: 10, client: 0, request: { type: 'write', key: 0, value: 1 } }];
  const plan = { workload: 'lin-kv', seed: 1, nodeCount: 2, clientCount: 2, requests };
  const run = (faults) => testNode('idle.mjs refuses 11', { plan: { ...plan, faults } });
  expect((await run([])).outcome).toBe('unknown');
  expect((await run([{ type: 'partition', nodes: [0], at: 0, until: 9000 }])).outcome).toBe(
    'holds',
  );
});
