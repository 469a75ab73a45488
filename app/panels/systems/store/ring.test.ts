/** Hive ring: ranges, owners and stray entries. */
import { describe, expect, it } from 'vitest';
import { hashToId, type Arc } from '../../../../scenarios/shared/circle.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { openMoments } from '../../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { computeEntries } from './entries.ts';
import { layOutRing } from './ring-layout.ts';
import { computeRing, type HiveRing, type RingNode } from './ring.ts';
import { computeStoreStep } from '../shared/store-step.ts';

const car = hashToId('car');
const N1 = car + 100;
const N2 = car - 100;

describe('the ring at an event', () => {
  const held = { entries: { car: { content: 'sedan', version: 1 } }, versions: { car: 1 } };
  const events = [
    ...node('N1', 'stable', { id: N1, owns: { after: N2, upto: N1 } }),
    ...node('N2', 'joining', { id: N2, owns: null, ...held }),
    { ms: 2, kind: 'crash', node: 'N1' },
  ] as const;

  it('has nodes with ranges and states, and keeps a crashed node’s position', () => {
    const [first, second] = ringOf(events, 3)?.nodes ?? [];
    expect(first).toEqual({ name: 'N1', id: N1, owns: { after: N2, upto: N1 }, state: 'stable' });
    expect(second).toEqual({ name: 'N2', id: N2, owns: null, state: 'joining' });
    expect(ringOf(events, 4)?.nodes[0]).toEqual({ name: 'N1', id: N1, owns: null, state: 'down' });
  });

  it('positions entries and marks those that are not on their owner', () => {
    expect(ringOf(events, 3)?.entries).toEqual([
      { alias: 'car', id: car, node: 'N2', isStray: true },
    ]);
  });

  it('is null for a single server', () => {
    expect(ringOf([step('N1', 'store', 'serving', { ...held, id: 1 })], 0)).toBeNull();
  });
});

it('positions every node of a real run, including crashed ones', () => {
  const run = sampleRun({ scenario: 'store/one-copy', variant: 'two-copies' });
  const placesAt = (event: number) => {
    const turn = computeStoreStep(run, event, 'store');
    return (
      computeRing({ trace: run.trace, ring: 'ring' }, turn, computeEntries(run.trace, turn))
        ?.nodes ?? []
    );
  };
  const begun = placesAt(run.trace.lastBefore(0));
  const ended = placesAt(run.trace.length - 1);
  expect(ended.filter(({ state }) => state === 'down').length).toBeGreaterThan(0);
  expect(ended.map(({ id }) => id)).toEqual(begun.map(({ id }) => id));
  expect(new Set(ended.map(({ id }) => id)).size).toBe(ended.length);
});

describe('the ring layout', () => {
  const quarter = 16_384;
  const room = { width: 340, height: 160 };

  it('starts at the top and runs clockwise', () => {
    const [top, right, bottom] = layOutRing(
      {
        nodes: [0, quarter, 2 * quarter].map((id) => nodeAt(id)),
        entries: [],
      },
      room,
    ).nodes;
    expect(Math.round(top!.x)).toBe(room.width / 2);
    expect(top!.y).toBeLessThan(right!.y);
    expect(right!.x).toBeGreaterThan(top!.x);
    expect(bottom!.y).toBeGreaterThan(right!.y);
  });

  it('nests overlapping ranges, and puts disjoint ones on the same track', () => {
    const radii = (...ranges: readonly (readonly [number, number])[]) =>
      layOutRing(
        {
          nodes: ranges.map(([after, upto]) => nodeAt(upto, { after, upto })),
          entries: [],
        },
        room,
      ).ranges.map(({ path }) => Number(/A ([\d.]+)/.exec(path)?.[1]));
    const [one, other] = radii([0, quarter], [quarter, 0]);
    expect(one).toBe(other);
    const [outer, inner] = radii([0, 2 * quarter], [quarter, 3 * quarter]);
    expect(inner).toBeLessThan(outer!);
    expect(radii([5, 5], [0, quarter])[1]).toBe(inner);
  });

  it('links a stray entry to its node, and keeps labels from overlapping', () => {
    const drawn = layOutRing(
      {
        nodes: [nodeAt(quarter), nodeAt(quarter + 200)],
        entries: [{ alias: 'car', id: 0, node: `${quarter}`, isStray: true }],
      },
      room,
    );
    expect(drawn.entries[0]!.store).toMatchObject({ x: drawn.nodes[0]!.x, y: drawn.nodes[0]!.y });
    const [a, b] = drawn.nodes.map(({ label }) => label.y);
    expect(b! - a!).toBeGreaterThanOrEqual(12);
  });

  function nodeAt(id: number, owns: Arc | null = null): RingNode {
    return { name: `${id}`, id, owns, state: 'stable' };
  }
});

type Fields = { readonly [field: string]: Json };

function node(name: string, state: string, { id = 0, ...store }: Fields): readonly EventSpec[] {
  return [step(name, 'ring', state, { id }), step(name, 'store', 'serving', store)];
}

function step(name: string, part: string, state: string, context: Fields): EventSpec {
  return { ms: 1, kind: 'step', node: name, part, type: 'x', state, context };
}

function ringOf(events: readonly EventSpec[], event: number): HiveRing | null {
  const trace = buildTrace(['N1', 'N2'], events, ['ring', 'store']);
  const turn = computeStoreStep(
    { trace, momentAt: openMoments(trace, computeSpans(trace)) },
    event,
    'store',
  );
  return computeRing({ trace, ring: 'ring' }, turn, computeEntries(trace, turn));
}
