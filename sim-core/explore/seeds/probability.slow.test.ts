import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { finish } from '../../base/computation.ts';
import { keyedRng } from '../../base/random/rng.ts';
import type { ProbabilityCurve } from '../../reports/sample.ts';
import { run } from '../../run/run.ts';
import { openTrace } from '../../trace/trace.ts';
import { estimateProbabilities, isBeyondNoise } from './probability.ts';
import { recordDraws } from './draws.ts';

describe.each([
  ['store/put-versus-update', 'silent-conflict', 1, 30_000],
  // Violating runs of this lesson are cut short.
  ['raft/forgotten-vote', 'two-leaders-in-a-term', 1, 0],
])('the violation probability in %s', (id, claim, seed, maxEvents) => {
  const isViolated = (other: number): boolean => {
    const { scenario, spec } = lesson(id, other);
    return run(scenario, spec).verdicts.find((one) => one.claim === claim)?.outcome === 'violated';
  };

  it('starts at the rate over other seeds and ends at the run’s outcome', () => {
    const { runs, points } = computeCurve(id, claim, seed, maxEvents);
    const others = Array.from({ length: runs }, (_, index) => index + 2);
    expect(points[0]).toMatchObject({ event: -1, chance: others.filter(isViolated).length / runs });
    expect(points.at(-1)).toMatchObject({ until: null, chance: isViolated(seed) ? 1 : 0 });
  });
});

it('jumps only where the reply to a command is lost', () => {
  const { scenario, spec } = lesson('raft/duplicate-command');
  const { jumps } = computeCurve(spec.scenario, 'refused-by-own-lock', spec.seed, 0);
  const trace = openTrace(run(scenario, spec, { record: true }).trace!);
  expect(jumps).toMatchObject([{ drawn: ['loss'], to: 1 }]);
  expect(trace.event(jumps[0]!.event)).toMatchObject({ kind: 'lose', type: 'ClientReply' });
});

it('rejects a claim that the variant does not have', () => {
  const { scenario, spec } = lesson('store/aba');
  expect(finish(estimateProbabilities(scenario, spec, 'no-such'))).toMatchObject({ ok: false });
});

it.each([
  [20, 0, 100, true],
  [0, 20, 100, true],
  [8, 0, 25, false],
  [60, 40, 200, false],
  [40, 0, 1600, false],
  [0, 0, 25, false],
])('%i runs up and %i down of %i are a jump: %s', (rose, fell, runs, is) => {
  expect(isBeyondNoise(rose, fell, runs)).toBe(is);
});

describe('keeping the draws up to an event', () => {
  const { scenario, spec } = lesson('raft/forgotten-vote');
  const { draws, judged } = recordDraws((recorder) =>
    run(scenario, spec, { recorder, record: true }),
  );
  const originalTrace = openTrace(judged.trace!);
  const keeping = (moment: number) =>
    run(scenario, spec, { rng: draws.keeping(moment, keyedRng(99)), record: true });

  it('gives the same run with all draws, and the other seed’s with none', () => {
    expect(keeping(draws.events.length).fingerprint).toBe(judged.fingerprint);
    expect(keeping(0).fingerprint).toBe(run(scenario, { ...spec, seed: 99 }).fingerprint);
  });

  it('preserves the run up to that event, and the latency of its send', () => {
    const moment = draws.events.findIndex((event) => originalTrace.kind(event) === 'send') + 1;
    const sent = draws.events[moment - 1]!;
    const arrival = (kept: number): number => {
      const trace = openTrace(keeping(kept).trace!);
      expect(trace.event(sent)).toEqual(originalTrace.event(sent));
      const events = Array.from({ length: trace.length }, (_, event) => event);
      return trace.at(events.find((event) => trace.cause(event) === sent)!);
    };
    expect(arrival(moment)).toBe(arrival(draws.events.length));
    expect(arrival(moment - 1)).not.toBe(arrival(moment));
  });
});

function lesson(id: string, seed?: number) {
  const scenario = SCENARIOS.find((one) => one.lesson.id === id)!;
  const variant = scenario.lesson.variants[0]!.id;
  const spec = { scenario: id, variant, parameters: {}, interventions: [] };
  return { scenario, spec: { ...spec, seed: seed ?? scenario.lesson.seed } };
}

function computeCurve(
  id: string,
  claim: string,
  seed: number,
  maxEvents: number,
): ProbabilityCurve {
  const { scenario, spec } = lesson(id, seed);
  const work = finish(estimateProbabilities(scenario, spec, claim, maxEvents));
  if (!work.ok) throw new Error(work.error);
  return work.value;
}
