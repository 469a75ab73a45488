/** The guided search of protocols whose nodes read a clock. */
import { expect, it } from 'vitest';
import { getVerdict, loadBody, replayLink, toLink } from '../../testing/authoring/user-protocol.ts';

function search(body) {
  const { examples } = loadBody(body).runJob('guided', { claims: ['safe'], effort: 0.02 });
  return examples.map(({ spec }) => replayLink(toLink(spec)));
}

const toLease = (fences, slowest = 300) => `
  const clients = sim.role('client', { count: 2 });
  const lock = sim.role('lock', { state: { expires: 0, token: 0 } });
  const store = sim.role('store', { state: { token: 0, stale: false } });
  clients.run((me) => {
    me.sleep([0, 400]);
    const { token } = me.call(lock, 'acquire', {}, { reply: 'answer' }).body;
    if (token) me.send(store, 'write', { token });
  });
  lock.on('acquire', (me) => {
    if (me.state.token > 0 && me.now() < me.state.expires) return me.reply('answer', { token: 0 });
    me.state.expires = me.now() + 200;
    me.reply('answer', { token: ++me.state.token });
  });
  store.on('write', (me, { token }) => {
    if (token < me.state.token && ${fences}) return;
    me.state.stale ||= token < me.state.token;
    me.state.token = token;
  });
  sim.network({ to: store, latency: [1, ${slowest}] });
  sim.always('safe', () => !store.state.stale);`;

it('a lease expires, and the counterexample is a timed run', () => {
  const [result] = search(toLease(false));
  expect(result.notApplied).toEqual([]);
  expect(getVerdict(result, 'safe').outcome).toBe('violated');
  expect(search(toLease(true))).toEqual([]);
  expect(search(toLease(false, 150))).toEqual([]);
});

const lastWriterWins = (skew) => `
  const [a, b] = [sim.role('a'), sim.role('b')];
  const store = sim.role('store', { state: { writer: '', time: -999 } });
  for (const [role, delay] of [[a, 10], [b, 100]]) {
    role.onStart((me) => me.setTimer('go', delay));
    role.onTimer('go', (me) => me.send(store, 'put', { writer: me.name, time: me.now() }));
    sim.skew(role, [-${skew}, ${skew}]);
  }
  store.on('put', (me, put) => void (put.time > me.state.time && Object.assign(me.state, put)));
  sim.atEnd('safe', () => store.state.writer === 'b');`;

it('a skew reorders only the timestamps that are close enough', () => {
  const check = (skew) =>
    loadBody(lastWriterWins(skew)).runJob('check', { seeds: 1, states: 500, effort: 0.02 }).rows;
  expect(check(5).at(-1)).toMatchObject({ ok: true, violated: 0 });
  expect(check(5).at(-1).search.outcome).not.toBe('violated');
  expect(check(60).at(-1).ok).toBe(false);
});
