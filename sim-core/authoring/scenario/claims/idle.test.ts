/** Claims of a protocol in which no code runs. */
import { expect, it } from 'vitest';
import { isExercised } from '../../../checkers/claims/claim.ts';
import { run } from '../../../run/run.ts';
import { loadMachine } from '../../../testing/authoring/user-machine.ts';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

const IDLE = `const bank = sim.role('bank', { state: { n: 0 } }), client = sim.role('client');
  bank.on('deposit', (me) => void (me.state.n += 5));
  client.command('deposit', (me) => me.send(bank, 'deposit'));
  sim.always('at most ten', () => bank.state.n <= 10); sim.atEnd('even', () => bank.state.n < 9);`;

const serve = (start = '') =>
  `sim.role('s', { state: { n: 0 } }).repeat((me) => { ${start} me.receive('m'); });`;

const SERVERS = ['', serve(), serve(`console.log('listening');`)];

it.each(SERVERS)('is not exercised in a run, a search or a check: %s', (server) => {
  const idle = loadBody(IDLE + server);
  expect(idle.run().verdicts.map(isExercised)).toEqual([false, false, false]);
  for (const finding of idle.runJob('explore', { options: {} }).report.findings)
    expect(finding).toHaveProperty('vacuity');
  for (const row of idle.check())
    expect(row).toMatchObject({ ok: false, exercised: false, search: { exercised: false } });
});

it.each([
  `client.onStart((me) => me.send(bank, 'deposit'));`,
  `client.run(() => {});`,
  serve('me.state.n = 1;'),
  serve('me.sleep(1);'),
  `bank.onRestart((me) => void me.state.n++); sim.crash(bank, { at: 5, for: 5 });`,
])('is exercised by %s', (code) => {
  for (const row of loadBody(IDLE + code).check())
    expect([row.ok, row.exercised, row.search.exercised]).toEqual([true, undefined, undefined]);
});

it('fails no check without a claim of its own', () => {
  const [row] = loadBody(`sim.role('a').command('go', () => {});`).check();
  expect(row).toMatchObject({ ok: true, unchecked: 'not exercised' });
});

it('is exercised by a command', () => {
  const { scenario, spec } = loadBody(IDLE);
  const command = { do: 'command', at: 1, node: 'client', name: 'deposit', args: [] };
  const { verdicts } = run(scenario, { ...spec, interventions: [command] });
  expect(verdicts.map(isExercised)).toEqual([true, true, true]);
});

it.each([
  [`{ a: { initial: 'z', states: { z: { type: 'final' } }, onDone: 'b' }, b: {} }`, true],
  [`{ a: { initial: 'y', states: { y: {}, z: { type: 'final' } }, onDone: 'b' }, b: {} }`, false],
  [`{ a: { type: 'final' } }`, true],
  [`{ a: { type: 'history', target: 'b' }, b: { entry: x.log('b') } }`, true],
  [`{ a: { initial: 'x.y', states: { 'x.y': { entry: x.log('b') }, y: {} } } }`, true],
])('a machine with the states %s acts at its start: %s', (states, acts) => {
  const machine = loadMachine(
    `{ initial: 'a', states: ${states} }`,
    '',
    `sim.atEnd('c', () => true);`,
  );
  expect(machine.run().verdicts.every(isExercised)).toBe(acts);
});
