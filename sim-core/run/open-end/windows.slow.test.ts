/** No claim is violated only because a window of time is too short for a run to hit it. */
import { expect, it } from 'vitest';
import { getVerdict, loadBody } from '../../testing/authoring/user-protocol.ts';

const judge = (body) => getVerdict(loadBody(body).run(), 'good').outcome;

const WINDOW = 'me.state.isOpen = true; me.sleep(0.002); me.state.isOpen = false;';

const toDoor = (code, isOpen = 'me.state.isOpen') => `
  const m = sim.role('m', { state: { isGood: false } });
  const s = sim.role('s', { state: { isOpen: false, at: 0 } });
  s.on('try', (me) => { if (${isOpen}) me.reply('in'); });
  m.on('in', (me) => void (me.state.isGood = true));
  sim.atEnd('good', () => m.state.isGood);
  ${code}`;

/** The tries of two loops of 100 ms arrive half a round away from the window. */
const toLoops = (opens, tries) =>
  toDoor(`sim.network({ latency: 5 });
    s.repeat((me) => { me.sleep(${opens}); ${WINDOW} me.sleep(49.998); });
    m.repeat((me) => { me.sleep(${tries}); me.send(s, 'try'); });`);

it.each([
  ['50', '[0, 100]', 'unknown'],
  ['[20, 100]', '100', 'unknown'],
  ['50', 'me.random(0, 100_000) / 1000', 'unknown'],
  ['50', '[99.99, 100.01]', 'unknown'],
  ['50_000', '[0, 100]', 'unknown'],
  ['50', '100', 'violated'],
])('judges a window after %s ms, and a try after %s ms', (opens, tries, outcome) => {
  expect(judge(toLoops(opens, tries))).toBe(outcome);
});

it.each([
  ['[0, 100]', 'not judged'],
  ['100', 'violated'],
])('searches a window, and a try after %s ms', (tries, outcome) => {
  expect(loadBody(toLoops(50, tries)).find('good').outcome).toBe(outcome);
});

it.each([
  [100, 'unknown'],
  [25, 'violated'],
])('moves a reply into a window only within a latency of %d ms', (latency, outcome) => {
  const body = toDoor(`sim.network({ latency: [1, ${latency}] });
    s.repeat((me) => { me.send(m, 'go'); me.sleep(60); ${WINDOW} me.sleep([200, 300]); });
    m.on('go', (me) => me.send(s, 'try'));`);
  expect(judge(body)).toBe(outcome);
});

it('lets no heartbeat come later than its range allows', () => {
  const body = `const m = sim.role('m', { state: { isGood: false, misses: 0 } });
    sim.role('s').repeat((me) => { me.sleep([40, 60]); me.send(m, 'beat'); });
    m.on('beat', (me) => void (me.state.misses = 0));
    m.repeat((me) => { me.sleep(100); me.state.isGood ||= ++me.state.misses >= 2; });
    sim.atEnd('good', () => m.state.isGood);`;
  expect(judge(body)).toBe('violated');
});

it('doubts a window on a clock', () => {
  const code = `s.repeat((me) => { me.sleep(100); me.state.at = me.now(); });
    m.repeat((me) => { me.sleep([0, 100]); me.send(s, 'try'); });`;
  const isOpen = 'me.now() > me.state.at + 50 && me.now() < me.state.at + 50.002';
  expect(judge(toDoor(code, isOpen))).toBe('unknown');
});

it('tries a window of a script that is close to its limit of waits', () => {
  const code = `s.run((me) => { while (true) { me.sleep(50); ${WINDOW} } });
    m.repeat((me) => { me.sleep([0, 100]); me.send(s, 'try'); });`;
  expect(judge(toDoor(code))).toBe('unknown');
});

it('takes the failure of a script at that limit for no recovery', () => {
  const code = `
    sim.role('leader').run((me) => { while (true) { me.sleep(10); me.send(s, 'beat'); } });
    s.on('beat', (me) => me.setTimer('silence', 200));
    s.onTimer('silence', (me) => me.send(m, 'in'));`;
  expect(judge(toDoor(code))).toBe('violated');
});

it('lets a loop drift into a window, although a call ties each round to the other node', () => {
  const body = toDoor(`sim.network({ latency: [4, 6] });
    s.repeat((me) => { me.sleep(500); ${WINDOW} me.sleep(509.998); });
    s.on('ping', (me) => me.reply('pong'));
    m.repeat((me) => { me.sleep(1000); me.call(s, 'ping', {}, { reply: 'pong' });
      me.send(s, 'try'); });`);
  expect(judge(body)).toBe('unknown');
});

it.each([
  ['20', 'violated'],
  ['[10, 210]', 'unknown'],
])('judges a transaction of 200 ms beside writers that pause for %s ms', (pause, outcome) => {
  const body = toDoor(`
    sim.role('w', { count: 3 }).repeat((me) => { me.send(s, 'write'); me.sleep(${pause}); });
    s.on('write', (me) => void (me.state.isOpen = false));
    s.on('read', (me) => void (me.state.isOpen = true));
    m.repeat((me) => { me.send(s, 'read'); me.sleep(200); me.send(s, 'try');
      me.sleep([100, 1000]); });`);
  expect(judge(body)).toBe(outcome);
});
