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
    expect(() => expect(scenario).toHold('acknowledged-write-lost')).toThrow('has read “k”');
    expect(() => expect(scenario).not.toViolate('acknowledged-write-lost')).toThrow('has read');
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
  const open = (code, options = '{}') =>
    openStrict(toProtocol(`const a = sim.role('a', ${options}), b = sim.role('b'); ${code}`));

  test.each([
    ['at rest', `a.onStart((me) => me.invoke('w'));`, 'a’s w'],
    ['beside a periodic timer', `a.run((me) => { ${OPERATION} }); ${DEAF} ${TICKS}`, 'a’s w'],
  ])('warns %s', async (_, code, reason) => {
    const scenario = await open(code, '{ mayWaitForever: true }');
    expect(() => expect(scenario).toHold()).toThrow(new RegExp(`^Warning.*${reason}`));
    expect(scenario).toHold('no errors');
  });

  test('fails a deadlock, whichever claim is named', async () => {
    const scenario = await open(
      `a.run((me) => { ${CALL} }); ${DEAF} sim.always('true', () => true);`,
    );
    expect(scenario).not.toHold();
    expect(() => expect(scenario).toHold('true')).toThrow('ends in a deadlock');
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

describe('a claim that nothing exercised', () => {
  const createTill = (more = '') =>
    toProtocol(`
      const till = sim.role('till', { state: { sum: 0 } });
      till.on('pay', (me, { coins }) => { if (coins <= 5) me.state.sum += coins; });
      const guest = sim.role('guest');
      guest.command('pay', (me) => me.send(till, 'pay', { coins: 9 }));
      sim.always('small sum', () => till.state.sum <= 5);
      sim.atEnd('no debt', () => till.state.sum >= 0);
      sim.possible('rich', () => till.state.sum > 5);
      ${more}`);
  const CHECKS = [
    (scenario, ...options) => expect(scenario).toHold('small sum', ...options),
    (scenario, ...options) => expect(scenario).toHold('no debt', ...options),
    (scenario, ...options) => expect(scenario).toHold(...options),
    (scenario, ...options) => expect(scenario).not.toViolate('small sum', ...options),
    (scenario, ...options) => expect(scenario).not.toHappen('rich', ...options),
    (scenario, ...options) => expect(scenario).toHappen('no debt', ...options),
  ];
  const pay = (scenario) => scenario.command('guest', 'pay');

  test.each([
    ['nothing happens', '', () => {}, 'No handler'],
    ['only another node works', 'guest.repeat((me) => me.sleep(100));', () => {}, 'at till'],
    ['the node only restarts', '', (one) => one.perform('crash till; restart till'), 'No handler'],
  ])('is refused if %s', async (_, more, act, reason) => {
    const problem = new RegExp(`never exercised.*${reason}.*allowUnexercised|exercised no claim`);
    const scenario = await openStrict(createTill(more), { until: 0 });
    await act(scenario);
    await scenario.finish();
    for (const check of CHECKS) {
      expect(() => check(scenario)).toThrow(problem);
      check(scenario, { allowUnexercised: true });
    }
  });

  test.each([
    ['a handler refuses its input', '', pay],
    [
      'the node’s start changes its state',
      'till.onStart((me) => { me.state.sum = 1; });',
      () => {},
    ],
  ])('differs from one where %s', async (_, more, act) => {
    const scenario = await openStrict(createTill(more), { until: 0 });
    await act(scenario);
    expect(scenario).toHold('small sum', { soFar: true });
    await scenario.finish();
    for (const check of CHECKS) check(scenario);
  });

  test('is a guarantee whose only input is lost, but not an event that needs it', async () => {
    const scenario = await openStrict(createTill(), { until: 0 });
    await pay(scenario);
    await scenario.drop({ to: 'till' });
    await scenario.finish();
    expect(() => expect(scenario).toHold('small sum')).toThrow('never exercised');
    expect(scenario).not.toHappen('rich');
  });

  test('differs from a claim about crashes in a run with a crash', async () => {
    const claim = "sim.always('one is up', () => till.nodes[0].isUp || guest.nodes[0].isUp);";
    const scenario = await openStrict(createTill(`${claim} guest.onStart(() => {});`), {
      until: 0,
    });
    expect(() => expect(scenario).toHold('one is up')).toThrow('never exercised');
    await scenario.crash('till');
    expect(scenario).toHold('one is up');
  });

  test.each(['store', 'kvs', 'rpc'])('fails toHold() on an idle live/%s', async (system) => {
    const scenario = await openStrict(`live/${system}`);
    await scenario.finish();
    expect(() => expect(scenario).toHold()).toThrow('exercised no');
  });
});

describe('the end of a run', () => {
  const createCounter = (more) =>
    toProtocol(`
      const a = sim.role('a', { state: { n: 0 } });
      a.repeat((me) => { me.sleep(900); me.state.n++; });
      sim.always('few', () => a.state.n < 3);
      sim.always('not negative', () => a.state.n >= 0);
      ${more}`);

  test('hides no violation, unless the protocol or the test has chosen it', async () => {
    const scenario = await openStrict(createCounter(''));
    expect(scenario).toViolate('few');
    expect(scenario).toHold('not negative');
    expect(await openStrict(createCounter('sim.duration(2000);'))).toHold('few');
    expect(await openStrict(createCounter(''), { ends: '2s' })).toHold('few');
  });

  test('hides no error that a handler is about to have', async () => {
    const failing = "sim.role('b').run((me) => { me.sleep(1500); throw new Error('Oops'); });";
    const scenario = await openStrict(createCounter(failing), { until: '1s' });
    expect(() => expect(scenario).toHold('not negative')).toThrow(/b fails.*Oops/);
    expect(scenario).toHold('not negative', { soFar: true });
  });

  test('leaves nothing for a later fault to disturb', async () => {
    const STARTER = new URL('../../examples/starter.ts', import.meta.url);
    const crash = async (options) => {
      const scenario = await openStrict(STARTER, { faults: false, ...options });
      await scenario.perform('crash bank', 'restart bank');
      await scenario.finish();
      return scenario;
    };
    const late = await crash({});
    expect(() => expect(late).toHold()).toThrow(/after the run had ended.*until/);
    expect(late).toHold({ allowUnexercised: true });
    await late.perform('deposit 5');
    await late.finish();
    expect(late).toHold();
    expect(await crash({ until: '1ms' })).toHold();
  });
});

test.each([
  ['advance', (one) => one.advance(500), 'no unit'],
  ['advance with a text', (one) => one.advance('500'), 'no unit'],
  ['advanceTo with a text', (one) => one.advanceTo('5000000'), 'no unit'],
  ['within', (one) => one.drop({}, { within: 500 }), 'no unit'],
  ['every', (one) => one.advanceUntil(() => true, { every: 5 }), 'no unit'],
  ['an end', (one) => one.open('store/counter', { ends: 500 }), 'no unit'],
  ['finish', (one) => one.finish(500), 'no unit'],
  ['a latency', (one) => one.network({ latency: [5, 20] }), 'no unit'],
  ['a single latency', (one) => one.network({ latency: '5ms' }), 'two times'],
  ['an empty change', (one) => one.network({}), 'needs “loss”'],
  ['two nodes', (one) => one.crash('A', 'B'), 'one node'],
  ['a partial repair', (one) => one.heal('A'), 'every partition'],
  ['an async condition', (one) => one.advanceUntil(async () => true), 'Remove “async”'],
  ['a truthy condition', (one) => one.advanceUntil(() => one.messages()), 'comparison'],
  ['a message’s number', async (one) => one.messages({ number: 0 }), 'counts from 1'],
  ['a client', async (one) => one.operations('Z'), 'no node “Z”'],
  ['an option', async (one) => expect(one).toHold({ soFar: 'no' }), 'true or false'],
])('a mistake in %s is refused', async (_, act, message) => {
  const scenario = await openStrict('live/store');
  await expect(act(scenario)).rejects.toThrow(message);
});

test('a number in the test is no returned time, even if the two are equal', async () => {
  const LIMIT = 2_000;
  const scenario = await openStrict(ORDER, { until: '2ms' });
  const { now } = scenario;
  expect(now).toBe(2000);
  await expect(scenario.advanceTo(2000)).rejects.toThrow('no unit');
  await expect(scenario.advanceTo(LIMIT)).rejects.toThrow('no unit');
  await expect(scenario.advanceTo(now + 1000)).rejects.toThrow('computed time');
  expect(() => scenario.nodeState('shop', 2000)).toThrow('no unit');
  await scenario.advance(0);
  await scenario.advanceTo(now + 1);
  await scenario.advanceTo(`${now + 1000}us`);
  expect(scenario.nodeState('shop', now).is).toBe('up');
  await expect(scenario.open(ORDER, { seed: 1, until: 2000 })).rejects.toThrow('no unit');
  await scenario.open(ORDER, { until: now });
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
