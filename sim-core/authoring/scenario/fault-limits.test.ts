/** Limits on crashed nodes, recurring faults and clock jumps. */
import { describe, expect, it } from 'vitest';
import { startShrinking } from '../../explore/shrink/shrink.ts';
import { getVerdict, listEvents, loadBody, unwrap } from '../../testing/authoring/user-protocol.ts';

function listFaults(body: string, seed = 1): string[] {
  const kinds = ['crash', 'restart', 'pause', 'resume', 'partition', 'heal', 'clock'] as const;
  return listEvents(loadBody(body).run(seed), ...kinds).map(({ at, kind, node }) =>
    `${at / 1000} ${kind} ${node}`.trim(),
  );
}

const THREE = `
  const a = sim.role('a', { count: 3 });
  sim.always('majority', () => a.nodes.filter((n) => n.isUp).length >= 2);`;

describe('sim.maxDown', () => {
  it('keeps two crashes apart in the search, even with a raised budget', () => {
    const body = `${THREE}
      sim.crash(a, { count: 1, at: 100, for: 10 });
      sim.crash(a, { count: 1, at: 500, for: 10 });`;
    expect(loadBody(body).find('majority').outcome).toBe('violated');
    const limited = loadBody(`sim.maxDown(1); ${body}`);
    expect(limited.find('majority').outcome).toBe('holds');
    expect(limited.find('majority', { budgets: { crashes: 4 } }).outcome).toBe('holds');
  });

  it('limits only the named nodes, which are then not symmetric to the others', () => {
    const protocol = loadBody(`${THREE}
      sim.crash(a, { at: 1, for: 10 });
      sim.maxDown(1, ['A1', 'A2']);
      const isUp = (index) => a.nodes[index].isUp;
      sim.always('named', () => isUp(0) || isUp(1));
      sim.always('other', () => isUp(1) || isUp(2));`);
    expect(protocol.find('named').outcome).toBe('holds');
    expect(protocol.find('other').outcome).toBe('violated');
  });

  it('makes a crash wait for a restart, and extends the run', () => {
    expect(listFaults(`${THREE} sim.crash(a, { at: 10, for: 1500 }); sim.maxDown(1);`)).toEqual([
      ...['10 crash A1', '1510 restart A1', '1510.001 crash A2', '3010.001 restart A2'],
      ...['3010.002 crash A3', '4510.002 restart A3'],
    ]);
    expect(listFaults(`${THREE} sim.crash(a, { at: 10 }); sim.maxDown(2);`)).toHaveLength(2);
  });

  it.each(["afterSending: 'ping'", 'midStep: true'])('binds a crash with %s', (trigger) => {
    const body = `${THREE}
      a.onStart((me) => me.setTimer('tick', 5));
      a.onTimer('tick', (me) => me.broadcast('ping'));
      a.on('ping', () => {});
      sim.crash(['A1', 'A2'], { ${trigger}, probability: 0.7, for: 20 });
      sim.crash('A3', { at: [0, 20], for: 20 });
      sim.explore({ maxTimeouts: { A1: 1, A2: 1, A3: 0 }, maxCrashes: 2 });`;
    expect(loadBody(body).countViolations('majority', 10)).toBeGreaterThan(0);
    const limited = loadBody(`${body} sim.maxDown(1);`);
    expect(limited.countViolations('majority', 20)).toBe(0);
    expect(limited.find('majority').outcome).toBe('holds');
  });

  it('keeps the restart between two crashes in a shrunk run', () => {
    const { scenario, spec } = loadBody(`
      const a = sim.role('a', { count: 2, state: { warm: false } });
      a.onStart((me) => { me.state.warm = true; });
      a.onRestart(() => {});
      sim.crash(a, { at: 10, for: 10 });
      sim.maxDown(1);
      sim.always('warm', () => a.states.some(({ warm }) => warm));`);
    const task = unwrap(startShrinking(scenario, spec));
    while (task.advance());
    const types = task.report().steps.map((step) => 'fault' in step && step.fault.type);
    expect(types).toEqual(['crash', 'restart', 'crash']);
  });
});

describe('a recurring fault', () => {
  it.each([
    ['crash', 'for: 5', 6],
    ['pause', 'for: 5', 6],
    ['partition', 'for: 5', 6],
    ['clockJump', 'by: 5', 3],
  ])('repeats a %s, and extends the run', (type, option, events) => {
    const options = `{ count: 1, at: 10, ${option}, every: 2000, times: 3 }`;
    const faults = listFaults(`${THREE} sim.${type}(a, ${options});`);
    expect(faults).toHaveLength(events);
    expect(faults.map((one) => parseFloat(one))).toEqual(expect.arrayContaining([10, 2010, 4010]));
  });

  it('draws the node and the time of each round', () => {
    const body = `${THREE} sim.crash(a, { count: 1, at: [0, 50], for: 1, every: 100, times: 12 });`;
    const crashes = listEvents(loadBody(body).run(), 'crash');
    expect(new Set(crashes.map(({ node }) => node)).size).toBe(3);
    expect(new Set(crashes.map(({ at }) => at % 100_000)).size).toBe(12);
  });

  it('gives the search a crash for each round', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { boots: 0 }, durable: ['boots'] });
      a.onRestart((me) => { me.state.boots++; });
      sim.crash(a, { at: 10, for: 5, every: 50, times: 3 });
      sim.always('two', () => a.state.boots <= 2);
      sim.always('three', () => a.state.boots <= 3);`);
    expect(protocol.find('two').outcome).toBe('violated');
    expect(protocol.find('three')).toEqual({ claim: 'three', outcome: 'holds' });
  });
});

describe('a clock jump', () => {
  const listTimes = (options: string) =>
    loadBody(`
      const a = sim.role('a');
      a.onStart((me) => { me.setTimer('t', 60, 'a'); me.setTimer('t', 40, 'b'); });
      a.onTimer('t', (me, key) => me.note(key + ' ' + me.trueTime() + ' ' + me.now()));
      sim.clockJump(a, { at: 10, ${options} });`).listNotes();

  it('moves the clock, and the timers only if it says so', () => {
    expect(listTimes('by: 100')).toEqual(['b 40 140', 'a 60 160']);
    expect(listTimes('by: -100')).toEqual(['b 40 -60', 'a 60 -40']);
    expect(listTimes('by: 100, timers: true')).toEqual(['b 10 110', 'a 10 110']);
    expect(listTimes('by: -100, timers: true')).toEqual(['b 140 40', 'a 160 60']);
  });

  it('leaves a claim unchecked only if the claim may depend on it', () => {
    const load = (handler: string, rest = '') =>
      loadBody(`
        const a = sim.role('a', { state: { ok: true } });
        a.onStart((me) => me.setTimer('t', 50));
        a.onTimer('t', (me) => { ${handler} });
        sim.clockJump(a, { at: 10, by: -100, timers: false });
        sim.always('ok', () => a.state.ok); ${rest}`);
    const reads = load('me.state.ok = me.now() >= 0;');
    expect(getVerdict(reads.run(), 'ok').outcome).toBe('violated');
    expect(reads.find('ok')).toMatchObject({ why: expect.stringMatching(/clock jump in line 4/) });
    const long = `sim.explore({ longTimers: ['t'] });`;
    expect(load('', long).find('ok').outcome).toBe('holds');
    const early = `${long} sim.clockJump(a, { at: 1, by: 9, timers: true });`;
    expect(load('', early).find('ok').outcome).toBe('not judged');
  });
});

it.each([
  ['sim.maxDown(a, 1)', /takes the number first/],
  ['sim.maxDown(4, a)', /from 0 to 3, not 4/],
  ['sim.maxDown(1, "A4")', /no node “A4”/],
  ['sim.clockJump(a, { at: 1 })', /needs “by”/],
  ['sim.clockJump(a, { by: 1 })', /needs “at”/],
  ['sim.clockJump(a, { at: 1, by: 0 })', /no effect/],
  ['sim.clockJump(a, { at: 1, by: 1, for: 1 })', /no option “for”/],
  ['sim.crash(a, { at: 1, for: 1, every: 5 })', /needs “times”/],
  ['sim.crash(a, { at: 1, for: 1, times: 5 })', /needs “every”/],
  ['sim.crash(a, { at: 1, every: 5, times: 2 })', /must end/],
  ['sim.crash(a, { midStep: true, for: 1, every: 5, times: 2 })', /“every” needs “at”/],
  ['sim.pause(a, { at: 1, for: 1, every: 50, times: 3 }); sim.duration(100)', /may not fit/],
  ['sim.pause(a, { at: 1, for: 1, every: 50, times: 3 }); sim.crash(a, { at: 70 })', /never ends/],
])('rejects %s', (declaration, error) => {
  expect(() => loadBody(`${THREE} ${declaration};`)).toThrow(error);
});
