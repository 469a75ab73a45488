/** Protocols that read a clock, through every search. */
import { describe, expect, it } from 'vitest';
import { runJob } from '../../jobs/execute.ts';
import { findTiming } from '../../run/steps/example.ts';
import { findSteps } from '../../spec/steps.ts';
import { countFromReply, countFromRequest } from '../../testing/authoring/leases.ts';
import { storeInObject, expireByTimers } from '../../testing/authoring/leases.ts';
import {
  getVerdict,
  listEvents,
  loadBody,
  replayLink,
} from '../../testing/authoring/user-protocol.ts';
import { toLink } from '../../testing/authoring/user-protocol.ts';

const CLAIM = 'one-holder';

function check(body, effort = 0.1) {
  const { rows } = loadBody(body).runJob('check', { seeds: 1, states: 3000, effort });
  return rows.find(({ claim }) => claim === CLAIM);
}

/** No message takes longer than the default latency, and no timer is late. */
function expectOnTime(result) {
  const events = listEvents(result, 'send', 'deliver', 'timerSet', 'timerFired');
  for (const { kind, at, cause } of events) {
    const start = events.find(({ index }) => index === cause);
    if (kind === 'deliver') expect(at - start.at).toBeLessThanOrEqual(10_000);
    if (kind === 'timerFired') expect(at - start.at).toBe(start.data.length);
  }
  expect(getVerdict(result, CLAIM).outcome).toBe('violated');
}

describe('check', () => {
  it.each([
    ['from the request', countFromRequest(500)],
    ['from the reply', countFromReply(110)],
    ['in an object store', storeInObject(20)],
  ])('neither refutes nor proves a correct lease %s', (_, body) => {
    const row = check(body);
    expect(row).toMatchObject({ ok: true, search: { outcome: 'not judged' } });
    expect(row.search.guided.steps).toBeGreaterThan(1000);
  });

  it.each([
    ['from the request', countFromRequest(90)],
    ['from the reply', countFromReply(100)],
    ['with a window of 1 ms', countFromReply(107)],
    ['in an object store', storeInObject(0)],
    ['with a timed claim', countFromReply(100).replace('<= 1', '<= 1, { timed: true }')],
  ])('finds a timed run of a broken lease %s', (_, body) => {
    const { ok, example } = check(body, 1);
    expect(ok).toBe(false);
    expect(example.timing.isPossible).toBe(true);
    expectOnTime(replayLink(example.link));
    expectOnTime(replayLink(example.timing.link));
  });

  it.each([
    ['reads no clock', expireByTimers(500)],
    ['only logs the time', expireByTimers(500).replace('me.state.taken = true', '$& ; me.now()')],
  ])('keeps the untimed counterexample of a protocol that %s', (_, body) => {
    expect(check(body)).toMatchObject({ ok: false, example: { timing: { isPossible: false } } });
  });

  it('finds a bug that needs a clock and a fault of the budget', () => {
    const { ok, example } = check(`${countFromRequest(500)} sim.explore({ maxCrashes: 1 });`);
    expect(ok).toBe(false);
    expect(listEvents(replayLink(example.link), 'crash')).toHaveLength(1);
  });
});

/** The server's timer can fire while the holder's is overdue, even if the clock stands still. */
const toMixed = (lease) =>
  expireByTimers(lease).replace(`me.send(server, 'ask')`, 'if (me.now() > 60_000) return; $&');

describe('a violation that needs an impossible reading', () => {
  it('is no finding of the model checker, unless a timed run confirms it', () => {
    expect(loadBody(toMixed(500)).find(CLAIM)).toMatchObject({
      outcome: 'not judged',
      why: expect.stringContaining('No run within the declared times'),
    });
    expectOnTime(loadBody(toMixed(90)).replayCounterexample(CLAIM));
  });

  it.each([
    [500, 0],
    [90, 1],
  ])('with a lease of %i ms, the swarm has %i violations', (lease, violations) => {
    const options = { swarmSeed: 1, claims: [CLAIM], steps: 500, mostBytes: 5e7 };
    const { examples } = loadBody(toMixed(lease)).runJob('swarm', { searches: 20, options });
    expect(examples).toHaveLength(violations);
  });

  it('is no result of shrinking', () => {
    const { scenario, spec } = loadBody(countFromRequest(500));
    const { seed: _, ...unseeded } = spec;
    const result = runJob({ job: 'shrink', from: 'any', spec: unseeded, effort: 0.1 }, [scenario]);
    expect(result.value.report).toBeNull();
  });

  it('does not replace the bug of a seed', () => {
    const protocol = loadBody(countFromReply(20));
    const { spec } = protocol
      .runSeeds(200)
      .find((one) => getVerdict(one, CLAIM).outcome === 'violated');
    const { report } = protocol.runJob('shrink', { from: 'run', spec, states: 1000 });
    expect(findSteps(report.spec).steps).toHaveLength(6);
    expectOnTime(replayLink(toLink(report.spec)));
    expect(findTiming(protocol.scenario, report).timing.isPossible).toBe(true);
  });
});
