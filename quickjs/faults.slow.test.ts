/** Limits, constraints, jumps and recurring faults give the same results inside QuickJS. */
import { expect, test } from 'vitest';
import {
  loadBody,
  TestProtocol,
  toSource,
  unwrap,
} from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadIsolatedScenario } from './load.ts';

const BODY = `
  const a = sim.role('a', { count: 2, state: { n: 0 } });
  a.onStart((me) => me.setTimer('tick', 100));
  a.onTimer('tick', (me) => { me.state.n++; me.setTimer('tick', 100); });
  sim.crash(a, { at: [0, 50], for: 80, every: [100, 200], times: 2 });
  sim.clockJump(a, { count: 1, at: 20, by: [-90, 90], timers: true, every: 100, times: 3 });
  sim.maxDown(1);
  sim.explore({ maxTimeouts: Infinity });
  sim.constraint('small', () => a.states.every(({ n }) => n <= 1));
  sim.always('one is up', () => a.nodes.some(({ isUp }) => isUp));`;

test('a run and a search equal those in Node', async () => {
  const scenario = unwrap(await loadIsolatedScenario(await loadAssets(), toSource(BODY)));
  const isolated = new TestProtocol(scenario);
  const trusted = loadBody(BODY);
  expect(isolated.run().fingerprint).toBe(trusted.run().fingerprint);
  expect(isolated.search().states).toBe(trusted.search().states);
  expect(isolated.find('one-is-up')).toMatchObject({
    outcome: 'holds',
    limit: expect.stringContaining('within the constraint “small”'),
  });
});
