/** A run goes on until a fault has had its effect, although the usual messages still flow. */
import { expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { run } from '../run.ts';
import { getVerdict, loadBody } from '../../testing/user-protocol.ts';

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

/** No seed has this crash, and a search’s trial takes no long run to see its effect. */
function judgeWithCrash(body, node, time, options = { skipFingerprint: true }) {
  const { scenario, spec } = loadBody(body);
  const interventions = [
    { do: 'fault', at: ms(time), fault: { type: 'crash', node } },
    { do: 'fault', at: ms(time + 100), fault: { type: 'restart', node } },
  ];
  return getVerdict(run(scenario, { ...spec, interventions }, options), 'online').outcome;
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
    expect(judgeWithCrash(toSession(durable, SCRIPT), 's', 700, {})).toBe(outcome);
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
