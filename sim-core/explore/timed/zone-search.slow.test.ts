/** Proofs that rely on a long timer which is too short only in rare runs. */
import { expect, it } from 'vitest';
import { grantUntilTimer } from '../../testing/authoring/leases.ts';
import { getVerdict, loadBody } from '../../testing/authoring/user-protocol.ts';
import { TOO_MANY_ZONES } from './zone-findings.ts';
import { searchZones } from './zone-search.ts';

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

/** Before the lease, three peers exchange so many messages that zones need thousands of states. */
const BUSY_PEERS = `
  const peers = sim.role('peer', { count: 3, state: { heard: [] } });
  peers.onStart((me) => me.broadcast('hello'));
  peers.on('hello', (me, _, { from }) => void me.state.heard.push(from));`;

it('finds a narrow window in a larger protocol', () => {
  expect(loadBody(lease(108.999, RARE_CHOICE + BUSY_PEERS)).find('safe').outcome).toBe('violated');
});

it('leaves a claim open if it stops at its limit', () => {
  const { derived, budgets } = loadBody(lease(109.001, RARE_CHOICE)).model;
  const search = (work) => searchZones(derived, { claims: ['safe'], budgets, seed: 0, work });
  expect(search(100).get('safe')).toBe(TOO_MANY_ZONES);
  expect(search(100_000).size).toBe(0);
});

/** A server that has given up never answers. The client is late only after a rare choice. */
const giveUpAfter = (patience, more = '') => `
  const server = sim.role('server', { state: { hasGivenUp: false } });
  const client = sim.role('client', { state: { isDone: false } });
  server.onStart((me) => me.setTimer('long', ${patience}));
  server.onTimer('long', (me) => void (me.state.hasGivenUp = true));
  server.on('result', (me) => void (me.state.hasGivenUp || me.reply('thanks')));
  client.run((me) => {
    me.sleep(me.random(1, 9) * me.random(1, 9) === 49 ? 100 : 50);
    me.call(server, 'result', {}, { reply: 'thanks' });
    me.state.isDone = true;
  });
  ${more}
  sim.explore({ longTimers: ['long'] });
  sim.atEnd('done', () => client.state.isDone);`;

const HEARTBEAT = `
  const clock = sim.role('clock');
  clock.onStart((me) => me.setTimer('tick', 30));
  clock.onTimer('tick', (me) => me.setTimer('tick', 30));
  sim.explore({ maxTimeouts: { tick: 2 } });`;

it.each([
  ['at rest', ''],
  ['beside a heartbeat', HEARTBEAT],
])('proves no claim about the end if an early timer leaves a client stuck %s', (_, more) => {
  const listProved = (patience) =>
    loadBody(giveUpAfter(patience, more))
      .search()
      .findings.flatMap(({ claim, outcome }) => (outcome === 'holds' ? claim : []));
  expect(listProved(109)).toEqual([]);
  expect(listProved(111)).toEqual(['no-errors', 'done']);
});

/** The coordinator may restart and ask again, so a commit can follow a vote by up to 74 ms. */
const abortAfter = (timeout) => `
  const boss = sim.role('boss', { state: { votes: [], isDone: false }, durable: ['isDone'] });
  const shards = sim.role('shard', { count: 2, state: { end: '' } });
  boss.onStart((me) => me.send(shards, me.state.isDone ? 'commit' : 'prepare'));
  boss.on('yes', (me, _, { from }) => {
    if (!me.state.votes.includes(from)) me.state.votes.push(from);
    if (me.state.votes.length < 2 || me.state.isDone) return;
    me.state.isDone = true;
    me.send(shards, 'commit');
  });
  shards.on('prepare', (me) => {
    if (me.state.end === '') { me.state.end = 'open'; me.setTimer('long', ${timeout}); }
    if (me.state.end === 'open') me.reply('yes');
  });
  shards.on('commit', (me) => { me.state.end = 'commit'; me.cancelTimer('long'); });
  shards.onTimer('long', (me) => void (me.state.end = 'abort'));
  sim.crash(boss, { at: 15, for: 30 });
  sim.explore({ longTimers: ['long'] });
  sim.always('safe', () => shards.states.every(({ end }) => end !== 'abort'));`;

it('finds a timer that only a late crash outlasts', () => {
  expect(loadBody(abortAfter(73)).find('safe').outcome).toBe('violated');
  expect(loadBody(abortAfter(80)).find('safe').outcome).toBe('holds');
});

/** Two heartbeats arrive up to 29 ms apart. */
const suspectAfter = (silence, claim, budget) => `
  const worker = sim.role('worker');
  const monitor = sim.role('monitor', { state: { isFine: true } });
  const beat = (me) => { me.send(monitor, 'beat'); me.setTimer('beat', 20); };
  worker.onStart(beat);
  worker.onTimer('beat', beat);
  monitor.on('beat', (me) => me.setTimer('long', ${silence}));
  monitor.onTimer('long', (me) => void (me.state.isFine = false));
  sim.explore({ longTimers: ['long'], ${budget} });
  sim.${claim}('fine', () => monitor.state.isFine);`;

it.each([
  ['always', ''],
  ['atEnd', ''],
  ['always', 'maxTimeouts: { beat: 3 }'],
])('reports no %s violation that needs a heartbeat to spend its budget %s', (...settings) => {
  const check = (silence) =>
    loadBody(suspectAfter(silence, ...settings))
      .check(2)
      .find(({ claim }) => claim === 'fine');
  expect(check(29.1)).toMatchObject({ ok: true, unchecked: 'not judged' });
  expect(() => check(28.9)).toThrow('longer than 29 ms');
});

it('reports no violation that needs more than the declared losses', () => {
  const lossy = (silence) => `${suspectAfter(silence, 'always', 'maxLosses: 1')}
    sim.network({ lossRate: 0.01 });`;
  expect(loadBody(lossy(49.1)).find('fine').outcome).toBe('not judged');
  expect(loadBody(lossy(48.9)).find('fine').outcome).toBe('violated');
});
