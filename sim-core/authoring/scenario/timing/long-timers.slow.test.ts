import { expect, it } from 'vitest';
import { runJob } from '../../../jobs/execute.ts';
import { expireByTimers } from '../../../testing/leases.ts';
import { getVerdict, loadBody, replayLink, toLink } from '../../../testing/user-protocol.ts';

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
