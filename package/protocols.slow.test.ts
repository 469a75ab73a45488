/** The library on a user's protocol. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { listBuiltIns } from '../sim-core/authoring/engines/scope.ts';
import { loadTrustedScenario } from '../sim-core/authoring/source/load-trusted.ts';
import { finish } from '../sim-core/base/computation.ts';
import { generateTest } from '../sim-core/jobs/generate-test.ts';
import { shrinkProtocol } from '../sim-core/explore/shrink-protocol.ts';
import { check, explore, follow, loadProtocol, protocol, run, shrink } from './index.ts';

const FILE = new URL('../examples/starter.ts', import.meta.url);
const SOURCE = readFileSync(FILE, 'utf8');

test('checks, explores and shrinks a loaded file', async () => {
  const starter = await loadProtocol(FILE);
  expect((await check(starter, { seeds: 5 })).filter(({ ok }) => !ok)).toEqual([]);
  expect(
    await explore(starter, { variant: 'forgets requests', claim: 'applied at most once' }),
  ).toMatchObject([{ outcome: 'violated', steps: 3 }]);
  expect(await shrink(starter, { variant: 'main' })).toBe(null);
  const found = await shrink(starter);
  expect(found.steps).toHaveLength(3);
  expect(await follow(found.claim, starter, found)).toMatchObject({ isViolated: true });
});

test('names the line of a mistake, and a missing file', async () => {
  await expect(loadProtocol(SOURCE.replace('sim.network', 'sim.net'))).rejects.toThrow(
    /^Line 47: /,
  );
  await expect(loadProtocol('./none.ts')).rejects.toThrow('./none.ts: The file does not exist.');
});

test('a link’s code reaches the caller’s realm only with trust', async () => {
  // A protocol's `globalThis` is not that of the host.
  const probe =
    "  sim.always('isolated', () => !('process' in Object.constructor('return this')()));\n$&";
  const direct = await run({ source: SOURCE.replace('  sim.network', probe) });
  expect((await run(direct.link, { trust: true })).verdicts).toEqual(direct.verdicts);
  expect(direct.verdicts[1]).toMatchObject({ claim: 'isolated', outcome: 'violated' });
  expect((await run(direct.link)).verdicts[1]).toMatchObject({ outcome: 'holds' });
});

test('a machine leaves the caller’s built-in objects as they were', async () => {
  const builtIns = [...listBuiltIns()].filter((one) => Object(one) === one && one !== globalThis);
  const listMembers = (object) =>
    Reflect.ownKeys(object).flatMap((key) => [
      key,
      ...Object.values(Object.getOwnPropertyDescriptor(object, key)),
    ]);
  const describeAll = () =>
    builtIns.flatMap((one) => [Object.getPrototypeOf(one), ...listMembers(one)]);
  const before = describeAll();
  const machine = createMachine({
    context: ({ self }) => ({ id: self.id }),
    entry: assign({ name: ({ self }) => self.id }),
    after: { 1: { actions: assign({ member: ({ self }) => self.send }) } },
  });
  const imported = protocol('A machine', (sim) => {
    const node = sim.machine('m', machine);
    sim.possible('has an id', () => node.state.context.id + node.state.context.name === 'mm');
  });
  const loaded = await loadProtocol(new URL('../examples/order.ts', import.meta.url));
  const { verdicts } = await run(imported);
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['violated', 'violated']);
  await check(loaded, { seeds: 2, states: 100, effort: 0 });
  expect(['id', 'send', 'getSnapshot'].filter((name) => name in String.prototype)).toEqual([]);
  const after = describeAll();
  expect(after.length).toBe(before.length);
  expect(after.findIndex((one, index) => !Object.is(one, before[index]))).toBe(-1);
});

describe('an imported protocol', () => {
  const define = (getValue) =>
    protocol('One step', (sim) => {
      const node = sim.role('node', { state: { value: 0 } });
      node.onStart((me) => void (me.state.value = getValue()));
      sim.always('small', () => node.state.value < 1e6);
    });

  test('is checked', async () => {
    expect(
      await check(
        define(() => 1),
        { seeds: 2 },
      ),
    ).toMatchObject([{ ok: true }, { ok: true }]);
  });

  test.each(['Math.random', 'Date.now'])('cannot call %s', async (name) => {
    const before = [Math.random, Date.now];
    const { verdicts } = await run(
      define(() => (name === 'Date.now' ? Date.now() : Math.random())),
    );
    expect(verdicts[0].sentence).toMatch(new RegExp(`Line \\d+: ${name} would give`));
    expect([Math.random, Date.now]).toEqual(before);
  });

  test('runs although the formatter of stack traces draws a number', async () => {
    const prepare = Error.prepareStackTrace;
    const random = Math.random;
    const drawing = (error, frames) => (Math.random(), prepare(error, frames));
    // The test suite’s own Math.random reads a stack trace.
    Error.prepareStackTrace = drawing;
    Math.random = () => 0.5;
    try {
      const { verdicts } = await run(define(() => Math.random()));
      expect(verdicts[0].sentence).toMatch(/Line \d+: Math.random would give/);
      expect((await run(define(() => 1))).verdicts[0].outcome).toBe('holds');
      expect(Error.prepareStackTrace).toBe(drawing);
    } finally {
      Error.prepareStackTrace = prepare;
      Math.random = random;
    }
  });

  test.each([0, 20])('cannot keep outer state that shows after %d calls', async (hidden) => {
    let calls = 0;
    const counting = define(() => Math.max(0, ++calls - hidden));
    await expect(check(counting, { seeds: 50 })).rejects.toThrow('two different runs');
  });
});

test.each([
  ['a safety claim', SOURCE.replace('// The planted', '// `${\\n}` The planted'), undefined],
  ['a claim about the end', SOURCE.replace("me.reply('done');", ''), 'the-client-is-answered'],
])('the test of %s from the page contains the source, and passes', async (_, source, claim) => {
  const scenario = loadTrustedScenario(source).value;
  const found = finish(shrinkProtocol(scenario, claim ? { claim } : {})).value;
  const body = generateTest(scenario, found.spec, found.claim).replace(
    /^import .*;.*\n(?=import|\n\/\/ To)/gm,
    '',
  );
  const tests = [];
  const names = {
    assert: await import('node:assert/strict'),
    follow,
    loadProtocol,
    test: (_, one) => tests.push(one),
  };
  await new (async () => undefined).constructor(...Object.keys(names), body)(
    ...Object.values(names),
  );
  expect(tests).toHaveLength(1);
  await tests[0]();
});

describe('an imported protocol keeps the identity of its constants', () => {
  const NONE = { votes: [] };
  const toProtocol = (initial, second) =>
    protocol('Constants', (sim) => {
      const node = sim.role('n', { state: { round: initial, isSame: false } });
      node.onStart((me) => {
        me.state.round = NONE;
        me.setTimer('next', 5);
      });
      node.onTimer('next', second);
      sim.atEnd('same', () => node.state.isSame);
    });

  test.each([[null], [NONE]])('with the initial value %j', async (initial) => {
    const compare = (me) => void (me.state.isSame = me.state.round === NONE);
    const rows = await check(toProtocol(initial, compare), { seeds: 2, strict: true });
    expect(rows.map(({ ok }) => ok)).toEqual([true, true]);
  });

  test('and refuses a change to one', async () => {
    const vote = (me) => void (me.state.isSame = me.state.round.votes.push(1) === 1);
    await expect(check(toProtocol(null, vote))).rejects.toMatchObject({ code: 'not-repeatable' });
  });
});
