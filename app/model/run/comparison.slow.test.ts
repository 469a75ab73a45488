/** Property tests and examples of run comparison. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { lightCone, relation } from '../../../sim-core/trace/causality.ts';
import { isSilent, type EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { ABSENT, CHANGED, compareRuns, SAME, type Comparison } from './comparison.ts';

describe('comparing two runs', () => {
  it('finds no difference between a run and itself', async () => {
    await fc.assert(
      fc.property(specs(), (spec) => {
        const { first, differsA, differsB, pairs } = compareRuns(runTrace(spec), runTrace(spec));
        expect(first).toBeNull();
        expect([...differsA, ...differsB].every((one) => one === SAME)).toBe(true);
        expect([...pairs]).toEqual([...pairs.keys()]);
      }),
      FEW_RUNS,
    );
  });

  it('is symmetric', async () => {
    await fc.assert(
      fc.property(specs(), specs(), (one, other) => {
        const a = runTrace(one);
        const b = runTrace({ ...other, scenario: one.scenario, variant: one.variant });
        const forward = compareRuns(a, b);
        const backward = compareRuns(b, a);
        expect(backward.differsA).toEqual(forward.differsB);
        expect(backward.differsB).toEqual(forward.differsA);
        expect(backward.first).toEqual(forward.first && [forward.first[1], forward.first[0]]);
        expect(invertPairs(backward.pairs, a.length)).toEqual([...forward.pairs]);
      }),
      FEW_RUNS,
    );
  });

  it('marks the first difference and nothing before it', async () => {
    await fc.assert(
      fc.property(specs(), fc.nat(99), (spec, seed) => {
        const a = runTrace(spec);
        const b = runTrace({ ...spec, seed });
        const { first, differsA, differsB } = compareRuns(a, b);
        if (!first) return;
        expect(firstDifferent(differsA)).toBeGreaterThanOrEqual(first[0]);
        expect(firstDifferent(differsB)).toBeGreaterThanOrEqual(first[1]);
        expect(differsA[first[0]] || differsB[first[1]]).toBeTruthy();
      }),
      FEW_RUNS,
    );
  });

  it('pairs events one to one, and only events of the same kind', async () => {
    await fc.assert(
      fc.property(specs(), fc.nat(99), (spec, seed) => {
        const a = runTrace(spec);
        const b = runTrace({ ...spec, seed });
        const { pairs } = compareRuns(a, b);
        const paired = [...pairs].filter((other) => other >= 0);
        expect(new Set(paired).size).toBe(paired.length);
        pairs.forEach((other, index) => {
          if (other >= 0) expect(b.kind(other)).toBe(a.kind(index));
        });
      }),
      FEW_RUNS,
    );
  });

  it('confines the effects of a dropped message to its future cone', async () => {
    await fc.assert(
      fc.property(specs(), fc.nat(), (spec, choice) => {
        const before = runTrace(spec);
        const dropped = findDeliveries(before)[choice % findDeliveries(before).length]!;
        const { differsA } = compareRuns(before, runTrace(spec, createDrop(before, dropped)));
        const cone = lightCone(before, dropped);
        const changed = [...differsA.keys()].filter((index) => differsA[index] !== SAME);
        const related = changed.map((index) => relation(before, cone, dropped, index));
        expect(differsA[dropped]).toBe(ABSENT);
        expect(related.filter((one) => one !== 'self' && one !== 'future')).toEqual([]);
      }),
      FEW_RUNS,
    );
  });
});

describe('a delayed message', () => {
  it('is paired with the original, and so are its effects', () => {
    const a = sampleRun().trace;
    const b = sampleRun({ interventions: [DELAYED] }).trace;
    const { differsA, pairs } = compareRuns(a, b);
    const put = findDeliveries(a).find((event) => a.type(event) === 'update')!;
    expect(differsA[put]).toBe(CHANGED);
    expect(b.type(pairs[put]!)).toBe('update');
    expect(b.at(pairs[put]!)).toBe(a.at(put) + DELAYED.by);
    expect(differsA[put + 1]).toBe(CHANGED);
    expect(a.kind(put + 1)).toBe('step');
  });
});

describe('a variant with a different write operation', () => {
  it('diverges where the first program makes a different call', () => {
    const a = sampleRun({ variant: 'both-put' });
    const b = sampleRun({ variant: 'both-update' });
    const compared = compareRuns(a.trace, b.trace);
    const [one, other] = compared.first!;
    expect([a.trace.kind(one), a.trace.at(one)]).toEqual(['call', b.trace.at(other)]);
    const puts = findEvents(a.trace, (kind, type) => kind === 'send' && type === 'put');
    expect(puts.map((event) => compared.differsA[event])).toEqual([ABSENT, ABSENT]);
    expect(silentStatuses(a.trace, compared)).toEqual(new Set([SAME]));
  });
});

const FEW_RUNS = { numRuns: 15 };

type RunOverrides = NonNullable<Parameters<typeof sampleRun>[0]>;
type Spec = Required<Pick<RunOverrides, 'seed' | 'scenario' | 'variant'>>;

const UPDATE = { from: 'B', to: 'server', type: 'update', n: 0, copy: 0 } as const;
const DELAYED = { do: 'delay', by: ms(3), ...UPDATE } as const;

/** Seeds of three lessons: two with races on a store and one with a leader election. */
function specs(): fc.Arbitrary<Spec> {
  const lesson = fc.constantFrom(
    { scenario: 'store/put-versus-update', variant: 'both-update' },
    { scenario: 'store/counter', variant: 'compare-and-swap' },
    { scenario: 'raft/election', variant: 'three' },
  );
  return fc.record({ lesson, seed: fc.nat(99) }).map(({ lesson: one, seed }) => ({ ...one, seed }));
}

type Interventions = RunOverrides['interventions'];

function runTrace(spec: Spec, interventions: Interventions = []): Trace {
  return sampleRun({ ...spec, interventions }).trace;
}

function createDrop(trace: Trace, delivery: number): Interventions {
  const { peer, node, type, n, copy } = trace.event(delivery);
  return [{ do: 'drop', from: peer, to: node, type, n, copy }];
}

function findDeliveries(trace: Trace): readonly number[] {
  return findEvents(trace, (kind) => kind === 'deliver');
}

function findEvents(
  trace: Trace,
  matches: (kind: EventKind, type: string) => boolean,
): readonly number[] {
  const events = Array.from({ length: trace.length }, (_, index) => index);
  return events.filter((index) => matches(trace.kind(index), trace.type(index)));
}

function firstDifferent(differs: Uint8Array): number {
  const found = differs.findIndex((one) => one !== SAME);
  return found < 0 ? Infinity : found;
}

/** Inverts a pairing. */
function invertPairs(pairs: Int32Array, length: number): readonly number[] {
  const backward = new Array<number>(length).fill(-1);
  pairs.forEach((other, index) => {
    if (other >= 0) backward[other] = index;
  });
  return backward;
}

function silentStatuses(trace: Trace, { differsA }: Comparison): ReadonlySet<number | undefined> {
  const silent = findEvents(trace, isSilent);
  return new Set(silent.map((index) => differsA[index]));
}
