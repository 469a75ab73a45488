/** Code that JavaScript engines treat differently has QuickJS's result in the host too. */
import { expect, test } from 'vitest';
import { loadTrustedScenario, whyQuickJS } from '../sim-core/authoring/source/load-trusted.ts';
import { runJob } from '../sim-core/jobs/execute.ts';
import { toSeedSpec } from '../sim-core/run/steps/example.ts';
import { run } from '../sim-core/run/run.ts';
import { packCode } from '../sim-core/spec/protocol-code.ts';
import { compareReplay } from '../sim-core/spec/replay.ts';
import {
  COUNTERS,
  NATIVE_CASES,
  QUICKJS_CASES,
} from '../sim-core/testing/authoring/engine-cases.ts';
import { observeCase, toCaseSource } from '../sim-core/testing/authoring/engine-cases.ts';
import { toSource } from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadProtocolSource } from './load-source.ts';
import { DEFAULT_LIMITS, loadIsolatedScenario } from './load.ts';

async function loadBoth(source: string) {
  const inside = await loadIsolatedScenario(await loadAssets(), source);
  return [inside.value, loadTrustedScenario(source).value];
}

test.each(NATIVE_CASES)('%s %s', async (declarations, expression, result) => {
  const source = toCaseSource(declarations, expression);
  const [inside, outside] = (await loadBoth(source)).map(observeCase);
  expect(inside.result).toBe(result);
  expect(outside).toEqual(inside);
  expect(whyQuickJS(source)).toBeNull();
});

test.each(COUNTERS)(
  'a change to %s is an error, except by the old rules: %s',
  async (name, declarations, next) => {
    const source = toCaseSource(declarations, next);
    for (const scenario of await loadBoth(source)) {
      const [{ sentence }] = run(scenario, toSeedSpec(scenario, 'main', 1)).verdicts;
      expect(sentence).toContain(`Line 2: “${name}” is declared outside the nodes`);
    }
    const old = loadTrustedScenario(source, packCode(source).replace('2.', '1.'));
    expect(observeCase(old.value).result).toBe('1');
  },
);

test.each(QUICKJS_CASES)('trusted code runs in QuickJS: %s %s', async (top, expression, result) => {
  const source = toCaseSource(top, expression);
  expect(whyQuickJS(source)).toMatch(/^Line [25]: .* runs in QuickJS/);
  expect(observeCase((await loadProtocolSource(source, undefined, true)).value).result).toBe(
    result,
  );
});

test.each([
  ['[structuredClone(Error(1)).message, structuredClone(Int8Array.of(7)).length]', ',', '1,1'],
  ['BigInt.asUintN(32, -1n)', '-1', '4294967295'],
])('a link of 0.2.0 keeps its result of %s', async (expression, old, corrected) => {
  const source = toCaseSource('', expression);
  const released = packCode(source).replace('2.', '1.');
  for (const isTrusted of [true, false]) {
    const observe = async (code) =>
      observeCase((await loadProtocolSource(source, code, isTrusted)).value).result;
    expect([await observe(released), await observe(undefined)]).toEqual([old, corrected]);
  }
});

test('the guards leave room for the large tables of released links', async () => {
  const tables =
    'const rows = Array.from({ length: 12_000 }, (_, n) => ({ n })), ' +
    'getters = rows.map(({ n }) => () => n);';
  const { value } = await loadIsolatedScenario(await loadAssets(), toCaseSource(tables, '1'));
  expect(value).toBeDefined();
  const changed = loadTrustedScenario(toCaseSource(tables, '++rows.at(-1).n')).value;
  expect(observeCase(changed).result).toBe('error in line 2');
});

test('the host keeps its own built-ins and globals', () => {
  const read = () => [Array.prototype.sort, Set.prototype.union, Math.pow, globalThis.count];
  const before = read();
  const source = toCaseSource('globalThis.count = 1;', 'new Set([].sort()).union(Math.pow())');
  expect(observeCase(loadTrustedScenario(source).value).result).toBe('error in line 5');
  expect(read()).toEqual(before);
});

test('a job neither has nor spends the sandbox’s total', async () => {
  const source = toSource(`
    const a = sim.role('a', { state: { n: 0 } });
    a.onStart((me) => { me.state.n = me.random(0, 1e6); for (let i = 0; i < 4e4; i++); });`);
  const limits = { ...DEFAULT_LIMITS, total: 1e8 };
  const { value } = await loadIsolatedScenario(await loadAssets(), source, undefined, limits);
  const spec = toSeedSpec(value, 'main', 1);
  const { rows } = runJob({ job: 'check', spec, seeds: 100, states: 10, effort: 0 }, [value]).value;
  expect(rows.filter((row) => !row.ok)).toEqual([]);
  const getOutcome = (seed) => run(value, { ...spec, seed }).verdicts[0].outcome;
  const outcomes = Array.from({ length: 100 }, (_, seed) => getOutcome(1000 + seed));
  expect([outcomes[0], outcomes.at(-1)]).toEqual(['holds', 'violated']);
});

test('a fingerprint does not make a run of a protocol identical', () => {
  const { value } = loadTrustedScenario(toCaseSource('', '1'));
  const { spec, fingerprint } = run(value, toSeedSpec(value, 'main', 1));
  expect(compareReplay({ spec, view: {}, fingerprint }, fingerprint)).toEqual({
    same: true,
    isPartial: true,
    sentence: expect.stringMatching(/^The events are the same .* no verdicts/),
  });
});

test('a protocol that depends on an order has the same rows in both', async () => {
  const source = toSource(`
    const NONE = { id: 0 }, options = { durable: ['table'], mayWaitForever: true };
    class Table extends Map { #last = NONE; isNew() { return this.#last === NONE; } }
    const a = sim.role('a', { state: { table: new Table(), jobs: [], n: 0 }, ...options });
    a.on('m', (me, { set }) => {
      for (const key of set) me.state.table.set(key, undefined);
      me.state.jobs.pop().done = me.state.table.isNew();
    });
    a.run((me) => {
      const job = { done: false };
      me.state.jobs.push(job);
      me.send(a, 'm', { set: new Set([2, 1]) });
      me.state.n = +me.waitUntil(() => job.done);
    });
    sim.always('sorted', () => [...a.state.table.keys()][0] !== 2);
    sim.atEnd('done', () => a.state.n === 1);`);
  const [inside, outside] = (await loadBoth(source)).map((scenario) => {
    const spec = toSeedSpec(scenario, 'main', 1);
    return runJob({ job: 'check', spec, seeds: 2, effort: 0 }, [scenario]).value.rows;
  });
  expect(inside.map(({ search }) => search.outcome)).toEqual(['holds', 'violated', 'holds']);
  expect(outside).toEqual(inside);
});
