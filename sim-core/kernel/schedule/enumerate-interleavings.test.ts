import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runTiny, type TinyWorld } from '../../testing/tiny.ts';
import { defineMachine, send } from '../parts/machine.ts';
import type { PendingEntry } from './scheduler.ts';
import { enumerateInterleavings, type InterleavingLimits } from './enumerate-interleavings.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

describe('the interleavings of', () => {
  it.each([
    { chains: [1, 1], orders: 2 },
    { chains: [3, 2], orders: 10 }, // 5 choose 2
    { chains: [4, 4], orders: 70 }, // 8 choose 4
    { chains: [2, 2, 1], orders: 30 }, // 5! / 2! 2! 1!
    { chains: [5], orders: 1 },
    { chains: [], orders: 1 },
  ])('connections with $chains messages number $orders, each found once', ({ chains, orders }) => {
    const result = enumerate(connections(chains));
    expect(result).toMatchObject({ orders, complete: true });
    expect(new Set(result.seen).size).toBe(orders);
  });

  it('independent chains number the multinomial coefficient', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(3), { maxLength: 3 }), (chains) => {
        expect(enumerate(connections(chains)).orders).toBe(multinomial(chains));
      }),
      { numRuns: 25 },
    );
  });

  it('datagrams are all permutations', () => {
    const result = enumerate({ ...connections([4]), network: { links: 'unordered', rules: [] } });
    expect(result).toMatchObject({ orders: 24, complete: true });
    expect(new Set(result.seen).size).toBe(24);
  });
});

describe('a search', () => {
  it('reports itself incomplete only if the run limit cut it short', () => {
    expect(enumerate(connections([3, 2]), { maxRuns: 9 })).toMatchObject({
      orders: 9,
      complete: false,
    });
    expect(enumerate(connections([3, 2]), { maxRuns: 10 })).toMatchObject({
      orders: 10,
      complete: true,
    });
    expect(enumerate(connections([1]), { maxRuns: 0 })).toMatchObject({
      orders: 0,
      complete: false,
    });
  });

  it('skips disabled entries', () => {
    const result = enumerate(connections([2, 2]), {
      disabled: ({ name }) => name.startsWith('B>'),
    });
    expect(result).toMatchObject({ orders: 1, complete: true, seen: ['A0 A1'] });
  });

  it('performs eager entries as soon as possible', () => {
    const isEager = ({ name }: PendingEntry) => name.startsWith('B>');
    const seen = ['A0 A1 C0', 'A0 C0 A1', 'C0 A0 A1'].map((last) => `B0 B1 ${last}`);
    const result = enumerate(connections([2, 2, 1]), { eager: isEager });
    expect(result).toMatchObject({ orders: 3, complete: true });
    expect(result.seen.toSorted()).toEqual(seen);
  });

  it('performs idle-only entries when nothing else can happen', () => {
    const isIdleOnly = ({ name }: PendingEntry) => name.startsWith('B>');
    const seen = ['A0 A1 C0', 'A0 C0 A1', 'C0 A0 A1'].map((first) => `${first} B0 B1`);
    const result = enumerate(connections([2, 2, 1]), { whenIdle: isIdleOnly });
    expect(result).toMatchObject({ orders: 3, complete: true });
    expect(result.seen.toSorted()).toEqual(seen);
  });

  it('advances time by one microsecond per action', () => {
    enumerateInterleavings(
      (order) => {
        const { events, outcome } = runTiny({ ...connections([2]), order });
        const arrivals = events.filter(({ kind }) => kind === 'deliver').map((event) => event.at);
        expect(arrivals).toEqual([3, 4]); // after two starts
        expect(outcome.ended).toBe('quiet');
      },
      { disabled: () => false, maxRuns: 10 },
    );
  });
});

interface SearchResult {
  readonly orders: number;
  readonly complete: boolean;
  /** The sequence of arrivals in each interleaving. */
  readonly seen: readonly string[];
}

function enumerate(config: TinyWorld, limits: Partial<InterleavingLimits> = {}): SearchResult {
  const seen: string[] = [];
  const tried = enumerateInterleavings(
    (order) => {
      const arrivals = runTiny({ ...config, order }).events.filter(
        ({ kind }) => kind === 'deliver',
      );
      seen.push(arrivals.map(({ peer, n, type }) => `${peer}${n}${type.slice(1)}`).join(' '));
    },
    { disabled: () => false, maxRuns: 1000, ...limits },
  );
  return { ...tried, seen };
}

/** Creates one sender per count. Each sends that many messages to a single receiver. */
function connections(chains: readonly number[]): TinyWorld {
  const quiet = machineSetup.createMachine({ context: {} });
  const senders = chains.map((count, index) =>
    createNode(
      'ABC'.charAt(index),
      machineSetup.createMachine({
        context: {},
        entry: send(() => Array.from({ length: count }, () => ({ to: 'Z/all', type: 'm' }))),
      }),
    ),
  );
  return { nodes: [...senders, createNode('Z', quiet)], network: { links: 'ordered', rules: [] } };
}

const machineSetup = defineMachine<Record<never, never>, { readonly type: string }>()();

function createNode(name: string, machine: Parameters<typeof definePart>[0]['machine']): NodeSpec {
  return defineNode(name, 'all', [definePart({ name: 'all', machine, timers: {}, durable: [] })]);
}

function multinomial(counts: readonly number[]): number {
  const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1));
  const all = counts.reduce((sum, count) => sum + count, 0);
  return counts.reduce((rest, count) => rest / factorial(count), factorial(all));
}
