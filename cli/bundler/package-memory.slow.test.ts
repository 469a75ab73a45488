/** A step that reads what another has left in a package, in Node and in QuickJS. */
import { describe, expect, test } from 'vitest';
import { gradeSource } from '../../grading/grade-source.ts';
import { openStrict } from '../../package/playwright/testing/strict.ts';
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { runJob } from '../../sim-core/jobs/execute.ts';
import { toSeedSpec } from '../../sim-core/run/steps/example.ts';
import { run } from '../../sim-core/run/run.ts';
import { chooseShare } from '../../sim-core/testing/depth.ts';
import { readSource } from '../protocol/read-source.ts';
import { createProject } from './testing/project.ts';

const STORE = `const m = new Map();
  export const set = (n) => m.set('k', n), clear = () => m.clear(), get = () => m.get('k') ?? 0;`;
const CACHE = `const m = new Map();
  export const set = (n) => m.get(n) ?? m.set(n, n * n).get(n), clear = () => m.clear();
  export const get = () => set(2) - 4;`;

const LAZY_STORE = `let store;
  const create = () => { let value = 0; return { set: (n) => { value = n; }, get: () => value }; };
  export const set = (n) => (store ??= create()).set(n), get = () => (store ??= create()).get();`;
const ASSIGNED = `const last = { n: 0 };
  export const set = (n) => Object.assign(last, { n }), get = () => last.n;`;
const SCRATCH = `let last = 0; export const set = (n) => (last = n), get = () => set(0) + last;`;
const WEAK = `const fields = new WeakMap(); let hasRun = false;
  export function set(n) {
    const { proxy, revoke } = Proxy.revocable({}, {});
    fields.set(proxy, () => proxy);
    hasRun = true;
    revoke();
  }
  export const get = () => Number(hasRun && fields.has(get));`;

const JOBS = `const started = new Set(), finished = new Set();
  export const set = (n) => started.add(n), clear = () => finished.add(1);
  export const get = () => Number(started.has(1) && !finished.has(1));`;

const MEMO = `let last;
  export const memoize = (f) => (x) => (last?.x === x ? last : (last = { x, y: f(x) })).y;`;
const WEAK_MEMO = `export function memoize(f) {
  let m; return (x) => (m ??= new WeakMap()).get(x) ?? m.set(x, f(x)).get(x); }`;

/** The handler that asks the cache is in line 5. */
function createMemo(code, add) {
  const main = `import { protocol } from 'lightcone'; import { memoize } from 'p';
    const count = memoize((items) => items.length);
    export default protocol('Memo', (sim) => {
      const node = sim.role('node', { state: { items: [], size: 0 } });
      node.on('count', ({ state }) => { state.size = count(state.items); });
      node.on('add', ({ state }) => { ${add} });
      sim.role('client').run((me) => { for (const t of ['count', 'add']) me.send(node, t); });
    });`;
  return readSource(createProject(main, { 'node_modules/p/index.js': code })).value;
}

const RARE = 'if (me.state.isSet) me.state.out = get();';

/** No seed delivers “read” between the other two messages. Its handler is in line 7. */
function create(code, onRead, claim = 'true') {
  const main = `import { protocol } from 'lightcone';
    import { set, get, clear } from 'p';
    export default protocol('Memory', (sim) => {
      const node = sim.role('node', { state: { isSet: false, out: 0 } });
      node.on('set', (me) => { set(1); me.state.isSet = true; });
      node.on('clear', (me) => { ${onRead === RARE ? 'clear();' : ''} me.state.isSet = false; });
      node.on('read', (me) => { ${onRead} });
      sim.role('client').run((me) => {
        for (const type of ['set', 'clear', 'read']) { me.send(node, type); me.sleep(200); }
      });
      sim.always('zero', () => node.state.out === 0 && ${claim});
    });`;
  return createProject(main, { 'node_modules/p/index.js': code });
}

/** Only `mark` changes the package's value to 1. All other steps set it to 0, except `read`. */
function createCrowded(code, others) {
  const main = `import { protocol } from 'lightcone';
    import { set, get } from 'p';
    export default protocol('Crowd', (sim) => {
      const node = sim.role('node', { state: { n: 0, out: 0 } });
      node.on('count', (me) => { set(0); if (++me.state.n < ${others}) me.send(node, 'count'); });
      node.on('mark', (me) => { set(me.state.n === 7 ? 1 : 0); });
      node.on('read', (me) => { if (me.state.n === 7) me.state.out = get(); set(0); });
      for (const type of ['a', 'b']) node.on(type, () => { set(0); });
      sim.role('client').run((me) => {
        for (const type of ['read', 'a', 'count', 'b', 'mark']) {
          me.send(node, type);
          me.sleep(2000);
        }
      });
      sim.always('zero', () => node.state.out === 0);
    });`;
  return readSource(createProject(main, { 'node_modules/p/index.js': code })).value;
}

const bundle = (...parts) => readSource(create(...parts)).value;

describe.each(chooseShare('trust', [true, false]))('with trust: %s', (isTrusted) => {
  const load = async (source) => (await loadProtocolSource(source, undefined, isTrusted)).value;

  test.each([
    ['a step', 'me.state.out = get();', 'true', 7],
    ['a claim', '', 'get() === 0', 11],
  ])('%s that reads the data is an error with its line', async (_, onRead, claim, line) => {
    const judge = async (code) => {
      const scenario = await load(bundle(code, onRead, claim));
      return run(scenario, toSeedSpec(scenario, 'main', 1)).verdicts[0];
    };
    expect(await judge(STORE)).toMatchObject({ outcome: 'violated', line });
    expect(await judge(CACHE)).toMatchObject({ outcome: 'holds' });
  });

  test('a read that only the search reaches leaves no proof', async () => {
    const check = async (code) => {
      const scenario = await load(bundle(code, RARE));
      const spec = toSeedSpec(scenario, 'main', 1);
      return runJob({ job: 'check', spec, seeds: 2 }, [scenario]).value.rows.map((r) => r.search);
    };
    const doubt = { outcome: 'not judged', why: expect.stringMatching(/^Line 7: .* a package/) };
    expect(await check(STORE)).toMatchObject([doubt, doubt]);
    expect(await check(JOBS)).toMatchObject([doubt, doubt]);
    expect(await check(CACHE)).toMatchObject([{ outcome: 'holds' }, { outcome: 'holds' }]);
  });

  test.each([MEMO, WEAK_MEMO])('a cache by identity needs new objects (%#)', async (code) => {
    const judge = async (add) => {
      const scenario = await load(createMemo(code, add));
      return run(scenario, toSeedSpec(scenario, 'main', 1)).verdicts[0];
    };
    const error = { outcome: 'violated', line: 5, sentence: expect.stringContaining('in place') };
    expect(await judge('state.items.push(1);')).toMatchObject(error);
    expect(await judge('state.items = [...state.items, 1];')).toMatchObject({ outcome: 'holds' });
  });

  test.each([
    ['a store', STORE, 30, /^Line 7: .* a package/],
    ['a store', STORE, 100, /too many/],
    ['a lazy store', LAZY_STORE, 100, /too many/],
    ['an assigned field', ASSIGNED, 100, /too many/],
    ['a cache', CACHE, 100, null],
    ['a scratch variable', SCRATCH, 30, null],
    ['a weak map of temporary objects', WEAK, 100, null],
  ])('%s among many steps (%#)', async (_, code, others, why) => {
    const scenario = await load(createCrowded(code, others));
    const spec = toSeedSpec(scenario, 'main', 1);
    const { search } = runJob({ job: 'check', spec, seeds: 2 }, [scenario]).value.rows[1];
    const doubt = { outcome: 'not judged', why: expect.stringMatching(why ?? '') };
    expect(search, search.why).toMatchObject(why ? doubt : { outcome: 'holds' });
  });
});

test('the fixture reports the error while its run is open', async () => {
  const judge = async (code) => {
    const scenario = await openStrict(create(code, 'me.state.out = get();'), { until: '0ms' });
    await scenario.advance('500ms');
    return scenario.verdict('no-errors').outcome;
  };
  expect([await judge(STORE), await judge(CACHE)]).toEqual(['violated', 'holds']);
});

test('a submission that reads the data gets no full marks', async () => {
  const assignment = { source: bundle(CACHE, ''), isTrusted: true, roles: ['node'] };
  const grade = (...code) =>
    gradeSource({ assignment, source: bundle(...code), options: { seeds: 2 } });
  const failure = { claim: 'no-errors', line: 7, seed: 1 };
  expect(await grade(STORE, 'me.state.out = get();')).toMatchObject({ mark: 'wrong', failure });
  expect((await grade(STORE, RARE)).sentence).toMatch(/^Line 7: .* a package/);
  expect((await grade(CACHE, RARE)).mark).toBe('right');
});
