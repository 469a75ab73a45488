/** Whole tests in virtual time, with short runs. */
import { expect, it } from 'vitest';
import { readRecording } from '../sim-core/formats/exchange/recording/read.ts';
import { runTest } from './test-nodes.ts';
import { testNode, toOptions } from './testing/test-node.ts';

const SHORT = { nodeCount: 3, timeLimit: 3, testCount: 1 };
const ECHO = { ...SHORT, workload: 'echo', nodeCount: 1, timeLimit: 1 };

it('shrinks a lost broadcast to a figure, and a correct program passes that plan', async () => {
  const options = { ...SHORT, workload: 'broadcast', nemesis: ['partition'] };
  const { outcome, repeats, shrunk, recording } = await testNode('broadcast.mts once', options);
  expect({ outcome, repeats }).toEqual({ outcome: 'violated', repeats: true });
  expect(shrunk).toMatchObject({ nodes: 2, operations: 3, faults: 1, messages: 7 });

  expect(readRecording(recording)).toMatchObject({ ok: true, value: { notices: [] } });
  const { events, verdicts } = JSON.parse(recording);
  expect(verdicts[0].witness.map((id) => events[id].kind)).toContain('lose');
  const note = events.find(({ kind }) => kind === 'note');
  expect(note.data).toMatch(/^sharing \d+$/);
  expect(events[events[note.cause].cause].type).toBe('broadcast');

  const replay = (program) => testNode(program, { ...options, plan: shrunk.plan, noShrink: true });
  expect((await replay('broadcast.mts once')).outcome).toBe('violated');
  expect((await replay('broadcast.mts')).outcome).toBe('holds');
  const other = await runTest({ ...toOptions('broadcast.mts once'), plan: shrunk.plan });
  expect(other.error).toMatch(/^The plan is for the workload broadcast, not lin-kv\./);
});

it('leaves the lines that repeat a message to the inspector, and keeps the names', async () => {
  const options = { workload: 'broadcast', nemesis: ['partition'], timeLimit: 3 };
  const { recording } = await testNode('logs.mjs', { ...options, nodes: ['a', 'b', 'd'] });
  expect(readRecording(recording)).toMatchObject({ ok: true, value: { notices: [] } });
  const { events, verdicts } = JSON.parse(recording);
  const notes = events.filter(({ kind }) => kind === 'note');
  expect(notes).toMatchObject([
    { node: expect.stringMatching(/^[ab]$/), data: expect.stringMatching(/^sharing \d+$/) },
  ]);
  expect(events[notes[0].cause].details.log).toMatch(/^Received .*\nsharing \d+\nSending /);
  expect(verdicts[0].witness.map((id) => events[id].kind)).toContain('lose');
});

it('reads every node at the end, even with one client', async () => {
  const options = { ...SHORT, workload: 'broadcast', concurrency: 1, noShrink: true };
  const report = await testNode('broadcast.mts once', { ...options, nemesis: ['partition'] });
  expect(report.type).toBe('lost-value');
});

it('passes a given plan in which nothing succeeds, but no run without a result', async () => {
  const request = { type: 'cas', key: 0, from: 1, to: 2 };
  const shape = { seed: 1, nodeCount: 1, clientCount: 1, faults: [] };
  const plan = { ...shape, workload: 'lin-kv', requests: [{ at: 0, client: 0, request }] };
  expect((await testNode('stores.mjs lin-kv', { plan })).outcome).toBe('holds');
  const idle = await testNode('broadcast.mts', { ...SHORT, workload: 'broadcast', rate: 0 });
  expect(idle.outcome).toBe('unknown');
});

it('counts messages between servers, and delays only those', async () => {
  const options = { ...SHORT, workload: 'lin-kv', latency: 100, rate: 10 };
  const report = await testNode('stores.mjs lin-kv', options);
  expect(report).toMatchObject({ outcome: 'holds', messagesPerOperation: 2, recording: null });
  expect(report.latenciesMs).toMatchObject({ median: 200.5, max: 200.5 });
});

it.each([
  ['rejects', 'crash', /^n0 threw Error: third request \(.*echo\.mjs:\d+\)\.$/],
  ['prints', 'not-json', /^n0 printed a line that is not JSON: hello/],
  ['misaddresses', 'invalid-message', /unknown "dest"/],
  ['forgets', 'invalid-reply', /"echo" is missing/],
  ['misnumbers', 'unavailable', /"in_reply_to": 1, but the "msg_id" was 3/],
  ['ignores', 'unavailable', /n0 did not reply to c1’s echo/],
])('reports a node that %s, with its last output', async (mode, type, sentence) => {
  const report = await testNode(`echo.mjs ${mode}`, { ...ECHO, noShrink: true });
  expect(report).toMatchObject({ outcome: 'violated', type, lastOutput: { node: 'n0' } });
  expect(report.sentence).toMatch(sentence);
  expect(report.lastOutput.stderr).toContain('request 3');
  expect(JSON.parse(report.recording).verdicts[0]).toHaveProperty('culprit');
});

it('reports a missing reply to init', async () => {
  expect(await testNode('echo.mjs silent', ECHO)).toMatchObject({ type: 'no-set-up-reply' });
});

it('passes no node that refuses everything, and does not shrink that', async () => {
  const refuse = (timeLimit) =>
    testNode('echo.mjs', { ...ECHO, workload: 'unique-ids', timeLimit });
  const common = { claim: 'requests-succeed', shrunk: null };
  expect(await refuse(4)).toMatchObject({ ...common, outcome: 'violated' });
  expect(await refuse(0.5)).toMatchObject({ ...common, outcome: 'unknown' });
});

it('gives no verdict on an API that virtual time lacks', async () => {
  const result = await runTest({ ...toOptions('echo.mjs listens'), ...ECHO });
  expect(result.error).toMatch(/uses net\.createServer .* Use realTime: true\.$/);
});

it('runs and shrinks a custom workload', async () => {
  const workload = {
    claim: 'no-other',
    generate: (_, n) => ({ type: 'echo', echo: n }),
    result: ({ echo }) => echo,
    check(history) {
      const witness = history.filter(({ value, args }) => value !== args.echo);
      return { outcome: witness.length > 0 ? 'violated' : 'holds', sentence: 'Checked.', witness };
    },
  };
  expect((await testNode('echo.mjs', { ...ECHO, workload })).outcome).toBe('holds');
  const report = await testNode('echo.mjs alters', { ...ECHO, workload });
  expect(report).toMatchObject({
    claim: 'no-other',
    outcome: 'violated',
    shrunk: { operations: 3 },
  });
});

it.each([
  [{ servers: 3 }, 'testNodes has no option “servers”.'],
  [{ workload: 'ecko' }, 'Did you mean echo'],
  [{ plan: { seed: 1 } }, 'plan.workload is invalid.'],
  [{ realTime: true, nemesis: ['clock'] }, 'needs virtual time'],
])('rejects %j', async (options, problem) => {
  expect((await runTest({ ...toOptions('echo.mjs'), ...options })).error).toContain(problem);
});
