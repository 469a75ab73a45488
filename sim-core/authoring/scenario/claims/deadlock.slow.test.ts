/** Scripts that wait forever, in runs that come to rest and beside a heartbeat. */
import { expect, it } from 'vitest';
import {
  getVerdict,
  loadBody,
  replayLink,
  toLink,
} from '../../../testing/authoring/user-protocol.ts';

function expectPass(body) {
  expect(loadBody(body).check(5, 0)).toMatchObject([{ ok: true, violated: 0 }]);
}

/** Returns what `check` says about a deadlock. */
function findDeadlock(body, variant?) {
  const [row, ...others] = loadBody(body, variant).check(5);
  expect(others.filter(({ ok }) => !ok)).toEqual([]);
  expect([row.ok, row.warnings]).toEqual([row.example?.code !== 'deadlock', undefined]);
  return row.example && `${row.sentence} ${row.example.sentence} ${row.example.link}`;
}

const FROM_THE_START = `
  const a = sim.role('a', { count: 2, state: { n: 0 } });
  a.run((me) => {
    me.receive('m'); me.broadcast('m', {}); me.state.n++; });
  sim.always('small', () => a.states.every((s) => s.n < 2));`;

const PAIR = `const a = sim.role('a', { state: { n: 0 } }), b = sim.role('b');`;
const SERVES = `{ me.receive('m'); me.reply('r'); }`;
const CALL = `me.call(b, 'm', {}, { reply: 'r' })`;

it('names each served request that waits, unless its role may wait forever', () => {
  const toBody = (options) => `const a = sim.role('a', { count: 2 }), b = sim.role('b', ${options});
    a.onStart((me) => me.send(b, 'm'));
    b.serve('m', (me, _, { from }) => { if (from === 'A1') me.receive('x');
      else me.waitUntil(() => false); });`;
  expect(findDeadlock(toBody('{}'))).toContain(
    'b is serving m from A1 (waiting in line 3 for x) and m from A2 (waiting in line 4 for its',
  );
  expect(findDeadlock(toBody('{ mayWaitForever: true }'))).toBeUndefined();
});

it('names the nodes, the line and what they wait for', () => {
  expect(findDeadlock(FROM_THE_START)).toContain('A1 and A2 are waiting in line 3 for m.');
});

it.each([
  ['a call', `a.run((me) => { ${CALL}; }); b.repeat((me) => { me.receive('m'); });`],
  ['a condition', `a.run((me) => { me.waitUntil(() => me.state.n > 0); }); b.run(() => {});`],
  ['a gather', `a.repeat((me) => { me.gather(2, 'm'); }); b.run((me) => me.send(a, 'm'));`],
  ['silence', `a.onStart(() => {}); a.repeat((me) => ${SERVES}); b.repeat((me) => ${SERVES});`],
  [
    'a token that a peer drops',
    `a.onStart((me) => me.send(b, 'm')); a.repeat((me) => { me.receive('r'); me.send(b, 'm'); });
     b.repeat((me) => { me.receive('m'); if (me.chance(0.001)) me.reply('r'); });`,
  ],
  [
    'some progress',
    `a.run((me) => { while (true) { me.send(b, 'm'); me.receive('r'); } });
     b.run((me) => { me.receive('m'); me.reply('r'); me.receive('other'); });`,
  ],
  [
    'a second wait in a server’s loop',
    `a.run((me) => { ${CALL}; });
     b.run((me) => { while (true) { me.receive('m'); me.reply('r'); me.receive('done'); } });`,
  ],
  [
    'a counted loop',
    `a.run((me) => me.send(b, 'm')); b.run((me) => { for (const _ of [1, 2]) me.receive('m'); });`,
  ],
  [
    'an unmet “until”',
    `b.run(() => {}); a.repeat((me) => { me.receive('m'); }, { until: (state) => state.n > 0 });`,
  ],
])('fails a deadlock with %s', (_, body) => {
  expect(findDeadlock(PAIR + body)).toContain('first with seed 1');
});

it('links to a deadlock that only the search finds', () => {
  const body = `${PAIR} a.run((me) => { ${CALL}; });
    b.on('m', (me) => { if (!me.chance(0.00001)) me.reply('r'); });`;
  const found = findDeadlock(body);
  expect(found).toContain('No violation in 5 runs');
  expect(getVerdict(replayLink(found.split(' ').at(-1)), 'no-errors').code).toBe('deadlock');
  const { examples } = loadBody(body).runJob('explore', { options: {} });
  expect(getVerdict(replayLink(toLink(examples[0].spec)), 'no-errors').code).toBe('deadlock');
  const [guided] = loadBody(body).runJob('guided', { effort: 1 }).examples;
  expect(getVerdict(replayLink(toLink(guided.spec)), 'no-errors').code).toBe('deadlock');
});

it('shrinks a deadlock, and keeps the verdict of an old link', () => {
  const stuck = loadBody(`${PAIR} a.run((me) => { ${CALL}; ${CALL}; }); b.run((me) => ${SERVES});`);
  const { report } = stuck.runJob('shrink', { from: 'run', claim: 'no-errors' });
  expect(getVerdict(replayLink(toLink(report.spec)), 'no-errors').code).toBe('deadlock');
  const old = replayLink(toLink(stuck.spec).replace('code=2.', 'code=1.'));
  expect(getVerdict(old, 'no-errors').outcome).toBe('holds');
});

const HANDLERS = `a.onStart((me) => me.send(b, 'm')); a.on('r', () => {});`;

it.each([
  ['an idle server', `a.run((me) => { ${CALL}; }); b.repeat((me) => ${SERVES});`],
  ['a server’s loop', `a.run((me) => { ${CALL}; }); b.run((me) => { for (;;) ${SERVES} });`],
  [
    'a loop after a first wait',
    `a.run((me) => me.send(b, 'go')); b.run((me) => { me.receive('go'); for (;;) ${SERVES} });`,
  ],
  [
    'peers that are done, by a claim about the end',
    `a.onStart((me) => me.send(b, 'm')); b.repeat((me) => ${SERVES});
     a.repeat((me) => { me.receive('r'); me.state.n++; }); sim.atEnd('n', () => a.state.n > 0);`,
  ],
  [
    'a worker that has said hello to handlers',
    `a.on('hello', (me) => me.send(b, 'm')); a.on('r', () => {});
     b.run((me) => { me.send(a, 'hello'); while (true) ${SERVES} });`,
  ],
  ['clients that are handlers', `${HANDLERS} b.repeat((me) => ${SERVES});`],
  [
    'a loop in a helper',
    `${HANDLERS} const serve = (me) => { while (true) ${SERVES} }; b.run((me) => serve(me));`,
  ],
  [
    'a fault',
    `a.run((me) => { ${CALL}; }); b.run((me) => ${SERVES}); sim.network({ lossRate: 0.5 });`,
  ],
])('accepts %s', (_, body) => {
  expect(findDeadlock(PAIR + body)).toBeUndefined();
});

it('accepts a wait that the author allows, or plants', () => {
  expect(
    findDeadlock(FROM_THE_START.replace('count', 'mayWaitForever: true, count')),
  ).toBeUndefined();
  const planted = `sim.atEnd('done', () => false); sim.variant('bug', { breaks: 'done' });`;
  expect(findDeadlock(FROM_THE_START + planted, 'bug')).toBeUndefined();
});

const HEARTBEAT = `const h = sim.role('h'), beat = (me) => { me.setTimer('t', 100); };
  h.onStart(beat); h.onTimer('t', beat); sim.duration(500);`;

it.each([
  ['from the start', FROM_THE_START],
  ['for a token', `${PAIR} a.repeat((me) => ${SERVES}); b.repeat((me) => ${SERVES});`],
  ['for a reply', `${PAIR} a.run((me) => { ${CALL}; }); b.repeat((me) => { me.receive('m'); });`],
])('fails scripts that wait %s beside a heartbeat, until a deadline', (_, body) => {
  const { verdicts, ends } = loadBody(body + HEARTBEAT).run();
  expect([verdicts[0].code, ends]).toEqual(['deadlock', 500_000]);
});

const ENDLESS = HEARTBEAT.replace('sim.duration(500);', '');
const GROWTH = { states: 1000, fixed: [] };
const BEATING_SCRIPT = `sim.role('h').repeat((me) => me.sleep(100));`;

it.each([ENDLESS, BEATING_SCRIPT])('fails beside a heartbeat without a deadline: %s', (beat) => {
  const { sentence, code } = getVerdict(loadBody(FROM_THE_START + beat).run(), 'no-errors');
  expect([code, sentence]).toEqual(['deadlock', expect.stringContaining('waiting in line')]);
  expect(loadBody(FROM_THE_START + beat).check(5)[0]).toMatchObject({ ok: false, violated: 5 });
});

it.each([ENDLESS, BEATING_SCRIPT])(
  'searches for a rare deadlock beside a heartbeat: %s',
  (beat) => {
    const load = (drops) =>
      loadBody(`${PAIR} ${beat} a.run((me) => { ${CALL}; });
      b.on('m', (me) => { if (!(${drops})) me.reply('r'); });`);
    const explore = (drops) => load(drops).runJob('explore', { options: {}, growth: GROWTH });
    const [example] = explore('me.chance(0.00001)').examples;
    expect(getVerdict(replayLink(toLink(example.spec)), 'no-errors').code).toBe('deadlock');
    expect(explore('false').report.findings[0].outcome).toBe('holds');
  },
);

it('fails a deadlock that begins late in a busy run', () => {
  const judge = (reply) =>
    loadBody(`${PAIR} ${ENDLESS} a.run((me) => { me.sleep(1500); ${CALL}; });
      b.on('m', (me) => { ${reply} });`).run().verdicts[0];
  expect(judge('').code).toBe('deadlock');
  expect(judge(`me.reply('r');`).outcome).toBe('holds');
});

it('proves that rounds which end in the same wait have no deadlock', () => {
  const body = `${PAIR} a.repeat((me) => { me.send(b, 'm'); me.receive('r'); });
    b.repeat((me) => ${SERVES});`;
  expect(loadBody(body).find('no-errors').outcome).toBe('holds');
});

it.each([
  ['an idle server', `a.run((me) => { ${CALL}; }); b.repeat((me) => ${SERVES});`],
  ['a long sleep', `a.run((me) => { me.sleep(9000); ${CALL}; }); b.run((me) => ${SERVES});`],
  [
    'a wait for the hundredth beat',
    `const c = sim.role('c', { state: { n: 0 } }), tick = (me) => me.setTimer('t', 100);
     c.onStart(tick); c.onTimer('t', (me) => { me.state.n++; tick(me); });
     c.run((me) => { me.waitUntil(() => me.state.n >= 100); });`,
  ],
])('passes %s beside a heartbeat without a deadline', (_, body) => {
  expectPass(PAIR + body + ENDLESS);
});

it.each([
  ['an idle server', `a.run((me) => { ${CALL}; }); b.repeat((me) => ${SERVES});`],
  ['endless work', `a.repeat((me) => { ${CALL}; }); b.repeat((me) => ${SERVES});`],
  ['a long sleep', `a.run((me) => { me.sleep(9000); ${CALL}; }); b.run((me) => ${SERVES});`],
  [
    'a reply that comes after the deadline',
    `a.run((me) => { ${CALL}; }); b.serve('m', (me) => { me.sleep(9000); me.reply('r'); });`,
  ],
  ['a crash', `a.run((me) => { ${CALL}; }); b.run((me) => ${SERVES}); sim.crash(b, { at: 0 });`],
])('passes %s beside a heartbeat, until a deadline', (_, body) => {
  expectPass(PAIR + body + HEARTBEAT);
});

it.each([
  `sim.atEnd('done', () => false); a.run((me) => { ${CALL}; });`,
  `sim.linearizable('register'); a.run((me) => { me.invoke('read', {}); ${CALL}; });`,
])('does not also warn if a claim fails: %s', (body) => {
  const rows = loadBody(`${PAIR} b.on('m', () => {}); ${body}`).check(5);
  expect(rows.findLast(({ ok }) => !ok).example.sentence).toContain('waiting for r');
  expect(String(rows[0].warnings)).not.toContain('deadlock');
});

it.each([
  ['true', 5],
  ['me.chance(0.00001)', 0],
])('fails a stuck operation without a claim about the history, if %s', (drops, violated) => {
  const check = (condition) =>
    loadBody(`${PAIR} b.on('m', (me) => { if (!(${condition})) me.reply('r'); });
      a.onStart((me) => { me.invoke('get'); me.send(b, 'm'); }); a.on('r', (me) => me.ok());`)
      .check(5)
      .filter(({ claim }) => claim !== 'no-errors');
  const [row] = check(drops);
  expect(row).toMatchObject({ claim: 'every-operation-returns', ok: false, violated });
  expect(row.example.link).not.toContain('claim=');
  expect(replayLink(row.example.link).verdicts.map(({ claim }) => claim)).toEqual(['no-errors']);
  expect(check('false')).toEqual([]);
});
