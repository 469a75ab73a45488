/** Runs that are longer than the live screen's window. The fixture must read all of them. */
import { expect, test } from 'vitest';
import { openStrict, toProtocol } from './testing/strict.ts';

test('a live system keeps its calls, its held message and its earlier states', async () => {
  const scenario = await openStrict('live/raft');
  await scenario.command('B', 'write', 99);
  await scenario.hold({ from: 'leader', message: 'AppendEntries' });
  const { now } = scenario;
  const held = scenario.messages({ held: true });
  const state = scenario.nodeState('leader');
  for (let index = 0; index < 40; index++) {
    await scenario.command('A', 'write', index);
    await scenario.advanceUntil(() => scenario.operations('A')[index]?.outcome === 'ok');
    await scenario.advance('400ms');
  }
  const read = () => ({
    operations: scenario.operations(),
    held: scenario.messages({ held: true }),
    state: scenario.nodeState('leader', now),
  });
  const before = read();
  expect(before).toMatchObject({ held, state, operations: { length: 41 } });
  expect(scenario.operations('B')).toMatchObject([{ outcome: 'ok' }]);
  await scenario.finish('1us');
  expect(read()).toEqual(before);
  await scenario.release(held[0]);
  expect(read()).toEqual({ ...before, held: [] });
});

test('a protocol keeps an early failure and an early violation', async () => {
  const source = toProtocol(`
    const a = sim.role('a', { state: { n: 0 } });
    a.repeat((me) => {
      me.invoke('work', { n: me.state.n });
      me.sleep(1);
      if (me.state.n++ === 0) me.fail('busy');
      else me.ok();
    });
    sim.always('never one', () => a.state.n !== 1);`);
  const scenario = await openStrict(source, { until: '500us' });
  const early = scenario.operations();
  await scenario.advanceTo('1200.5ms');
  const operations = scenario.operations('a');
  expect(operations.map(({ args }) => args.n)).toEqual([...Array(1201).keys()]);
  expect([operations[0].outcome, operations[1200].outcome]).toEqual(['fail', 'pending']);
  expect(early).toMatchObject([{ outcome: 'pending', ended: null }]);
  expect(scenario).toViolate('never one');
  await scenario.finish();
  expect(scenario.operations().slice(0, 1200)).toEqual(operations.slice(0, 1200));
});

test('a wait in vain leaves no later result in the list', async () => {
  const scenario = await openStrict('live/store');
  await scenario.command('A', 'put', 'k', 1);
  await expect(scenario.drop({ from: 'B' })).rejects.toThrow('None followed');
  expect(scenario.operations()).toMatchObject([{ outcome: 'pending' }]);
  await scenario.advance('1s');
  expect(scenario.operations()).toMatchObject([{ outcome: 'ok' }]);
});
