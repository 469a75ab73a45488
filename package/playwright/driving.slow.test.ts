/** Choosing a run, waiting in it and reading its data. */
import { describe, expect, test } from 'vitest';
import { run } from '../index.ts';
import { openStrict, toProtocol } from './testing/strict.ts';

const createPings = (more: string) =>
  toProtocol(`
    const a = sim.role('a'), b = sim.role('b', { state: { got: [] } });
    a.run((me) => { for (const n of [1, 2, 3]) { me.sleep(13); me.send(b, 'ping', { n }); } });
    b.on('ping', (me, { n }) => { me.state.got.push(n); });
    sim.network({ latency: 0.001 });
    ${more}`);

test('a wait for a leader outlasts an election, but not a misspelt name', async () => {
  const scenario = await openStrict('live/raft');
  const old = scenario.nodeState('leader').name;
  await scenario.crash(old);
  const { now } = scenario;
  const isNew = (alias) => () => scenario.nodeState(alias).name !== old;
  await expect(scenario.advanceUntil(isNew('leeder'))).rejects.toThrow(/choices are A, B, S1/);
  await expect(scenario.waitForMessage({ from: 'leader', to: 'Z' })).rejects.toThrow('no node');
  expect(scenario.now).toBe(now);
  await expect(scenario.advanceUntil(isNew('leader'), { within: '1ms' })).rejects.toThrow(
    /still false.*no leader/,
  );
  await scenario.advanceUntil(isNew('leader'));
  expect(scenario.nodeState('leader').is).toBe('up');
});

test('a Raft lesson has a leader too, which is the latest of two', async () => {
  const scenario = await openStrict('raft/election', { until: 0, faults: false });
  await scenario.advanceUntil(() => scenario.nodeState('leader').is === 'up');
  const old = scenario.nodeState('leader').name;
  await scenario.isolate('leader');
  await scenario.advanceUntil(() => scenario.nodeState('leader').name !== old);
  expect([old, 'leader'].map((one) => scenario.nodeState(one).state)).toEqual(['leader', 'leader']);
});

test('describe() gives each field’s type', async () => {
  const state = '{ s: new Set(), m: new Map(), l: [], o: {}, n: 0, x: null }';
  const scenario = await openStrict(toProtocol(`sim.role('a', { state: ${state} });`));
  const fields = scenario.describe().match(/\b\w: \w+(?=,| })/g);
  expect(fields.sort()).toEqual([
    'l: Array',
    'm: Map',
    'n: number',
    'o: object',
    's: Set',
    'x: null',
  ]);
});

test.each([
  ['classics/two-phase-commit', /decision { outcome } from coordinator/],
  ['live/store', /get_update {.*} from A, B to server/],
  ['live/rpc', /reply {.*} from S to A, B, C$[^]*pipes/m],
  ['live/rpc', /toAvoid\('executed-twice'\)$/m],
  ['store/counter', /'cas-loop-ends'\), only in .*compare-and-swap/],
])('describe() of %s goes beyond the open run, and leaves it alone', async (id, line) => {
  const scenario = await openStrict(id);
  const { link } = scenario;
  expect(scenario.describe()).toMatch(line);
  expect(scenario.link).toBe(link);
});

describe('messages', () => {
  test('no wait misses a flight of one microsecond', async () => {
    const scenario = await openStrict(createPings(''), { until: 0 });
    await scenario.advanceUntil(() => scenario.messages().length > 0);
    await scenario.hold({ from: 'a' });
    await scenario.drop(await scenario.waitForMessage({ body: { n: 2 } }));
    const third = await scenario.waitForMessage({ message: 'ping', held: false });
    expect(third).toMatchObject({ from: 'a', to: 'b', number: 3, body: { n: 3 } });
    await scenario.advance('1ms');
    await scenario.release(scenario.messages()[0]);
    await scenario.finish();
    expect(scenario.nodeState('b').data.got).toEqual([3, 1]);
  });

  test('a wait in vain lists the messages, and changes nothing', async () => {
    const scenario = await openStrict(createPings(''), { until: 0 });
    const { link } = scenario;
    await expect(scenario.waitForMessage({ message: 'ping', from: 'b' })).rejects.toThrow(
      'ping { n } from a to b',
    );
    await expect(scenario.drop({ from: 'b', to: 'a' })).rejects.toThrow('within 10 s');
    await expect(scenario.drop({ from: undefined })).rejects.toThrow('“from” should');
    expect(scenario.link).toBe(link);
    expect(await scenario.waitForMessage({})).toMatchObject({ number: 1 });
  });

  test('drop and hold wait, and give the run that an explicit wait gives', async () => {
    const play = async (select) => {
      const scenario = await openStrict('live/rpc', { variant: 'no-keys' });
      await scenario.command('A', 'deposit', 5);
      await scenario.drop(await select(scenario, { message: 'reply' }));
      await scenario.hold(await select(scenario, { from: 'A', message: 'request' }));
      expect(scenario.messages({ held: true })).toMatchObject([{ number: 2 }]);
      return scenario.link;
    };
    const explicit = await play((scenario, query) => scenario.waitForMessage(query));
    expect(await play((_, query) => query)).toBe(explicit);
  });

  test('drop waits no longer than it may, and not for a message that is over', async () => {
    const scenario = await openStrict(createPings(''), { until: 0 });
    await expect(scenario.drop({ to: 'b' }, { within: '5ms' })).rejects.toThrow('within 5 ms');
    await expect(scenario.hold({ to: 'b' }, { whithin: '1s' })).rejects.toThrow('no field');
    const first = await scenario.waitForMessage({ to: 'b' });
    await scenario.advance('1ms');
    await expect(scenario.drop(first)).rejects.toThrow('ping 1 from a to b arrived at 13.001 ms');
    await scenario.hold({ ...first, number: 2, body: {} });
    const [second] = scenario.messages();
    await expect(scenario.hold(second)).rejects.toThrow('already holds ping 2');
    await scenario.drop({ ...second, held: false });
    await expect(scenario.hold(second)).rejects.toThrow('was lost');
    await scenario.finish();
    expect(scenario.nodeState('b').data.got).toEqual([1, 3]);
  });

  test('a wait explains a message without latency', async () => {
    const scenario = await openStrict(createPings('sim.network({ latency: 0 });'), { until: 0 });
    await expect(scenario.waitForMessage({ message: 'ping' })).rejects.toThrow('without latency');
  });
});

describe('the options of open', () => {
  test('add to a link, and never contradict it', async () => {
    const options = { variant: 'no-disk', seed: 5, parameters: { size: 3 } };
    const { link } = await openStrict('live/store?seed=5', options);
    expect(link).toBe((await openStrict('live/store?variant=no-disk&seed=5&size=3')).link);
    expect((await openStrict(link, options)).link).toBe(link);
    await expect(openStrict(link, { seed: 6 })).rejects.toThrow('sets “seed” to 5');
    await expect(openStrict(link, { parameters: { size: 2 } })).rejects.toThrow('sets “size”');
    await expect(openStrict(link, { faults: false })).rejects.toThrow('fingerprint');
    await expect(openStrict('live/store', { variant: 'a b' })).rejects.toThrow('choices are');
  });

  test.each([
    'sim.crash(b, { at: 1 });',
    "sim.crash(a, { afterSending: 'ping' });",
    'sim.partition(b, { at: 1, for: 99 });',
    'sim.network({ lossRate: 0.9 });',
    'sim.network({ duplicationRate: 0.9 });',
  ])('turn off %s', async (fault) => {
    expect((await openStrict(createPings(fault))).nodeState('b').data.got).not.toEqual([1, 2, 3]);
    const scenario = await openStrict(createPings(fault), { faults: false, until: '5ms' });
    await scenario.perform('crash b', 'restart b');
    await scenario.finish();
    expect(scenario.nodeState('b').data.got).toEqual([1, 2, 3]);
    expect(await run(scenario.link, { trust: true })).toMatchObject({ same: true, notApplied: [] });
  });
});

test('data has real sets and maps, and context stays JSON', async () => {
  const scenario = await openStrict(
    toProtocol(`
      class Log { ids = new Set([2n]); }
      const state = { byKey: new Map([['k', [new Set([1])]]]), log: new Log(), odd: { $set: [1] } };
      sim.role('a', { state }).run((me) => { me.sleep(1); });`),
  );
  const { data, context, parts } = scenario.nodeState('a');
  const byKey = new Map([['k', [new Set([1])]]]);
  expect(data).toEqual({ byKey, log: { ids: new Set([2n]) }, odd: { $set: [1] } });
  expect(parts.a.data).toEqual(data);
  expect(context.byKey).toEqual({ $map: [['k', [{ $set: [1] }]]] });
});

test('a paused lesson finishes with its ordinary verdicts, also from its link', async () => {
  const { verdicts } = await openStrict('raft/figure-8');
  const paused = await openStrict('raft/figure-8', { until: '1ms' });
  for (const scenario of [await openStrict(paused.link), paused]) {
    await scenario.finish();
    expect(scenario.verdicts).toEqual(verdicts);
  }
});

test('a command at the end of a lesson gets time to finish', async () => {
  const { now } = await openStrict('classics/quorums');
  const scenario = await openStrict('classics/quorums', { until: `${now - 5}us` });
  await scenario.perform('write z');
  await scenario.finish();
  expect(scenario.operations().filter(({ begun }) => begun > now - 5)).toMatchObject([
    { name: 'write', outcome: 'ok' },
  ]);
});

test('a test can drop a message of any name, and let days pass', async () => {
  const source = toProtocol(`
    const shop = sim.role('shop', { state: { paid: 0 } });
    shop.on('[Cart] order:paid', (me) => { me.state.paid++; });
    sim.role('user').run((me) => {
      for (const day of [1, 2]) { me.send(shop, '[Cart] order:paid'); me.sleep(86_400_000); }
    });
    sim.possible('pays', () => shop.state.paid > 0);`);
  const scenario = await openStrict(source, { until: '1us' });
  await scenario.drop({ from: 'user', to: 'shop', message: '[Cart] order:paid' });
  await scenario.advance('23h');
  expect(scenario).not.toHappen('pays', { soFar: true });
  await scenario.advance('1.5d');
  expect(scenario).toHappen('pays');
});
