/** Light cones, compared with a brute-force transitive closure of happens-before. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { at } from '../kernel/schedule/script.ts';
import { crash } from '../network/faults.ts';
import { anyGossip } from '../testing/gossip.ts';
import { flight, pingPong } from '../testing/ping-pong.ts';
import { runTiny } from '../testing/tiny.ts';
import { runTinyTwice } from '../testing/twice.ts';
import { lightCone, relation, type Relation } from './causality.ts';
import { isInTransit } from './event.ts';
import type { Trace } from './trace.ts';

describe('the light cone of an event', () => {
  it('agrees with the transitive closure for every other event', async () => {
    await fc.assert(
      fc.property(anyGossip(2), fc.nat(), (tiny, pick) => {
        const { trace } = runTinyTwice(tiny);
        const before = closure(trace);
        const event = pick % trace.length;
        const cone = lightCone(trace, event);
        const others = Array.from({ length: trace.length }, (_, index) => index);
        const observed = others.map((other) => relation(trace, cone, event, other));
        expect(observed).toEqual(others.map((other) => relationBy(before, trace, event, other)));
      }),
      { numRuns: 25 },
    );
  });

  it('has an event in its past exactly if it is in that event’s future', async () => {
    await fc.assert(
      fc.property(anyGossip(2), fc.nat(), fc.nat(), (tiny, first, second) => {
        const { trace } = runTinyTwice(tiny);
        const a = first % trace.length;
        const b = second % trace.length;
        if (isInTransit(trace.kind(a)) || isInTransit(trace.kind(b))) return;
        const seenFromA = relation(trace, lightCone(trace, a), a, b);
        const seenFromB = relation(trace, lightCone(trace, b), b, a);
        expect(seenFromB).toBe(MIRRORED[seenFromA]);
      }),
      { numRuns: 25 },
    );
  });

  it('is empty for a partition, which no node causes or observes', () => {
    const fault = { type: 'partition', wall: { type: 'oneWay', from: ['A'], to: ['C'] } } as const;
    const { trace, events } = runTiny({ ...pingPong(3), script: [{ at: 3000, fault }] });
    const started = events.findIndex(({ kind }) => kind === 'partition');
    const cone = lightCone(trace, started);
    const observed = new Set(events.map(({ index }) => relation(trace, cone, started, index)));
    expect(observed).toEqual(new Set(['concurrent', 'self']));
  });
});

const MIRRORED: Readonly<Record<Relation, Relation>> = {
  self: 'self',
  past: 'future',
  future: 'past',
  concurrent: 'concurrent',
};

/** Returns, for each event, the set of events that happened before it. */
function closure(trace: Trace): Set<number>[] {
  const before: Set<number>[] = [];
  const last = new Map<number, number>();
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    const lane = trace.lane(index);
    const transit = isInTransit(kind);
    const direct: number[] = [];
    if (transit || kind === 'deliver') direct.push(trace.cause(index));
    if (!transit && lane >= 0) direct.push(last.get(lane) ?? -1);
    const all = new Set<number>();
    for (const one of direct.filter((one) => one >= 0)) {
      all.add(one);
      for (const earlier of before[one] ?? []) all.add(earlier);
    }
    before.push(all);
    if (!transit && lane >= 0) last.set(lane, index);
  }
  return before;
}

function relationBy(
  before: readonly Set<number>[],
  trace: Trace,
  event: number,
  other: number,
): Relation {
  if (event === other) return 'self';
  if (before[event]?.has(other)) return 'past';
  if (before[other]?.has(event) && trace.lane(other) >= 0) return 'future';
  return 'concurrent';
}

describe('a connection that breaks', () => {
  const network = { links: 'ordered', rules: [flight(2000)] } as const;
  const script = [at(10_000, crash('B'))];
  const { trace, events } = runTiny({ ...pingPong(100), network, script });
  const crashed = events.findIndex(({ kind }) => kind === 'crash');
  const observed = events.findIndex(({ kind, node }) => kind === 'linkDown' && node === 'A');

  it('carries information about a crash to the other end', () => {
    expect(observed).toBeGreaterThan(crashed);
    expect(relation(trace, lightCone(trace, crashed), crashed, observed)).toBe('future');
    expect(relation(trace, lightCone(trace, observed), observed, crashed)).toBe('past');
  });
});
