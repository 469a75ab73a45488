/** No verdict rests on what lies just beyond the end of a run. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  getVerdict,
  loadBody,
  loadSource,
  toSource,
} from '../../testing/authoring/user-protocol.ts';

const judge = (body) => getVerdict(loadBody(body).run(), 'good').outcome;

it.each([
  [1000.02, 'unknown'],
  [1000, 'violated'],
])('judges a beacon of %d ms beside a timer with two lengths', (period, outcome) => {
  const body = `const a = sim.role('a');
    const b = sim.role('b', { state: { isOn: false, isFound: false } });
    a.onStart((me) => me.setTimer('beacon', 500));
    a.onTimer('beacon', (me) => { me.send(b, 'beacon'); me.setTimer('beacon', ${period}); });
    b.repeat((me) => { me.state.isOn = true; me.sleep(20); me.state.isOn = false; me.sleep(980); });
    b.on('beacon', (me) => void (me.state.isFound ||= me.state.isOn));
    sim.atEnd('good', () => b.state.isFound);`;
  expect(judge(body)).toBe(outcome);
});

it.each([
  [1000, 'holds'],
  [19_000, 'unknown'],
  [21_000, 'unknown'],
])('judges a script near its limit of waits, with a crash at %d ms', (at, outcome) => {
  const body = `const s = sim.role('s');
    s.on('ping', (me) => me.reply('pong'));
    sim.role('c').run((me) => {
      while (true) { me.sleep(45); me.call(s, 'ping', {}, { reply: 'pong', timeout: 50 }); } });
    sim.crash(s, { at: ${at}, for: 200 });
    sim.always('good', () => s.names.length === 1);`;
  expect(judge(body)).toBe(outcome);
});

it.each([
  ['always', true, 'holds'],
  ['always', false, 'unknown'],
  ['atEnd', true, 'holds'],
  ['atEnd', false, 'unknown'],
])('judges %s of a lease in a busy system (renewed: %s)', (kind, isRenewed, outcome) => {
  const body = `const n = sim.role('n', { count: 5 });
    const s = sim.role('s', { state: { hasExpired: false } });
    const keep = (me) => { me.send(s, 'keep'); me.setTimer('keep', 5000); };
    n.onStart((me) => { me.setTimer('gossip', 100); if (me.index === 0) keep(me); });
    n.onRestart((me) => { me.setTimer('gossip', 100); if (${isRenewed}) keep(me); });
    n.onTimer('gossip', (me) => { me.broadcast('beat'); me.setTimer('gossip', 100); });
    n.on('beat', () => {});
    n.onTimer('keep', keep);
    s.on('keep', (me) => me.setTimer('expire', 30_000));
    s.onTimer('expire', (me) => void (me.state.hasExpired = true));
    sim.crash('N1', { at: 11_500, for: 200 });
    sim.${kind}('good', () => !s.state.hasExpired);`;
  expect(judge(body)).toBe(outcome);
});

const toSessions = (durable, limit) => `
  const c = sim.role('c', { count: 3, state: { id: '' }, durable: ${JSON.stringify(durable)} });
  const s = sim.role('s', { state: { idle: { C1: 0, C2: 0, C3: 0 }, hasExpired: false } });
  c.onStart((me) => { me.state.id = me.name; me.setTimer('ping', 100); });
  c.onRestart((me) => me.setTimer('ping', 100));
  c.onTimer('ping', (me) => { me.send(s, 'ping', { id: me.state.id }); me.setTimer('ping', 100); });
  s.on('ping', (me, { id }) => { if (id) me.state.idle[id] = 0; });
  s.onStart((me) => me.setTimer('sweep', 1000));
  s.onTimer('sweep', (me) => { me.setTimer('sweep', 1000);
    for (const id of c.names) if (++me.state.idle[id] > ${limit}) me.state.hasExpired = true; });
  sim.crash('C1', { at: 500, for: 100 });`;

it.each([
  [['id'], 86_400, 'holds'],
  [[], 86_400, 'unknown'],
  [[], 200, 'violated'],
])('judges a session with durable %j that expires after %d s', (durable, limit, outcome) => {
  const claim = `sim.atEnd('good', () => !s.state.hasExpired);`;
  expect(judge(toSessions(durable, limit) + claim)).toBe(outcome);
});

it.each([
  `sim.always('good', () => !s.state.hasExpired);`,
  `sim.possible('good', () => s.state.hasExpired);`,
])('doubts %s only in the seeds whose fault starts a countdown', (claim) => {
  const body = toSessions([], 86_400).replace("'C1', {", "['C1', s], { count: 1,");
  const protocol = loadBody(`${body} ${claim}`);
  const outcomes = protocol.runSeeds(8).map((result) => getVerdict(result, 'good').outcome);
  expect(new Set(outcomes)).toEqual(new Set(['holds', 'unknown']));
});

it.each([
  [true, 'holds'],
  [false, 'unknown'],
])('judges a deadline of a day on the clock (renewed: %s)', (isRenewed, outcome) => {
  const body = `const c = sim.role('c');
    const s = sim.role('s', { state: { seen: 0, isOn: true } });
    const ping = (me) => { me.send(s, 'ping'); me.setTimer('ping', 100); };
    c.onStart(ping); c.onTimer('ping', ping); c.onRestart((me) => { if (${isRenewed}) ping(me); });
    s.on('ping', (me) => void (me.state.seen = me.now()));
    s.repeat((me) => { me.sleep(100); me.state.isOn = me.now() - me.state.seen < 86_400_000; });
    sim.crash(c, { at: 500, for: 100 });
    sim.atEnd('good', () => s.state.isOn);`;
  expect(judge(body)).toBe(outcome);
});

it('doubts a deadline that is no longer renewed, although other copies have passed it', () => {
  const protocol = loadBody(`const [idle, c] = [sim.role('c'), sim.role('pinger')];
    const s = sim.role('s', { state: { seen: null, isOn: true } });
    const ping = (me) => { me.send(s, 'ping'); me.setTimer('ping', 100); };
    c.onStart(ping); c.onTimer('ping', ping); c.onRestart(() => {});
    s.on('ping', (me) => void (me.state.seen = me.now()));
    s.repeat((me) => { me.sleep(100); me.state.isOn = me.now() - (me.state.seen ?? 0) < 780_000; });
    sim.crash([idle, c], { count: 1, at: 500, for: 100 });
    sim.atEnd('good', () => s.state.isOn);`);
  const outcomes = protocol.runSeeds(4).map((result) => getVerdict(result, 'good').outcome);
  expect(new Set(outcomes)).toEqual(new Set(['holds', 'unknown']));
});

it('passes a deadline in a handler beside a machine', () => {
  const body = `const actions = sendTo('s', { type: 'poll' });
    const poll = { target: 'up', reenter: true, actions };
    sim.machine('c', createMachine({ initial: 'up', on: {},
      states: { up: { after: { 100: poll } } } }));
    const s = sim.role('s', { state: { isLate: false } });
    s.on('poll', (me) => void (me.state.isLate = me.now() > 80_000));
    sim.always('good', () => !s.state.isLate);`;
  const protocol = loadSource(`import { createMachine, sendTo } from 'xstate';${toSource(body)}`);
  expect(getVerdict(protocol.run(), 'good').outcome).toBe('violated');
});

it.each([
  ['> 300', { ok: true, violated: 3 }],
  ['> 864_000', { ok: true, unchecked: 'skipped' }],
  ['< 0', { ok: false, violated: 0 }],
])('checks the possibility that the beats are %s', (test, expected) => {
  const protocol = loadBody(`const s = sim.role('s', { state: { beats: 0, isDue: false } });
    s.repeat((me) => { me.sleep(100); me.state.isDue = ++me.state.beats ${test}; });
    sim.possible('good', () => s.state.isDue);`);
  const rows = protocol.check(3, 0);
  expect(rows.find(({ claim }) => claim === 'good')).toMatchObject(expected);
});

it.each([
  [true, { ok: true, unchecked: 'skipped' }],
  [false, { ok: false }],
])('checks a possibility beside a daily timer (its cause: %s)', (isCause, expected) => {
  const protocol = loadBody(`const s = sim.role('s', { state: { isDue: false } });
    s.repeat((me) => me.sleep(100));
    s.onStart((me) => me.setTimer('daily', 86_400_000));
    s.onTimer('daily', (me) => void (me.state.isDue = ${isCause}));
    sim.possible('good', () => s.state.isDue);`);
  expect(protocol.check(3, 0).find(({ claim }) => claim === 'good')).toMatchObject(expected);
});

it('takes two terms that rise at slightly different speeds for no countdown', () => {
  const protocol = loadSource(readFileSync('examples/real-bugs/raft-membership.ts', 'utf8'));
  expect(getVerdict(protocol.run(8), 'leader-completeness').outcome).toBe('holds');
});

it.each([
  [['id'], undefined],
  [[], 'incomplete'],
])('lets no search within timer budgets settle a countdown (durable: %j)', (durable, unchecked) => {
  const body = toSessions(durable, 86_400).replace('count: 3', `names: ['C1']`);
  const rows = loadBody(`${body} sim.always('good', () => !s.state.hasExpired);`).check(2);
  const row = rows.find(({ claim }) => claim === 'good');
  expect([row.search.isComplete, row.unchecked]).toEqual([true, unchecked]);
});
