/** The claims about a history also work for a protocol inside QuickJS. */
import { expect, test } from 'vitest';
import { TestProtocol, toSource, unwrap } from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadIsolatedScenario } from './load.ts';

test.each([
  ['sequentially-consistent', `sim.sequentiallyConsistent('register')`, `'read'`],
  ['causally-consistent', `sim.causallyConsistent('register')`, `'read'`],
  ['serializable', 'sim.serializable()', `'commit', { steps: [{ read: 'x', value: 1 }] }`],
])('%s rejects a read of a value that was never written', async (claim, declaration, call) => {
  const body = `${declaration}; sim.role('a').run((me) => { me.invoke(${call}); me.ok(1); });`;
  const scenario = unwrap(await loadIsolatedScenario(await loadAssets(), toSource(body)));
  const protocol = new TestProtocol(scenario);
  expect(protocol.countViolations('no-errors', 1)).toBe(0);
  expect(protocol.countViolations(claim, 1)).toBe(1);
});
