/** Claims that nothing in the run could have violated, each with a twin that exercises it. */
import { describe, expect, test } from 'vitest';
import { replay, save } from './testing/saved.ts';
import { openStrict, toProtocol } from './testing/strict.ts';

const FEW = { seeds: 3 };
const ALLOW = { allowUnexercised: true };

describe('a history', () => {
  const WRITE = "me.invoke('write', { value: 1 }); me.sleep(1); me.ok();";
  const ADD = "me.invoke('add', { by: 1 }); me.sleep(1); me.ok();";
  const read = (value) => `me.invoke('read'); me.sleep(1); me.ok(${value});`;
  const commit = (step) => `me.invoke('commit', { steps: [${step}] }); me.sleep(1); me.ok();`;
  const [PUT, GET] = ['write', 'read'].map((is) => commit(`{ ${is}: 'x', value: 1 }`));
  const create = (claim, script) =>
    toProtocol(`sim.${claim}; sim.role('c').run((me) => { ${script} });`);
  const LINEARIZABLE = "linearizable('register', { initial: 0 })";

  test.each([
    ['linearizable', LINEARIZABLE, WRITE, read(1)],
    ['linearizable', LINEARIZABLE, read(0) + WRITE, read(1)],
    ['linearizable', "linearizable('counter')", ADD, read(1)],
    ['sequentially-consistent', "sequentiallyConsistent('register')", WRITE, read(1)],
    ['causally-consistent', "causallyConsistent('register')", read(null) + WRITE, read(1)],
    ['serializable', 'serializable()', PUT, GET],
  ])('is %s only with a result after a write (%#)', async (claim, declared, writes, result) => {
    const blind = await openStrict(create(declared, writes));
    expect(() => expect(blind).toHold(claim)).toThrow(/never exercised.*lost write/);
    expect(() => expect(blind).toHold()).toThrow('never exercised');
    expect(() => expect(blind).toAlwaysHold(claim, FEW)).toThrow(/no run exercised.*lost write/);
    expect(blind).toHold(claim, ALLOW);
    expect(blind).toAlwaysHold(claim, { ...FEW, ...ALLOW });
    await replay(await save(create(declared, writes)));
    const seeing = await openStrict(create(declared, writes + result));
    expect(seeing).toHold(claim);
    expect(seeing).toAlwaysHold(claim, FEW);
  });

  test('of reads alone is not exercised, unless one is wrong', async () => {
    const empty = await openStrict(create("linearizable('register')", read(null)));
    expect(() => expect(empty).toHold('linearizable')).toThrow(/never exercised.*was written/);
    const wrong = await openStrict(create(LINEARIZABLE, read(7)));
    expect(wrong).toViolate('linearizable');
    const raft = await openStrict('live/raft');
    await raft.command('A', 'read');
    await raft.finish();
    expect(() => expect(raft).toHold('register-is-linearizable')).toThrow('Nothing was written');
    await replay(await save(raft.link));
  });

  test('of a live system needs a read, but its other claims do not', async () => {
    const scenario = await openStrict('live/raft', { variant: 'local-reads' });
    await scenario.command('A', 'write', 1);
    await scenario.finish();
    expect(() => expect(scenario).toHold('register-is-linearizable')).toThrow('lost write');
    expect(scenario).toHold();
    await replay(await save(scenario.link));
    await scenario.command('B', 'read');
    await scenario.finish();
    expect(scenario).toHold('register-is-linearizable');
  });
});

describe('a claim about a field', () => {
  const createBank = (ping) =>
    toProtocol(`
      const client = sim.role('client');
      const bank = sim.role('bank', { state: { sum: 0, pings: 0 } });
      const take = (me) => { if (me.state.sum >= 5) me.state.sum -= 5; };
      client.onStart((me) => me.send(bank, 'ping'));
      client.on('pong', () => {});
      client.command('take', (me) => me.send(bank, 'take'));
      bank.on('ping', ${ping});
      bank.on('take', take);
      sim.always('no debt', () => bank.state.sum >= 0);`);

  test.each([
    '(me) => {}',
    '() => {}',
    "me => me.reply('pong')",
    "(me) => { me.state.pings++; me.reply('pong'); }",
    '(me) => { if (me.state.pings < 3) me.state.pings++; } /* not me.state.sum */',
  ])('is not exercised by the handler %s', async (ping) => {
    const scenario = await openStrict(createBank(ping));
    expect(() => expect(scenario).toHold('no debt')).toThrow(/never exercised.*at bank/);
    expect(() => expect(scenario).toAlwaysHold('no debt', FEW)).toThrow('no run exercised');
    expect(scenario).toHold('no debt', ALLOW);
    await replay(await save(createBank(ping)));
    await scenario.command('client', 'take');
    await scenario.finish();
    expect(scenario).toHold('no debt');
  });

  test.each([
    'take',
    '(me) => take(me)',
    '(me) => { if (me.state.pings > 0) me.state.sum--; }',
    '({ state }) => { if (state.pings > 0) state.sum--; }',
    '(me) => { const { state } = me; if (state.pings > 0) state.sum--; }',
    "(me) => { if (me.state.pings > 0) me.state['sum']--; }",
    "(me) => { if (me.state.pings > 0) me.send(bank, 'take'); }",
  ])('is exercised by the handler %s', async (ping) => {
    const scenario = await openStrict(createBank(ping));
    expect(scenario).toHold('no debt');
    expect(scenario).toAlwaysHold('no debt', FEW);
  });
});

test('a proof covers a field that only a late timer changes', async () => {
  const late = toProtocol(`
    const a = sim.role('a', { state: { n: 0 } });
    a.onStart((me) => { me.setTimer('tick', 10); me.setTimer('lease', 30000); });
    a.onTimer('tick', () => {});
    a.onTimer('lease', (me) => { me.state.n++; });
    sim.always('small', () => a.state.n < 2);`);
  expect(await openStrict(late)).toAlwaysHold('small', FEW);
});

describe('a claim about a client that only sends', () => {
  const createDoor = (isOpen) =>
    toProtocol(`
      const guest = sim.role('guest', { state: { isIn: false } });
      const [porter, door] = [sim.role('porter'), sim.role('door')];
      guest.onStart((me) => me.send(porter, 'knock'));
      porter.on('knock', (me) => me.send(door, 'ask'));
      door.on('ask', (me) => { if (${isOpen}) me.send(guest, 'enter'); });
      guest.on('enter', (me) => { me.state.isIn = true; });
      sim.always('stays out', () => !guest.state.isIn);
      sim.possible('enters', () => guest.state.isIn);`);

  test.each(['knock', 'ask'])('is not exercised if the %s is lost', async (message) => {
    const scenario = await openStrict(createDoor(true), { until: 0 });
    await scenario.drop({ message });
    await scenario.finish();
    expect(() => expect(scenario).toHold('stays out')).toThrow(/never exercised.*at guest/);
    expect(scenario).not.toHappen('enters');
    await replay(await save(scenario.link, { trust: true }));
  });

  test('is exercised if a server refuses the request', async () => {
    expect(await openStrict(createDoor(false))).toHold('stays out');
  });
});
