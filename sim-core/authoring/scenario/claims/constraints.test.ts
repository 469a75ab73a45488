/** State constraints bound every search, and the result says so. */
import { expect, it } from 'vitest';
import { LivenessSearch } from '../../../explore/liveness/search.ts';
import { runJob } from '../../../jobs/execute.ts';
import { describeFinding } from '../../../reports/liveness.ts';
import { loadBody, unwrap } from '../../../testing/authoring/user-protocol.ts';

function loadCounters(constraint: string, rest = '') {
  return loadBody(`
    const a = sim.role('a', { count: 2, state: { n: 0 } });
    a.onStart((me) => me.setTimer('tick', 100));
    a.onTimer('tick', (me) => { me.state.n++; me.setTimer('tick', 100); });
    sim.explore({ maxTimeouts: Infinity });
    sim.constraint('small', () => ${constraint});
    sim.always('low', () => a.states.every(({ n }) => n <= 3)); ${rest}`);
}

const upTo = (max: number) => `a.states.every(({ n }) => n <= ${max})`;
const notChecked = (why: RegExp) => ({ outcome: 'not judged', why: expect.stringMatching(why) });

it('completes a search without timer budgets, and names the constraint', () => {
  const protocol = loadCounters(upTo(3));
  expect(protocol.search()).toMatchObject({ reach: 'all', states: 10, isSymmetric: true });
  expect(protocol.search({ symmetry: false, isReference: true }).states).toBe(16);
  expect(protocol.find('low')).toMatchObject({
    outcome: 'holds',
    limit: 'The result holds within the constraint “small”.',
    isConstrained: true,
  });
  expect(protocol.countViolations('low', 1)).toBe(1);
  expect(loadCounters(upTo(4)).find('low').outcome).toBe('violated');
});

it.each([
  {
    job: 'swarm',
    options: { swarmSeed: 1, claims: ['low'], steps: 200, mostBytes: 5e7 },
    searches: 4,
  },
  { job: 'guided', effort: 1, until: 1 },
] as const)('binds the $job search', (request) => {
  const countFound = (max: number): number => {
    const { scenario, spec } = loadCounters(upTo(max));
    return unwrap(runJob({ ...request, spec }, [scenario])).examples.length;
  };
  expect([countFound(3), countFound(4)]).toEqual([0, 1]);
});

it('lifts the budget of one node', () => {
  const protocol = loadCounters(upTo(3), 'sim.explore({ maxTimeouts: { a: 1, A2: Infinity } });');
  expect(protocol.search().states).toBe(8);
});

it.each([0, 1])('drops the symmetry if it bounds node %i more tightly', (index) => {
  const protocol = loadCounters(`a.states[${index}].n <= 1 && ${upTo(4)}`);
  expect(protocol.search()).toMatchObject({ states: 10, isSymmetric: false });
  expect(protocol.find('low').outcome).toBe('violated');
});

it('does not take a stopped run for one that has ended', () => {
  const claims = `
    sim.atEnd('late', () => a.states[0].n > 5);
    sim.atEnd('early', () => a.states[0].n > 0);`;
  const protocol = loadCounters(upTo(2), claims);
  expect(protocol.find('late')).toMatchObject({ outcome: 'holds', canRecover: true });
  expect(protocol.find('early')).toMatchObject({ outcome: 'holds', canRecover: true });
  expect(protocol.find('late', { depth: 99 })).toMatchObject(notChecked(/only a constraint stops/));
  const search = new LivenessSearch(protocol.model, { claims: ['late'] });
  while (search.advance());
  const report = search.report();
  expect(report.findings.map((one) => describeFinding(one, report))).toEqual([
    'no fair cycle within the constraint “small” (all 9 states)',
  ]);
});

it('bounds the messages in flight', () => {
  const protocol = loadBody(`
    const a = sim.role('a');
    a.onStart((me) => me.setTimer('tick', 100));
    a.onTimer('tick', (me) => { me.send(a, 'ping'); me.setTimer('tick', 100); });
    a.on('ping', () => {});
    sim.explore({ maxTimeouts: Infinity });
    sim.constraint('few', () => sim.inFlight.length <= 2);`);
  expect(protocol.search()).toMatchObject({ reach: 'all', states: 3 });
});

it.each([
  ['a.states[0].n < 0', /“small” is false when the nodes have started/],
  ['a.states[0].m < 3', /“small” in line 5 fails/],
  ['3', /should return true or false/],
  ['sim.now < 5', /reads a time/],
])('checks nothing under the constraint %s', (constraint, why) => {
  const protocol = loadCounters(constraint, 'sim.explore({ maxTimeouts: 1 });');
  expect(protocol.find('low')).toMatchObject(notChecked(why));
});

it('notices a false start if the start is a move', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { n: 0 } });
    a.onStart((me) => { me.state.n = me.choose([1, 2]); });
    sim.constraint('none', () => a.state.n === 0);
    sim.always('zero', () => a.state.n === 0);`);
  expect(protocol.find('zero')).toMatchObject(notChecked(/false when the nodes have started/));
});

it('rejects a constraint on the history', () => {
  expect(() => loadCounters('true', "sim.constraint('past', (history) => true);")).toThrow(
    /takes no parameter/,
  );
});
