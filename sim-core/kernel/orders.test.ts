import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { watch, type Tiny } from '../testing/tiny.ts';
import { chartOf, send } from './chart.ts';
import type { Pending } from './order.ts';
import { everyOrder, type OrderLimits } from './orders.ts';
import { defineNode, definePart, type NodeSpec } from './part.ts';

describe('the interleavings of', () => {
  it.each([
    { chains: [1, 1], orders: 2 },
    { chains: [3, 2], orders: 10 }, // 5 choose 2
    { chains: [4, 4], orders: 70 }, // 8 choose 4
    { chains: [2, 2, 1], orders: 30 }, // 5! / 2! 2! 1!
    { chains: [5], orders: 1 },
    { chains: [], orders: 1 },
  ])('connections with $chains messages number $orders, each found once', ({ chains, orders }) => {
    const found = ordersOf(connections(chains));
    expect(found).toMatchObject({ orders, complete: true });
    expect(new Set(found.seen).size).toBe(orders);
  });

  it('independent chains number the multinomial coefficient', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(3), { maxLength: 3 }), (chains) => {
        expect(ordersOf(connections(chains)).orders).toBe(multinomial(chains));
      }),
      { numRuns: 25 },
    );
  });

  it('datagrams are all permutations', () => {
    const found = ordersOf({ ...connections([4]), network: { links: 'unordered', rules: [] } });
    expect(found).toMatchObject({ orders: 24, complete: true });
    expect(new Set(found.seen).size).toBe(24);
  });
});

describe('a search', () => {
  it('reports itself incomplete only if the run limit cut it short', () => {
    expect(ordersOf(connections([3, 2]), { maxRuns: 9 })).toMatchObject({
      orders: 9,
      complete: false,
    });
    expect(ordersOf(connections([3, 2]), { maxRuns: 10 })).toMatchObject({
      orders: 10,
      complete: true,
    });
    expect(ordersOf(connections([1]), { maxRuns: 0 })).toMatchObject({
      orders: 0,
      complete: false,
    });
  });

  it('skips disabled entries', () => {
    const found = ordersOf(connections([2, 2]), { disabled: ({ name }) => name.startsWith('B>') });
    expect(found).toMatchObject({ orders: 1, complete: true, seen: ['A0 A1'] });
  });

  it('performs eager entries as soon as possible', () => {
    const prompt = ({ name }: Pending) => name.startsWith('B>');
    const seen = ['A0 A1 C0', 'A0 C0 A1', 'C0 A0 A1'].map((last) => `B0 B1 ${last}`);
    const found = ordersOf(connections([2, 2, 1]), { eager: prompt });
    expect(found).toMatchObject({ orders: 3, complete: true });
    expect(found.seen.toSorted()).toEqual(seen);
  });

  it('performs idle-only entries when nothing else can happen', () => {
    const patient = ({ name }: Pending) => name.startsWith('B>');
    const seen = ['A0 A1 C0', 'A0 C0 A1', 'C0 A0 A1'].map((first) => `${first} B0 B1`);
    const found = ordersOf(connections([2, 2, 1]), { whenIdle: patient });
    expect(found).toMatchObject({ orders: 3, complete: true });
    expect(found.seen.toSorted()).toEqual(seen);
  });

  it('advances time by one microsecond per action', () => {
    everyOrder(
      (order) => {
        const { events, outcome } = watch({ ...connections([2]), order });
        const arrivals = events.filter(({ kind }) => kind === 'deliver').map((event) => event.at);
        expect(arrivals).toEqual([3, 4]); // after two starts
        expect(outcome.ended).toBe('quiet');
      },
      { disabled: () => false, maxRuns: 10 },
    );
  });
});

interface Found {
  readonly orders: number;
  readonly complete: boolean;
  /** The sequence of arrivals in each interleaving. */
  readonly seen: readonly string[];
}

function ordersOf(tiny: Tiny, limits: Partial<OrderLimits> = {}): Found {
  const seen: string[] = [];
  const tried = everyOrder(
    (order) => {
      const arrivals = watch({ ...tiny, order }).events.filter(({ kind }) => kind === 'deliver');
      seen.push(arrivals.map(({ peer, n, type }) => `${peer}${n}${type.slice(1)}`).join(' '));
    },
    { disabled: () => false, maxRuns: 1000, ...limits },
  );
  return { ...tried, seen };
}

/** Creates one sender per count. Each sends that many messages to a single receiver. */
function connections(chains: readonly number[]): Tiny {
  const quiet = chart.createMachine({ context: {} });
  const senders = chains.map((count, index) =>
    nodeOf(
      'ABC'.charAt(index),
      chart.createMachine({
        context: {},
        entry: send(() => Array.from({ length: count }, () => ({ to: 'Z/all', type: 'm' }))),
      }),
    ),
  );
  return { nodes: [...senders, nodeOf('Z', quiet)], network: { links: 'ordered', rules: [] } };
}

const chart = chartOf<Record<never, never>, { readonly type: string }>()();

function nodeOf(name: string, machine: Parameters<typeof definePart>[0]['machine']): NodeSpec {
  return defineNode(name, 'all', [definePart({ name: 'all', machine, timers: {}, durable: [] })]);
}

function multinomial(counts: readonly number[]): number {
  const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1));
  const all = counts.reduce((sum, count) => sum + count, 0);
  return counts.reduce((rest, count) => rest / factorial(count), factorial(all));
}
