/** A protocol behaves the same inside QuickJS and outside. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../sim-core/authoring/source/load-trusted.ts';
import { finish } from '../sim-core/base/computation.ts';
import { searchProtocol } from '../sim-core/explore/exhaustive/search-protocol.ts';
import { toSeedSpec } from '../sim-core/run/steps/example.ts';
import { run } from '../sim-core/run/run.ts';
import { byDepth, chooseShare } from '../sim-core/testing/depth.ts';
import { ORDINARY_DATA } from '../sim-core/testing/authoring/ordinary-data.ts';
import {
  createDraws,
  createRandomMachine,
  EVENTS,
} from '../sim-core/testing/authoring/random-machines.ts';
import { send, writeMachine } from '../sim-core/testing/authoring/user-machine.ts';
import { toSource } from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadIsolatedScenario } from './load.ts';

const FILES = readdirSync('examples').filter((name) => /^[\w-]+\.ts$/.test(name));

test.each(FILES)('%s has the same runs, lines and states in every variant', async (file) => {
  const source = readFileSync(`examples/${file}`, 'utf8');
  const inside = (await loadIsolatedScenario(await loadAssets(), source)).value;
  const outside = loadTrustedScenario(source).value;
  expect(inside.lesson).toEqual(outside.lesson);
  const isSearched = chooseShare('QuickJS', FILES).includes(file);
  for (const { id } of outside.lesson.variants) {
    const observe = (scenario) => ({
      runs: (isSearched ? [1, 2, 3] : [1]).map((seed) => {
        const { fingerprint, verdicts } = run(scenario, toSeedSpec(scenario, id, seed));
        return { fingerprint, verdicts };
      }),
      lines: scenario.findSourceLines(toSeedSpec(scenario, id, 1)),
      search: finish(searchProtocol(scenario, id, { states: isSearched ? byDepth(50, 500) : 1 })),
    });
    const actual = observe(inside);
    const expected = observe(outside);
    expect(actual.runs).toEqual(expected.runs);
    expect(actual.lines).toEqual(expected.lines);
    expect(actual.search.states).toBe(expected.search.states);
    expect(actual.search.findings).toEqual(expected.search.findings);
  }
});

test.each(Object.entries(ORDINARY_DATA))('%s has the same run', async (_, source) => {
  const observe = (scenario) => {
    const { fingerprint, verdicts } = run(scenario, toSeedSpec(scenario, 'main', 1));
    return { fingerprint, verdicts };
  };
  const inside = observe((await loadIsolatedScenario(await loadAssets(), source)).value);
  expect(inside).toEqual(observe(loadTrustedScenario(source).value));
});

test.each(chooseShare('QuickJS machines', [1, 2, 3, 4, 5, 6]))(
  'random machine %i has the same run',
  async (seed) => {
    const below = createDraws(seed);
    const { source: machine, actors } = createRandomMachine(below, 15_000);
    const bindings = actors.map(({ name }) => `${name}: { results: [{ n: 7 }] }`);
    const options = `input: { n: 1 }, durable: true, actors: { ${bindings} }`;
    const rest = `${send(...EVENTS)} sim.crash(m, { at: 60, for: 1 }); sim.duration(100);
    sim.atEnd('its hash is 0', () => m.state.context.hash === 0);`;
    const source = writeMachine(`((actors) => ${machine})({})`, options, rest);
    const observe = (scenario) => {
      const { fingerprint, verdicts } = run(scenario, toSeedSpec(scenario, 'main', 1));
      return { fingerprint, verdicts };
    };
    const inside = observe((await loadIsolatedScenario(await loadAssets(), source)).value);
    expect(inside).toEqual(observe(loadTrustedScenario(source).value));
  },
);

test.each([
  [
    'shared choices and traitors',
    `
    const a = sim.role('a', { count: 2, state: { heard: 0 } });
    a.onStart((me) => me.broadcast('say', { n: me.choose([1, 2], { shared: 'n' }) }));
    a.on('say', (me, { n }) => { me.state.heard = n; });
    sim.byzantine(a, { lies: { say: ({ n }) => [{ n: -n }, null] } });
    sim.always('true', () => a.nodes.every((one) => one.isTraitor || one.state.heard >= 0));`,
  ],
  [
    'served requests',
    `
    const a = sim.role('a', { count: 2, state: { n: 0 } });
    a.onStart((me) => me.send(a, 'add'));
    a.serve('add', (me) => {
      const { n } = me.state;
      if (me.call(me.peers, 'ask', {}, { reply: 'yes', timeout: 12 })) me.state.n = n + 1;
    });
    a.on('ask', (me) => me.reply('yes'));
    sim.always('none', () => a.states.every(({ n }) => n === 0));`,
  ],
  [
    'invocations and child machines',
    `
    const keep = x.assign({ got: ({ event, self }) => [event.error, self.id] });
    const child = x.createMachine({ initial: 'a', entry: [
      x.sendParent({ type: 'hi' }, { delay: 2 })],
      states: { c: { entry: x.assign(() => { throw new Error('no'); }) },
        a: { invoke: { src: 'pick', onDone: 'b', onError: 'c' } },
        b: { invoke: { src: 'ask', onDone: { target: 'c', actions: keep } } } } });
    const m = sim.machine('m', x.createMachine({ on: { hi: { actions: x.cancel('none') } },
      invoke: { src: child, onError: { actions: keep } } }), { durable: true, show: ['got'],
      events: { hi: { n: 1 } }, actors: { ask: 's', pick: { results: [1], errors: [2] } } });
    sim.role('s').on('ask', (me) => { me.reply('done'); me.send(m, 'unknown'); });
    sim.crash(m, { at: [0, 20], for: 1 });
    sim.always('none', () => !m.state.context.got);`,
  ],
])('%s have the same runs and states', async (_, body) => {
  const source = `import * as x from 'xstate'; ${toSource(body)}`;
  const observe = (scenario) => {
    const { states, findings } = finish(
      searchProtocol(scenario, 'main', { states: byDepth(50, 500) }),
    );
    const runs = [1, 2, 3, 4, 5, 6].map((seed) =>
      run(scenario, toSeedSpec(scenario, 'main', seed)),
    );
    return {
      states,
      findings,
      runs: runs.map(({ fingerprint, verdicts }) => ({ fingerprint, verdicts })),
    };
  };
  const inside = observe((await loadIsolatedScenario(await loadAssets(), source)).value);
  expect(inside).toEqual(observe(loadTrustedScenario(source).value));
  expect(inside.findings.map(({ outcome }) => outcome)).toEqual(['holds', 'violated']);
});
