/** The matchers that search. Each failure has a twin that passes. */
import { describe, expect, test } from 'vitest';
import { run } from '../../index.ts';
import { createStrict, openStrict, toProtocol } from '../testing/strict.ts';

const FEW = { seeds: 10 };
const UNPROVED = { ...FEW, allowUnproved: true };

/** The second write overtakes the first only in the model checker, which ignores the sleep. */
const RACE = toProtocol(`
  const blind = sim.variant('blind', { breaks: 'the last write wins' });
  const store = sim.role('store', { state: { n: 0 } });
  store.on('put', (me, { n }) => { if (blind || n > me.state.n) me.state.n = n; });
  sim.role('client').run((me) => {
    me.send(store, 'put', { n: 1 });
    me.sleep(100);
    me.send(store, 'put', { n: 2 });
  });
  sim.atEnd('the last write wins', () => store.state.n === 2);
  sim.possible('it has 1', () => store.state.n === 1);
  sim.possible('it has 3', () => store.state.n === 3);`);

/** The model has one client, so only the seeds have the bug. */
const crowd = (limit) =>
  toProtocol(`
    const count = sim.parameter('clients', 4, { min: 1, max: 9, explore: 1 });
    const door = sim.role('door', { state: { n: 0 } });
    door.on('enter', (me) => void me.state.n++);
    sim.role('client', { count }).onStart((me) => me.send(door, 'enter'));
    sim.always('few', () => door.state.n <= ${limit});`);

const withServer = (handler, claim = 'server.state.n < 9', more = '') =>
  toProtocol(`
    const server = sim.role('server', { state: { n: 0 } });
    server.on('add', (me) => { ${handler} });
    const client = sim.role('client');
    ${more || "client.onStart((me) => me.send(server, 'add'));"}
    sim.always('small', () => ${claim});`);

describe('a protocol', () => {
  test('a race that no seed shows fails, with its steps and a link that replays it', async () => {
    const { scenario, findLink } = createStrict();
    await scenario.open(RACE, { variant: 'blind' });
    expect(scenario).toHold('the last write wins');
    const check = () => expect(scenario).toAlwaysHold('the last write wins', FEW);
    expect(check).toThrow(/can be violated.*A run of 3 steps.*3\. store receives put \(n: 1\)/s);
    expect(check).toThrow(findLink());
    const { same, verdicts } = await run(findLink());
    expect(same).toBe(true);
    expect(verdicts).toContainEqual(
      expect.objectContaining({ claim: 'the-last-write-wins', outcome: 'violated' }),
    );
    expect(scenario).not.toAlwaysHold(FEW);
    await scenario.open(RACE);
    expect(findLink()).toBe(scenario.link);
  });

  test('the fix is proved, by name and as a whole', async () => {
    const scenario = await openStrict(RACE, { until: '0ms' });
    expect(scenario).toAlwaysHold('the last write wins', FEW);
    expect(scenario).toAlwaysHold(FEW);
    expect(() => expect(scenario).not.toAlwaysHold(FEW)).toThrow(/model-checked\. It holds in \d+/);
  });

  test('an observation can happen, or cannot', async () => {
    const scenario = await openStrict(RACE);
    expect(scenario).not.toAlwaysAvoid('it has 1', FEW);
    expect(scenario).toAlwaysAvoid('it has 3', FEW);
    expect(() => expect(scenario).toAlwaysHold('it has 3')).toThrow('is an observation');
  });

  test('a bug that only the seeds show is shrunk', async () => {
    const [wrong, right] = await Promise.all([openStrict(crowd(2)), openStrict(crowd(4))]);
    expect(() => expect(wrong).toAlwaysHold('few', FEW)).toThrow('A run of 3 steps');
    expect(right).toAlwaysHold('few', FEW);
  });

  test('the seeds and the model use the test’s parameters', async () => {
    const more = await openStrict(crowd(4), { parameters: { clients: 5 } });
    expect(() => expect(more).toAlwaysHold('few', UNPROVED)).toThrow('door.n = 5');
    const fewer = await openStrict(crowd(2), { parameters: { clients: 2 } });
    expect(() => expect(fewer).not.toAlwaysHold('few', FEW)).toThrow('with clients = 2');
    expect(fewer).toAlwaysHold('few', FEW);
    expect(await openStrict(crowd(4), { parameters: { clients: 4 } })).toAlwaysHold('few', FEW);
  });

  test('the model’s own parameters are proved, whatever the defaults do', async () => {
    const alone = (limit) => openStrict(crowd(limit), { parameters: { clients: 1 } });
    expect(await alone(2)).toAlwaysHold('few', FEW);
    expect(await alone(0)).not.toAlwaysHold('few', FEW);
    const lesson = await openStrict('classics/two-phase-commit', {
      parameters: { participants: 2 },
    });
    expect(lesson).toAlwaysHold('no-errors', FEW);
  });

  test('an endless search is no proof, with or without “not”', async () => {
    const endless = withServer(
      "if (++me.state.n < 400) me.send(server, 'add');",
      'server.state.n > -1',
    );
    const scenario = await openStrict(endless);
    const options = { seeds: 2, states: 20, effort: 0 };
    const problem = /not proved.*stopped at its limit.*allowUnproved/;
    expect(() => expect(scenario).toAlwaysHold('small', options)).toThrow(problem);
    expect(() => expect(scenario).not.toAlwaysHold('small', options)).toThrow(problem);
    expect(scenario).toAlwaysHold('small', { ...options, allowUnproved: true });
  });

  test('the opened seed counts, even if the search does not reach it', async () => {
    const rare = withServer('me.state.n = me.random(0, 3);', 'server.state.n !== 2');
    const outcomes = [];
    for (let seed = 1; seed <= 12; seed++) {
      const scenario = await openStrict(rare, { seed });
      outcomes.push({ scenario, outcome: scenario.verdict('small').outcome });
    }
    const options = { seeds: 1, states: 0, allowUnproved: true };
    expect(outcomes[0].scenario).toAlwaysHold('small', options);
    const { scenario } = outcomes.find(({ outcome }) => outcome === 'violated');
    expect(scenario).not.toAlwaysHold('small', options);
  });

  const IDLE = "client.command('add', (me) => me.send(server, 'add'));";
  const STUCK = "client.run((me) => { me.send(server, 'add'); me.receive('never'); });";
  const ALIAS = toProtocol(`
    const db = sim.role('db', { state: { row: { n: 1 }, backup: { n: 1 } } });
    db.onStart((me) => { me.state.backup = me.state.row; me.send(db, 'write'); });
    db.on('write', (me) => void (me.state.row.n = 2));
    sim.always('small', () => db.state.backup.n === 1);`);

  test.each([
    ['a handler that throws', withServer("throw new Error('no');"), 'The protocol’s code fails.'],
    ['a claim that throws', withServer('me.state.n++;', 'server.state.x.y'), 'claim “small” fails'],
    ['a claim that nothing exercises', withServer('me.state.n = 9;', undefined, IDLE), 'exercised'],
    ['a deadlock', withServer('me.state.n++;', undefined, STUCK), 'deadlock'],
  ])('%s is an error, also with “not” and without a proof', async (_, protocol, problem) => {
    const scenario = await openStrict(protocol);
    expect(() => expect(scenario).toAlwaysHold('small', UNPROVED)).toThrow(problem);
    expect(() => expect(scenario).not.toAlwaysHold('small', UNPROVED)).toThrow(problem);
  });

  test('a shared reference is a violation, as in plain TypeScript', async () => {
    expect(await openStrict(ALIAS)).not.toAlwaysHold('small', FEW);
  });

  test('allowUnexercised accepts a protocol that does nothing', async () => {
    const scenario = await openStrict(withServer('me.state.n = 9;', undefined, IDLE));
    expect(scenario).toAlwaysHold('small', { ...FEW, allowUnexercised: true });
  });

  test('a timer that only the model checker fires matters only without a proof', async () => {
    const late = "client.onStart((me) => { me.send(server, 'add'); me.setTimer('t', 9000); });";
    const handler = "client.onTimer('t', (me) => me.send(server, 'add')); sim.duration(2000);";
    const scenario = await openStrict(withServer('me.state.n++;', undefined, late + handler));
    expect(scenario).toAlwaysHold('small', FEW);
    const seedsOnly = { ...UNPROVED, states: 0 };
    expect(() => expect(scenario).toAlwaysHold('small', seedsOnly)).toThrow('never fired');
  });

  const slow = (delay, more = '') =>
    toProtocol(`
      const server = sim.role('server', { state: { n: 0 } });
      server.on('add', (me) => void me.state.n++);
      sim.role('client').run((me) => { me.sleep(${delay}); me.send(server, 'add'); });
      sim.atEnd('added', () => server.state.n === 1);
      sim.always('small', () => server.state.n < 2);
      ${more}`);

  test('only a deadline that the protocol sets makes a slow run a violation', async () => {
    expect(await openStrict(slow(3000, '// sim.duration(2000);\n'))).toAlwaysHold(FEW);
    expect(await openStrict(slow(3000, 'sim.duration(2000);'))).not.toAlwaysHold('added', FEW);
    expect(await openStrict(slow(60_000))).toAlwaysHold(FEW);
    expect(await openStrict(slow(60_000, 'sim.duration(61_000);'))).toAlwaysHold(FEW);
  });

  test('the code of a link is searched in the sandbox, and shown as an embed', async () => {
    const { link } = await openStrict(RACE, { variant: 'blind' });
    const { scenario, findLink } = createStrict();
    await scenario.open(link);
    expect(scenario).not.toAlwaysHold('the last write wins', { seeds: 2 });
    expect(findLink()).toMatch(/&x=.*&embed|&embed.*&x=/);
  });
});

describe('a lesson', () => {
  const open = (variant, more) => openStrict('rpc/executed-twice', { variant, ...more });

  test('its bug is found although the opened seed avoids it, and its fix is proved', async () => {
    const buggy = await open('key-in-memory', { seed: 1 });
    expect(buggy).toAvoid('executed-twice');
    const check = () => expect(buggy).toAlwaysAvoid('executed-twice', { seeds: 1 });
    expect(check).toThrow(/“executed-twice” can happen\. S executed C#1 twice\..*S crashes/s);
    expect(await open('key-with-the-effect')).toAlwaysAvoid('executed-twice', FEW);
  });

  test('a claim that the model cannot check needs allowUnproved', async () => {
    const scenario = await open('key-with-the-effect');
    const check = () => expect(scenario).toAlwaysHold('answered-or-given-up', FEW);
    expect(check).toThrow(/not proved.*elapsed time/);
    expect(scenario).toAlwaysHold('answered-or-given-up', UNPROVED);
  });

  test('without the model checker, the seeds find the bug', async () => {
    const scenario = await open('at-least-once', { seed: 1 });
    expect(scenario).not.toAlwaysAvoid('executed-twice', { ...UNPROVED, states: 0 });
  });

  test('a claim whose premise never occurs needs allowUnexercised', async () => {
    const scenario = await openStrict('kvs/commit-merge', { variant: 'merge' });
    const claim = 'append-stream-is-a-prefix';
    expect(() => expect(scenario).toAlwaysHold(claim, FEW)).toThrow('no run exercised it');
    expect(scenario).toAlwaysHold(claim, { ...FEW, allowUnexercised: true });
  });

  test.each([
    [['executed-twise'], 'Did you mean'],
    [[undefined], 'should be given by its name'],
    [['executed-twice', { seed: 5 }], 'has no field “seed”'],
    [['executed-twice', { seeds: 0 }], 'seeds'],
    [['executed-twice', { states: -1 }], 'states'],
    [['executed-twice', { effort: 'high' }], 'effort'],
    [['executed-twice', { allowUnproved: 'no' }], 'true or false'],
  ])('the arguments %j are refused', async (args, problem) => {
    const scenario = await open('key-with-the-effect');
    expect(() => expect(scenario).toAlwaysHold(...args)).toThrow(problem);
  });

  test('a search that would ignore a part of the test is refused', async () => {
    const crashed = await open('key-with-the-effect', { until: '0ms' });
    await crashed.crash('C');
    const faultless = await open('at-least-once', { faults: false });
    for (const scenario of [crashed, faultless])
      expect(() => expect(scenario).toAlwaysAvoid('executed-twice')).toThrow('would ignore');
    const live = await openStrict('live/rpc');
    expect(() => expect(live).toAlwaysAvoid('executed-twice')).toThrow('Open a lesson');
  });
});
