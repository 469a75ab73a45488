/** Claims about the end of a run, in systems that never rest. */
import { describe, expect, it } from 'vitest';
import { generateTest } from '../../jobs/generate-test.ts';
import { chooseShare, isDue } from '../../testing/depth.ts';
import { getVerdict, loadBody, replayLink, toLink } from '../../testing/authoring/user-protocol.ts';

/** Two updates can arrive in the wrong order. `repair` may bring the replica up to date. */
const toReplica = (loop, repair = '') => `
  const primary = sim.role('primary');
  const replica = sim.role('replica', { state: { value: 0, ticks: 0, log: [] } });
  primary.run((me) => {
    me.send(replica, 'set', { value: 1 });
    me.sleep(20);
    me.send(replica, 'set', { value: 2 });
  });
  replica.on('set', (me, { value }) => void (me.state.value = value));
  ${loop};
  ${repair};
  sim.atEnd('last', () => replica.state.value === 2);`;

const repeat = (body) => `replica.repeat((me) => { me.sleep(100); ${body} })`;

const onTimer = (body) => `
  replica.onStart((me) => me.setTimer('tick', 100));
  replica.onTimer('tick', (me) => { me.setTimer('tick', 100); ${body} })`;

const POLL = `${repeat(`me.call(primary, 'ping', {}, { reply: 'pong' })`)};
  primary.on('ping', (me) => me.reply('pong'))`;

const PLAIN_SET = 'void (me.state.value = value)';
const NOTING_SET = '{ if (value < me.state.value) me.state.log = [1]; me.state.value = value; }';

const UNTIL_FOUND = { claims: ['last'], endsAtViolation: true };

function check(body, states = 2000) {
  return loadBody(body)
    .check(2, states)
    .find(({ claim }) => claim === 'last');
}

function expectLasting({ ok, search, example }, ending) {
  expect({ ok, outcome: search.outcome }).toEqual({ ok: false, outcome: 'violated' });
  expect(Object.keys(search.continuation)).toEqual(['from', ...ending]);
  const replayed = replayLink(example.link);
  expect(replayed.notApplied).toEqual([]);
  expect(getVerdict(replayed, 'last').outcome).toBe('violated');
}

describe('lasting damage is a violation', () => {
  it.each([
    ['a script that only sleeps', repeat('')],
    ['a timer, beyond its budget', onTimer('')],
    ['a poller', POLL],
    ...(isDue('choice') ? [['a choice', repeat('me.state.ticks = me.choose([0, 1])')]] : []),
  ])('in an exact loop with %s', (_, loop) => {
    const row = check(toReplica(loop));
    expectLasting(row, ['loop']);
    expect(row.search.steps).toBeLessThan(12);
    expect(row.example.sentence).toMatch(/repeats? forever/);
  });

  if (isDue('growing counter')) {
    it('in a loop with a growing counter', () => {
      expectLasting(check(toReplica(repeat('me.state.ticks++')), 200), ['loop']);
    });
  }

  it.each(isDue('no loop') ? [1] : [])('at the planned end, if no loop repeats', () => {
    const grows = repeat(`me.state.log = [(me.state.ticks++).toString(36).replace(/\\d/g, 'x')]`);
    expectLasting(check(toReplica(grows), 200), ['goesOn']);
  });

  it('at a rest that lies beyond a timer’s budget', () => {
    const retries = `replica.onStart((me) => me.setTimer('tick', 100));
      replica.onTimer('tick', (me) => { if (++me.state.ticks < 3) me.setTimer('tick', 100); })`;
    expectLasting(check(toReplica(retries)), []);
  });

  it('although a timeout would repair it, if heartbeats keep restarting that timeout', () => {
    const beats = `sim.role('leader').repeat((me) => { me.sleep(50); me.send(replica, 'beat'); });
      replica.on('beat', (me) => me.setTimer('resync', 300));
      replica.onTimer('resync', (me) => void (me.state.value = 2))`;
    expectLasting(check(toReplica(beats)), ['loop']);
  });

  it('and also if a much faster poller runs beside those heartbeats', () => {
    const beats = `sim.role('leader').repeat((me) => { me.sleep(1000); me.send(replica, 'beat'); });
      replica.on('beat', (me) => me.setTimer('resync', 5000));
      replica.onStart((me) => me.setTimer('resync', 5000));
      replica.onTimer('resync', (me) => void (me.state.value = 2));
      sim.role('ui').repeat((me) => me.sleep(5))`;
    expect(loadBody(toReplica(beats)).find('last', UNTIL_FOUND).outcome).toBe('violated');
  });

  if (isDue('late unrest')) {
    it('in a system that stops resting only after the damage', () => {
      const retries = `replica.repeat((me) => {
      me.waitUntil(() => me.state.log.length > 0);
      me.sleep(100);
      me.state.ticks++;
    })`;
      const protocol = loadBody(toReplica(retries).replace(PLAIN_SET, NOTING_SET));
      const { report } = protocol.runJob('explore', { options: UNTIL_FOUND, states: 3000 });
      expect(report.findings).toMatchObject([{ outcome: 'violated', continuation: {} }]);
    });
  }

  it('in the guided search, which shortens the run', () => {
    const { examples, report } = loadBody(toReplica(POLL)).runJob('guided', { effort: 0.01 });
    expect(report.violations).toMatchObject([{ claim: 'last', continuation: { from: 3 } }]);
    expect(getVerdict(replayLink(toLink(examples[0].spec)), 'last').outcome).toBe('violated');
  });

  it('in shrink, which does not call its run minimal', () => {
    const protocol = loadBody(toReplica(repeat('')));
    const { seed: _, ...spec } = protocol.spec;
    const { report } = protocol.runJob('shrink', { spec, from: 'any', claim: 'last' });
    expect(report).toMatchObject({ isProven: false, shorter: 'There may be a shorter run.' });
    // A run cannot both repeat a loop and go on.
    const test = generateTest(protocol.scenario, report.spec, 'last');
    expect(test).toContain('goesOn: true');
    expect(test).not.toContain('loop:');
  });
});

const countTo = (limit) =>
  `if (me.state.value === 1 && ++me.state.ticks === ${limit}) me.state.value = 2`;

/** The count starts only after the updates have crossed. */
const AFTER_CROSSING = (body) =>
  toReplica(repeat(`if (me.state.log.length > 0) { ${body} }`)).replace(PLAIN_SET, NOTING_SET);

describe('a recovery is no violation', () => {
  it.each(
    chooseShare('recoveries', [
      ['at the next round', toReplica(repeat('me.state.value = 2'))],
      ['after a rare choice', toReplica(repeat('if (me.chance(0.00001)) me.state.value = 2'))],
      ['long after the planned end', AFTER_CROSSING(countTo(700))],
      [
        'by a timer of an hour',
        toReplica(
          repeat(''),
          `replica.onStart((me) => me.setTimer('sync', 3_000_000));
        replica.onTimer('sync', (me) => { me.state.value = 2; me.setTimer('sync', 3_000_000); });
        sim.explore({ maxTimeouts: 1, longTimers: ['sync'] })`,
        ),
      ],
      [
        'beyond a constraint',
        `${AFTER_CROSSING(countTo(9))} sim.constraint('few', () => replica.state.ticks < 3);`,
      ],
    ]),
  )('%s, and a complete search says that every state can recover', (_, body) => {
    const { ok, unchecked, search } = check(body);
    expect({ ok, unchecked }).toEqual({ ok: true, unchecked: undefined });
    expect(search).toMatchObject({ outcome: 'holds', isComplete: true, canRecover: true });
  });

  it.each(chooseShare('deadlines', [90_000, 86_400_000]))(
    'when a clock has passed %i ms',
    (due) => {
      const row = check(toReplica(repeat(`if (me.now() > ${due}) me.state.value = 2`)), 100);
      expect([row.ok, row.search.outcome]).toEqual([true, 'not judged']);
    },
  );

  it.each(isDue('slow progress') ? [1] : [])('and slow progress is not checked', () => {
    const body = AFTER_CROSSING('me.state.ticks++').replace(
      '=== 2);',
      '=== 2 || replica.state.ticks > 1e9);',
    );
    const { ok, unchecked, search } = check(body, 100);
    expect({ ok, unchecked }).toEqual({ ok: true, unchecked: 'not judged' });
    expect(search.why).toMatch(/cannot tell a slow recovery/);
  });

  it.each([
    ['me.state.done = ++me.state.age >= 24', true],
    ['me.state.age = 1', false],
  ])('if it may come after many rounds of a rare timer: %s', (sweep, ok) => {
    const row = check(`const s = sim.role('s', { state: { age: 0, done: false } });
      s.onStart((me) => { me.setTimer('beat', 100); me.setTimer('sweep', 600_000); });
      s.onTimer('beat', (me) => me.setTimer('beat', 100));
      s.onTimer('sweep', (me) => { ${sweep}; me.setTimer('sweep', 600_000); });
      sim.atEnd('last', () => s.state.done);`);
    expect([row.ok, row.search.outcome === 'violated']).toEqual([ok, !ok]);
  });

  it('but an incomplete search proves nothing, and states no depth', () => {
    const { unchecked, search } = check(toReplica(repeat('me.state.ticks++; me.state.value = 2')));
    expect(unchecked).toBe('incomplete');
    expect(search).toMatchObject({ outcome: 'not judged', hasNoDepth: true });
  });
});

it('recovery beyond a budget is tested for each of the symmetric nodes', () => {
  const toRetries = (stuck) => `
    const nodes = sim.role('n', { count: 2, state: { tries: 0, wins: false, done: false } });
    const judge = sim.role('judge', { state: { chosen: false } });
    nodes.onStart((me) => me.send(judge, 'ask'));
    judge.on('ask', (me) => { if (!me.state.chosen) me.reply('go'); me.state.chosen = true; });
    nodes.on('go', (me) => me.setTimer('retry', 10));
    nodes.onTimer('retry', (me) => {
      if (++me.state.tries < 3) me.setTimer('retry', 10);
      else me.state.done = me.index !== ${stuck};
    });
    sim.explore({ maxTimeouts: 1 });
    sim.atEnd('last', () => nodes.states.some(({ done }) => done));`;
  const outcomes = [0, 1, 2].map((stuck) => loadBody(toRetries(stuck)).find('last').outcome);
  expect(outcomes).toEqual(['violated', 'violated', 'holds']);
});
