/** Whatever shows a state or a body has plain TypeScript's order, and no exact value. */
import { expect, test } from 'vitest';
import { writeRecording } from '../../sim-core/formats/exchange/recording/write.ts';
import { formatData } from '../../sim-core/conventions/packed.ts';
import {
  getRunTrace,
  getVerdict,
  loadSource,
} from '../../sim-core/testing/authoring/user-protocol.ts';
import { transcript } from '../../sim-core/trace/words/transcript.ts';
import { traceRun } from '../runs.ts';
import { inspectScenario } from './scenario.ts';
import { openStrict } from './testing/strict.ts';

const source = `import { protocol } from 'lightcone';
class Line extends Set { owner = { z: 1, a: undefined }; }
export default protocol('Order', (sim) => {
  const state = { jobs: new Set(), ages: new Map(), line: new Line(), idle: new Line(), keys: [] };
  const queue = sim.role('queue', { state, durable: ['jobs'] });
  const idler = sim.role('idler');
  queue.on('put', (me, body) => {
    for (const job of body.jobs) [me.state.jobs, me.state.line].forEach((one) => one.add(job));
    me.state.ages.set('y', [{ n: -0, m: 1 }, , 3]).set('x', new Set([2, 1]));
    me.state.keys = Object.keys(body);
  });
  queue.on('turn', (me) => {
    const [first] = me.state.jobs;
    me.state.jobs.delete(first);
    me.state.jobs.add(first);
  });
  idler.run((me) => {
    me.sleep(200);
    me.receive('put');
  });
  sim.role('client').run((me) => {
    me.invoke('put', { jobs: new Set(['c', 'a']) });
    me.send([queue, idler], 'put', { type: 't', jobs: new Set(['c', 'a', 'b']), gone: undefined });
    me.mark('sent', new Set([2, 1]));
    me.ok(new Set([2, 1]));
    me.sleep(100);
    me.send(queue, 'turn');
    me.sleep(100);
    me.send(queue, 'turn');
  });
  sim.always('has few operations', ({ history }) => history.operations.length < 9);
  sim.atEnd('is empty', () => queue.state.jobs.size === 0);
});`;

test('the fixture returns sets, maps and keys in their order', async () => {
  const scenario = await openStrict({ source }, { until: '90ms' });
  const { jobs, ages, line, idle } = scenario.nodeState('queue').data;
  expect([[...jobs], [...line], idle]).toEqual([['c', 'a', 'b'], ['c', 'a', 'b'], new Set()]);
  expect([...ages.keys(), ...ages.get('x')]).toEqual(['y', 'x', 2, 1]);
  expect(Object.entries(ages.get('y')[0]).flat()).toEqual(['n', -0, 'm', 1]);
  const early = await openStrict({ source }, { until: '1us' });
  const [{ body }] = early.messages({ message: 'put' });
  expect([Object.keys(body), [...body.jobs]]).toEqual([
    ['type', 'jobs', 'gone'],
    ['c', 'a', 'b'],
  ]);
});

test('texts, traces and recordings show the order, and no exact value', async () => {
  const result = loadSource(source).run();
  const text = transcript(getRunTrace(result), { all: true });
  expect(text).toContain('put {type: "t", jobs: {"c", "a", "b"}, gone: undefined}');
  expect(text).toContain('line=Line {"c", "a", "b", owner: {z: 1, a: undefined}}');
  expect(text).toContain('ages={"y" → [{n: -0, m: 1}, empty, 3], "x" → {2, 1}}');
  expect(getVerdict(result, 'is-empty').sentence).toContain('queue.jobs = {"b", "c", "a"}');
  const run = { title: '', links: 'unordered', begins: 0, verdicts: [], measured: [] };
  const recording = writeRecording({ ...run, trace: result.trace }).value;
  expect(recording).toContain('{"$set":["b","c","a"]}');
  const traced = await traceRun({ source }, {});
  expect(text + recording + JSON.stringify(traced)).not.toContain('$exact');
});

test('a disk keeps its latest order through a crash', async () => {
  const scenario = await openStrict({ source }, { until: '250ms' });
  await scenario.crash('queue');
  const trace = inspectScenario(scenario).run.open();
  const [{ durable }] = trace.stateAt(0, trace.length - 1).parts;
  expect(formatData(durable)).toBe('{jobs: {"b", "c", "a"}}');
  await scenario.restart('queue');
  expect([...scenario.nodeState('queue').data.jobs]).toEqual(['b', 'c', 'a']);
});
