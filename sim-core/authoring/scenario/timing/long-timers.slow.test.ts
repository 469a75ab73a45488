import { expect, it } from 'vitest';
import { runJob } from '../../../jobs/execute.ts';
import { expireByTimers, grantUntilTimer } from '../../../testing/authoring/leases.ts';
import {
  getVerdict,
  loadBody,
  replayLink,
  toLink,
} from '../../../testing/authoring/user-protocol.ts';

const withLongTimer = (body, timer) => `${body}\n sim.explore({ longTimers: ['${timer}'] });`;

function check(body) {
  const { scenario, spec } = loadBody(body);
  return runJob({ job: 'check', spec, seeds: 1, states: 3000, effort: 0.1 }, [scenario]);
}

const call = (timeout, more = '') => `
  const [a, b] = [sim.role('a'), sim.role('b')];
  a.run((me) => void me.call(b, 'ping', {}, { reply: 'pong', timeout: ${timeout} }));
  b.on('ping', (me) => me.reply('pong'));
  ${more};`;

it('refuses a long timer that is shorter than the timer that it must follow', () => {
  expect(check(withLongTimer(expireByTimers(90), 'expire'))).toMatchObject({
    line: 19,
    error:
      'longTimers in line 19 says that “expire” fires only when nothing else can happen, but the ' +
      '“expire” timer of server (90 ms, line 6) can come before the “stop” timer of C1 (100 ms, ' +
      'line 13). Make “expire” longer than 99 ms, or remove it from longTimers.',
  });
});

it.each([
  [false, expireByTimers('[95, 900]'), 'expire'],
  [true, expireByTimers(500), 'expire'],
  [false, call(19), 'wait timeout'],
  [true, call(21), 'wait timeout'],
  [
    false,
    call(50, 'sim.network({ tailLatency: { probability: 0.01, latency: 60 } })'),
    'wait timeout',
  ],
  [true, call(50, 'sim.network({ lossRate: 0.5 })'), 'wait timeout'],
])('accepts case %#: %s', (isAccepted, body, timer) => {
  expect(check(withLongTimer(body, timer)).ok).toBe(isAccepted);
});

it.each([
  ['server', 0.25, 125],
  ['client', -0.5, 200],
])('advises a length that allows for a drift of the %s', (node, rate, needed) => {
  const body = (length) => `
    const [server, client] = [sim.role('server'), sim.role('client')];
    sim.network({ latency: 10 });
    sim.drift(${node}, ${rate});
    server.onStart((me) => { me.send(client, 'grant'); me.setTimer('expire', ${length}); });
    server.onTimer('expire', () => {});
    client.on('grant', (me) => me.setTimer('stop', ${node === 'server' ? 90 : 95}));
    client.onTimer('stop', () => {});
    sim.explore({ longTimers: ['expire'] });`;
  expect(check(body(110)).error).toContain(`longer than ${needed} ms`);
  expect(check(body(needed + 1)).ok).toBe(true);
});

it('proves the lease whose long timer is long enough', () => {
  const { rows } = check(withLongTimer(expireByTimers(500), 'expire')).value;
  expect(rows.at(-1)).toMatchObject({ ok: true, search: { outcome: 'holds', isComplete: true } });
});

it('finds the bug that a long timer hides if it meets another timer by chance', () => {
  const body = `
    const a = sim.role('a', { state: { isDone: false } });
    const b = sim.role('b', { state: { isDone: false } });
    a.onStart((me) => me.setTimer('long', 99));
    a.onTimer('long', (me) => void (me.state.isDone = true));
    b.run((me) => { me.sleep([0, 100]); me.state.isDone = true; });
    sim.always('b is first', () => b.state.isDone || !a.state.isDone);`;
  const { rows } = check(withLongTimer(body, 'long')).value;
  expect(rows.at(-1)).toMatchObject({ ok: false, violated: 0 });
});

it('replays a run of a protocol that it refuses', () => {
  const { spec } = loadBody(withLongTimer(expireByTimers(90), 'expire'));
  expect(getVerdict(replayLink(toLink(spec)), 'no-errors').outcome).toBe('holds');
});

const deduplicate = (ttl, faults) => `
  const client = sim.role('client');
  const server = sim.role('server', { state: { isSeen: false, charges: 0 } });
  server.on('pay', (me) => {
    if (!me.state.isSeen) me.setTimer('long', ${ttl});
    if (!me.state.isSeen) me.state.charges++;
    me.state.isSeen = true;
    me.reply('ok');
  });
  server.onTimer('long', (me) => void (me.state.isSeen = false));
  client.run((me) => {
    for (let i = 0; i < 4; i++)
      if (me.call(server, 'pay', {}, { reply: 'ok', timeout: 50 })) return;
  });
  ${faults};
  sim.always('safe', () => server.state.charges <= 1);`;

const LOSS_RATE = 'sim.network({ lossRate: 0.01 })';
const TWO_LOSSES = 'sim.explore({ maxLosses: 2, maxTimeouts: 3 })';

const lease = (ttl, hold) => `${grantUntilTimer(ttl)}
  ${hold}
  sim.always('safe', () => clients.states.filter((one) => one.holds).length <= 1);`;

const FOUR_TICKS = `
  clients.on('yes', (me) => { me.state.holds = true; me.setTimer('tick', 25); });
  clients.onTimer('tick', (me) => {
    if (++me.state.ticks < 4) me.setTimer('tick', 25);
    else me.state.holds = false;
  });
  sim.explore({ maxTimeouts: { tick: 4 } });`;

const LONG_STOP = `
  clients.on('yes', (me) => { me.state.holds = true; me.setTimer('stop', 100); });
  clients.onTimer('stop', (me) => void (me.state.holds = false));
  sim.explore({ longTimers: ['long', 'stop'] });`;

const detectFailure = (timeout) => `
  const a = sim.role('a');
  const b = sim.role('b', { state: { suspects: false } });
  const beat = (me) => { me.send(b, 'beat'); me.setTimer('beat', 50); };
  a.onStart(beat);
  a.onTimer('beat', beat);
  b.on('beat', (me) => me.setTimer('long', ${timeout}));
  b.onTimer('long', (me) => void (me.state.suspects = true));
  sim.explore({ maxLosses: 2 });
  sim.always('safe', () => !b.state.suspects);`;

/** Returns the error, or the finding of a model check without seeds or a guided search. */
function explore(body) {
  const protocol = loadBody(body);
  const result = protocol.scenario.checkLongTimers('main');
  return result.ok ? protocol.search().findings.at(-1).outcome : 'error';
}

it.each([
  ['error', deduplicate(120, LOSS_RATE)],
  ['holds', deduplicate(200, `${LOSS_RATE}; sim.explore({ maxLosses: 3, maxTimeouts: 4 })`)],
  ['error', deduplicate(70, TWO_LOSSES)],
  ['holds', deduplicate(140, TWO_LOSSES)],
  ['error', lease(90, FOUR_TICKS)],
  ['holds', lease(200, FOUR_TICKS)],
])('compares a long timer with retries and ticks that end, case %#: %s', (outcome, body) => {
  expect(explore(withLongTimer(body, 'long'))).toBe(outcome);
});

it('proves nothing that a run with two long timers violates', () => {
  expect(explore(lease(90, LONG_STOP))).toBe('violated');
});

it('accepts a long timer that ends an endless retry', () => {
  const body = `
    const a = sim.role('a');
    a.onStart((me) => { me.setTimer('long', 500); me.setTimer('retry', 30); });
    a.onTimer('retry', (me) => me.setTimer('retry', 30));
    a.onTimer('long', (me) => me.cancelTimer('retry'));`;
  const { scenario } = loadBody(withLongTimer(body, 'long'));
  expect(scenario.checkLongTimers('main')).toEqual({ ok: true, value: false });
});

it('lists the runs in which losses let a long timer overtake an endless heartbeat', () => {
  const overtakes = (timeout) =>
    loadBody(withLongTimer(detectFailure(timeout), 'long')).scenario.checkLongTimers('main');
  expect(overtakes(120)).toEqual({ ok: true, value: false });
  expect(overtakes(200)).toEqual({ ok: true, value: true });
});
