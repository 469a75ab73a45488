/** A server that has nothing to do, and a script that waits for an answer. */
import { expect, it } from 'vitest';
import { getVerdict, importBody, loadBody } from '../../../testing/authoring/user-protocol.ts';

const ROLES = `const a = sim.role('a', { state: { n: 0, stop: false } }), b = sim.role('b');`;
const judge = (body, load = loadBody, roles = ROLES) => {
  const { code, outcome } = getVerdict(load(roles + body).run(), 'no-errors');
  return code ?? outcome;
};

const CLIENT = `b.run((me) => me.send(a, 'm')); b.on('r', () => {}); b.on('hello', () => {});`;
const SERVES = `me.receive('m'); me.reply('r');`;
const HELLO = `me.send(b, 'hello');`;
const run = (code) => `a.run((me) => { ${code} });`;

it.each([
  run(`let isUp = true; while (isUp) { ${SERVES} }`),
  run(`me.state.n = {}; while (!me.state.stop) { ${SERVES} me.state.n['k'] = 1; }`),
  run(`do { ${SERVES} } while (!me.state.stop);`),
  run(`for (let n = 0; !me.state.stop; n++) { ${SERVES} }`),
  run(`while (!me.state.stop) me.receive('m');`),
  run(`${HELLO} while (!me.state.stop) { ${SERVES} }`),
  run(`while (!me.state.stop) { ${HELLO} ${SERVES} }`),
  run(`outer: while (!me.state.stop) { while (me.state.n > 0) continue outer; ${SERVES} }`),
  `a.repeat((me) => { ${SERVES} }, { until: (state) => state.stop });`,
  `a.repeat((me) => { me.receive('m'); }, { until: (state) => Boolean(state.stop) });`,
  `a.repeat((me) => { while (!me.state.stop) { ${SERVES} } });`,
  `a.repeat((me) => { ${HELLO} ${SERVES} me.send(b, 'r'); });`,
  `a.repeat((me) => { ${HELLO} me.receive('m'); me.sleep(1); me.reply('r'); });`,
  run(`${HELLO} for (;;) switch (me.receive('m').type) { case 'm': me.state.n++; break; }`),
  run(`${HELLO} while (true) { if (me.state.stop) break; ${SERVES} me.state.n++; }`),
  run(`while (true) { if (me.state.stop) me.receive('x'); else { ${SERVES} } }`),
  run(`const serve = () => { ${SERVES} }; while (true) serve();`),
  `a.onStart((me) => { ${HELLO} }); a.repeat((me) => { ${SERVES} }, { until: (s) => s.stop });`,
])('accepts a server: %s', (server) => {
  for (const load of [loadBody, importBody]) expect(judge(CLIENT + server, load)).toBe('holds');
});

it.each([
  run(`while (me.state.n < 9) { ${SERVES} }`),
  run(`while (me.receive(['m', 'stop']).type !== 'stop') me.reply('r');`),
  run(`for (;;) if (me.receive(['m', 'stop']).type === 'stop') return;`),
  run(`while (true) { ${SERVES} if (++me.state.n === 9) break; }`),
  run(`${HELLO} while (me.receive(['m', 'stop']).type !== 'stop') me.reply('r');`),
  run(`me.send(c, 'hello');
    while (true) { const { body } = me.receive('m'); if (body.term) break; me.reply('r'); }`),
  run(`const isDone = () => me.state.n > 1; ${HELLO} while (!isDone()) { ${SERVES} }`),
  run(`const got = {}; ${HELLO}
    while (!got['c']) { got[me.receive('m').from] = true; me.reply('r'); }`),
  run(`${HELLO} while (!me.state.stop) me.receive('m');`),
  run(
    `${HELLO} while (true) { if (me.receive(['m', 'close']).type === 'close') break;
      me.state.n++; }`,
  ),
  run(`${HELLO} while (me.receive(['m', 'close']).type !== 'close') me.note('event');`),
  run(`${HELLO} for (let m = me.receive(['m', 'close']); m.type !== 'close';
    m = me.receive(['m', 'close'])) me.state.n++;`),
  run(`const got = {}; while (!(got.b && got.c)) got[me.receive('m').from] = true;`),
  run(`while (!me.state.stop) me.state[me.receive('m').body.key ?? 'n'] = 1;`),
  run(`const s = me.state; while (!me.state.stop) s[me.receive('m').body.key ?? 'n'] = 1;`),
  run(`while (!me.state.stop) Object.assign(me.state, me.receive('m').body);`),
  run(`const job = { isDone: false, add() {} }; while (!job.isDone) { ${SERVES} job.add(); }`),
  run(`while (me.state.n !== 3) me.state.n |= me.receive('m').body.bit ?? 0;`),
  run(`const got = {}; while (!('c' in got)) got[me.receive('m').from] = true;`),
  `a.repeat((me) => { me.state[me.receive('m').body.key ?? 'n'] = 1; }, { until: (s) => s.stop });`,
  run(`const take = () => { me.state.stop = me.state.n++ > 0; };
    while (!me.state.stop) { ${SERVES} take(); }`),
])('cannot tell a server from a blocked script: %s', (script) => {
  const body = `const c = sim.role('c'); c.on('hello', () => {}); ${CLIENT} ${script}`;
  const heartbeat = `const beat = (me) => { me.setTimer('t', 100); };
    c.onStart(beat); c.onTimer('t', beat);`;
  for (const load of [loadBody, importBody]) expect(judge(body, load)).toBe('maybe-deadlock');
  for (const more of ['', heartbeat, `c.command('go', () => {});`])
    expect(loadBody(ROLES + body + more).find('no-errors')).toMatchObject({
      outcome: 'not judged',
      why: expect.stringContaining('cannot tell a deadlock from an idle node'),
    });
  expect(loadBody(ROLES + body).check(2)).toMatchObject([{ ok: true, unknown: 2 }]);
  const allowed = ROLES.replace('state', 'mayWaitForever: true, state');
  expect(loadBody(allowed + body).find('no-errors').outcome).toBe('holds');
});

it.each([
  run(`${HELLO} while (me.state.n < 2) { ${SERVES} me.state.n++; }`),
  run(`${HELLO} while (!me.state.stop) { me.receive('m'); me.state.stop = ++me.state.n > 1; }`),
  run(`while (!me.state.stop) { ${HELLO} me.receive('m'); }`),
  run(`while (me.state.n < 2) { me.receive('m'); me.state.n++; }`),
  run(`while (!me.state.stop) { ${SERVES} me.state.stop = true; } me.receive('m');`),
  run(`while (!me.state.stop) { ${SERVES} me.receive('done'); }`),
  `a.repeat((me) => { ${HELLO} me.receive('m'); }, { until: (state) => state.stop });`,
  `a.repeat((me) => { ${HELLO} me.waitUntil(() => me.state.stop); ${SERVES} });`,
  `a.repeat((me) => { ${HELLO} me.receive('grant'); ${SERVES} });`,
  run(`${HELLO} while (true) if (me.receive('m').body.isLast) break;`),
  run(`${HELLO} while (me.state.n < 2) if (me.receive(['m', 'no']).type === 'm') me.state.n++;`),
  run(`me.receive('m'); me.receive('go'); while (true) { ${SERVES} }`),
])('fails a script that waits for an answer: %s', (script) => {
  for (const load of [loadBody, importBody]) expect(judge(CLIENT + script, load)).toBe('deadlock');
});

it.each([
  [true, 'holds'],
  [false, 'deadlock'],
])('tells a client that awaits a result from a subscriber (result: %s)', (isSent, verdict) => {
  const body = `sim.network({ link: 'fifo' });
    b.on('job', (me) => { me.reply('progress'); if (${isSent}) me.send(a, 'result', {}); });
    ${run(`me.send(b, 'job'); while (me.receive(['progress', 'result']).type !== 'result');`)}`;
  for (const load of [loadBody, importBody]) expect(judge(body, load)).toBe(verdict);
});

const TAKE = `const { body } = me.receive('part');`;
const ACK = `me.reply('ack');`;
const GET = `me.send(b, 'get');`;
const START = `a.onStart((me) => { ${GET} });`;
const until = (code, test) => `a.repeat((me) => { ${code} }, { until: (state) => ${test} });`;

it.each([
  run(`${GET} while (me.state.n !== 2) { ${TAKE} ${ACK} me.state.n += 1; }`),
  run(`${GET} let left = 2; while (left) { ${TAKE} ${ACK} --left; }`),
  run(`${GET} const got = new Set(); while (got.size !== 2) { ${TAKE} ${ACK} got.add(body.n); }`),
  run(`${GET} while (!me.state.stop) { ${TAKE} ${ACK} me.state.stop = body.n === 2; }`),
  run(`${GET} while (true) { ${TAKE} ${ACK} if (body.n === 2) break; }`),
  run(`${GET} all: for (;;) { ${TAKE} ${ACK} switch (body.n) { case 2: break all; } }`),
  run(`me.call(b, 'get', {}, { reply: 'ok' });
    while (true) { ${TAKE} ${ACK} if (body.n === 2) break; }`),
  START + run(`while (true) { ${TAKE} ${ACK} if (body.n === 2) return; }`),
  START + run(`let n = 0; while (true) { ${TAKE} n = n + 1; if (n === 2) break; }`),
  START + until(`${TAKE} me.state.n++;`, 'state.n === 2'),
  START + until(`${TAKE} ${ACK} me.state.n |= body.n; me.state.stop = body.n > 1;`, 'state.stop'),
  START + until(`${TAKE} me.state.n |= body.n;`, '[1, 2].every((bit) => state.n & bit)'),
])('fails a download that lacks its last part: %s', (client) => {
  const toServer = (parts) => `b.on('ack', () => {}); sim.network({ link: 'fifo' });
    b.on('get', (me, _, { callId }) => { if (callId) me.reply('ok');
      for (const n of ${parts}) me.send(a, 'part', { n }); });
    sim.role('c').onStart((me) => me.send(b, 'ack'));`;
  for (const load of [loadBody, importBody]) {
    expect(judge(toServer('[1]') + client, load)).toBe('deadlock');
    expect(judge(toServer('[1, 2]') + client, load)).toBe('holds');
  }
  expect(loadBody(ROLES + toServer('[1, 2]') + client).find('no-errors').outcome).toBe('holds');
});

it('does not fail an election in which only the winner leaves its loop', () => {
  const ring = `const n = sim.role('n', { count: 3, state: { hasWon: false } });
    n.run((me) => { const next = 'N' + (((me.index + 1) % 3) + 1);
      me.send(next, 'id', { id: me.index });
      while (true) { const { id } = me.receive('id').body;
        if (id === me.index) break;
        if (id > me.index) me.send(next, 'id', { id }); } });`;
  for (const load of [loadBody, importBody]) expect(judge(ring, load)).toBe('maybe-deadlock');
});

const toLock = (release) => `const lock = sim.role('lock', { state: { isHeld: true } });
  lock.onStart((me) => { me.state.isHeld = false; });
  lock.on('acquire', (me) => { if (!me.state.isHeld) me.reply('grant'); me.state.isHeld = true; });
  lock.on('release', (me) => { ${release} }); sim.network({ link: 'fifo' });
  b.run((me) => me.send(a, 'm')); a.on('m', () => {});
  const leave = (me) => { me.sleep(me.random(1, 5)); me.send(lock, 'release'); };`;
const ACQUIRE = `me.call(lock, 'acquire', {}, { reply: 'grant' });`;

it.each([
  `a.repeat((me) => { me.send(lock, 'acquire'); me.receive('grant'); leave(me); });`,
  `a.repeat((me) => { ${ACQUIRE} leave(me); });`,
  run(`for (;;) { ${ACQUIRE} leave(me); }`),
  `a.repeat((me) => { const { body } = ${ACQUIRE} me.state.n = body.token ?? 0; leave(me); });`,
  run(`for (;;) { me.send(lock, 'acquire'); me.state.n = me.receive('grant').body.token ?? 0;
    leave(me); }`),
])('fails a lock that is never released: %s', (client) => {
  for (const load of [loadBody, importBody]) {
    expect(judge(toLock('') + client, load)).toBe('deadlock');
    expect(judge(toLock('me.state.isHeld = false;') + client, load)).toBe('holds');
  }
});

it.each([
  `me.call(b, 'next', {}, { reply: 'job' }); me.state.n++;`,
  `me.send(b, 'next'); me.receive('job'); me.state.n++;`,
  `const { body } = me.call(b, 'next', {}, { reply: 'job' }); me.send(b, 'done', body);`,
])('needs mayWaitForever for a worker that asks for its next job: %s', (round) => {
  const queue = `const c = sim.role('c'); c.run((me) => me.send(b, 'done')); b.on('done', () => {});
    b.on('next', (me) => { if (me.now() < 50) me.reply('job', { id: 1 }); });`;
  const body = `${queue} a.repeat((me) => { ${round} });`;
  expect(judge(body)).toBe('deadlock');
  expect(judge(body, loadBody, ROLES.replace('state', 'mayWaitForever: true, state'))).toBe(
    'holds',
  );
});

it.each([
  `${HELLO} for (;;) { me.receive('m'); me.send(b, 'r'); }`,
  `${HELLO} for (;;) { me.receive('m'); ${HELLO} }`,
  `for (;;) { me.receive('m'); me.send(b, 'r'); ${HELLO} }`,
])('accepts an imported server, whose loops have no guards: %s', (code) => {
  expect(judge(CLIENT + run(code), importBody)).toBe('holds');
});

it('does not take a script that sends nothing for a client', () => {
  const peers = `const n = sim.role('n', { count: 2, state: { isNew: true } });
    n.repeat((me) => { me.receive('m'); if (me.state.isNew) me.broadcast('m');
      me.state.isNew = false; });`;
  expect(judge(`${peers} b.run((me) => me.note('up'));`)).toBe('deadlock');
  expect(judge(`${peers} b.run((me) => me.send(n, 'm'));`)).toBe('holds');
});
