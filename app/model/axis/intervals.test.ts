import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addHistogram, indexIntervals } from './intervals.ts';

const interval = fc
  .tuple(fc.nat(1000), fc.nat(300))
  .map(([start, length]) => [start, start + length]);
const intervalList = fc.array(interval as fc.Arbitrary<[number, number]>, { maxLength: 60 });

it('finds and counts the intervals that overlap a window', async () => {
  await fc.assert(
    fc.property(intervalList, fc.nat(1200), fc.nat(500), (pairs, from, length) => {
      const until = from + length;
      const expected = findOverlapping(pairs, from, until);
      const intervals = buildIndex(pairs);
      expect(intervals.count(from, until)).toBe(expected.length);
      expect(intervals.longest({ from, until }, 1000).sort((a, b) => a - b)).toEqual(expected);
    }),
  );
});

it('returns the longest intervals up to the limit, and none that is too short', async () => {
  await fc.assert(
    fc.property(intervalList, fc.nat(200), fc.nat(8), (pairs, minLength, limit) => {
      const lengthOf = (member: number): number =>
        (pairs[member]?.[1] ?? 0) - (pairs[member]?.[0] ?? 0);
      const found = buildIndex(pairs)
        .longest({ from: 0, until: 2000, minLength }, limit)
        .map(lengthOf);
      const byLength = pairs.map((_, member) => lengthOf(member)).sort((a, b) => b - a);
      const long = byLength.filter((length) => length >= minLength);
      const enough = pairs.length <= limit ? long : long.slice(0, limit);
      expect(found.sort((a, b) => b - a)).toEqual(enough);
    }),
  );
});

it('returns the longest visible intervals when most of the run is off screen', () => {
  // Groups of three simultaneous intervals with varying lengths.
  const pairs = Array.from({ length: 300 }, (_, i): [number, number] => {
    const start = Math.floor(i / 3) * 1000;
    return [start, start + 10 + ((i * 7) % 90)];
  });
  const window = { from: 50_000, until: 51_500 };
  const overlapping = findOverlapping(pairs, window.from, window.until);
  const longest = overlapping.toSorted(
    (a, b) => pairs[b]![1] - pairs[b]![0] - (pairs[a]![1] - pairs[a]![0]),
  );
  expect(overlapping).toHaveLength(6);
  expect(buildIndex(pairs).longest(window, 2)).toEqual(longest.slice(0, 2));
});

it('counts each value once, in the bin between its edges', () => {
  const values = Uint32Array.from([0, 1, 1, 4, 9, 10]);
  const counts = new Uint32Array(3);
  addHistogram(counts, values, [0, 1, 5, 10]);
  expect([...counts]).toEqual([1, 3, 1]);
  addHistogram(counts, values, [2, 3, 4, 5]);
  expect([...counts]).toEqual([1, 3, 2]);
});

function buildIndex(pairs: readonly (readonly [number, number])[]) {
  const starts = pairs.map(([start]) => start);
  const ends = pairs.map(([, end]) => end);
  return indexIntervals(Float64Array.from(starts), Float64Array.from(ends));
}

function findOverlapping(
  pairs: readonly (readonly [number, number])[],
  from: number,
  until: number,
) {
  return pairs.flatMap(([start, end], member) => (start <= until && end >= from ? [member] : []));
}
