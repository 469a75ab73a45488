/** Stuck operations, deadlocks and small random ranges give the same rows inside QuickJS. */
import { expect, test } from 'vitest';
import {
  loadSource,
  TestProtocol,
  toSource,
  unwrap,
} from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadIsolatedScenario } from './load.ts';

async function checkInBothEngines(body) {
  const source = toSource(body);
  const scenario = unwrap(await loadIsolatedScenario(await loadAssets(), source));
  const rows = new TestProtocol(scenario).check(3);
  expect(rows).toEqual(loadSource(source).check(3));
  return rows;
}

const SERVER = `
  const c = sim.role('c'), s = sim.role('s', { mayWaitForever: true });
  s.run((me) => { while (true) { me.receive('m'); if (me.random(1, 8) < 8) me.reply('r'); } });`;

test('an operation whose reply depends on a random range may never return', async () => {
  const rows = await checkInBothEngines(`${SERVER}
    sim.linearizable('register');
    c.run((me) => {
      me.invoke('write', { value: 1 }); me.call(s, 'm', {}, { reply: 'r' }); me.ok(); });`);
  expect(rows.at(-1)).toMatchObject({ ok: false, example: { code: 'stuck', seed: null } });
});

test('without an operation, the wait for that reply is a deadlock', async () => {
  const rows = await checkInBothEngines(`${SERVER}
    c.run((me) => void me.call(s, 'm', {}, { reply: 'r' }));`);
  expect(rows[0].example.sentence).toContain('c is waiting in line 3 for r.');
});
