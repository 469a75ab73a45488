import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../../authoring/source/load-trusted.ts';
import { finish } from '../../base/computation.ts';
import { run } from '../../run/run.ts';
import { getModel, searchProtocol, toModelSpec } from '../exhaustive/search-protocol.ts';
import { planSearches, planSearchesAfter, reportSearches } from './plan.ts';
import { searchGuided } from './search.ts';
import { listOpenClaims, listTargets } from './targets.ts';

function load(body) {
  const source = `import { protocol } from 'lightcone';
    export default protocol('Sample', (sim) => { ${body} });`;
  const loaded = loadTrustedScenario(source);
  if (!loaded.ok) throw new Error(loaded.error);
  return loaded.value;
}

/** The second search has faults. */
function search(scenario, more = {}, task = { search: 2, work: 60_000 }) {
  const options = { ...listTargets(scenario, 'main'), seed: 1, searchSeed: 1, ...more };
  return finish(searchGuided(getModel(scenario, 'main'), options, task));
}

const TICKS = `const a = sim.role('a', { count: 3, state: { n: 0 } });
  a.onStart((me) => me.setTimer('tick', 10));
  a.onTimer('tick', (me) => { me.state.n++; me.setTimer('tick', 10); });`;

test.each([
  ['a counter', `${TICKS} sim.always('fine', () => a.states.every(({ n }) => n < 30));`, 30],
  [
    'a script that only waits',
    `const a = sim.role('a', { state: { done: false } });
    a.run((me) => { for (let i = 0; i < 25; i++) me.sleep(1); me.state.done = true; });
    sim.always('fine', () => !a.state.done);`,
    25,
  ],
  [
    'a series of choices, in a nested record',
    `const a = sim.role('a', { state: { lock: { a: 0, b: 0, turns: [] } } });
    a.onStart((me) => me.setTimer('turn', 1));
    a.onTimer('turn', (me) => {
      const { turns } = me.state.lock;
      if (me.choose(['left', 'right', 'up']) === 'up') turns.push('up');
      else return;
      me.setTimer('turn', 1);
    });
    sim.always('fine', () => a.state.lock.turns.length < 15);`,
    15,
  ],
  [
    'the end of a run with a lost message',
    `const a = sim.role('a', { count: 2, state: { n: 0 } });
    a.onStart((me) => void (me.index === 0 && me.broadcast('m', { n: 1 })));
    a.on('m', (me, { n }) => { me.state.n = n; if (n < 12) me.reply('m', { n: n + 1 }); });
    sim.network({ lossRate: 0.1 });
    sim.atEnd('fine', () => a.states.every(({ n }) => n !== 10) || a.states[0].n === 11);`,
    10,
  ],
  [
    'a choice at the start, and a change in a step',
    `const a = sim.role('a', { count: 2, state: { mode: 0, n: 0 } });
    a.onStart((me) => { me.state.mode = me.choose([1, 2, 3]); me.setTimer('t', 1); });
    a.onTimer('t', (me) => {
      me.state.n += me.state.n === 5 && me.state.mode === 3 ? -1 : 1;
      me.setTimer('t', 1);
    });
    sim.everyStep('fine', a, (before, after) => after.n >= before.n);`,
    6,
  ],
  [
    'a message that its sender has forgotten',
    `const a = sim.role('a', { state: { id: 0 } });
    const b = sim.role('b', { state: { seen: [] } });
    a.onStart((me) => me.setTimer('t', 1));
    a.onTimer('t', (me) => { me.send(b, 'm', { id: ++me.state.id }); me.setTimer('t', 1); });
    b.on('m', (me, { id }) => void (id === 3 && me.state.seen.push(id)));
    sim.crash(a, { at: 5, for: 1 });
    sim.always('fine', () => b.state.seen.length < 2);`,
    10,
  ],
])('the search finds a violation that needs %s', (_, body, atMost) => {
  const scenario = load(body);
  const { violations, isFinal } = search(scenario);
  expect([violations.map(({ claim }) => claim), isFinal]).toEqual([['fine'], true]);
  const { verdicts } = run(scenario, toModelSpec(scenario, 'main', violations[0]));
  expect(verdicts.find(({ claim }) => claim === 'fine').outcome).toBe('violated');
  // A start with a choice is a step too.
  expect(violations[0].steps.length).toBeLessThanOrEqual(atMost + 2);
});

test('the search keeps a declared budget of a timer', () => {
  const claim = `sim.always('fine', () => a.states.every(({ n }) => n < 4));`;
  expect(search(load(`${TICKS} ${claim} sim.explore({ maxTimeouts: 3 });`)).violations).toEqual([]);
  expect(search(load(`${TICKS} ${claim} sim.explore({ maxTimeouts: 4 });`)).isFinal).toBe(true);
});

test('a result depends only on the seed and the number of its search', () => {
  const scenario = load(`${TICKS} sim.always('fine', () => a.states.every(({ n }) => n >= 0));`);
  const task = { search: 1, work: 10_000 };
  const first = search(scenario, {}, task);
  expect(search(scenario, { searchSeed: 2 }, task).steps).not.toBe(first.steps);
  expect(search(scenario, {}, task)).toEqual(first);
  expect(first.steps).toBeLessThan(task.work);
});

test('at its memory limit, a search starts again', () => {
  const scenario = load(`${TICKS} sim.always('fine', () => a.states.every(({ n }) => n < 30));`);
  const limited = search(scenario, { mostBytes: 100_000 }, { search: 1, work: 5000 });
  expect(limited.violations).toEqual([]);
  expect(limited.steps).toBeGreaterThan(200);
});

test('a search ends early once it finds nothing new', () => {
  const scenario = load(`${TICKS} sim.explore({ maxTimeouts: 1 });`);
  expect(search(scenario, {}, { search: 1, work: 1e9 }).steps).toBeLessThan(50_000);
});

test('only an incomplete exhaustive search leaves claims open', () => {
  const listOpen = (body, states) => {
    const scenario = load(`${TICKS} sim.always('fine', () => a.states[0].n < 9); ${body}`);
    const report = finish(searchProtocol(scenario, 'main', { states }));
    return [listOpenClaims(scenario, 'main', report), planSearchesAfter(report, 1)];
  };
  const all = ['no-errors', 'fine'];
  expect(listOpen('sim.explore({ maxTimeouts: 2 });', 1000)[0]).toEqual([]);
  expect(listOpen('sim.explore({ maxTimeouts: 2 });', 2)).toEqual([all, planSearches(1)]);
  expect(listOpen('', 1000)).toEqual([all, planSearches(0.1)]);
});

test('a reached possibility does not end the search for errors', () => {
  const scenario = load(`${TICKS} sim.possible('ticks', () => a.states[0].n > 0);
    a.on('m', () => { throw new Error('late'); });
    const b = sim.role('b');
    b.run((me) => { for (let i = 0; i < 6; i++) me.sleep(1); me.send(a, 'm', {}); });`);
  const report = finish(searchProtocol(scenario, 'main', { states: 5 }));
  expect(report.findings.map(({ outcome }) => outcome)).toContain('violated');
  expect(listOpenClaims(scenario, 'main', report)).toEqual(['no-errors']);
  expect(search(scenario).violations.map(({ claim }) => claim)).toEqual(['ticks', 'no-errors']);
});

test('the effort scales the work, and adds to the searches of the default', () => {
  const sumWork = (effort) => planSearches(effort).reduce((sum, { work }) => sum + work, 0);
  expect([0, 0.5, 3, 40].map((effort) => sumWork(effort) / sumWork(1))).toEqual([0, 0.5, 3, 40]);
  expect(planSearches(40).slice(0, 2)).toEqual(planSearches(1));
});

test('a report ignores the searches after a final one', () => {
  const result = (search, isFinal) => ({
    search,
    steps: 10,
    depth: search,
    violations: [],
    isFinal,
  });
  const results = [result(3, true), result(1, false), result(2, true)];
  const { extent } = reportSearches(getModel(load(TICKS), 'main'), results);
  expect(extent).toMatchObject({ searches: 2, steps: 20, depth: 2 });
});
