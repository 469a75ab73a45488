/** Known verdicts under harsh flags. They are model-labelled, from each program's design. */
import { expect, it } from 'vitest';
import { readRecording } from '../sim-core/formats/exchange/recording/read.ts';
import { testNode } from './testing/test-node.ts';

const HARSH = {
  concurrency: '2n',
  timeLimit: 10,
  rate: 10,
  latency: 5,
  latencyDist: 'exponential',
  nemesisInterval: 2,
  testCount: 2,
};
const SNAPSHOTS = { nodeCount: 1, concurrency: '4n', rate: 30 };

it.each([
  ['broadcast.mts once', 'broadcast', {}],
  ['broadcast.mts', 'broadcast', { nemesis: ['partition', 'loss', 'duplicate', 'pause', 'clock'] }],
  ['stores.mjs lin-kv', 'lin-kv', { nemesis: ['partition', 'kill'] }],
  ['stores.mjs lin-kv mute', 'pn-counter', { nemesis: ['partition'] }],
  ['snapshots.mjs', 'txn-list-append', { ...SNAPSHOTS, consistencyModels: 'snapshot-isolation' }],
  ['ids.cjs', 'unique-ids', { availability: 'total', nemesis: ['partition'] }],
])('%s passes %s with %j', async (program, workload, options) => {
  const report = await testNode(program, { ...HARSH, workload, ...options });
  expect(report).toMatchObject({ outcome: 'holds', runs: 2, repeats: true });
  expect(new Set(report.fingerprints).size).toBe(2);
});

it.each([
  ['broadcast.mts once', 'broadcast', { nemesis: ['loss'] }, 'lost-value', 3],
  ['broadcast.mts', 'broadcast', { nemesis: ['kill'] }, 'lost-value', 2],
  ['stores.mjs seq-kv', 'g-counter', {}, 'wrong-final-read', 3],
  ['stores.mjs seq-kv', 'lin-kv', {}, 'linearizable', 2],
  ['stores.mjs lin-kv', 'kafka', { latency: 50, rate: 30 }, 'offset-conflict', 12],
  [
    'snapshots.mjs',
    'txn-list-append',
    { ...SNAPSHOTS, consistencyModels: 'serializable' },
    'G2-item',
    2,
  ],
  ['ids.cjs', 'unique-ids', { nemesis: ['kill'] }, 'duplicate-id', 2],
])('%s fails %s with %j', async (program, workload, options, type, operations) => {
  const report = await testNode(program, { ...HARSH, workload, ...options });
  expect(report).toMatchObject({ outcome: 'violated', type, repeats: true });
  expect(report.shrunk.operations).toBeLessThanOrEqual(operations);
  expect(report.shrunk.nodes).toBeLessThanOrEqual(2);
  expect(readRecording(report.recording)).toMatchObject({ ok: true, value: { notices: [] } });
});

it('does not shrink a share of requests, which a correct program could then miss', async () => {
  const options = { ...HARSH, workload: 'lin-kv', nemesis: ['kill'], availability: 0.99 };
  const report = await testNode('stores.mjs lin-kv', options);
  expect(report).toMatchObject({ type: 'unavailable', shrunk: null });
});

it('says that a service’s stale reply is allowed', async () => {
  const report = await testNode('stores.mjs seq-kv', { workload: 'g-counter', timeLimit: 3 });
  expect(report.sentence).toMatch(/ seq-kv gave 1 stale reply, as it may\.$/);
});

it('shows the kill that a shrunk failure needs', async () => {
  const options = { ...HARSH, workload: 'broadcast', nemesis: ['kill'] };
  const { events, verdicts } = JSON.parse((await testNode('broadcast.mts', options)).recording);
  expect(verdicts[0].sentence).toMatch(/ The test killed n\d\.$/);
  expect(verdicts[0].witness.map((id) => events[id].kind)).toContain('crash');
});

it('omits periodic messages from a shrunk figure', async () => {
  const options = { workload: 'broadcast', nemesis: ['partition'], nodeCount: 2, timeLimit: 3 };
  const { shrunk, recording } = await testNode('broadcast.mts chatty', {
    ...options,
    recovery: 13,
  });
  const { events, summary, verdicts } = JSON.parse(recording);
  const drawn = events.filter(({ kind }) => kind === 'send').length;
  expect(drawn).toBeLessThan(15);
  expect(summary).toContain(`omits ${shrunk.messages - drawn} repeated messages`);
  expect(verdicts[0].witness.map((id) => events[id].kind)).toContain('lose');
});

it('separates the thousands in a figure’s summary', async () => {
  const options = { workload: 'echo', nodeCount: 1, rate: 2000, timeLimit: 1, testCount: 1 };
  const { recording } = await testNode('echo.mjs alters', options);
  expect(recording).toMatch(/shrunk from 1,\d{3} operations on 1 node/);
});

it('waits for a log that a node loads in the background, even after a deadline', async () => {
  const options = { workload: 'kafka', nodeCount: 2, latency: 100, timeLimit: 3, rate: 2 };
  expect(
    await testNode('stores.mjs lin-kv lazy', {
      ...options,
      concurrency: 1,
      testCount: 2,
      recovery: 10,
    }),
  ).toMatchObject({ outcome: 'holds' });
});

it.each([
  ['races', 'ids-are-unique', ['partition']],
  ['asks', 'requests-succeed', []],
])('finds a node that %s when readline emits two lines at once', async (mode, claim, nemesis) => {
  const load = { nodeCount: 2, concurrency: 8, rate: 1000, timeLimit: 0.1, availability: 1 };
  const options = { ...load, workload: 'unique-ids', nemesis, testCount: 1 };
  const report = await testNode(`awaits.mjs ${mode}`, options);
  expect(report).toMatchObject({ outcome: 'violated', claim, repeats: true });
  const stored = { ...options, plan: report.shrunk.plan };
  expect((await testNode(`awaits.mjs ${mode}`, stored)).outcome).toBe('violated');
  expect((await testNode('awaits.mjs', stored)).outcome).toBe('holds');
  expect((await testNode('awaits.mjs', options)).outcome).toBe('holds');
});

it('stops a flood of output', async () => {
  const report = await testNode('echo.mjs floods', { workload: 'echo', nodeCount: 1 });
  expect(report).toMatchObject({ outcome: 'unknown', type: 'flood', lastOutput: { node: 'n0' } });
});

it('stops a storm of messages', async () => {
  const report = await testNode('broadcast.mts storm', { workload: 'broadcast' });
  expect(report).toMatchObject({ outcome: 'unknown', type: 'flood' });
  expect(JSON.parse(report.recording).events.length).toBeLessThan(10_000);
});

it('draws a failure in real time, with its lost message', async () => {
  const requests = [{ at: 0, client: 0, request: { type: 'broadcast', message: 7 } }];
  const faults = [{ type: 'partition', at: 0, until: 2_000_000, nodes: [0] }];
  const plan = { workload: 'broadcast', seed: 1, nodeCount: 2, clientCount: 2, requests, faults };
  const options = { workload: 'broadcast', realTime: true, recovery: 0, plan };
  const report = await testNode('broadcast.mts once', options);
  expect(report).toMatchObject({ type: 'lost-value', time: 'real', repeats: null, shrunk: null });
  const { events, verdicts } = JSON.parse(report.recording);
  expect(verdicts[0].witness.map((id) => events[id].kind)).toContain('lose');
});

it('joins messages in the pipe of a program that reads chunks', async () => {
  const options = { workload: 'broadcast', timeLimit: 3, testCount: 2 };
  const naive = await testNode('chunks.mjs naive', options);
  expect(naive).toMatchObject({ outcome: 'violated', type: 'crash', repeats: true });
  const careful = await testNode('chunks.mjs', { ...options, nemesis: ['pause'] });
  expect(careful).toMatchObject({ outcome: 'holds', repeats: true });
});
