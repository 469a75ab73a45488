/** A message for a role with constants, helpers or computed waits, in a file and imported. */
import { expect, test } from 'vitest';
import { getVerdict, importBody, loadBody } from '../sim-core/testing/authoring/user-protocol.ts';
import { check, protocol } from './index.ts';
import { readClosure } from './read-closure.ts';

const MODULE = `const PUT = 'put', Kind = { Put: 'put', Get: 'get', Drop: 'drop' }, ALL = [PUT];
  const TABLE = { put() {}, get() {} }, rpc = { call: (me, type, a, b) => me.receive(type) };
  function take(me) { return me.receive(PUT); }
  const wait = (me, type) => me.receive(type), lib = { take, twice(me) { take(me); take(me); } };`;

/** Returns the protocol as a file, and imported with and without a reader of closures. */
function load(script, type, outside = MODULE) {
  const body = `const bank = sim.role('bank', { mayWaitForever: true, state: { n: 0 } });
    bank.run((me) => { ${script}; me.receive('end'); });
    sim.role('client').onStart((me) => { me.send(bank, ${type}); me.send(bank, ${type}); });`;
  const imported = [readClosure, undefined].map((reader) => importBody(body, outside, reader));
  return [loadBody(`${outside}\n${body}`), ...imported];
}

const judge = (...code) => load(...code).map((one) => getVerdict(one.run(), 'no-errors').outcome);

test.each([
  'me.receive(PUT)',
  'me.gather(1, [Kind.Put, Kind.Get])',
  'me.receive([...ALL])',
  'take(me)',
  '(0, lib.twice)(me)',
  `wait(me, 'put')`,
  'wait(me, Kind.Put)',
  'me.receive(Object.keys(TABLE))',
])('refuses a type that only a send names: %s', (script) => {
  expect(judge(script, `'frobnicate'`)).toEqual(['violated', 'violated', 'unknown']);
  expect(judge(script, `'put'`)).toEqual(['holds', 'holds', 'holds']);
  expect(judge(`me.sleep(500); ${script}`, 'PUT')).toEqual(['holds', 'holds', 'holds']);
  const [file, imported] = judge(`if (me.index > 0) ${script}`, 'Kind.Put');
  expect([file, imported]).toEqual(['holds', 'holds']);
});

test.each([
  [`((PUT) => me.receive(PUT))('x' + 1)`, `'x1'`],
  [`const { PUT } = { PUT: 'x' + 1 }; me.receive(PUT)`, `'x1'`],
  [`rpc.call(me, 'hello', 1, 2)`, `'hello'`],
  [`wait.call(null, me, 'hello')`, `'hello'`],
  [`wait(me, Object.keys(TABLE)[0].toUpperCase())`, `'PUT'`],
  [`wait(me, 'prepare'.slice(1, 4))`, `'rep'`],
  ['if (me.index > 0) wait(me, `round ${me.state.n}`)', `'round 1'`],
])('accepts a type that the code makes: %s', (script, type) => {
  expect(judge(script, type)).toEqual(['holds', 'holds', 'holds']);
});

test('does not prove a protocol whose text cannot tell', () => {
  const [file] = load('wait(me, Kind.Put)', 'Kind.Drop');
  const why = expect.stringContaining('The role “bank” gets “drop”, but has no handler');
  expect(getVerdict(file.run(), 'no-errors')).toMatchObject({ outcome: 'unknown', sentence: why });
  expect(file.search().findings).toMatchObject([{ outcome: 'not judged', why }]);
  for (const twin of load('wait(me, Kind.Put)', 'Kind.Put'))
    expect(twin.search().findings).toMatchObject([{ outcome: 'holds' }]);
});

test('a branch or a table for a type is no wait for it', () => {
  const branch = `if (wait(me, 'put').type === 'undo') me.state.n--`;
  expect(judge(branch, `'undo'`)).toEqual(['violated', 'violated', 'unknown']);
  const find = (types) => load(`TABLE[wait(me, ${types}).type]()`, `'get'`)[0].find('no-errors');
  expect(find(`['put']`).outcome).toBe('not judged');
  expect(find(`['put', 'get']`).outcome).toBe('holds');
});

test('counts a wait that ends at once, and a message after the end of the script', () => {
  const search = (type) =>
    loadBody(`const Kind = { Put: 'put', Drop: 'drop' }; sim.network({ link: 'fifo' });
      const bank = sim.role('bank'); bank.run((me) => { me.receive(me.receive('go').body.x); });
      sim.role('client').onStart((me) => {
        me.send(bank, Kind.Put); me.send(bank, 'go', Object.fromEntries([['x', Kind.Put]]));
        me.send(bank, ${type});
      });`).find('no-errors').outcome;
  expect([search('Kind.Put'), search('Kind.Drop')]).toEqual(['holds', 'not judged']);
});

const DEPOSIT = 'deposit';

test('the library reads the constants of a module', async () => {
  const checkType = (type) =>
    check(
      protocol('Bank', (sim) => {
        const bank = sim.role('bank');
        bank.repeat((me) => void me.receive(DEPOSIT));
        sim.role('client').onStart((me) => me.send(bank, type));
      }),
      { seeds: 2 },
    );
  const [wrong] = await checkType('depsit');
  expect(wrong.example.sentence).toContain('Did you mean “deposit”?');
  expect(await checkType(DEPOSIT)).toMatchObject([{ ok: true, search: { outcome: 'holds' } }]);
});
