/** The search never says "holds" about something that it has left out. */
import { describe, expect, it } from 'vitest';
import { getVerdict, loadBody } from '../../../testing/authoring/user-protocol.ts';

function notChecked(why: RegExp) {
  return { outcome: 'not judged', why: expect.stringMatching(why) };
}

function holdsWithin(limit: RegExp) {
  return { outcome: 'holds', limit: expect.stringMatching(limit) };
}

describe('a claim about the end of a run', () => {
  it('is violated if a client polls forever, beyond its budget', () => {
    const protocol = loadBody(`
      const client = sim.role('client', { state: { done: false } });
      const server = sim.role('server', { state: { isSpent: false } });
      client.repeat((me) => {
        me.send(server, 'poll');
        me.state.done = me.receive('result', { timeout: 200 }) !== undefined;
      }, { until: ({ done }) => done });
      server.on('poll', (me) => {
        if (!me.state.isSpent) me.reply('result');
        me.state.isSpent = true;
      });
      sim.network({ lossRate: 0.3 });
      sim.explore({ maxTimeouts: 2, maxLosses: 1 });
      sim.atEnd('done', () => client.state.done);`);
    expect(protocol.countViolations('done', 20)).toBeGreaterThan(0);
    expect(getVerdict(protocol.replayCounterexample('done'), 'done').outcome).toBe('violated');
  });

  const rally = (handler: string) => `
    const players = sim.role('player', { count: 2, state: { done: true }, symmetric: false });
    players.onStart((me) => { if (me.index === 0 && me.chance(0.5)) me.broadcast('ball'); });
    players.on('ball', (me) => { ${handler}; me.reply('ball'); });
    sim.duration(100);
    sim.atEnd('done', () => players.states[0].done);`;

  it.each([
    ['stays false', 'me.state.done = false', { outcome: 'violated' }],
    ['is false again and again', 'me.state.done = !me.state.done', { canRecover: true }],
  ])('does not simply hold if messages circulate while it %s', (_, handler, finding) => {
    const protocol = loadBody(rally(handler));
    expect(protocol.countViolations('done', 20)).toBeGreaterThan(0);
    expect(protocol.find('done')).toMatchObject(finding);
    expect(protocol.find('done', { depth: 99 })).toMatchObject(notChecked(/cycle/));
  });

  it('holds if it is true throughout every cycle', () => {
    expect(loadBody(rally('')).find('done').outcome).toBe('holds');
  });

  it('says so if the run was still busy at its duration', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { done: false } });
      a.run((me) => { me.sleep(3000); me.state.done = true; });
      sim.atEnd('done', () => a.state.done);
      sim.duration(2000);`);
    expect(getVerdict(protocol.run(), 'done').sentence).toBe(
      '“done” is false when the run ends: a.done = false. a is still sleeping. ' +
        'The run was cut off after 2000 ms, which sim.duration sets.',
    );
  });
});

describe('a fault that the search does not model', () => {
  const greeting = (faults: string) => `
    const a = sim.role('a');
    const b = sim.role('b', { state: { got: '' } });
    a.run((me) => { me.send(b, 'part', { s: 'x' }); me.sleep(50);
      me.send(b, 'part', { s: 'y' }); });
    b.on('part', (me, { s }) => { me.state.got += s; });
    b.onTimer('slow', () => {});
    ${faults};
    sim.atEnd('complete', () => b.state.got.length === 2);
    sim.always('prefix', () => 'xy'.startsWith(b.state.got));
    sim.always('short', () => b.state.got.length <= 2);
    sim.always('kept', () => b.state.got !== '' || sim.inFlight.length > 0);`;
  const PARTITION = 'sim.partition(b, { at: 0, for: 20 })';

  it.each([
    ['complete', PARTITION],
    ['kept', PARTITION],
    ['prefix', `sim.network({ link: 'fifo' }); ${PARTITION}`],
    ['complete', `sim.network({ link: 'tcp' }); sim.partition(b, { at: 0 })`],
  ])('leaves “%s” not checked: %s', (claim, faults) => {
    const protocol = loadBody(greeting(faults));
    expect(protocol.countViolations(claim, 3)).toBe(3);
    expect(protocol.find(claim)).toMatchObject(notChecked(/the partition in line 7/));
  });

  it('is searched with a budget of partitions', () => {
    const options = { budgets: { partitions: 1 } };
    const protocol = loadBody(greeting(`sim.network({ link: 'fifo' }); ${PARTITION}`));
    const { verdicts } = protocol.replayCounterexample('prefix', protocol.find('prefix', options));
    expect(verdicts.find(({ claim }) => claim === 'prefix')?.outcome).toBe('violated');
    expect(protocol.find('short', options)).toMatchObject({
      outcome: 'holds',
      limit: expect.stringContaining('a partition occurs at most once'),
    });
  });

  it('does not matter where a delay has the same effect', () => {
    expect(loadBody(greeting(PARTITION)).find('short')).toEqual({
      claim: 'short',
      outcome: 'holds',
    });
  });

  it('is named if it can outlast a long timer', () => {
    const faults = `sim.pause(a, { at: 1, for: 9 }); sim.explore({ longTimers: ['slow'] })`;
    expect(loadBody(greeting(faults)).find('short')).toMatchObject(notChecked(/pause in line 7/));
  });

  it('is named if a node crashes twice, and the second time for good', () => {
    const protocol = loadBody(`
      const a = sim.role('a');
      sim.crash(a, { at: 1, for: 1 });
      sim.crash(a, { at: 9 });
      sim.atEnd('up', () => a.nodes[0].isUp);`);
    expect(protocol.countViolations('up', 1)).toBe(1);
    expect(protocol.find('up')).toMatchObject(notChecked(/line 3 crashes permanently/));
  });
});

describe('time and random numbers', () => {
  it.each([
    ['me.now()', 'me.state.n = me.now()', 'a.state.n < 5'],
    ['me.trueTime()', 'me.state.n = me.trueTime()', 'a.state.n < 5'],
    ['me.random', 'me.state.n = me.random(1, 1000)', 'a.state.n % 7 !== 1'],
    ['sim.now', '', 'sim.now < 5'],
    ['a mark’s time', `me.mark('here')`, 'history.marks.every(({ time }) => time < 5)'],
    [
      'an operation’s time',
      `me.invoke('op')`,
      'history.operations.every((op) => op.startedAt < 5)',
    ],
    ['a time within try', '', '(() => { try { return sim.now < 5; } catch { return true; } })()'],
  ])('leave a claim not checked: %s', (_, step, condition) => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { n: 0 } });
      a.run((me) => { me.sleep(10); ${step}; });
      sim.always('claim', (history) => ${condition});`);
    expect(protocol.countViolations('claim', 30)).toBeGreaterThan(0);
    expect(protocol.find('claim')).toMatchObject(notChecked(/reads a (?:clock|time)/));
  });

  it('leave a timed claim to the seeds', () => {
    const protocol = loadBody(`sim.role('a'); sim.always('claim', () => true, { timed: true });`);
    expect(protocol.find('claim')).toMatchObject(notChecked(/elapsed time/));
  });
});

describe('budgets', () => {
  const ticks = (budgets: string) => `
    const a = sim.role('a', { state: { ticks: 0 } });
    a.onStart((me) => me.setTimer('tick', 10));
    a.onTimer('tick', (me) => { if (++me.state.ticks < 3) me.setTimer('tick', 10); });
    sim.always('few', () => a.state.ticks < 3);
    sim.always('bounded', () => a.state.ticks <= 3);
    ${budgets};`;

  it('leave a claim not checked if a default cuts runs off', () => {
    expect(loadBody(ticks('')).find('few')).toMatchObject(
      notChecked(/default budget.*fires at most once/),
    );
  });

  it.each(['2', '{ tick: 2 }', '{ a: 2 }'])('are named with the result if declared: %s', (max) => {
    const protocol = loadBody(ticks(`sim.explore({ maxTimeouts: ${max} })`));
    expect(protocol.find('few')).toMatchObject(
      holdsWithin(/“tick” timer of a fires at most twice/),
    );
  });

  it('are not named if they cut nothing off', () => {
    const protocol = loadBody(ticks('sim.explore({ maxTimeouts: 3 })'));
    expect(protocol.find('few').outcome).toBe('violated');
    expect(protocol.find('bounded')).toEqual({ claim: 'bounded', outcome: 'holds' });
  });

  it('count each key of a timer separately', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { rung: [] } });
      a.onStart((me) => { me.setTimer('alarm', 5, 'x'); me.setTimer('alarm', 9, 'y'); });
      a.onTimer('alarm', (me, key) => { me.state.rung.push(key); });
      sim.always('one', () => a.state.rung.length <= 1);`);
    expect(protocol.countViolations('one', 2)).toBe(2);
    expect(protocol.find('one').outcome).toBe('violated');
  });

  const echo = (faults: string) => `
    const a = sim.role('a', { state: { heard: 0, boots: 0 }, durable: ['boots'] });
    a.onStart((me) => { me.send(a, 'echo'); me.send(a, 'echo'); });
    a.onRestart((me) => { me.state.boots++; });
    a.on('echo', (me) => { me.state.heard++; });
    sim.atEnd('some', () => a.state.heard > 0);
    sim.always('few', () => a.state.heard < 4 && a.state.boots < 2);
    ${faults};`;
  const TWO_CRASHES = 'sim.crash(a, { at: 1, for: 1 }); sim.crash(a, { at: 5, for: 1 })';

  it.each([
    ['some', 'sim.network({ lossRate: 0.6 })', '', notChecked(/default budget.*a loss/)],
    [
      'some',
      'sim.network({ lossRate: 0.6 })',
      'maxLosses: 1',
      holdsWithin(/loss occurs at most once/),
    ],
    ['some', 'sim.network({ lossRate: 0.6 })', 'maxLosses: 0', holdsWithin(/loss never occurs/)],
    ['some', 'sim.network({ lossRate: 0.6 })', 'maxLosses: 2', { outcome: 'violated' }],
    ['few', 'sim.network({ duplicationRate: 0.6 })', '', notChecked(/default budget.*a duplicate/)],
    ['few', 'sim.network({ duplicationRate: 0.6 })', 'maxDuplicates: 2', { outcome: 'violated' }],
    ['few', TWO_CRASHES, '', { outcome: 'violated' }],
    ['few', TWO_CRASHES, 'maxCrashes: 1', holdsWithin(/crash occurs at most once/)],
    ['few', TWO_CRASHES, 'maxCrashes: 0', holdsWithin(/crash never occurs/)],
  ])('limit “%s” with %s and { %s }', (claim, faults, budgets, expected) => {
    const protocol = loadBody(echo(`${faults}; sim.explore({ ${budgets} })`));
    expect(protocol.countViolations(claim, 20)).toBeGreaterThan(0);
    expect(protocol.find(claim)).toMatchObject(expected);
  });

  it('name the assumption about a long timer', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { order: '' } });
      a.onStart((me) => { me.send(a, 'echo'); me.setTimer('give up', 500); });
      a.on('echo', (me) => { me.state.order += 'e'; });
      a.onTimer('give up', (me) => { me.state.order += 't'; });
      sim.explore({ longTimers: ['give up'] });
      sim.always('echo first', () => !a.state.order.startsWith('t'));`);
    expect(protocol.find('echo-first')).toMatchObject(holdsWithin(/“give up” fires only when/));
  });

  it('leave a claim not checked if the states have no end', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { n: 0 } });
      a.repeat((me) => { me.sleep(1); me.state.n++; });
      sim.always('claim', () => a.state.n >= 0);`);
    expect(protocol.find('claim', { mostBytes: 3_000_000 })).toMatchObject(notChecked(/memory/));
  });
});

it('does not take the timer budget of one node as declared for its peers', () => {
  const protocol = loadBody(`
    const servers = sim.role('server', { count: 2, state: { n: 0 } });
    servers.onStart((me) => me.setTimer('tick', 5));
    servers.onTimer('tick', (me) => { if (++me.state.n < 3) me.setTimer('tick', 5); });
    sim.explore({ maxTimeouts: { S1: 5 } });
    sim.always('claim', () => servers.states[1].n < 2);`);
  expect(protocol.find('claim')).toMatchObject({
    outcome: 'not judged',
    why: expect.stringContaining('the “tick” timer of S2 fires at most once'),
  });
});

it('reports no violation that needs a clock outside the declared skew', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { offset: 0 } });
    a.onStart((me) => { me.state.offset = me.now() - me.trueTime(); });
    sim.skew(a, [50, 60]);
    sim.always('claim', () => a.state.offset >= 50);`);
  expect(protocol.find('claim').outcome).toBe('not judged');
});
