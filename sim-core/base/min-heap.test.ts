import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { compareCosts, MinHeap } from './min-heap.ts';

it('behaves like a sorted list under any sequence of operations', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.integer(), { nil: null })), (operations) => {
      const heap = new MinHeap<number>((a, b) => a - b);
      let sorted: number[] = [];
      for (const number of operations) {
        // Null means take.
        if (number === null) expect(heap.take()).toBe(sorted.shift());
        else {
          heap.add(number);
          sorted = [...sorted, number].sort((a, b) => a - b);
        }
        expect(heap.first).toBe(sorted[0]);
        expect([...heap.all].sort((a, b) => a - b)).toEqual(sorted);
      }
    }),
  );
});

it('stays in order when the cost of the first item changes', async () => {
  const costs = fc.array(fc.oneof(fc.nat(99), fc.constant(Infinity)), { minLength: 1 });
  await fc.assert(
    fc.property(costs, costs, (initial, changes) => {
      const items = initial.map((cost) => ({ cost }));
      const heap = new MinHeap(compareCosts);
      for (const item of items) heap.add(item);
      for (const cost of changes) heap.replaceFirst(Object.assign(heap.first, { cost }));
      expect(items.map(() => heap.take())).toEqual(items.toSorted(compareCosts));
    }),
  );
});

it('keeps the order of ties that searches rely on', () => {
  const heap = new MinHeap<string>(() => 0);
  for (const item of 'abcde') heap.add(item);
  heap.replaceFirst('f');
  expect(Array.from({ length: 5 }, () => heap.take()).join('')).toBe('fedcb');
});

it('is empty after clear', () => {
  const heap = new MinHeap<string>((a, b) => (a < b ? -1 : 1));
  heap.add('a');
  heap.clear();
  expect([heap.first, heap.take()]).toEqual([undefined, undefined]);
});
