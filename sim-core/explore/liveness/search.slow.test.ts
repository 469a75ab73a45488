/** The liveness search on tiny protocols, and the verification of the lassos in links. */
import { describe, expect, it } from 'vitest';
import type { Step } from '../../spec/spec.ts';
import { parseLink } from '../../spec/schema.ts';
import {
  getVerdict,
  loadBody,
  replayLink,
  toLink,
  unwrap,
} from '../../testing/authoring/user-protocol.ts';
import type { TestProtocol } from '../../testing/authoring/user-protocol.ts';
import {
  describeFinding,
  type LivenessOptions,
  type LivenessReport,
} from '../../reports/liveness.ts';
import { LivenessSearch } from './search.ts';
import { findLivenessTarget, toLassoSpec } from './target.ts';

function search({ scenario, spec }: TestProtocol, options: LivenessOptions = {}): LivenessReport {
  const { model, claims } = unwrap(findLivenessTarget(scenario, spec));
  const work = new LivenessSearch(model, { claims, seed: spec.seed, maxStates: 600, ...options });
  while (work.advance());
  return work.report();
}

/** Returns the report, its only finding, and the verdict of that finding's link. */
function check(body: string, options: LivenessOptions = {}) {
  const protocol = loadBody(body);
  const report = search(protocol, options);
  const finding = report.findings[0]!;
  const run = 'loop' in finding ? replayLink(toLink(toLassoSpec(protocol.spec, finding))) : null;
  return { ...report, finding, verdict: run && getVerdict(run, 'done') };
}

/** Two nodes, and the claim that `b` finishes. */
const PAIR = `
  const a = sim.role('a', { state: { n: 0 } });
  const b = sim.role('b', { state: { done: false } });
  sim.atEnd('done', () => b.state.done);
  b.on('finish', (me) => { me.state.done = true; });`;

const PING_PONG = `${PAIR}
  a.on('pong', (me) => me.send(b, 'ping'));
  b.on('ping', (me) => me.send(a, 'pong'));`;

const BOUNCES = `${PING_PONG} a.onStart((me) => me.send(b, 'ping'));`;
const HEARTBEAT = `a.onTimer('beat', (me) => me.setTimer('beat', 10));`;

/** `a` counts the rounds, and finishes at this count. */
const countTo = (limit: number, start = '') => `${PAIR}
  a.onStart((me) => { me.send(b, 'ping'); ${start} });
  b.on('ping', (me) => me.send(a, 'pong'));
  a.on('pong', (me) => me.send(b, ++me.state.n === ${limit} ? 'finish' : 'ping'));`;

describe('an unfair cycle is not reported', () => {
  it.each([
    [
      'a heartbeat while a message waits',
      `${PAIR} ${HEARTBEAT} a.onStart((me) => { me.setTimer('beat', 10); me.send(b, 'finish'); });`,
    ],
    [
      'messages while a timer waits',
      `${BOUNCES} b.onStart((me) => me.setTimer('t', 5));
       b.onTimer('t', (me) => { me.state.done = true; });`,
    ],
    [
      'a choice that never takes one option',
      `${PAIR} a.onStart((me) => me.setTimer('t', 5));
       a.onTimer('t', (me) => (me.chance(0.5) ? me.send(b, 'finish') : me.setTimer('t', 5)));`,
    ],
    [
      'a heartbeat while a crashed node is down',
      `${PAIR} ${HEARTBEAT} a.onStart((me) => me.setTimer('beat', 10));
       b.onStart((me) => me.setTimer('t', 5)); b.onTimer('t', (me) => { me.state.done = true; });
       sim.crash(b, { at: 1, for: 5 });`,
    ],
  ])('%s', (_, body) => {
    expect(check(body)).toMatchObject({ reach: 'all', finding: { outcome: 'no fair cycle' } });
  });

  it('a retry while a partition lasts', () => {
    const body = `${PAIR} sim.network({ link: 'fifo' });
      a.repeat((me) => { me.send(b, 'finish'); me.sleep(10); });`;
    const { finding } = check(body, { budgets: { partitions: 1 }, maxStates: 300 });
    expect(finding.outcome).toBe('no fair cycle');
  });
});

describe('a fair cycle is a livelock', () => {
  it('has a shortest stem, and a link that shows it', () => {
    const { finding, verdict, reach } = check(`${PING_PONG}
      a.onStart((me) => me.setTimer('go', 5)); a.onTimer('go', (me) => me.send(b, 'ping'));`);
    expect(reach).toBe('all');
    expect(finding).toMatchObject({ outcome: 'livelock', isExact: true, loop: 1 });
    expect(verdict).toMatchObject({
      outcome: 'violated',
      lasso: { title: 'Livelock', label: 'steps 2 to 3 repeat forever' },
    });
  });

  it('includes every step that fairness requires', () => {
    const { finding } = check(`${BOUNCES} b.onStart((me) => me.setTimer('beat', 10));
      b.onTimer('beat', (me) => me.setTimer('beat', 10));`);
    expect(finding).toMatchObject({ outcome: 'livelock', loop: 0 });
    expect(JSON.stringify(finding)).toMatch(/ping.*pong/);
    expect(JSON.stringify(finding)).toContain('beat');
  });

  it('may restart a timer again and again, so that it never fires', () => {
    const { finding } = check(`${PAIR} a.onStart((me) => me.send(b, 'ping'));
      a.on('pong', (me) => me.send(b, 'ping'));
      b.onStart((me) => me.setTimer('t', 50)); b.onTimer('t', (me) => { me.state.done = true; });
      b.on('ping', (me) => { me.setTimer('t', 50); me.send(a, 'pong'); });`);
    expect(finding).toMatchObject({ outcome: 'livelock', isExact: true });
  });

  it('may need a fault, but only in its stem', () => {
    const body = `${PAIR} ${HEARTBEAT}
      a.onStart((me) => { me.setTimer('beat', 10); me.send(b, 'finish'); });`;
    const { finding, verdict } = check(body, { budgets: { losses: 1 } });
    expect(finding).toMatchObject({ outcome: 'livelock', loop: 1, steps: [{ fate: 'lose' }, {}] });
    expect(verdict?.lasso?.label).toBe('step 2 repeats forever');
  });

  it('may leave a node down if its crash is permanent', () => {
    const { verdict } = check(`${PAIR} ${HEARTBEAT} sim.crash(b, { at: 1 });
      a.onStart((me) => { me.setTimer('beat', 10); me.send(b, 'finish'); });`);
    expect(verdict?.outcome).toBe('violated');
  });

  it('is not improbable if no random delay can end it', () => {
    const { finding } = check(`${PAIR} a.repeat((me) => me.sleep([5, 10]));`);
    expect(finding.outcome).toBe('livelock');
  });

  it('is improbable if timed runs leave it', () => {
    const { finding, verdict } = check(`${PAIR}
      a.onStart((me) => me.setTimer('t', [1, 99])); b.onStart((me) => me.setTimer('t', 50));
      a.onTimer('t', (me) => me.send(b, 'ping')); a.on('pong', (me) => me.setTimer('t', [1, 99]));
      b.on('ping', (me) => { me.setTimer('t', 50); me.send(a, 'pong'); });
      b.onTimer('t', (me) => { me.state.done = true; });`);
    expect(finding).toMatchObject({ outcome: 'improbable', escapes: { met: 20, of: 20 } });
    expect(verdict).toMatchObject({ outcome: 'unknown', lasso: { title: 'Improbable livelock' } });
  });
});

describe('counters', () => {
  it('a loop with a growing counter is not said to repeat forever', () => {
    const report = check(countTo(-1));
    const { finding, verdict } = report;
    expect(finding).toMatchObject({ outcome: 'livelock', isExact: false, counters: ['n'] });
    expect(verdict?.lasso?.label).toBe('steps 1 to 2 repeat with higher values of n');
    expect(verdict?.sentence).toContain('repeated 2,500 times');
    expect(describeFinding(finding, report)).toContain('checked for 2,500 rounds');
  });

  it('a loop that a clock ends is no livelock', () => {
    const { finding } = check(`${PAIR} a.onStart((me) => me.setTimer('t', 5));
      a.onTimer('t', (me) => (me.now() > 1e7 ? me.send(b, 'finish') : me.setTimer('t', 5)));`);
    expect(finding.outcome).not.toBe('livelock');
    expect(JSON.stringify(finding)).toContain('clock readings');
  });

  it('a loop that ends at a deadline is no livelock', () => {
    const { finding } = check(`${PAIR} a.onStart((me) => me.setTimer('t', 1));
      a.onTimer('t', (me) => (me.now() >= 500 ? me.send(b, 'finish') : me.setTimer('t', 1)));`);
    expect(finding).toMatchObject({ outcome: 'not judged', why: expect.stringContaining('500') });
  });

  it('a growing loop includes a heartbeat that changes no state', () => {
    const { finding } = check(`${countTo(-1, "me.setTimer('beat', 10);")} ${HEARTBEAT}`);
    expect(finding.outcome).toBe('livelock');
    expect(JSON.stringify(finding)).toContain('beat');
  });

  it('a growing loop that starves a message is not reported', () => {
    const { finding, reach } = check(countTo(-1, "me.send(b, 'finish');"));
    expect([finding.outcome, reach]).toEqual(['no fair cycle', 'states']);
  });

  it('the kernel rejects a count that ends beyond the searched states', () => {
    const report = check(countTo(1500), { maxStates: 40 });
    expect(describeFinding(report.finding, report)).toBe(
      'no fair cycle found (40 states, which include every run of up to 39 steps; other states ' +
        'were not searched)',
    );
  });

  it('a long count is searched to its end', () => {
    const report = check(countTo(700), { maxStates: 5000 });
    expect(describeFinding(report.finding, report)).toBe('no fair cycle (all 1,402 states)');
  });

  it('a parameter can lift a limit for this search alone', () => {
    const limit = (more: string) =>
      countTo(0).replace('=== 0', '=== limit') +
      `const limit = sim.parameter('limit', 3, { min: 1, max: 5, ${more} });`;
    expect(check(limit('')).finding.outcome).toBe('no fair cycle');
    expect(check(limit('liveness: 1e6')).verdict?.outcome).toBe('violated');
    expect(() => check(limit('liveness: 0'))).toThrow('“liveness”');
  });
});

describe('results without a lasso', () => {
  it('mention a run that ends with the claim unmet', () => {
    expect(check(PAIR).finding).toMatchObject({ outcome: 'no fair cycle', endsUnmet: true });
    expect(check(countTo(2)).finding).toMatchObject({ endsUnmet: false });
  });

  it('do not judge a claim that reads the time', () => {
    const { finding } = check(BOUNCES.replace('() => b.state.done', '() => sim.now > 5'));
    expect(finding.outcome).toBe('not judged');
  });

  const WAITS = `${PAIR} ${HEARTBEAT} a.onStart((me) => {
    me.setTimer('beat', 10); me.send(b, 'finish'); me.send(b, 'finish'); });`;
  const LOSSY = `${WAITS} sim.network({ lossRate: 0.3 });`;

  it.each([
    ['me.random', `${WAITS} b.onStart((me) => { me.random(1, 200); });`],
    ['the partition', `${WAITS} sim.partition(a, { at: 0, for: 100 });`],
    ['a loss occurs at most once', LOSSY],
  ])('do not judge a claim if the search leaves out runs: %s', (reason, body) => {
    const why = expect.stringContaining(reason);
    expect(check(body)).toMatchObject({ reach: 'all', finding: { outcome: 'not judged', why } });
  });

  it('do not judge a claim if the limit of a script ends its loop', () => {
    const body = `${PAIR} a.run((me) => { for (;;) me.sleep(10); });`;
    const why = expect.stringContaining('1,000 waits');
    expect(check(body, { maxStates: 2000 }).finding).toMatchObject({ outcome: 'not judged', why });
  });

  it('accept a bound that the protocol declares', () => {
    expect(check(`${LOSSY} sim.explore({ maxLosses: 1 });`).finding.outcome).toBe('no fair cycle');
    expect(check(`${LOSSY} sim.explore({ maxLosses: 2 });`).finding.outcome).toBe('livelock');
  });

  it('stay within the memory limit', () => {
    const floods = `${PAIR} a.repeat((me) => { me.send(b, 'finish'); me.sleep(10); });`;
    const body = floods.replace("'finish')", "'finish', { n: me.state.n++ })");
    const { reach, bytes } = check(body, { maxStates: 1e6, mostBytes: 3_000_000 });
    expect(reach).toBe('memory');
    expect(bytes).toBeLessThan(3_100_000);
  });
});

describe('a link’s loop is verified', () => {
  const PING = { take: 'a>b:ping#0~0' };
  const PONG = { take: 'b>a:pong#0~0' };
  const toLasso = (body: string, steps: readonly Step[], loop: number) =>
    toLink(toLassoSpec(loadBody(body).spec, { steps, loop }));
  const FINISHES = `${PING_PONG} a.onStart((me) => { me.send(b, 'ping'); me.send(b, 'finish'); });`;
  const CRASH = { fault: { type: 'crash', node: 'b' } } as const;
  const BEATS = `${PAIR} ${HEARTBEAT} a.onStart((me) => me.setTimer('beat', 10));`;
  const BEAT = { take: 'a/a/beat@ 0' };
  const SPLIT = { fault: { type: 'partition', wall: { type: 'isolate', node: 'b' } } } as const;
  const TOSSES = `${PAIR} a.onStart((me) => me.setTimer('beat', 5));
    a.onTimer('beat', (me) => me.choose(['x', 'y']) === 'x' && me.setTimer('beat', 5));`;

  it.each<[string, string, readonly Step[], number]>([
    ['does not return to its first state', BOUNCES, [PING], 0],
    ['does not apply in round 1', BOUNCES, [PONG, PING], 0],
    ['in round 150', countTo(150), [PING, PONG], 0],
    ['postpones a>b:finish#0~0 forever', FINISHES, [PING, PONG], 0],
    ['no claim stays unmet', FINISHES, [{ take: 'a>b:finish#0~0' }, PING, PONG], 1],
    ['contains a fault', BOUNCES, [PING, { ...PONG, fate: 'lose' }], 0],
    ['b never restarts', BEATS, [CRASH, BEAT], 1],
    ['a partition never heals', BEATS, [SPLIT, BEAT], 1],
    ['never picks one of its options', TOSSES, [{ ...BEAT, choices: ['x'] }], 0],
  ])('%s', (reason, body, steps, loop) => {
    const run = replayLink(toLasso(body, steps, loop));
    expect(getVerdict(run, 'loop-repeats').sentence).toContain(reason);
    expect(run.verdicts.filter((one) => one.lasso)).toEqual([]);
  });

  it('rejects a loop without steps', () => {
    expect(parseLink(toLasso(BOUNCES, [PING, PONG], 2))).toMatchObject({
      error: expect.stringContaining('“loop” should be the index of a step'),
    });
  });
});
