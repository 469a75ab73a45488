import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keyedRng } from '../base/random/rng.ts';
import { shuffleNodes } from './random-order.ts';
import { drawPartition } from './random-partition.ts';
import { heal, isolate, oneWay, partition } from './faults.ts';
import { drawSwizzle } from './swizzle.ts';
import {
  listPartitionNodes,
  separates,
  type RandomPartition,
  type Partition,
} from './partitions.ts';

const FIVE = ['A', 'B', 'C', 'D', 'E'];

describe('a partition', () => {
  it('separates groups, and a node in no group reaches all others', () => {
    const partition: Partition = { type: 'groups', groups: [['A', 'B'], ['C']] };
    expect(separates(partition, 'A', 'C')).toBe(true);
    expect(separates(partition, 'C', 'A')).toBe(true);
    expect(separates(partition, 'A', 'B')).toBe(false);
    expect(separates(partition, 'A', 'D')).toBe(false);
    expect(separates(partition, 'D', 'C')).toBe(false);
  });

  it('that is one-way blocks only that direction', () => {
    const stops: Partition = { type: 'oneWay', from: ['A'], to: ['B', 'C'] };
    expect(separates(stops, 'A', 'C')).toBe(true);
    expect(separates(stops, 'C', 'A')).toBe(false);
    expect(separates(stops, 'B', 'C')).toBe(false);
  });

  it('that isolates a node blocks all but its messages to itself', () => {
    const partition: Partition = { type: 'isolate', node: 'C' };
    expect(reachability(partition)).toEqual(['AB.DE', 'AB.DE', '..C..', 'AB.DE', 'AB.DE']);
  });

  it('with a bridge leaves one node that reaches both sides', () => {
    const partition: Partition = {
      type: 'bridge',
      node: 'C',
      sides: [
        ['A', 'B'],
        ['D', 'E'],
      ],
    };
    expect(reachability(partition)).toEqual(['ABC..', 'ABC..', 'ABCDE', '..CDE', '..CDE']);
  });

  it('in a ring gives each node a different majority', () => {
    const partition: Partition = { type: 'majorityRing', ring: FIVE };
    expect(reachability(partition)).toEqual(['AB..E', 'ABC..', '.BCD.', '..CDE', 'A..DE']);
  });

  it.each([3, 4, 5, 6, 7, 8, 9])('in a ring of %i leaves a majority within reach', (size) => {
    const ring = Array.from({ length: size }, (_, i) => `n${i}`);
    const reached = ring.map((from) =>
      ring.filter((to) => !separates({ type: 'majorityRing', ring }, from, to)),
    );
    for (const nodes of reached) expect(nodes.length).toBeGreaterThan(size / 2);
    for (const nodes of reached) expect(nodes.length).toBeLessThanOrEqual(size / 2 + 2);
    if (size > 3) expect(new Set(reached.map(String)).size).toBe(size);
  });

  it('is started and healed by the script helpers', () => {
    const groups = { type: 'groups', groups: [['A'], ['B']] };
    expect(partition(['A'], ['B'])).toEqual({ type: 'partition', wall: groups });
    expect(oneWay(['A'], ['B'])).toMatchObject({ wall: { type: 'oneWay', from: ['A'] } });
    expect(isolate('A')).toEqual({ type: 'partition', wall: { type: 'isolate', node: 'A' } });
    expect(heal()).toEqual({ type: 'heal' });
  });
});

describe('a random partition', () => {
  it('has the requested shape and covers its nodes', async () => {
    await fc.assert(
      fc.property(names, fc.nat(), (of, seed) => {
        const draw = (shape: RandomPartition['shape']) => drawWithSeed({ shape, of }, seed);
        const halves = draw('halves');
        if (halves.type === 'groups') {
          const [many = [], few = []] = halves.groups;
          expect([many.length, few.length]).toEqual([(of.length >> 1) + 1, (of.length - 1) >> 1]);
        }
        for (const shape of ['halves', 'bridge', 'majorityRing'] as const) {
          expect(listPartitionNodes(draw(shape)).toSorted()).toEqual(of.toSorted());
        }
        const bridge = draw('bridge');
        if (bridge.type === 'bridge') {
          const [one, other] = bridge.sides.map((side) => side.length);
          expect((one ?? 0) - (other ?? 0)).toBe((of.length - 1) & 1);
        }
        expect(of).toContain(listPartitionNodes(draw('isolate'))[0]);
      }),
    );
  });

  it('lets a node reach none, some or all but one', () => {
    const reached = Array.from({ length: 60 }, (_, seed) => {
      const partition = drawWithSeed({ shape: 'reaches', of: FIVE, node: 'A' }, seed);
      return partition.type === 'oneWay' ? 4 - partition.to.length : -1;
    });
    expect([...new Set(reached)].toSorted()).toEqual([0, 1, 2, 3]);
  });

  it('does not depend on the order in which its nodes are listed', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(FIVE, { minLength: 5 }), shape, fc.nat(), (of, one, seed) => {
        expect(drawWithSeed({ shape: one, of }, seed)).toEqual(
          drawWithSeed({ shape: one, of: FIVE }, seed),
        );
      }),
    );
  });

  it('differs each time it starts', () => {
    const drawn: RandomPartition = { type: 'drawn', shape: 'majorityRing', of: FIVE };
    const partitions = [0, 1, 2, 3].map((n) => drawPartition(drawn, keyedRng(1), 'script', n));
    expect(new Set(partitions.map((partition) => JSON.stringify(partition))).size).toBe(4);
  });
});

describe('a random node order', () => {
  it('is preserved when a name is omitted', async () => {
    await fc.assert(
      fc.property(fc.subarray(FIVE), fc.nat(), (some, seed) => {
        const order = (of: readonly string[]) =>
          shuffleNodes(of, keyedRng(seed), { domain: 'wall', key: 'k', n: 0 });
        expect(order(some)).toEqual(order(FIVE).filter((name) => some.includes(name)));
      }),
    );
  });
});

describe('a swizzle', () => {
  const swizzle = { type: 'swizzle', nodes: ['A', 'B', 'C'], over: 6000 } as const;

  it('clogs nodes one by one and unclogs them in another order', () => {
    const orders = Array.from({ length: 40 }, (_, seed) => {
      const steps = drawSwizzle(swizzle, keyedRng(seed), 0);
      expect(steps.map(({ at }) => at)).toEqual(
        [0, 1000, 2000, 4000, 5000, 6000].flatMap((at) => [at, at]),
      );
      const ends = steps.map(({ fault }) => ('from' in fault ? fault.from : undefined));
      return ends.filter((end) => end !== undefined).join('');
    });
    for (const order of orders) expect([...order.slice(0, 3)].toSorted().join('')).toBe('ABC');
    for (const order of orders) expect([...order.slice(3)].toSorted().join('')).toBe('ABC');
    expect(orders.some((order) => order.slice(0, 3) !== order.slice(3))).toBe(true);
  });

  it('unclogs exactly the links that it clogged, in both directions', () => {
    const steps = drawSwizzle(swizzle, keyedRng(1), 3).map(({ fault }) => fault);
    const clogged = steps
      .filter(({ type }) => type === 'clog')
      .map((each) => ({ ...each, type: '' }));
    const open = steps
      .filter(({ type }) => type === 'unclog')
      .map((each) => ({ ...each, type: '' }));
    expect(clogged).toHaveLength(6);
    for (const each of clogged) expect(open).toContainEqual(each);
  });
});

const names = fc
  .integer({ min: 2, max: 9 })
  .map((n) => Array.from({ length: n }, (_, i) => `n${i}`));
const shape = fc.constantFrom('isolate', 'halves', 'bridge', 'majorityRing');

function drawWithSeed(partition: Omit<RandomPartition, 'type'>, seed: number): Partition {
  return drawPartition({ type: 'drawn', ...partition }, keyedRng(seed), 'script', 0);
}

/** Returns the reachability matrix of the five nodes. */
function reachability(partition: Partition): string[] {
  return FIVE.map((from) => FIVE.map((to) => (separates(partition, from, to) ? '.' : to)).join(''));
}
