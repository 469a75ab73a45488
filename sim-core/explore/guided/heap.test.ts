import { expect, test } from 'vitest';
import { Dice } from './dice.ts';
import { Heap } from './heap.ts';

test('the first item always has the lowest cost', () => {
  const heap = new Heap();
  const dice = new Dice(1, 1);
  const items = [];
  for (let i = 0; i < 500; i++) {
    if (i === 0 || dice.isOneIn(2)) {
      items.push({ cost: dice.below(100) });
      heap.add(items.at(-1), items.at(-1).cost);
    } else heap.setFirstCost((heap.first.cost += dice.below(50)));
    const lowest = Math.min(...items.map(({ cost }) => cost));
    expect([heap.first.cost, heap.firstCost]).toEqual([lowest, lowest]);
  }
});
