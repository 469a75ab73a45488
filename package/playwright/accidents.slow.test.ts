/** Checks that could pass by accident, and the good checks that resemble them. */
import { describe, expect, test } from 'vitest';
import { openStrict, toProtocol } from './testing/strict.ts';

const ORDER = toProtocol(`
  const shop = sim.role('shop', { state: { shipped: false } });
  shop.run((me) => { me.sleep(5); me.state.shipped = true; });
  sim.possible('ships', () => shop.state.shipped);
  sim.possible('returns', () => false);`);

describe('toHappen and toAvoid', () => {
  test('read a possibility forwards, where the other matchers warn', async () => {
    const scenario = await openStrict(ORDER);
    expect(scenario).toHappen('ships');
    expect(scenario).not.toHappen('returns');
    expect(() => expect(scenario).toHappen('returns')).toThrow('does not happen');
    expect(() => expect(scenario).not.toHappen('ships')).toThrow('“ships” happens');
    expect(() => expect(scenario).toHold('returns')).toThrow(/^Warning.*toHappen/);
    expect(() => expect(scenario).not.toViolate('returns')).toThrow(/^Warning.*toHappen/);
    expect(scenario).toHold();
  });

  test('accept no absence that the rest of the run would end', async () => {
    const scenario = await openStrict(ORDER, { until: '1ms' });
    expect(() => expect(scenario).toHappen('ships')).toThrow('not happened yet');
    expect(() => expect(scenario).not.toHappen('ships')).toThrow(/^The verdict.*finish/);
    expect(() => expect(scenario).toAvoid('ships')).toThrow(/^The verdict.*finish/);
    expect(scenario).not.toHappen('ships', { soFar: true });
    await scenario.advance('9ms');
    expect(scenario).toHappen('ships');
  });

  test('refuse a guarantee, and a bug that the run never exercised', async () => {
    const scenario = await openStrict('live/rpc');
    await scenario.finish();
    for (const assertion of [expect(scenario), expect(scenario).not]) {
      for (const matcher of ['toHappen', 'toAvoid']) {
        expect(() => assertion[matcher]('three-sends-at-most')).toThrow('Write toHold');
        expect(() => assertion[matcher]('executed-twice')).toThrow('No request was executed');
      }
    }
    expect(scenario).toAvoid('executed-twice', { allowUnexercised: true });
  });

  test.each([
    ['no read', 'crash server; restart server'],
    ['a read of another key', 'crash server; restart server; put j 2; get j'],
    ['a read that gets no answer', 'crash server; get k'],
  ])('refuse to vouch for a write after a crash and %s', async (_, line) => {
    const scenario = await openStrict('live/store');
    await scenario.perform('put k 1');
    await scenario.advance('1s');
    await scenario.crash('B');
    expect(scenario).toAvoid('acknowledged-write-lost');
    await scenario.perform(line);
    await scenario.finish();
    expect(() => expect(scenario).toAvoid('acknowledged-write-lost')).toThrow('has read “k”');
    expect(scenario).toAvoid('acknowledged-write-lost', { allowUnexercised: true });
    expect(scenario).toHold('acknowledged-write-lost');
    if (scenario.nodeState('server').is === 'down') await scenario.restart('server');
    await scenario.perform('get k');
    await scenario.finish();
    expect(scenario).toAvoid('acknowledged-write-lost');
  });

  test('read an eventual claim alike, whether or not the variant guarantees it', async () => {
    const flags = [];
    for (const variant of ['coordinator-stays-down', 'log-and-resend']) {
      const scenario = await openStrict('classics/two-phase-commit', { variant, faults: false });
      flags.push(scenario.verdict('all-decide').observation);
      expect(scenario).toHappen('all-decide');
      expect(scenario).toHold('all-decide');
      expect(() => expect(scenario).toAvoid('all-decide')).toThrow('names no bug');
    }
    expect(flags).toEqual([true, undefined]);
  });
});

describe('a check before the end', () => {
  test('warns while the history has a pending operation', async () => {
    const scenario = await openStrict('live/store');
    await scenario.perform('put k 1');
    await scenario.advance('1s');
    expect(scenario).toHold('store-is-linearizable');
    await scenario.perform('get k');
    expect(() => expect(scenario).toHold('store-is-linearizable')).toThrow(/^Warning.*A’s get/);
    expect(scenario).toHold('store-is-linearizable', { soFar: true });
    expect(scenario).toHold('at-most-once');
  });

  test('warns if the claim is about to be violated, and leaves the run alone', async () => {
    const late = toProtocol(`
      const a = sim.role('a', { state: { n: 0 } });
      a.run((me) => { me.sleep(5); me.state.n++; });
      sim.always('zero', () => a.state.n === 0);`);
    const scenario = await openStrict(late, { until: '1ms' });
    expect(() => expect(scenario).toHold()).toThrow(/^Warning.*“zero” changes/);
    expect(() => expect(scenario).not.toViolate('zero')).toThrow(/^Warning/);
    expect(scenario).toHold({ soFar: true });
    expect(scenario.now).toBe(1000);
  });
});

describe('toHold() of a protocol that waits', () => {
  const CALL = "me.call(b, 'q', {}, { reply: 'r' });";
  const OPERATION = `me.invoke('w'); ${CALL} me.ok();`;
  const DEAF = "b.on('q', () => {});";
  const SERVES = "b.on('q', (me) => me.reply('r'));";
  const TICKS = "sim.role('c').repeat((me) => { me.sleep(100); });";
  const open = (code) =>
    openStrict(toProtocol(`const a = sim.role('a'), b = sim.role('b'); ${code}`));

  test.each([
    ['at rest', `a.run((me) => { ${OPERATION} }); ${DEAF}`, 'a’s w'],
    ['beside a periodic timer', `a.run((me) => { ${OPERATION} }); ${DEAF} ${TICKS}`, 'a’s w'],
    ['outside an operation', `a.run((me) => { ${CALL} }); ${DEAF}`, 'deadlock'],
  ])('warns %s', async (_, code, reason) => {
    const scenario = await open(code);
    expect(() => expect(scenario).toHold()).toThrow(new RegExp(`^Warning.*${reason}`));
    expect(scenario).toHold('no errors');
  });

  test.each([
    ['the end of a busy run', `a.repeat((me) => { ${OPERATION} }); sim.network({ latency: 90 });`],
    ['a crash', `a.run((me) => { me.sleep(5); ${OPERATION} }); sim.crash(b, { at: 1 });`],
  ])('accepts an operation that %s leaves open', async (_, code) => {
    const scenario = await open(code + SERVES);
    expect(scenario.operations().at(-1).outcome).toBe('info');
    expect(scenario).toHold();
  });
});

test('a bare time warns, unless it comes from a result', async () => {
  await expect(openStrict(ORDER, { until: 500 })).rejects.toThrow(/^Warning.*'500ms'/);
  const scenario = await openStrict(ORDER, { until: 0 });
  await expect(scenario.advanceTo(2000)).rejects.toThrow(/^Warning.*2 ms/);
  await scenario.advanceTo('2ms');
  const before = scenario.now;
  await scenario.finish();
  expect(scenario.nodeState('shop', before).data).toEqual({ shipped: false });
  expect(() => scenario.nodeState('shop', 6)).toThrow(/^Warning/);
});
