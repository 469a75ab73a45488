import { describe, expect, it } from 'vitest';
import { toModelSpec } from '../../../explore/exhaustive/search-protocol.ts';
import { runJob } from '../../../jobs/execute.ts';
import type { Timing } from '../../../lesson/check-row.ts';
import { findTiming } from '../../../run/steps/example.ts';
import {
  getVerdict,
  listEvents,
  loadBody,
  replayLink,
  unwrap,
} from '../../../testing/authoring/user-protocol.ts';

/** Checks the shortest counterexample of the claim `safe`. */
function checkTiming(body: string, claim = 'safe'): Timing | null | undefined {
  const protocol = loadBody(body);
  const finding = protocol.find(claim, { claims: [claim], endsAtViolation: true });
  if (finding.outcome !== 'violated') throw new Error(`Found ${JSON.stringify(finding)}.`);
  const { scenario, spec } = protocol;
  return findTiming(scenario, { claim, spec: toModelSpec(scenario, spec.variant, finding) }).timing;
}

function getResult(body: string, claim?: string): string | undefined {
  const timing = checkTiming(body, claim);
  return timing?.isPossible ? 'possible' : timing?.ignores;
}

/** A request and its reply race with a timeout of 50 ms. */
const race = (more: string) => `
  const a = sim.role('a', { state: { isLate: false } });
  const b = sim.role('b', { state: { n: 0 }, durable: ['n'] });
  a.onStart((me) => { me.send(b, 'ping'); me.setTimer('timeout', 50); });
  b.on('ping', (me) => { me.state.n++; me.reply('pong'); });
  a.on('pong', (me) => me.cancelTimer('timeout'));
  a.onTimer('timeout', (me) => void (me.state.isLate = true));
  ${more};
  sim.always('safe', () => !a.state.isLate);`;

describe('a timeout that beats a reply', () => {
  it('names the latency and the timer, with their numbers and lines', () => {
    expect(checkTiming(race('sim.network({ latency: [1, 20] })'))).toEqual({
      isPossible: false,
      ignores: 'latency',
      line: 7,
      sentence:
        'These steps ignore the declared timing by 30 ms: either “ping” from a to b is slower ' +
        'than its latency (1 ms to 20 ms, line 7), or the “timeout” timer of a fires too early ' +
        '(50 ms, line 3).',
    });
  });

  it.each([
    ['possible', 'sim.network({ latency: [1, 30] })'],
    ['latency', 'sim.network({ latency: [1, 24] })'],
    ['possible', 'sim.network({ from: b, latency: [1, 45] })'],
    ['possible', 'sim.network({ tailLatency: { probability: 0.001, latency: 90 } })'],
    ['possible', 'sim.network({ to: a, lossRate: 0.001 })'],
    ['possible', 'sim.disk({ syncLatency: [1, 35] })'],
    ['latency', 'sim.disk({ syncLatency: [1, 25] })'],
    ['possible', 'sim.pause(b, { at: 5, for: 60, probability: 0.01 })'],
    ['latency', 'sim.pause(b, { at: 500, for: 60 })'],
    ['latency', 'sim.pause(a, { at: 1, for: 100 })'],
    ['possible', 'sim.partition(b, { at: 5, for: 2 })'],
    ['latency', 'sim.partition(b, { at: 500 })'],
    ['latency', `sim.network({ link: 'tcp' }); sim.partition(b, { at: 5, for: 2 })`],
    ['possible', `sim.network({ link: 'tcp' }); sim.partition(b, { at: 5, for: 60 })`],
    ['possible', 'sim.network({ latency: [1, 20] }); sim.drift(a, [0, 0.4])'],
    ['possible', 'sim.clockJump(a, { at: 5, by: 45, timers: true })'],
    ['possible', 'sim.crash(b, { at: 5 })'],
  ])('is %s with %s', (result, more) => {
    expect(getResult(race(more))).toBe(result);
  });

  it('is not called possible if it needs a tie that no timed run breaks that way', () => {
    expect(checkTiming(race('sim.network({ latency: 25 })'))).toBeUndefined();
  });

  it('links to a timed run, whose delays are in their ranges', () => {
    const timing = checkTiming(race('sim.network({ latency: [1, 25.1] })'));
    const result = replayLink(timing?.link ?? '');
    expect(result.spec.interventions.map((one) => one.do)).toEqual(['draws']);
    expect(getVerdict(result, 'safe').outcome).toBe('violated');
    const [ping, timeout, pong] = listEvents(result, 'deliver', 'timerFired').map(({ at }) => at);
    expect(timing?.steps?.map(({ at }) => at)).toEqual([ping, timeout]);
    expect(Math.max(ping, pong - ping)).toBeLessThanOrEqual(25_100);
  });

  it('is not called possible if it needs a fault that only a budget allows', () => {
    const timing = checkTiming(`
      const a = sim.role('a', { state: { n: 0 } });
      a.onStart((me) => me.send(a, 'm'));
      a.on('m', (me) => void me.state.n++);
      sim.explore({ maxDuplicates: 1 });
      sim.always('safe', () => a.state.n < 2);`);
    expect(timing).toBeUndefined();
  });

  it.each([`me.choose([...Array(30).keys()])`, 'me.random(0, 29)'])('repeats %s', (draw) => {
    const body = `
      const a = sim.role('a', { state: { picks: '' } });
      a.run((me) => { for (let i = 0; i < 2; i++) me.state.picks += ${draw} + ' '; });
      sim.always('safe', () => a.state.picks !== '17 4 ');`;
    expect(getResult(body)).toBe('possible');
  });

  it('has the result in each row of check, and calls only a possible order rare', () => {
    const check = (latency: string) => {
      const { scenario, spec } = loadBody(race(`sim.network({ latency: ${latency} })`));
      const request = { job: 'check', spec, seeds: 3, states: 1000, effort: 0 } as const;
      return unwrap(runJob(request, [scenario])).rows.find(({ claim }) => claim === 'safe');
    };
    const [late, rare, common] = ['[1, 20]', '[1, 25.1]', '40'].map(check);
    expect(late?.example?.timing?.ignores).toBe('latency');
    expect(late?.disagreement).toMatch(/^Only the search[^.]*\. If .*timed: true.*longTimers/);
    expect(rare?.disagreement).toBe(
      'Only the search found such a run. Its order of events is rare.',
    );
    expect(common).toMatchObject({ violated: 3, example: { timing: { isPossible: true } } });
  });
});

describe('a step that a counterexample leaves out', () => {
  const body = (length: number, more: string) => `
    const a = sim.role('a', { state: { hasFired: false } });
    const b = sim.role('b');
    a.onStart((me) => { me.send(b, 'noise'); me.setTimer('t', ${length}); });
    a.onTimer('t', (me) => void (me.state.hasFired = true));
    b.on('noise', (me) => me.setTimer('tick', 30));
    b.onTimer('tick', (me) => me.setTimer('tick', 30));
    ${more};
    sim.always('safe', () => !a.state.hasFired);`;

  it('gets no blame if the violation does not depend on it', () => {
    expect(checkTiming(body(90, ''))?.sentence).toBe(
      'A run within the declared times confirms this, ' +
        'with 4 steps at 1 ms, 31 ms, 61 ms and 90 ms.',
    );
    expect(getResult(body(90, 'sim.crash(b, { at: 20, for: 5 })'))).toBe('possible');
  });

  it('may be a crash that prevents the violation', () => {
    expect(getResult(body(90, 'sim.crash(a, { at: 20 })'))).toBe('crash');
    expect(getResult(body(90, 'sim.crash(a, { at: 20, probability: 0.5 })'))).toBe('possible');
  });

  it('may lie beyond the duration', () => {
    expect(getResult(body(90, 'sim.duration(80)'))).toBe('duration');
  });
});

it('an input may wait for a slow write, in the order of arrival', () => {
  const body = (wanted: string) => `
    const a = sim.role('a', { state: { n: 0, seen: '' }, durable: ['n'] });
    a.onStart((me) => { me.setTimer('t', 50); me.send(a, 'm'); me.state.n++; me.sync(); });
    a.on('m', (me) => void (me.state.seen += 'm'));
    a.onTimer('t', (me) => void (me.state.seen += 't'));
    sim.disk({ syncLatency: 100 });
    sim.always('safe', () => a.state.seen !== '${wanted}');`;
  expect(['mt', 'tm'].map((order) => getResult(body(order)))).toEqual(['possible', 'latency']);
});

it('a write may be too slow, and a timer too late', () => {
  const slowWrite = `
    const a = sim.role('a', { state: { n: 0 }, durable: ['n'] });
    const b = sim.role('b', { state: { isLate: false } });
    a.onStart((me) => { me.state.n++; me.send(b, 'm'); });
    b.run((me) => void (me.state.isLate = !me.receive('m', { timeout: 50 })));
    sim.disk({ syncLatency: [1, 5] });
    sim.always('safe', () => !b.state.isLate);`;
  expect(getResult(slowWrite)).toBe('disk');
  const lateTimer = `
    const a = sim.role('a', { count: 2, state: { isDone: false } });
    a.run((me) => { me.sleep(10 + 90 * me.index); me.state.isDone = true; });
    sim.always('safe', () => a.states[0].isDone || !a.states[1].isDone);`;
  expect(checkTiming(lateTimer)?.sentence).toContain('“sleep” timer of A1 fires too late (10 ms');
});

it('operations on different nodes keep their order', () => {
  const body = (delay: number) => `
    const register = sim.linearizable('register');
    const [a, b] = [sim.role('a'), sim.role('b')];
    a.run((me) => { me.sleep(50); me.invoke(register.write, { value: 1 }); me.ok(); });
    b.run((me) => { me.sleep(${delay}); me.invoke(register.read); me.ok(null); });`;
  const results = [10, 90].map((delay) => getResult(body(delay), 'linearizable'));
  expect(results).toEqual(['timer', 'possible']);
});

it('an operation that never returns has a result too', () => {
  const body = `
    const register = sim.linearizable('register');
    const a = sim.role('a');
    a.onStart((me) => me.send(a, 'm'));
    a.run((me) => {
      me.invoke(register.read);
      if (me.receive('m', { timeout: 50 })) me.ok(null);
    });`;
  expect(getResult(body, 'every-operation-returns')).toBe('latency');
});

describe('a crash', () => {
  const sends = (crash: string) => `
    const a = sim.role('a'), b = sim.role('b', { state: { got: false } });
    a.run((me) => { me.sleep(5); me.send(b, 'm'); });
    b.on('m', (me) => void (me.state.got = true));
    sim.crash(a, ${crash});
    sim.atEnd('safe', () => b.state.got);`;

  it('is said to be moved from its point', () => {
    expect(checkTiming(sends(`{ afterSending: 'm' }`))).toMatchObject({
      ignores: 'crash-point',
      line: 4,
      sentence: expect.stringMatching(/^The crash of a was moved: .* line 4 .* sends “m”/),
    });
    expect(getResult(sends('{ midStep: true }'))).toBe('crash-point');
  });

  it('keeps its “at”', () => {
    expect(getResult(sends('{ at: [0, 9] }'))).toBe('possible');
    expect(checkTiming(sends('{ at: 100 }'))?.sentence).toContain('a crashes too early (at 100 ms');
  });

  const overlaps = (crashes: string) => `
    const a = sim.role('a', { count: 3 });
    ${crashes};
    sim.always('safe', () => a.nodes.filter(({ isUp }) => isUp).length >= 2);`;
  const crashAt = (at: number) => `sim.crash(a, { count: 1, at: ${at}, for: 10 })`;

  it('overlaps another only if their times allow it', () => {
    expect(checkTiming(overlaps(`${crashAt(100)}; ${crashAt(500)}`))).toMatchObject({
      ignores: 'overlap',
      sentence: expect.stringMatching(/by 390 ms.* at 100 ms for 10 ms.* 500 ms.*sim\.maxDown/),
    });
    expect(getResult(overlaps(`${crashAt(105)}; ${crashAt(100)}`))).toBe('possible');
  });

  it.each([
    ['overlap', 300],
    ['possible', 5],
  ])('that recurs is %s every %d ms', (result, every) => {
    const crash = `sim.crash(a, { count: 1, at: 100, for: 10, every: ${every}, times: 3 })`;
    expect(getResult(overlaps(crash))).toBe(result);
  });
});
