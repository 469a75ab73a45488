/** The end of a run without `sim.duration`. */
import { expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { isDue } from '../../testing/depth.ts';
import { getVerdict, loadBody, replayLink, toLink } from '../../testing/authoring/user-protocol.ts';
import { findOrdinaryEnd } from '../live/ordinary-end.ts';
import { buildCluster, run } from '../run.ts';

const NODE = `const s = sim.role('s', { state: { done: false, n: 0 } });`;
const DONE = `sim.atEnd('done', () => s.state.done);`;
const NEVER = `sim.always('never', () => !s.state.done);`;
const HEARTBEAT = `const h = sim.role('h', { count: 2, state: { n: 0 } });
  const beat = (me) => { me.state.n++; me.broadcast('beat'); me.setTimer('beat', 100); };
  h.onStart(beat); h.onTimer('beat', beat); h.on('beat', () => {});`;

const after = (time) => `${NODE} s.onStart((me) => me.setTimer('t', ${time}));
  s.onTimer('t', (me) => void (me.state.done = true));`;

/** The timer fires `count` times. */
const ticks = (count, time) => `${NODE} s.onStart((me) => me.setTimer('t', 100));
  s.onTimer('t', (me) => { if (++me.state.n < ${count}) me.setTimer('t', ${time});
    else me.state.done = true; });`;

function runBody(body, claim) {
  const result = loadBody(body).run();
  expect(result.verdicts.filter((one) => one.outcome !== 'holds' && one.claim !== claim)).toEqual(
    [],
  );
  return { ...getVerdict(result, claim), ends: result.ends / 1000, ended: result.ended };
}

it.each([
  ['a timer of 3 s', after(3000), 3000],
  ['a timer of an hour', after(3_600_000), 3_600_000],
  ['a timer of a year', after(365 * 86_400_000), 365 * 86_400_000],
  ['many equal steps', ticks(500, 100), 50_000],
  ['a backoff', ticks(10, '100 * (1 << me.state.n)'), 102_300],
  [
    'sleeps',
    `${NODE} s.run((me) => { for (let i = 0; i < 40; i++) me.sleep(200);
     me.state.done = true; });`,
    8000,
  ],
  [
    'a slow message',
    `${NODE} s.onStart((me) => me.send(s, 'm')); sim.network({ latency: 9000 });
     s.on('m', (me) => void (me.state.done = true));`,
    9000,
  ],
])('goes on until it rests, with %s', (_, body, ends) => {
  expect(runBody(body + DONE, 'done')).toMatchObject({ outcome: 'holds', ended: 'quiet', ends });
  expect(runBody(body + NEVER, 'never')).toMatchObject({ outcome: 'violated', ends });
});

it('keeps a deadline that the protocol or an old link has', () => {
  const busy = { outcome: 'violated', code: 'still-busy' };
  expect(runBody(`${after(3000)} ${DONE} sim.duration(2000);`, 'done')).toMatchObject(busy);
  const old = replayLink(toLink(loadBody(after(3000) + DONE).spec).replace('code=2.', 'code=1.'));
  expect([old.ends, getVerdict(old, 'done')]).toMatchObject([ms(2000), busy]);
});

it('counts retries that only a fault causes', () => {
  const body = `${NODE} const d = sim.role('d'); d.on('m', (me) => me.reply('r'));
    s.run((me) => { me.sleep(5); for (let i = 0; i < 30; i++)
      if (me.call(d, 'm', {}, { reply: 'r', timeout: 200 })) return;
      me.state.done = true; });
    sim.crash(d, { at: 0 });`;
  expect(runBody(body + NEVER, 'never')).toMatchObject({ outcome: 'violated', ends: 6005 });
});

it.each([
  ['', 2000],
  [`sim.crash('H1', { at: 5000, for: 100 });`, 6100],
  [`sim.atEnd('quiet', () => sim.inFlight.length === 0);`, 2700],
])('ends a heartbeat soon after the last fault: %s', (more, latest) => {
  const { ends, ended } = runBody(HEARTBEAT + more, 'no-errors');
  expect(ended).toBe('planned');
  expect(ends).toBeLessThanOrEqual(latest);
});

it('tells endless retries from those that give up by the clock', () => {
  const retry = (deadline) => `${NODE} const d = sim.role('d'); d.on('m', (me) => me.reply('r'));
    s.repeat((me) => { const reply = me.call(d, 'm', {}, { reply: 'r', timeout: 100 });
      me.state.n = reply ? 1 : 0; me.state.done = me.now() > ${deadline}; },
      { until: ({ n, done }) => done || n > 0 });
    sim.crash(d, { at: 0 }); ${NEVER}`;
  expect(runBody(retry(9000), 'never')).toMatchObject({ outcome: 'violated', ends: 9100 });
  expect(runBody(retry(Infinity), 'never')).toMatchObject({ outcome: 'holds', ends: 2000 });
});

it('waits for a restart that a late step has triggered', () => {
  const body = `${NODE} s.onStart((me) => me.setTimer('t', 1990)); s.on('m', () => {});
    s.onTimer('t', (me) => me.send(s, 'm')); s.onRestart((me) => void (me.state.done = true));
    sim.crash(s, { afterSending: 'm', for: 4000 });`;
  expect(runBody(body + HEARTBEAT + NEVER, 'never')).toMatchObject({ outcome: 'violated' });
});

it.each([
  ['a timer', after(30_000), 30_000],
  ['a timer that no copy reaches', after(150_000), 150_000],
  ['a backoff', ticks(8, '100 * (1 << me.state.n)'), 25_500],
  [
    'a lease that is no longer renewed',
    `${after(5000)} s.on('renew', (me) => me.setTimer('t', 5000));
     sim.role('r').run((me) => {
       for (let i = 0; i < 9; i++) { me.sleep(100); me.send(s, 'renew'); } });`,
    5900,
  ],
])('waits for %s beside a heartbeat', (_, body, due) => {
  const { outcome, ends } = runBody(body + HEARTBEAT + DONE, 'done');
  expect([outcome, ends >= due && ends < due + 1100]).toEqual(['holds', true]);
  expect(runBody(body + HEARTBEAT + NEVER, 'never').outcome).toBe('violated');
});

it.each([
  ['a rare choice', `s.repeat((me) => { me.sleep(10); me.state.done ||= me.chance(0.0003); });`],
  ['a clock', `s.repeat((me) => { me.sleep(10); me.state.done = me.now() > 20_000; });`],
  [
    'a count in a message',
    `s.onStart((me) => me.send(s, 'm', { n: 0 }));
    s.on('m', (me, { n }) => { me.state.done = n > 2000; me.send(s, 'm', { n: n + 1 }); });`,
  ],
])('does not take %s for an exact loop', (_, body) => {
  const { outcome, ends } = runBody(NODE + body + DONE, 'done');
  expect([outcome, ends > 3000]).toEqual(['holds', true]);
});

it('reaches a violation that its heartbeat itself causes', () => {
  const { outcome, ends } = runBody(
    `${HEARTBEAT} sim.always('few', () => h.states[0].n < 99);`,
    'few',
  );
  expect([outcome, ends]).toEqual(['violated', 10_800]);
});

it('doubts a claim that a timer beyond its reach would break, and no other', () => {
  const far = after(86_400_000) + HEARTBEAT;
  expect(runBody(far + NEVER, 'never')).toMatchObject({ outcome: 'unknown', ends: 2000 });
  const safe = `sim.always('never', () => s.state.n === 0);`;
  expect(runBody(far + safe, 'never')).toMatchObject({ outcome: 'holds', ends: 2000 });
});

it('does not wait for a timeout that a heartbeat keeps restarting', () => {
  const body = `${after(60_000)} s.on('renew', (me) => me.setTimer('t', 60_000));
    sim.role('r').repeat((me) => { me.sleep(100); me.send(s, 'renew'); });`;
  expect(runBody(body + NEVER, 'never')).toMatchObject({ outcome: 'holds', ends: 2000 });
});

it('goes on until the claims are true, and stay true', () => {
  const slow = runBody(`${HEARTBEAT} sim.atEnd('done', () => h.states[0].n > 300);`, 'done');
  expect([slow.outcome, slow.ends < 33_000]).toEqual(['holds', true]);
  const brief = `${ticks(19, 100)} ${HEARTBEAT}
    sim.atEnd('done', () => s.state.done && sim.now < 2100);`;
  expect(runBody(brief, 'done').outcome).toBe('violated');
});

it.each([
  ['stays false', NODE + HEARTBEAT + DONE, { outcome: 'violated', ends: 2000 }],
  ['waits for a timer beyond reach', after(86_400_000) + HEARTBEAT + DONE, { outcome: 'holds' }],
  [
    'stays false after that timer',
    `${after(86_400_000)} ${HEARTBEAT}
    sim.atEnd('done', () => s.state.n > 0);`,
    { outcome: 'violated', ends: 2000 },
  ],
  [
    'reads a growing value',
    `${HEARTBEAT} sim.atEnd('done', () => h.states[0].n > 1e6);`,
    { outcome: 'unknown', code: 'ended-early' },
  ],
  [
    'waits for a far deadline on a clock',
    `${NODE} ${DONE}
    s.repeat((me) => { me.sleep(100); me.state.done = me.now() > 86_400_000; });`,
    { outcome: 'unknown' },
  ],
  [
    'waits for an endless backoff',
    ticks(Infinity, '100 * (1 << me.state.n)') + DONE,
    { outcome: 'violated' },
  ],
  [
    'waits for an endless loop',
    `${NODE} ${DONE} s.run((me) => { for (;;) me.sleep(50); });`,
    { outcome: 'violated', ends: 2000 },
  ],
])('decides a claim that %s by the rules of recovery', (_, body, expected) => {
  const verdict = runBody(body, 'done');
  expect(verdict).toMatchObject(expected);
  expect(verdict.code).not.toBe('still-busy');
});

/** A timer that fires every ten minutes, beside a heartbeat. */
const rarely = (body) => `${NODE} ${HEARTBEAT} ${DONE}
  const store = sim.role('store', { state: { n: 0 } });
  store.on('add', (me) => { if (++me.state.n === 7) me.reply('full'); });
  s.on('full', (me) => void (me.state.done = true));
  s.onStart((me) => me.setTimer('t', 600_000));
  s.onTimer('t', (me) => { ${body}; me.setTimer('t', 600_000); });`;

it.each([
  ['counts to 24', 'me.state.done = ++me.state.n >= 24', 'holds'],
  ['makes another node count', `me.send(store, 'add')`, 'holds'],
  ['counts too far', 'me.state.done = ++me.state.n >= 5000', 'unknown'],
  ['waits for a far deadline', 'me.state.done = me.now() > 7 * 86_400_000', 'unknown'],
  ['stops counting too early', 'me.state.n = Math.min(me.state.n + 1, 5)', 'violated'],
  ['only toggles a field', 'me.state.n = 1 - me.state.n', 'violated'],
])('follows a rare timer that %s', (_, body, outcome) => {
  expect(runBody(rarely(body), 'done')).toMatchObject({ outcome, ends: 2000 });
});

it('does not take the first rounds of a rare timer for an exact loop', () => {
  const body = rarely('me.state.done = ++me.state.n >= 5').replace('me.state.n++;', '');
  expect(runBody(body, 'done').outcome).toBe('holds');
});

it.each([
  [10, true, { outcome: 'violated' }],
  [10, false, { outcome: 'holds' }],
  [Infinity, true, { outcome: 'holds', ends: 2000 }],
])('follows %d retries beside a heartbeat (reports success: %s)', (tries, isWrong, expected) => {
  const body = `${NODE} const d = sim.role('d'); d.on('m', (me) => me.reply('r'));
    s.run((me) => { me.sleep(5); for (let i = 0; i < ${tries}; i++)
      if (me.call(d, 'm', {}, { reply: 'r', timeout: 500 })) return;
      me.state.done = ${isWrong}; });
    sim.crash(d, { at: 0 });`;
  expect(runBody(body + HEARTBEAT + NEVER, 'never')).toMatchObject(expected);
});

it.each([
  [true, 'violated'],
  [false, 'holds'],
])('follows a count that a restart begins in a heartbeat (ends badly: %s)', (isWrong, outcome) => {
  const body = `${NODE} ${NEVER} s.onStart((me) => me.setTimer('t', 1000));
    s.onRestart((me) => { me.state.n = 5; me.setTimer('t', 1000); });
    s.onTimer('t', (me) => { me.setTimer('t', 1000);
      if (me.state.n > 0 && --me.state.n === 0) me.state.done = ${isWrong}; });
    sim.crash(s, { at: 100, for: 50 });`;
  const verdict = runBody(body, 'never');
  expect([verdict.outcome, verdict.ends < 8000]).toEqual([outcome, true]);
});

/** A registry drops a service after six checks without a heartbeat. */
const registry = (restart, more) => `${NODE} const c = sim.role('c', { count: 2 });
  const arm = (me) => me.setTimer('t', 1000);
  c.onStart(arm); c.onRestart(${restart}); s.onStart(arm);
  c.onTimer('t', (me) => { me.send(s, 'beat'); arm(me); });
  s.on('beat', (me, _, { from }) => { if (from === 'C1') me.state.n = 0; });
  s.onTimer('t', (me) => { if (me.state.n < 5) me.state.n++; else me.state.done = true; arm(me); });
  ${more}`;
const RESTART = `sim.crash('C1', { at: [500, 1500], for: 100 });`;
const KEPT = `sim.atEnd('kept', () => !s.state.done);`;

it.each([
  ['a timer', '() => {}', RESTART + KEPT],
  ['a message', 'arm', `sim.partition(['C1'], { at: 1500 }); ${KEPT}`],
  ['a node', 'arm', `sim.crash('C1', { at: 1500 }); ${KEPT}`],
])('follows a run in which a fault has stopped %s', (_, restart, more) => {
  expect(loadBody(registry(restart, more)).countViolations('kept', 3)).toBe(3);
});

it('goes on until a heartbeat that a fault has stopped is back', () => {
  const body = `const w = sim.role('w'); const m = sim.role('m', { state: { missed: 0 } });
    const beat = (me) => { me.send(m, 'beat'); me.setTimer('beat', 100); };
    w.onStart(beat); w.onTimer('beat', beat); w.onRestart(() => {}); w.on('wake', beat);
    m.on('beat', (me) => void (me.state.missed = 0));
    m.repeat((me) => { me.sleep(100); if (++me.state.missed === 40) me.send(w, 'wake'); });
    sim.crash(w, { at: 500, for: 100 });`;
  expect(runBody(body, 'no-errors').ends).toBeGreaterThan(4000);
});

it('follows a stopped heartbeat to a violation that changes no other field', () => {
  const body = registry('() => {}', `${RESTART} sim.always('few', () => s.state.n < 9);`);
  const counting = body.replace('me.state.n < 5', 'true').replace('n = 0', 'n = -me.now() / 1e6');
  expect(loadBody(counting).countViolations('few', 3)).toBe(3);
});

it.each([
  ['goes on after a restart', RESTART],
  ['stops without an effect', `sim.crash('C2', { at: 1500 });`],
])('ends soon if a heartbeat %s', (_, fault) => {
  const { outcome, ends } = runBody(registry('arm', fault + KEPT), 'kept');
  expect([outcome, ends < 5000]).toEqual(['holds', true]);
});

it.each([
  ['for good', '< 50', 'violated'],
  ['for a moment', '!== 50', 'holds'],
])('sees a claim about the end that later becomes false %s', (_, test, outcome) => {
  const body = `${NODE}
    s.repeat((me) => { me.sleep(100); me.state.done = ++me.state.n ${test}; });`;
  expect(runBody(body + DONE, 'done').outcome).toBe(outcome);
});

// A round has three events.
it.each([
  ['for good after 5,400 events', 'n < 1800', 'violated'],
  ['for good after 10,000 events', 'n < 3333', 'violated'],
  ['from 9,000 to 12,000 events', 'n < 3000 || n > 4000', 'holds'],
])('sees a claim about the end that is false %s', (_, test, outcome) => {
  const body = `${NODE} s.onStart((me) => me.setTimer('t', 100));
    s.onTimer('t', (me) => {
      const n = ++me.state.n;
      me.state.done = ${test};
      me.setTimer('t', 100);
    });`;
  expect(runBody(body + DONE, 'done').outcome).toBe(outcome);
});

it.each([50, 100, 300, 600, 1000])('sees a claim fall before a loop, in round %i', (last) => {
  const body = `${NODE} s.onStart((me) => me.setTimer('t', 100));
    s.onTimer('t', (me) => {
      me.state.n = Math.min(me.state.n + 1, ${last});
      me.state.done = me.state.n < ${last};
      me.setTimer('t', 100);
    });`;
  expect(runBody(body + DONE, 'done').outcome).toBe('violated');
});

it('reaches a user’s edit after its usual end, in an ordinary and in a live run', () => {
  const { scenario, spec } = loadBody(`${NODE} ${HEARTBEAT} ${DONE}
    s.command('go', (me) => { me.sleep(4000); me.state.done = true; });`);
  const go = { do: 'command', at: ms(9000), node: 's', name: 'go', args: [] };
  const edited = { ...spec, interventions: [go] };
  const result = run(scenario, edited);
  expect([getVerdict(result, 'done').outcome, result.ends]).toEqual(['holds', ms(14_000)]);
  const live = { ...edited, ends: ms(9001), open: true };
  expect(findOrdinaryEnd(buildCluster(scenario, spec), live)).toBe(result.ends);
});

it('passes the check of a slow timer', () => {
  const busy = isDue('slow timers') ? [3000, 3_600_000] : [];
  for (const body of [after(3000), ...busy.map((time) => after(time) + HEARTBEAT)])
    expect(
      loadBody(body + DONE)
        .check(5)
        .filter(({ ok }) => !ok),
    ).toEqual([]);
});
