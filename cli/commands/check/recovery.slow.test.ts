/** What `check` says about a system that never rests, and when it says it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { toSource } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { loadProtocolArguments } from '../../protocol/arguments.ts';
import { checkProtocols } from '../check.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-recovery-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function check(body, ...flags) {
  const file = join(folder, 'protocol.ts');
  writeFileSync(file, toSource(body));
  const notices = [];
  const ink = { good: String, bad: String, unsure: String, soft: String };
  const terminal = { ink, width: 1000, progress() {}, announce: (line) => notices.push(line) };
  const loaded = await loadProtocolArguments('check', [file, '--seeds', '2', ...flags]);
  const result = await checkProtocols(loaded.value, terminal, 1);
  return { ...result, notices: notices.map((line) => line.replace(`${file}: `, '')) };
}

const toReplica = (tick) => `
  const repairs = !sim.variant('no repair', { breaks: 'last' });
  const primary = sim.role('primary');
  const replica = sim.role('replica', { state: { value: 0, ticks: 0 } });
  primary.run((me) => {
    me.send(replica, 'set', { value: 1 });
    me.sleep(20);
    me.send(replica, 'set', { value: 2 });
  });
  replica.on('set', (me, { value }) => void (me.state.value = value));
  replica.repeat((me) => { me.sleep(100); if (repairs) me.state.value = 2; ${tick} });
  sim.atEnd('last', () => replica.state.value === 2);`;

test('a complete search says what it showed, and a finding is announced', async () => {
  const { out, exit, notices } = await check(toReplica(''), '--strict');
  expect(exit).toBe(0);
  expect(out).toContain('Every state can recover. From each one, some run without further faults');
  expect(out).toMatch(/main: last \(each of \d+ states can recover, within the budgets\)/);
  expect(out).toContain('Violated in 5 steps, as the variant declares. After step 3, the run goes');
  expect(out).toContain('These steps ignore the declared timing');
  expect(notices).toEqual(['Found: no-repair violates last, as it declares.']);
});

test('a variant that should break a claim is searched first', async () => {
  const { notices } = await check(`
    const a = sim.role('a', { state: { n: 0 } });
    sim.variant('planted', { breaks: 'zero' });
    a.onStart((me) => void me.state.n++);
    sim.always('zero', () => a.state.n === 0);`);
  expect(notices).toEqual([
    'Found: planted violates zero, as it declares.',
    'Found: main violates zero.',
  ]);
});

test('an incomplete search states no depth for a claim about the end', async () => {
  const flags = ['--variant', 'main', '--states', '100', '--effort', '0'];
  const { out } = await check(toReplica('me.state.ticks++'), ...flags);
  const lines = out.split('\n');
  const search = lines[lines.findIndex((line) => / last +seeds/.test(line)) + 1];
  expect(search).toMatch(/Stopped early\. No lasting damage was found\. Only a complete/);
  expect(out).toMatch(/main: last \(2 seeds; an incomplete search of \d+ states\)/);
});

test('a claim that no search can judge gets no guided search', async () => {
  const body = `${toReplica('me.state.ticks++')}
    sim.atEnd('soon', () => sim.now > 0);`;
  const flags = ['--variant', 'main', '--states', '100', '--effort', '0.001', '--json'];
  const rows = JSON.parse((await check(body, ...flags)).out);
  expect(rows.filter(({ search }) => search.guided).map(({ claim }) => claim)).toEqual([
    'no-errors',
    'last',
  ]);
});

test('a search that reaches its limit does not say that it ran out of claims', async () => {
  const body = `
    const a = sim.role('a', { state: { n: 0, at: 0 } });
    a.repeat((me) => { me.sleep(10); me.state.n++; me.state.at = me.now(); });
    sim.always('small', () => a.state.n >= 0);`;
  const { out } = await check(body, '--states', '50', '--effort', '0');
  expect(out).toMatch(/states +\d+; the search stopped early, at depth \d+\.\n/);
});

test('messages that pile up are named as the cause of an endless search', async () => {
  const body = `
    const [a, b] = [sim.role('a'), sim.role('b')];
    a.repeat((me) => { me.sleep(10); me.send(b, 'beat'); });
    b.on('beat', () => {});`;
  const { out } = await check(body, '--states', '50', '--effort', '0');
  expect(out).toMatch(/Growing most: the messages in flight \(up to \d+ at once\)\..*constraint/);
});
