/** Mistakes in a protocol that let its claims hold, each with a correct twin. */
import { describe, expect, test } from 'vitest';
import { replay, save } from './testing/saved.ts';
import { openStrict, toProtocol } from './testing/strict.ts';

const FEW = { seeds: 3 };

/** Returns the saved test, which must pass as it is. */
async function saveAndReplay(input, options) {
  const text = await save(input, options);
  await replay(text);
  return text;
}

describe('a message that nothing takes', () => {
  const createBank = (taker, send) =>
    toProtocol(`
      const bank = sim.role('bank', { state: { n: 0 } });
      const add = (me) => void (me.state.n += 5);
      ${taker}
      sim.role('client').onStart((me) => { ${send} });
      sim.always('small', () => bank.state.n <= 10);`);
  const SERVES = "bank.serve('deposit', add);";
  const send = (type) => `me.send(bank, '${type}');`;

  test.each([
    SERVES,
    "bank.on('deposit', add); bank.command('audit', () => {});",
    "bank.repeat((me) => { me.receive(['deposit', 'audit']); add(me); });",
    "bank.repeat((me) => { me.gather(1, 'deposit'); add(me); }); // me.receive('depsit')",
    `${SERVES} const type = 'audit'; bank.repeat((me) => { me.receive(type); });`,
  ])('is an error beside %s', async (taker) => {
    const typo = createBank(taker, send('deposit') + send('depsit'));
    const scenario = await openStrict(typo);
    const problem = /“depsit”.*Did you mean “deposit”/;
    expect(() => expect(scenario).toHold()).toThrow(problem);
    expect(() => expect(scenario).toHold('small', { allowUnexercised: true })).toThrow(problem);
    expect(() => expect(scenario).toHold('small', { soFar: true })).toThrow(problem);
    expect(() => expect(scenario).toAlwaysHold('small', FEW)).toThrow(problem);
    expect(await saveAndReplay(typo)).toContain("toViolate('no-errors')");
    const twin = await openStrict(createBank(taker, send('deposit')));
    expect(twin).toHold();
    expect(twin).toAlwaysHold('small', FEW);
  });

  test.each([
    "me.receive('audit')",
    "me.receive('au' + 'dit')",
    "me.note(`from ${me.receive('audit').from}`)",
    "me.note(`${[{}].map(() => `a '${1}`)}`); me.receive('audit')",
    "me.note('a'.replace(/['`]/g, '')); me.receive('audit')",
    "if (!/^https?:\\/\\//.test('a')) me.receive('audit')",
    "const half = me.state.n! / 2; me.receive('audit'); me.note(`${half / 2}`)",
    "const types = ['audit']; me.receive(types)",
  ])('differs from one that a rare branch takes with %s', async (wait) => {
    const taker = `${SERVES} bank.run((me) => { if (me.state.n > 0) { ${wait}; } });`;
    expect(await openStrict(createBank(taker, send('deposit') + send('audit')))).toHold();
  });

  test('may be one that only a call waits for', async () => {
    const call = "me.call(bank, 'deposit', {}, { reply: 'audit' })";
    const taker = `${SERVES} bank.run((me) => { if (me.state.n > 0) ${call}; });`;
    const scenario = await openStrict(createBank(taker, send('deposit') + send('audit')));
    expect(() => expect(scenario).toHold()).toThrow('only as the reply to a call');
  });

  test.each([
    "const clerk = sim.role('clerk'); clerk.command('go', (me) => { me.receive('audit'); });",
    "sim.role('clerk', { count: 2 }).command('go', (me) => { me.receive('au' + 'dit'); });",
  ])('is an error if only another role waits for it: %s', async (other) => {
    const scenario = await openStrict(createBank(SERVES + other, send('deposit') + send('audit')));
    expect(() => expect(scenario).toHold()).toThrow('bank has no handler for “audit”');
  });

  test.each([
    `const wait = (me) => me.receive('audit'); bank.command('go', wait);
     const clerk = sim.role('clerk'); clerk.command('go', wait);`,
    `const clerk = sim.role('clerk');
     for (const clerk of [bank]) clerk.command('go', (me) => { me.receive('audit'); });`,
  ])('differs from one that shared code takes: %s', async (shared) => {
    const protocol = createBank(SERVES + shared, send('deposit') + send('audit'));
    expect(await openStrict(protocol)).toHold();
  });

  test('is found by a search if only another seed sends it', async () => {
    const rare = `${send('deposit')} if (me.chance(0.1)) ${send('depsit')}`;
    const scenario = await openStrict(createBank(SERVES, rare), { seed: 2 });
    expect(scenario).toHold();
    expect(() => expect(scenario).toAlwaysHold('small', { seeds: 50 })).toThrow('“depsit”');
  });

  test('is found in a loop once it is sent', async () => {
    const taker = `${SERVES} bank.command('go', (me) => ${send('depsit').slice(0, -1)});`;
    const scenario = await openStrict(createBank(taker, send('deposit')), { until: '1s' });
    expect(scenario).toHold({ soFar: true });
    await scenario.command('bank', 'go');
    expect(() => expect(scenario).toHold({ soFar: true })).toThrow('“depsit”');
    await saveAndReplay(scenario.link, { trust: true });
  });
});

describe('a long timer', () => {
  const createLease = (length, value, more = '') =>
    toProtocol(`
      const a = sim.role('a', { state: { n: 0 } });
      a.onStart((me) => { me.state.n = 1; me.setTimer('lease', ${length}); });
      a.onTimer('lease', (me) => me.setTimer('grace', 5000));
      a.onTimer('grace', (me) => { me.state.n = ${value}; });
      sim.always('positive', () => a.state.n >= 0);
      ${more}`);
  const ticks = (period) => `sim.role('b').repeat((me) => { me.sleep(${period}); });`;

  test.each([
    ['alone', ''],
    ['beside a busy node', ticks(10)],
  ])('hides no violation, %s', async (_, more) => {
    const wrong = createLease(30_000, -1, more);
    const scenario = await openStrict(wrong);
    expect(scenario).toViolate('positive');
    expect(await saveAndReplay(wrong)).toContain("toViolate('positive')");
    expect(await openStrict(createLease(30_000, 2, more))).toHold('positive');
    expect(await openStrict(createLease(30_000, -1, `${more} sim.duration(2000);`))).toHold();
  });

  test('hides no violation of a claim about the end', async () => {
    const claim = "sim.atEnd('held', () => a.state.n > 0);";
    const scenario = await openStrict(createLease(30_000, 0, claim));
    expect(scenario).toViolate('held');
    expect(await openStrict(createLease(30_000, 2, claim))).toHold('held');
  });

  test('is an error if it is out of reach, unless a crash cancels it', async () => {
    const far = createLease(3_000_000, -1, ticks(10));
    const scenario = await openStrict(far);
    expect(() => expect(scenario).toHold('positive')).toThrow(/not decided.*too far ahead/);
    await saveAndReplay(far);
    const crash = `${ticks(10)} sim.crash(a, { at: 100 });`;
    expect(await openStrict(createLease(3_000_000, -1, crash))).toHold('positive');
  });
});

describe('a run that is not the one that its code means', () => {
  const createRollback = (copy) =>
    toProtocol(`
      const db = sim.role('db', { state: { row: { n: 0 }, backup: { n: 0 } } });
      db.onStart((me) => { me.state.backup = ${copy}; me.send(db, 'write'); });
      db.on('write', (me) => void (me.state.row.n = 5));
      sim.always('saved', () => db.state.backup.n === 0);`);
  const createWallet = (options) => ({
    source: `
      import { protocol } from 'lightcone';
      import { setup } from 'xstate';
      const wallet = setup({ actions: { debit: ({ context }) => void (context.sum -= 50) } })
        .createMachine({ context: { sum: 40 }, on: { PAY: { actions: 'debit' } } });
      export default protocol('p', (sim) => {
        const node = sim.machine('wallet', wallet, ${options});
        sim.role('user').onStart((me) => me.send(node, 'PAY'));
        sim.always('no debt', () => node.state.context.sum >= 0);
      });`,
  });

  test('cannot be opened if a machine would skip an action', async () => {
    await expect(openStrict(createWallet('{}'))).rejects.toThrow("ignore: ['debit']");
    const scenario = await openStrict(createWallet("{ ignore: ['debit'] }"));
    expect(scenario).toHold({ allowUnexercised: true });
  });

  test('shares a reference as plain TypeScript does', async () => {
    expect(await openStrict(createRollback('me.state.row'))).toViolate('saved');
    expect(await openStrict(createRollback('{ n: me.state.row.n }'))).toHold({
      allowUnexercised: true,
    });
  });
});

test('a deadlock fails a test, and a saved test says so', async () => {
  const create = (script) => toProtocol(`sim.role('a', { count: 2 }).run((me) => { ${script} });`);
  const wait = "me.receive('hello');";
  const greet = "me.broadcast('hello');";
  const scenario = await openStrict(create(wait + greet));
  expect(() => expect(scenario).toHold()).toThrow('ends in a deadlock');
  expect(await saveAndReplay(create(wait + greet))).toContain("toViolate('no-errors')");
  expect(await saveAndReplay(create(greet + wait))).toContain('violates no claim');
});
