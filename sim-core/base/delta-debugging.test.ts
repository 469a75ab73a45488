import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { proposeRemovals, type RemovalOrder } from './delta-debugging.ts';

it.each<[RemovalOrder, string]>([
  [{ largest: 3 }, 'cde ab e d c b a'],
  [{ largest: 3, isForwards: true }, 'abc de a b c d e'],
  [{ largest: 3, triesPairs: true }, 'cde ab de bc a e d c b a'],
  [{ largest: 3, triesPairs: true, slides: true }, 'cde de cd bc ab e d c b a'],
  [{ largest: 0 }, ''],
])('%j proposes “%s”', (order, expected) => {
  const ranges = proposeRemovals(() => 5, order).toArray();
  expect(ranges.map(([from, n]) => 'abcde'.slice(from, from + n)).join(' ')).toBe(expected);
});

it('leaves only the needed items, even if a removal takes later items with it', async () => {
  const flag = fc.boolean();
  const orders = fc.record({ isForwards: flag, triesPairs: flag, slides: flag });
  await fc.assert(
    fc.property(fc.array(flag, { size: 'medium' }), orders, flag, (needs, order, truncates) => {
      let list = needs;
      for (const [from, n] of proposeRemovals(() => list.length, { ...order, largest: 50 })) {
        expect(n > 0 && from >= 0 && from + n <= list.length).toBe(true);
        if (list.slice(from, from + n).includes(true)) continue;
        list = list.toSpliced(from, n);
        if (truncates) list = list.slice(0, list.lastIndexOf(true) + 1);
      }
      expect(list).toEqual(needs.filter(Boolean));
    }),
  );
});
