import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { finish } from '../../base/computation.ts';
import type { Race } from '../../reports/sample.ts';
import { buildCluster, run } from '../../run/run.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { extractSteps } from '../../run/steps/extract-steps.ts';
import { withSteps } from '../../spec/steps.ts';
import { lightCone, relation } from '../../trace/causality.ts';
import { isInTransit } from '../../trace/event.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import { findRaces, exploreRaces } from './races.ts';
import { swapByDelay } from './swap-deliveries.ts';

describe('known results', () => {
  it('store/aba: each of five pairs decides whether A is fooled', () => {
    const { scenario, spec } = lesson('store/aba');
    const report = finish(exploreRaces(scenario, spec));
    expect(report).toMatchObject({ races: 5, tried: 5, unturned: 0, isOver: true });
    expect(report.decisive.map(({ changed }) => changed[0])).toMatchObject(
      Array.from({ length: 5 }, () => ({ claim: 'fooled', outcome: 'holds' })),
    );
    expect(report.decisive.map(({ between }) => between)).toEqual([0, 0, 0, 1, 1]);
  });

  it('raft/forgotten-vote: four races decide, and a few cannot be reordered', () => {
    const { scenario, spec } = lesson('raft/forgotten-vote');
    const { races, decisive, unturned } = finish(exploreRaces(scenario, spec));
    expect(races).toBeGreaterThan(100);
    expect(decisive).toHaveLength(4);
    expect(unturned).toBeGreaterThan(0);
    expect(unturned).toBeLessThan(races / 10);
  });

  it('raft/election: no race changes a verdict', () => {
    const { scenario, spec } = lesson('raft/election');
    const { races, decisive } = finish(exploreRaces(scenario, spec));
    expect(races).toBeGreaterThan(100);
    expect(decisive).toEqual([]);
  });

  it('finds the order that would violate a claim in a passing run', () => {
    const { scenario, spec } = lesson('store/put-versus-update');
    const [race] = finish(exploreRaces(scenario, spec)).decisive;
    const holding = { ...spec, interventions: race!.interventions };
    const { decisive } = finish(exploreRaces(scenario, holding));
    expect(decisive.flatMap(({ changed }) => changed)).toContainEqual(
      expect.objectContaining({ claim: 'silent-conflict', outcome: 'violated' }),
    );
  });
});

describe.each(['store/aba', 'store/split-ring', 'raft/forgotten-vote'])('in %s', (id) => {
  const { scenario, spec } = lesson(id);
  const cluster = buildCluster(scenario, spec);
  const trace = recordRun(id, spec);

  it('races are all pairs whose second send is not in the first’s future', () => {
    const { all, races, inLine } = findRaces(trace, cluster);
    const naivePairs = findPairsNaively(trace);
    const racingPairs = naivePairs.filter(({ first, second }) => {
      return (
        cluster.network.links !== 'ordered' || trace.peerLane(first) !== trace.peerLane(second)
      );
    });
    expect([...all].sort((a, b) => a.first - b.first || a.second - b.second)).toEqual(racingPairs);
    expect([races, inLine]).toEqual([racingPairs.length, naivePairs.length - racingPairs.length]);
  });

  it('a reordered run is identical up to the first delivery', () => {
    for (const race of [...findRaces(trace, cluster).all].filter((_, index) => index % 90 === 0)) {
      const reordered = recordRun(id, { ...spec, interventions: swapByDelay(spec, trace, race) });
      const before = listObserved(trace, race.first);
      const after = listObserved(reordered, race.first + 9);
      expect(after.slice(0, before.length)).toEqual(before);
      expect(after).not.toContain(listObserved(trace, race.first + 1).at(-1));
    }
  });
});

describe.each([
  ['by the clock', (spec: RunSpec) => spec],
  [
    'by steps',
    (spec: RunSpec) =>
      withSteps(
        spec,
        extractSteps(recordRun('store/aba', spec)).map(({ step }) => step),
      ),
  ],
])('a run that is driven %s', (_, convert) => {
  it('gives each decisive race a spec that swaps it, with the reported verdicts', () => {
    const { scenario, spec: lessonSpec } = lesson('store/aba');
    const spec = convert(lessonSpec);
    const trace = recordRun('store/aba', spec);
    const { decisive, unturned } = finish(exploreRaces(scenario, spec));
    expect(decisive.length).toBeGreaterThan(2);
    expect(unturned).toBe(0);
    for (const { first, second, interventions, changed } of decisive) {
      const reordered = run(scenario, { ...spec, interventions }, { record: true });
      const order = listDeliveries(openTrace(reordered.trace!));
      const [one, other] = [first, second].map((event) => order.indexOf(nameMessage(trace, event)));
      expect([other! >= 0, other! < one!]).toEqual([true, true]);
      expect(reordered.notApplied).toEqual([]);
      for (const verdict of changed)
        expect(reordered.verdicts).toContainEqual(expect.objectContaining(verdict));
    }
  });
});

it('reorders a duplicated message, but never a copy with its original', () => {
  const { scenario, spec } = lesson('store/aba');
  const [race] = finish(exploreRaces(scenario, spec)).decisive;
  const { peer: from, node: to, type, n } = recordRun('store/aba', spec).event(race!.first);
  const interventions = [{ do: 'duplicate', from, to, type, n, copy: 0 }] as const;
  const { races, unturned } = finish(exploreRaces(scenario, { ...spec, interventions }));
  expect(races).toBeGreaterThan(5);
  expect(unturned).toBe(0);
});

it('stops when its event budget is spent, and reports its progress', () => {
  const { scenario, spec } = lesson('store/aba');
  expect(finish(exploreRaces(scenario, spec, 100))).toMatchObject({ races: 5, tried: 2 });
});

function lesson(id: string) {
  const scenario = SCENARIOS.find((one) => one.lesson.id === id)!;
  const { variants, seed } = scenario.lesson;
  const spec = { scenario: id, variant: variants[0]!.id, parameters: {}, seed, interventions: [] };
  return { scenario, spec };
}

function recordRun(id: string, spec: RunSpec): Trace {
  return openTrace(run(lesson(id).scenario, spec, { record: true }).trace!);
}

/** Returns what nodes observe in the first events. Events of messages in flight are omitted. */
function listObserved(trace: Trace, events: number): string[] {
  return Array.from({ length: Math.min(events, trace.length) }, (_, index) => trace.event(index))
    .filter(({ kind }) => !isInTransit(kind))
    .map(({ at, kind, node, peer, type, n, text }) => [at, kind, node, peer, type, n, text].join());
}

function listArrivals(trace: Trace): number[] {
  return Array.from({ length: trace.length }, (_, event) => event).filter((event) => {
    return trace.kind(event) === 'deliver' && trace.kind(trace.cause(event)) === 'send';
  });
}

function listDeliveries(trace: Trace): string[] {
  return listArrivals(trace).map((event) => nameMessage(trace, event));
}

function nameMessage(trace: Trace, event: number): string {
  const { peer, node, type, n } = trace.event(event);
  return `${peer}>${node}:${type}#${n}`;
}

/** Finds races by their definition, with one light cone per delivery. */
function findPairsNaively(trace: Trace): Race[] {
  const arrivals = listArrivals(trace);
  return arrivals.flatMap((first) => {
    const cone = lightCone(trace, first);
    return arrivals
      .filter((second) => second > first && trace.lane(second) === trace.lane(first))
      .filter((second) => relation(trace, cone, first, trace.cause(second)) !== 'future')
      .map((second) => ({ first, second }));
  });
}
