/** No claim is violated only because a random outcome is rare. */
import { expect, it } from 'vitest';
import { getVerdict, loadBody } from '../../testing/authoring/user-protocol.ts';

const judge = (body) => getVerdict(loadBody(body).run(), 'good').outcome;

const toMonitor = (code) => `const m = sim.role('m', { state: { recent: [], isGood: false } });
  const s = sim.role('s');
  s.on('ping', (me) => me.reply('pong'));
  const ping = (me) => me.call(s, 'ping', {}, { reply: 'pong', timeout: 50 }) !== undefined;
  m.repeat((me) => { me.sleep(10); ${code} });
  sim.atEnd('good', () => m.state.isGood);`;

it.each([
  [true, 'unknown'],
  [false, 'violated'],
])('judges a streak of replies in a slow and lossy network (helps: %s)', (isGood, outcome) => {
  const code = `for (let i = 0; i < 20; i++) if (!ping(me)) return; me.state.isGood = ${isGood};`;
  const network = 'sim.network({ latency: [1, 50], lossRate: 0.3 });';
  expect(judge(toMonitor(code) + network)).toBe(outcome);
});

it('doubts a claim that needs a rare pattern of coin flips', () => {
  const code = `me.state.recent = [...me.state.recent, me.random(0, 1) === 1].slice(-20);
    me.state.isGood ||= me.state.recent.length === 20 && me.state.recent.every(Boolean);`;
  expect(judge(toMonitor(code))).toBe('unknown');
});

it.each([
  [20, 'unknown'],
  [3, 'violated'],
])('judges a false claim beside a loop of %d coin flips', (length, outcome) => {
  const code = `for (let i = 0; i < ${length}; i++) if (me.random(0, 1)) return; me.note('won');`;
  expect(judge(toMonitor(code))).toBe(outcome);
});

const toRace = (code) => `const m = sim.role('m', { state: { isGood: false } });
  sim.role('s').repeat((me) => { me.sleep([1, 100]); me.send(m, 'beat'); });
  const isPrompt = (me) => me.receive('beat', { timeout: 50 }) || !me.receive('beat');
  m.repeat((me) => { ${code} });
  sim.atEnd('good', () => m.state.isGood);`;

it.each([
  [true, 'unknown'],
  [false, 'violated'],
])('judges a streak of races between timers (helps: %s)', (isGood, outcome) => {
  const code = `for (let i = 0; i < 30; i++) if (!isPrompt(me)) return;
    me.state.isGood = ${isGood};`;
  expect(judge(toRace(code))).toBe(outcome);
});

it.each([
  ['latency: [1, 26]', 'unknown'],
  ['lossRate: 0.1', 'violated'],
])('judges a claim that needs a streak of timeouts, with %s', (network, outcome) => {
  const body = toMonitor(
    'for (let i = 0; i < 100; i++) if (ping(me)) return; me.state.isGood = true;',
  );
  expect(judge(`${body} sim.network({ ${network} });`)).toBe(outcome);
});

it('finds no counterexample where a streak of timeouts recovers', () => {
  const code = 'for (let i = 0; i < 30; i++) if (ping(me)) return; me.state.isGood = true;';
  const rows = loadBody(`${toMonitor(code)} sim.network({ latency: [1, 26] });`).check(1, 300);
  expect(rows.find(({ claim }) => claim === 'good')).toMatchObject({ ok: true });
});

const toRare = (range) => `const m = sim.role('m', { state: { isGood: false } });
  m.repeat((me) => { me.setTimer('rare', ${range}); me.sleep(2); });
  m.onTimer('rare', (me) => void (me.state.isGood = true));
  sim.atEnd('good', () => m.state.isGood);`;

it.each([
  ['[1, 2_000_000]', { ok: true, unknown: 1 }],
  ['[3, 2_000_000]', { ok: false, violated: 1 }],
])('checks a claim that needs a timer of %s to win against one of 2 ms', (range, expected) => {
  const rows = loadBody(toRare(range)).check(1);
  expect(rows.find(({ claim }) => claim === 'good')).toMatchObject(expected);
});

it('gives no seed the result of another, once one has recovered without a sign', () => {
  const protocol = loadBody(`const m = sim.role('m', { state: { isGood: false } });
    const s = sim.role('s', { state: { isOpen: false } });
    s.repeat((me) => { me.sleep(50); me.state.isOpen = true; me.sleep(0.01);
      me.state.isOpen = false; me.sleep(49.99); });
    m.repeat((me) => { me.sleep([0, 100]); me.send(s, 'try'); });
    s.on('try', (me) => { if (me.state.isOpen) me.reply('in'); });
    m.on('in', (me) => void (me.state.isGood = true));
    sim.atEnd('good', () => m.state.isGood);`);
  const outcomes = protocol.runSeeds(8).map((result) => getVerdict(result, 'good').outcome);
  expect(outcomes).not.toContain('violated');
});

it('tries the shortest timers beside a loop whose shortest sleep is 0', () => {
  const code = 'for (let i = 0; i < 30; i++) if (!isPrompt(me)) return; me.state.isGood = true;';
  const idler = `sim.role('idler').repeat((me) => me.sleep([0, 100]));`;
  expect(judge(toRace(code) + idler)).toBe('unknown');
});

it.each([
  ['me.state.term % 2', 'violated'],
  ['me.state.term', 'unknown'],
])('judges a false claim about a field that keeps changing to %s', (value, outcome) => {
  const body = `const s = sim.role('s', { count: 3, state: { term: 0, role: 0 } });
    s.repeat((me) => { me.sleep([150, 300]); me.state.term++; me.state.role = ${value}; });
    sim.atEnd('good', () => s.nodes.some(({ state }) => state.role < 0));`;
  expect(judge(body)).toBe(outcome);
});
