import fc from 'fast-check';
import { expect, it } from 'vitest';
import { addHistogram, intervalsOf } from './intervals.ts';

const stretch = fc
  .tuple(fc.nat(1000), fc.nat(300))
  .map(([start, length]) => [start, start + length]);
const stretches = fc.array(stretch as fc.Arbitrary<[number, number]>, { maxLength: 60 });

it('finds and counts the intervals that overlap a window', () => {
  fc.assert(
    fc.property(stretches, fc.nat(1200), fc.nat(500), (all, from, length) => {
      const until = from + length;
      const expected = touching(all, from, until);
      const intervals = prepared(all);
      expect(intervals.count(from, until)).toBe(expected.length);
      expect(intervals.longest({ from, until }, 1000).sort((a, b) => a - b)).toEqual(expected);
    }),
  );
});

it('returns the longest intervals up to the limit, and none that is too short', () => {
  fc.assert(
    fc.property(stretches, fc.nat(200), fc.nat(8), (all, least, most) => {
      const lengthOf = (member: number): number =>
        (all[member]?.[1] ?? 0) - (all[member]?.[0] ?? 0);
      const found = prepared(all)
        .longest({ from: 0, until: 2000, minLength: least }, most)
        .map(lengthOf);
      const byLength = all.map((_, member) => lengthOf(member)).sort((a, b) => b - a);
      const long = byLength.filter((length) => length >= least);
      const enough = all.length <= most ? long : long.slice(0, most);
      expect(found.sort((a, b) => b - a)).toEqual(enough);
    }),
  );
});

it('returns the longest visible intervals when most of the run is off screen', () => {
  // Groups of three simultaneous intervals with varying lengths.
  const all = Array.from({ length: 300 }, (_, i): [number, number] => {
    const start = Math.floor(i / 3) * 1000;
    return [start, start + 10 + ((i * 7) % 90)];
  });
  const window = { from: 50_000, until: 51_500 };
  const seen = touching(all, window.from, window.until);
  const longest = seen.toSorted((a, b) => all[b]![1] - all[b]![0] - (all[a]![1] - all[a]![0]));
  expect(seen).toHaveLength(6);
  expect(prepared(all).longest(window, 2)).toEqual(longest.slice(0, 2));
});

it('counts each value once, in the bin between its edges', () => {
  const values = Uint32Array.from([0, 1, 1, 4, 9, 10]);
  const counts = new Uint32Array(3);
  addHistogram(counts, values, [0, 1, 5, 10]);
  expect([...counts]).toEqual([1, 3, 1]);
  addHistogram(counts, values, [2, 3, 4, 5]);
  expect([...counts]).toEqual([1, 3, 2]);
});

function prepared(all: readonly (readonly [number, number])[]) {
  const [starts, ends] = [all.map(([start]) => start), all.map(([, end]) => end)];
  return intervalsOf(Float64Array.from(starts), Float64Array.from(ends));
}

function touching(all: readonly (readonly [number, number])[], from: number, until: number) {
  return all.flatMap(([start, end], member) => (start <= until && end >= from ? [member] : []));
}
