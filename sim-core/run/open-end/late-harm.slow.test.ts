/** A run goes on until a fault has had its effect, although the usual messages still flow. */
import { expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { run } from '../run.ts';
import { getVerdict, loadBody } from '../../testing/authoring/user-protocol.ts';

const toSession = (durable, client) => `
  const c = sim.role('c', { state: { missed: 0, isOnline: true } });
  const s = sim.role('s', { state: { isOpen: false }, durable: ${JSON.stringify(durable)} });
  s.on('open', (me) => void (me.state.isOpen = true));
  s.on('ping', (me) => me.reply('pong', { ok: me.state.isOpen }));
  ${client}
  sim.atEnd('online', () => c.state.isOnline);`;

const HANDLERS = `c.onStart((me) => { me.send(s, 'open'); me.setTimer('ping', 500); });
  c.onTimer('ping', (me) => { if (++me.state.missed > 10) me.state.isOnline = false;
    me.send(s, 'ping'); me.setTimer('ping', 500); });
  c.on('pong', (me, { ok }) => { if (ok) me.state.missed = 0; });`;

const SCRIPT = `c.run((me) => { me.send(s, 'open');
  for (let missed = 0; missed < 10; missed++) { me.sleep(500);
    if (me.call(s, 'ping', {}, { reply: 'pong', timeout: 100 })?.body.ok) missed = 0; }
  me.state.isOnline = false; });`;

const CASES = [
  [[], 'violated'],
  [['isOpen'], 'holds'],
];

it.each(CASES)(
  'follows a script’s count after a declared crash (durable: %j)',
  (durable, outcome) => {
    const protocol = loadBody(`${toSession(durable, SCRIPT)} sim.crash(s, { at: 700, for: 100 });`);
    for (const seed of [1, 20])
      expect(getVerdict(protocol.run(seed), 'online').outcome).toBe(outcome);
  },
);

function judgeWithCrash(body, node, time) {
  const { scenario, spec } = loadBody(body);
  const interventions = [
    { do: 'fault', at: ms(time), fault: { type: 'crash', node } },
    { do: 'fault', at: ms(time + 100), fault: { type: 'restart', node } },
  ];
  return getVerdict(run(scenario, { ...spec, interventions }), 'online').outcome;
}

it.each(CASES)('follows missed beats after a user’s crash (durable: %j)', (durable, outcome) => {
  expect(judgeWithCrash(toSession(durable, HANDLERS), 's', 700)).toBe(outcome);
});

it.each([
  [[], 'violated'],
  [['seq'], 'holds'],
])('follows one of two workers whose beats are stale (durable: %j)', (durable, outcome) => {
  const body = `const w = sim.role('w', { names: ['a', 'b'], state: { seq: 0 },
      durable: ${JSON.stringify(durable)} });
    const m = sim.role('m', { state: { peers: {}, isOnline: true } });
    w.repeat((me) => { me.send(m, 'beat', { seq: ++me.state.seq }); me.sleep(100); });
    m.on('beat', (me, { seq }, { from }) => {
      if (seq > (me.state.peers[from]?.seq ?? 0)) me.state.peers[from] = { seq, at: me.now() }; });
    m.repeat((me) => { me.sleep(100);
      me.state.isOnline &&= Object.values(me.state.peers).every(({ at }) => me.now() - at < 3000);
    });
    sim.atEnd('online', () => m.state.isOnline);`;
  expect(judgeWithCrash(body, 'a', 5000)).toBe(outcome);
});

it.each(CASES)(
  'follows a script’s count after a user’s crash (durable: %j)',
  (durable, outcome) => {
    expect(judgeWithCrash(toSession(durable, SCRIPT), 's', 700)).toBe(outcome);
  },
);

const CRASH = 'sim.crash(s, { at: [0, 1000], for: 100 });';
const LOSS = 'sim.network({ lossRate: 0.05 });';

it.each([
  ['a crash', 'a script', CRASH, SCRIPT.replace('me.send(', 'me.sleep(200); me.send(')],
  ['a loss', 'a script', LOSS, SCRIPT],
  ['a loss', 'handlers', LOSS, HANDLERS],
])('finds each seed in which %s ends the session of %s', (_, __, fault, client) => {
  const judge = (end) =>
    loadBody(`${toSession(['isOpen'], client)} ${fault} ${end}`)
      .runSeeds(30, { record: false })
      .map((result) => getVerdict(result, 'online').outcome);
  const expected = judge('sim.duration(20_000);');
  expect([expected[0], new Set(expected).size]).toEqual(['holds', 2]);
  expect(judge('')).toEqual(expected);
});

it('waits for a lease that outlasts a run’s own copy', () => {
  const protocol = loadBody(`const w = sim.role('w');
    const s = sim.role('s', { state: { until: 90_000, isOnline: true } });
    w.onStart((me) => { me.setTimer('beat', 100); me.setTimer('renew', 20_000); });
    w.onRestart((me) => me.setTimer('beat', 100));
    w.onTimer('beat', (me) => { me.send(s, 'beat'); me.setTimer('beat', 100); });
    w.onTimer('renew', (me) => { me.send(s, 'renew'); me.setTimer('renew', 20_000); });
    s.on('renew', (me) => void (me.state.until = me.now() + 90_000));
    s.on('beat', (me) => void (me.state.isOnline &&= me.now() < me.state.until));
    sim.crash(w, { at: 500, for: 100 });
    sim.atEnd('online', () => s.state.isOnline);`);
  expect(getVerdict(protocol.run(2), 'online').outcome).toBe('violated');
});

it('waits for a stale read that follows a crash by five seconds', () => {
  const protocol = loadBody(`const s = sim.role('s', { state: { value: null, ticks: 0 } });
    s.onRestart((me) => void (me.state.ticks = 1));
    s.on('get', (me) => { if (me.state.ticks > 0) me.state.ticks++;
      me.reply('got', { value: me.state.ticks > 25 ? 0 : 1 }); });
    sim.role('c', { state: { isNew: true } }).repeat((me) => {
      if (me.state.isNew) { me.invoke('write', { value: 1 }); me.ok(); me.state.isNew = false; }
      me.sleep(200); me.invoke('read');
      const got = me.call(s, 'get', {}, { reply: 'got', timeout: 100 });
      if (got) me.ok(got.body.value); else me.fail('timeout'); });
    sim.crash(s, { at: 500, for: 100 });
    sim.linearizable('register');`);
  const { verdicts } = protocol.run();
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'violated', 'holds']);
});

const GRACE = `const n = sim.role('n', { count: 3, state: { holds: false } });
  const s = sim.role('s', { state: { owner: '', startedAt: -1e9 } });
  n.onStart((me) => me.setTimer('tick', [10, 100]));
  n.onTimer('tick', (me) => { me.send(s, 'acquire'); me.setTimer('tick', 100); });
  n.on('granted', (me) => void (me.state.holds = true));
  s.onRestart((me) => void (me.state.startedAt = me.now()));
  s.on('acquire', (me, _, { from }) => {
    if (me.now() - me.state.startedAt < 4000 || me.state.owner) return;
    me.state.owner = from; me.reply('granted'); });
  sim.always('safe', () => n.states.filter(({ holds }) => holds).length <= 1);`;

const RETRIES = `const c = sim.role('c', { state: { tries: 0, isSafe: true } });
  const s = sim.role('s');
  c.onStart((me) => { me.setTimer('ask', 500); });
  c.onTimer('ask', (me) => { me.send(s, 'ask'); me.setTimer('ask', 200);
    if (++me.state.tries === 40 && me.chance(0.3)) me.state.isSafe = false; });
  s.on('ask', (me) => me.reply('ok'));
  c.on('ok', (me) => me.cancelTimer('ask'));
  sim.crash(s, { at: 100 });
  sim.always('safe', () => c.state.isSafe);`;

const LAST_MOMENT = `const c = sim.role('c');
  const s = sim.role('s', { state: { seen: 0, checks: 0, isSafe: true } });
  c.repeat((me) => { me.sleep(250); me.send(s, me.now() === 1750 ? 'key' : 'beat'); });
  s.on('key', (me) => void me.state.seen++);
  s.on('beat', (me) => { if (me.now() > 2400 && !me.state.seen) me.state.isSafe = false; });
  sim.network({ lossRate: 0.1 });
  sim.always('safe', () => s.state.isSafe);`;

const toHold = (client) => `const s = sim.role('s', { state: { holds: 0, age: 0 } });
  const c = sim.role('c'); ${client}
  s.on('acquire', (me) => void me.state.holds++);
  s.on('release', (me) => void (me.state.holds = Math.max(0, me.state.holds - 1)));
  s.repeat((me) => { me.sleep(100); me.state.age = me.state.holds ? me.state.age + 1 : 0; });
  sim.always('safe', () => s.state.age < 50);`;

const toClient = (time) =>
  `c.run((me) => { me.send(s, 'acquire'); me.sleep(${time}); me.send(s, 'release'); });`;

const BUSY = `const w = sim.role('w', { count: 10, state: { isOpen: false } });
  const s = sim.role('s', { state: { closedAt: 0, isSafe: true } });
  w.onStart((me) => { me.state.isOpen = true; me.setTimer('beat', 100); });
  w.onRestart((me) => me.setTimer('beat', 100));
  w.onTimer('beat', (me) => { me.send(s, 'beat', me.state); me.setTimer('beat', 100); });
  s.on('beat', (me, { isOpen }) => { if (isOpen) return;
    me.state.isSafe = me.now() - (me.state.closedAt ||= me.now()) < 10_000; });
  sim.crash(w, { at: [300, 600], for: 100, count: 1, probability: 0.3 });
  sim.always('safe', () => s.state.isSafe);`;

it.each([
  ['a race without a fault', toHold(toClient(3))],
  ['a duplicate', `${toHold(toClient(50))} sim.network({ duplicationRate: 0.3 });`],
  ['a rare crash in a busy system', BUSY],
  ['a race beside a false claim', `${toHold(toClient(3))} sim.atEnd('never', () => false);`],
  [
    'a race beside a claim that is still false',
    `${toHold(toClient(3))} const t = sim.role('t', { state: { n: 0 } });
    t.repeat((me) => { me.sleep(100); me.state.n++; }); sim.atEnd('later', () => t.state.n > 25);`,
  ],
  [
    'the crash of one worker in a busy system',
    BUSY.replace(
      "me.setTimer('beat', 100));",
      "{ me.state.isOpen = me.index < 7; me.setTimer('beat', 100); });",
    ).replace(', probability: 0.3', ''),
  ],
  ['a grace period', `${GRACE} sim.crash(s, { at: [200, 1000], for: 100 });`],
  ['retries in a protocol that usually rests', RETRIES],
  ['a loss just before the end', LAST_MOMENT],
])('agrees with a long run in each seed, after %s', (_, body) => {
  const judge = (end) =>
    loadBody(body + end)
      .runSeeds(20, { record: false })
      .map((result) => getVerdict(result, 'safe').outcome);
  const expected = judge('sim.duration(20_000);');
  expect(new Set(expected).size).toBe(2);
  expect(judge('')).toEqual(expected);
});

it('sees the harm of a crash that follows many marks', () => {
  const protocol = loadBody(`const s = sim.role('s', { state: { left: -1 } });
    s.onRestart((me) => void (me.state.left = 20));
    s.on('tick', (me) => me.record(me.state.left-- === 0 ? 'bad' : 'good'));
    sim.role('c').repeat((me) => { me.send(s, 'tick'); me.sleep(100); });
    sim.crash(s, { at: 22_000, for: 100 });
    sim.always('safe', ({ marks }) => marks.at(-1)?.label !== 'bad');`);
  expect(getVerdict(protocol.run(), 'safe').outcome).toBe('violated');
});

it.each([
  ['1001', 'holds'],
  ['[990, 1010]', 'holds'],
  ['1000.001', 'unknown'],
  ['1000', 'violated'],
])('follows a beacon every %s ms into a short window of each second', (period, outcome) => {
  const protocol = loadBody(`const s = sim.role('s', { state: { isAwake: false, isMet: false } });
    const b = sim.role('b');
    s.onStart((me) => me.setTimer('wake', 900));
    s.onTimer('wake', (me) => {
      me.state.isAwake = true; me.setTimer('nap', 20); me.setTimer('wake', 1000); });
    s.onTimer('nap', (me) => void (me.state.isAwake = false));
    s.on('hello', (me) => void (me.state.isMet ||= me.state.isAwake));
    b.onStart((me) => me.setTimer('beat', 100));
    b.onTimer('beat', (me) => { me.send(s, 'hello'); me.setTimer('beat', ${period}); });
    sim.atEnd('met', () => s.state.isMet);`);
  expect(getVerdict(protocol.run(), 'met').outcome).toBe(outcome);
});

it('sees a collision of two timers that drift', () => {
  const protocol = loadBody(`const s = sim.role('s', { state: { isOpen: false, isSafe: true } });
    const b = sim.role('b');
    s.onStart((me) => me.setTimer('open', 900));
    s.onTimer('open', (me) => {
      me.state.isOpen = true; me.setTimer('close', 20); me.setTimer('open', 1000); });
    s.onTimer('close', (me) => void (me.state.isOpen = false));
    s.on('hello', (me) => void (me.state.isSafe &&= !me.state.isOpen));
    b.onStart((me) => me.setTimer('beat', 100));
    b.onTimer('beat', (me) => { me.send(s, 'hello'); me.setTimer('beat', 1010); });
    sim.always('safe', () => s.state.isSafe);`);
  expect(getVerdict(protocol.run(), 'safe').outcome).toBe('violated');
});

it.each([
  [256, 'unknown'],
  [2000, 'unknown'],
  [Infinity, 'holds'],
])('judges ids that wrap at %d, after more marks than a copy follows', (length, outcome) => {
  const next = length === Infinity ? 'me.state.id + 1' : `(me.state.id + 1) % ${length}`;
  const run = loadBody(`const s = sim.role('s', { state: { id: 0 } });
    s.repeat((me) => { me.sleep(100); me.state.id = ${next};
      me.mark('id', { id: me.state.id }); });
    sim.always('unique', ({ marks }) =>
      new Set(marks.map(({ data }) => data.id)).size === marks.length);`).run();
  expect(getVerdict(run, 'unique').outcome).toBe(outcome);
});

it('watches a claim about states beyond those marks', () => {
  const run = loadBody(`const s = sim.role('s', { state: { ticks: 0 } });
    s.repeat((me) => { me.sleep(100); me.state.ticks++; me.record('tick'); });
    sim.always('young', () => s.state.ticks < 300);`).run();
  expect(getVerdict(run, 'young').outcome).toBe('violated');
});
