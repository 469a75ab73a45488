import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { builtOf, run } from '../run/run.ts';
import type { RunSpec } from '../run/spec.ts';
import { stepsIn } from '../run/steps-in.ts';
import { stepsRun } from '../run/steps.ts';
import { lightCone, relation } from '../trace/causality.ts';
import { isInTransit } from '../trace/event.ts';
import { openTrace, type Trace } from '../trace/trace.ts';
import { racesIn, turnRaces, type Race } from './races.ts';
import { finished } from './stepwise.ts';
import { turnedByDelay } from './turn-round.ts';

describe('known results', () => {
  it('store/aba: each of five pairs decides whether A is fooled', () => {
    const { scenario, spec } = lesson('store/aba');
    const found = finished(turnRaces(scenario, spec));
    expect(found).toMatchObject({ races: 5, tried: 5, unturned: 0, isOver: true });
    expect(found.decisive.map(({ changed }) => changed[0])).toMatchObject(
      Array.from({ length: 5 }, () => ({ claim: 'fooled', outcome: 'holds' })),
    );
    expect(found.decisive.map(({ between }) => between)).toEqual([0, 0, 0, 1, 1]);
  });

  it('raft/forgotten-vote: four races decide, and a few cannot be reordered', () => {
    const { scenario, spec } = lesson('raft/forgotten-vote');
    const { races, decisive, unturned } = finished(turnRaces(scenario, spec));
    expect(races).toBeGreaterThan(100);
    expect(decisive).toHaveLength(4);
    expect(unturned).toBeGreaterThan(0);
    expect(unturned).toBeLessThan(races / 10);
  });

  it('raft/election: no race changes a verdict', () => {
    const { scenario, spec } = lesson('raft/election');
    const { races, decisive } = finished(turnRaces(scenario, spec));
    expect(races).toBeGreaterThan(100);
    expect(decisive).toEqual([]);
  });

  it('finds the order that would violate a claim in a passing run', () => {
    const { scenario, spec } = lesson('store/put-versus-update');
    const [spared] = finished(turnRaces(scenario, spec)).decisive;
    const holding = { ...spec, interventions: spared!.interventions };
    const { decisive } = finished(turnRaces(scenario, holding));
    expect(decisive.flatMap(({ changed }) => changed)).toContainEqual(
      expect.objectContaining({ claim: 'silent-conflict', outcome: 'violated' }),
    );
  });
});

describe.each(['store/aba', 'store/split-ring', 'raft/forgotten-vote'])('in %s', (id) => {
  const { scenario, spec } = lesson(id);
  const built = builtOf(scenario, spec);
  const trace = traceOf(id, spec);

  it('races are all pairs whose second send is not in the first’s future', () => {
    const { all, races, inLine } = racesIn(trace, built);
    const slow = slowPairs(trace);
    const free = slow.filter(({ first, second }) => {
      return built.network.links !== 'ordered' || trace.peerLane(first) !== trace.peerLane(second);
    });
    expect([...all].sort((a, b) => a.first - b.first || a.second - b.second)).toEqual(free);
    expect([races, inLine]).toEqual([free.length, slow.length - free.length]);
  });

  it('a reordered run is identical up to the first delivery', () => {
    for (const race of [...racesIn(trace, built).all].filter((_, place) => place % 90 === 0)) {
      const turned = traceOf(id, { ...spec, interventions: turnedByDelay(spec, trace, race) });
      const before = seenIn(trace, race.first);
      const after = seenIn(turned, race.first + 9);
      expect(after.slice(0, before.length)).toEqual(before);
      expect(after).not.toContain(seenIn(trace, race.first + 1).at(-1));
    }
  });
});

describe.each([
  ['by the clock', (spec: RunSpec) => spec],
  [
    'by steps',
    (spec: RunSpec) =>
      stepsRun(
        spec,
        stepsIn(traceOf('store/aba', spec)).map(({ step }) => step),
      ),
  ],
])('a run that is driven %s', (_, going) => {
  it('gives each decisive race a spec that swaps it, with the reported verdicts', () => {
    const { scenario, spec: own } = lesson('store/aba');
    const spec = going(own);
    const trace = traceOf('store/aba', spec);
    const { decisive, unturned } = finished(turnRaces(scenario, spec));
    expect(decisive.length).toBeGreaterThan(2);
    expect(unturned).toBe(0);
    for (const { first, second, interventions, changed } of decisive) {
      const turned = run(scenario, { ...spec, interventions }, { record: true });
      const order = deliveriesOf(openTrace(turned.trace!));
      const [one, other] = [first, second].map((event) => order.indexOf(nameOf(trace, event)));
      expect([other! >= 0, other! < one!]).toEqual([true, true]);
      expect(turned.notApplied).toEqual([]);
      for (const said of changed)
        expect(turned.verdicts).toContainEqual(expect.objectContaining(said));
    }
  });
});

it('reorders a duplicated message, but never a copy with its original', () => {
  const { scenario, spec } = lesson('store/aba');
  const [race] = finished(turnRaces(scenario, spec)).decisive;
  const { peer: from, node: to, type, n } = traceOf('store/aba', spec).event(race!.first);
  const interventions = [{ do: 'duplicate', from, to, type, n, copy: 0 }] as const;
  const { races, unturned } = finished(turnRaces(scenario, { ...spec, interventions }));
  expect(races).toBeGreaterThan(5);
  expect(unturned).toBe(0);
});

it('stops when its event budget is spent, and reports its progress', () => {
  const { scenario, spec } = lesson('store/aba');
  expect(finished(turnRaces(scenario, spec, 100))).toMatchObject({ races: 5, tried: 2 });
});

function lesson(id: string) {
  const scenario = SCENARIOS.find((one) => one.lesson.id === id)!;
  const { variants, seed } = scenario.lesson;
  const spec = { scenario: id, variant: variants[0]!.id, parameters: {}, seed, interventions: [] };
  return { scenario, spec };
}

function traceOf(id: string, spec: RunSpec): Trace {
  return openTrace(run(lesson(id).scenario, spec, { record: true }).trace!);
}

/** Returns what nodes observe in the first events. Events of messages in flight are omitted. */
function seenIn(trace: Trace, events: number): string[] {
  return Array.from({ length: Math.min(events, trace.length) }, (_, index) => trace.event(index))
    .filter(({ kind }) => !isInTransit(kind))
    .map(({ at, kind, node, peer, type, n, text }) => [at, kind, node, peer, type, n, text].join());
}

function arrivalsOf(trace: Trace): number[] {
  return Array.from({ length: trace.length }, (_, event) => event).filter((event) => {
    return trace.kind(event) === 'deliver' && trace.kind(trace.cause(event)) === 'send';
  });
}

function deliveriesOf(trace: Trace): string[] {
  return arrivalsOf(trace).map((event) => nameOf(trace, event));
}

function nameOf(trace: Trace, event: number): string {
  const { peer, node, type, n } = trace.event(event);
  return `${peer}>${node}:${type}#${n}`;
}

/** Finds races by their definition, with one light cone per delivery. */
function slowPairs(trace: Trace): Race[] {
  const arrivals = arrivalsOf(trace);
  return arrivals.flatMap((first) => {
    const cone = lightCone(trace, first);
    return arrivals
      .filter((second) => second > first && trace.lane(second) === trace.lane(first))
      .filter((second) => relation(trace, cone, first, trace.cause(second)) !== 'future')
      .map((second) => ({ first, second }));
  });
}
