/** Proofs that rely on a long timer which is too short only in rare runs. */
import { expect, it } from 'vitest';
import { grantUntilTimer } from '../../testing/leases.ts';
import { getVerdict, loadBody } from '../../testing/user-protocol.ts';

const lease = (ttl, hold, count = 2) => `${grantUntilTimer(ttl, count)}
  clients.onTimer('stop', (me) => void (me.state.holds = false));
  const hold = (me, time) => { me.state.holds = true; me.setTimer('stop', time); };
  ${hold}
  sim.explore({ longTimers: ['long'] });
  sim.always('safe', () => clients.states.filter((one) => one.holds).length <= 1);`;

const RARE_CHOICE = `
  clients.on('yes', (me) => hold(me, me.random(1, 9) * me.random(1, 9) === 49 ? 100 : 50));`;

/** Only four round trips at the lowest latency earn the longer time. */
const FAST_HOPS = `
  const echo = sim.role('echo');
  echo.on('ping', (me) => me.reply('pong'));
  const ping = (me) => { me.send(echo, 'ping'); me.setTimer('slow', 2.1); };
  clients.on('yes', (me) => { hold(me, 50); ping(me); });
  clients.onTimer('slow', (me) => void (me.state.ticks = -1));
  clients.on('pong', (me) => {
    if (me.state.ticks < 0) return;
    if (++me.state.ticks < 4) ping(me);
    else hold(me, 100);
  });
  sim.explore({ maxTimeouts: 2 });`;

const restartAfter = (downtime) => `
  clients.on('yes', (me) => hold(me, 100));
  server.onStart((me) => void (me.state.isTaken && me.setTimer('long', 50)));
  sim.crash(server, { at: [0, 20_000], for: [${downtime}, 500] });`;

it.each([
  ['after a rare choice, by 1 µs', lease(108.999, RARE_CHOICE), lease(109.001, RARE_CHOICE)],
  ['at extreme latencies', lease(115, FAST_HOPS, 3), lease(118, FAST_HOPS)],
  ['after a crash', lease(200, restartAfter(58)), lease(200, restartAfter(60))],
])('finds a lease that ends too early %s, and proves its twin', (_, broken, correct) => {
  const result = loadBody(broken).replayCounterexample('safe');
  expect(result.notApplied).toEqual([]);
  expect(getVerdict(result, 'safe').outcome).toBe('violated');
  expect(loadBody(correct).find('safe').outcome).toBe('holds');
});

it('proves nothing if only the order within an instant prevents a violation', () => {
  expect(loadBody(lease(109, RARE_CHOICE)).find('safe')).toMatchObject({
    outcome: 'not judged',
    why: expect.stringContaining('same instant'),
  });
});
