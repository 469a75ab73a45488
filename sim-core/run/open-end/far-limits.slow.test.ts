/** A limit that no copy of a run reaches leaves the claims that it may affect unknown. */
import { expect, it } from 'vitest';
import { getVerdict, importBody, loadBody } from '../../testing/authoring/user-protocol.ts';

const judge = (body) => getVerdict(loadBody(body).run(), 'good').outcome;

const toHourly = (code) => `const s = sim.role('s', { state: { ticks: 0, isOn: true } });
  s.onStart((me) => me.setTimer('tick', 100));
  s.onTimer('tick', (me) => { me.setTimer('tick', 100); me.state.ticks++; ${code} });`;

it.each([
  ['atEnd', 'if (me.state.ticks > 90_000) me.state.isOn = false;', 'unknown'],
  ['always', 'if (me.state.ticks % 90_000 === 0) me.state.isOn = false;', 'unknown'],
  ['always', 'if (me.state.ticks % 9000 === 0) me.state.isOn = false;', 'violated'],
  ['always', 'if (me.state.ticks > 1e9) me.state.isOn = false;', 'unknown'],
  ['always', 'if (me.state.ticks > 1e15) me.state.isOn = false;', 'holds'],
  ['always', 'me.state.isOn = Math.min(Infinity, me.state.ticks) > 0;', 'holds'],
  ['always', 'me.state.isOn = (me.state.ticks | 0) > 0;', 'unknown'],
  ['always', 'if (me.state.ticks > 2 ** 31 - 1) throw new Error();', 'unknown'],
  ['always', 'me.state.isOn = me.now() < 2 * 365 * 86_400_000;', 'unknown'],
  ['atEnd', 'if (me.state.ticks > 20_000) me.state.isOn = true;', 'holds'],
  ['atEnd', 'if (me.state.ticks > 90_000) me.state.ticks = 0;', 'holds'],
])('judges %s without faults, beside %s', (kind, code, outcome) => {
  expect(judge(`${toHourly(code)} sim.${kind}('good', () => s.state.isOn);`)).toBe(outcome);
});

it.each([
  ['!s.state.isOn', { ok: false, violated: 0 }],
  ['s.state.ticks > 9000', { ok: true, violated: 1 }],
  ['s.state.ticks > 60_000', { ok: true, unchecked: 'skipped' }],
])('checks the possibility %s beside a counter that wraps around', (condition, expected) => {
  const body = toHourly('if (me.state.ticks > 65_535) me.state.ticks = 0;');
  const rows = loadBody(`${body} sim.possible('good', () => ${condition});`).check(1, 0);
  expect(rows.find(({ claim }) => claim === 'good')).toMatchObject(expected);
});

it('doubts a limit that a script has too few waits to reach', () => {
  const body = `const s = sim.role('s', { state: { n: 0, isOn: true } });
    s.run((me) => { while (true) { me.sleep(100); me.state.isOn = ++me.state.n < 900; } });
    sim.always('good', () => s.state.isOn);`;
  expect(judge(body)).toBe('unknown');
});

it.each([
  ['isOn', 'unknown'],
  ['isOld', 'holds'],
])('follows a far limit to the field %s of an imported protocol', (field, outcome) => {
  const code = `if (me.state.ticks > 90_000) me.state.${field} = false;`;
  const body = toHourly(code).replace('isOn: true', 'isOn: true, isOld: true');
  const protocol = importBody(`${body} sim.always('good', () => s.state.isOn);`);
  expect(getVerdict(protocol.run(), 'good').outcome).toBe(outcome);
});

it('doubts only the claims that a far limit may affect', () => {
  const run = loadBody(`${toHourly('if (me.state.ticks > 90_000) me.state.isOn = false;')}
    const other = sim.role('other', { state: { isReady: true } });
    sim.always('good', () => s.state.isOn); sim.always('ready', () => other.state.isReady);`).run();
  const outcomes = ['good', 'ready'].map((claim) => getVerdict(run, claim).outcome);
  expect(outcomes).toEqual(['unknown', 'holds']);
});

it('names the line of the limit, and doubts no-errors if it may throw', () => {
  const run = loadBody(toHourly(`\n\nif (me.state.ticks > 90_000) throw new Error();`)).run();
  expect(getVerdict(run, 'no-errors')).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringContaining('the limit in line 5,'),
  });
});

it.each(['% 4096', '& 0xfff'])('passes the end of a sequence number %s', (wrap) => {
  const body = `const s = sim.role('s', { state: { seq: 0, isOn: true } });
    s.repeat((me) => { me.sleep(100); const { seq } = me.state;
      me.state.seq = (seq + 1) ${wrap}; me.state.isOn &&= me.state.seq > seq; });
    sim.always('good', () => s.state.isOn);`;
  expect(judge(body)).toBe('violated');
});

it.each([
  ['me.now() + 3_600_000', 'holds'],
  ['3_600_000', 'unknown'],
])('skips to the renewal of a lease until %s, and to its end', (until, outcome) => {
  const body = `const c = sim.role('c', { state: { until: 3_600_000, isOn: true } });
    c.repeat((me) => { me.sleep(100);
      if (me.state.until - me.now() < 1_800_000) { me.sleep(5); me.state.until = ${until}; }
      me.state.isOn = me.now() < me.state.until; });
    sim.always('good', () => c.state.isOn);`;
  expect(judge(body)).toBe(outcome);
});

it('takes a deadline in ticks that keeps being renewed for no limit', () => {
  const code = `if (me.state.ticks - me.state.seen > 90_000) me.state.isOn = false;
    me.state.seen = me.state.ticks;`;
  const body = toHourly(code).replace('ticks: 0', 'ticks: 0, seen: 0');
  expect(judge(`${body} sim.always('good', () => s.state.isOn);`)).toBe('holds');
});

it('does not pass an hour of the day with one jump', () => {
  const code = 'me.state.isOn = Math.floor(me.now() / 3_600_000) % 24 !== 3;';
  expect(judge(`${toHourly(code)} sim.always('good', () => s.state.isOn);`)).toBe('unknown');
});

it('says that the runs of a planted bug are unknown', () => {
  const body = `sim.defaultVariant('main', { breaks: 'good' });
    ${toHourly('me.state.isOn = me.state.ticks < 90_000;')}
    sim.always('good', () => s.state.isOn);`;
  const row = loadBody(body)
    .check(2, 0)
    .find(({ claim }) => claim === 'good');
  expect(row.sentence).toContain('(expected at least once). Unknown in 2 of 2 runs');
});

it.each([
  ['main', 'holds'],
  ['bug', 'unknown'],
])('reads only the limits of the variant %s', (variant, outcome) => {
  const body = toHourly('if (bug && me.state.ticks > 90_000) me.state.isOn = false;');
  const claim = `const bug = sim.variant('bug'); sim.atEnd('good', () => s.state.isOn);`;
  expect(getVerdict(loadBody(body + claim, variant).run(), 'good').outcome).toBe(outcome);
});

it.each([
  [400_000, 'violated'],
  [3_600_000, 'unknown'],
])('follows a deadline of %d ms to the next one', (time, outcome) => {
  const code = `const { state } = me;
    if (!state.since && me.now() > ${time}) state.since = me.now();
    if (state.since && me.now() - state.since > ${4 * time}) state.isOn = false;`;
  const body = toHourly(code).replace('ticks: 0', 'ticks: 0, since: 0');
  expect(judge(`${body} sim.always('good', () => s.state.isOn);`)).toBe(outcome);
});

it('follows a deadline to a count that it starts', () => {
  const code = 'if (me.now() > 3_600_000 && ++me.state.misses > 90_000) me.state.isOn = false;';
  const body = toHourly(code).replace('ticks: 0', 'ticks: 0, misses: 0');
  expect(judge(`${body} sim.always('good', () => s.state.isOn);`)).toBe('unknown');
});

it.each([
  [-1000, 'holds'],
  [1000, 'unknown'],
])('sees a token of an hour that is renewed %d ms after its end', (delay, outcome) => {
  const code = `if (me.now() > me.state.ends + ${delay}) me.state.ends = me.now() + 3_600_000;
    me.state.isOn = me.now() < me.state.ends;`;
  const body = toHourly(code).replace('ticks: 0', 'ticks: 0, ends: 3_600_000');
  expect(judge(`${body} sim.always('good', () => s.state.isOn);`)).toBe(outcome);
});

it('doubts a deadline that a busy system tests too rarely to skip to it', () => {
  const body = `sim.role('busy').repeat((me) => me.sleep(0.5));
    ${toHourly('me.state.isOn = me.now() < 3_600_000;')} sim.always('good', () => s.state.isOn);`;
  expect(judge(body)).toBe('unknown');
});

const ROUNDS = {
  deadline: (code) =>
    toHourly(`if (me.now() > me.state.ends) { me.state.ends = me.now() + 3_600_000; ${code} }`),
  timer: (code, time = 3_600_000) => `
    ${toHourly(`if (me.state.ticks === 1) me.setTimer('round', ${time});`)}
    s.onTimer('round', (me) => { me.setTimer('round', ${time}); ${code} });`,
};

const judgeRounds = (body) => {
  const fields = `ticks: 0, misses: 0, list: [], phase: 'a', ends: 3_600_000`;
  return judge(`${body.replace('ticks: 0', fields)} sim.always('good', () => s.state.isOn);`);
};

const PHASES = `me.state.phase = { a: 'b', b: 'c', c: 'd' }[me.state.phase] ?? 'end';
  me.state.isOn = me.state.phase !== 'end';`;

it.each(['deadline', 'timer'])('doubts a count of the rounds of an hourly %s', (kind) => {
  const counts = [
    'me.state.isOn = ++me.state.misses <= 2;',
    'me.state.isOn = ++me.state.misses < 500;',
    `me.state.isOn = me.state.list.push('late') < 500;`,
    'me.state.misses = (me.state.misses + 1) % 5; me.state.isOn = me.state.misses > 0;',
    PHASES,
    `me.state.isOn = ++me.state.misses > 0 && me.state.list.push('late') > 0;`,
  ];
  const outcomes = counts.map((code) => judgeRounds(ROUNDS[kind](code)));
  expect(outcomes).toEqual([...Array(5).fill('unknown'), 'holds']);
});

it('follows several rounds of a rare timer within reach', () => {
  expect(judgeRounds(ROUNDS.timer(PHASES, 200_000))).toBe('violated');
});

it('ends the rounds before a script reaches its limit of waits', () => {
  const body = `sim.role('loop').run((me) => { while (true) me.sleep(50); });
    sim.role('sweeper').repeat((me) => me.sleep(3_600_000));`;
  expect(getVerdict(loadBody(body).run(), 'no-errors').outcome).toBe('holds');
});

it('passes each slot of an hourly cycle', () => {
  const code =
    'me.state.misses = (me.state.misses + 1) % 24; me.state.isOn = me.state.misses < 24;';
  expect(judgeRounds(ROUNDS.timer(code))).toBe('holds');
});

it.each([120_000, 400_000, 3_600_000])(
  'doubts an expiry that a sweep tests every %d ms',
  (time) => {
    const code = `me.state.isOn = me.now() < ${1000 * time};`;
    expect(judgeRounds(ROUNDS.timer(code, time))).toBe('unknown');
  },
);

it('does not fail a claim that an hourly sweep makes true after 90 days', () => {
  const body = ROUNDS.timer('me.state.isOn = me.now() < 90 * 86_400_000;');
  expect(judge(`${body} sim.atEnd('good', () => !s.state.isOn);`)).toBe('unknown');
});
