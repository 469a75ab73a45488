import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeUpperTail, testRate } from './binomial.ts';

/** The definition, in integers. */
function computeExactTail(count: number, runs: number, percent: number): number {
  const n = BigInt(runs);
  const p = BigInt(percent);
  let sum = 0n;
  let ways = 1n;
  for (let k = 0n; k <= n; k++) {
    if (k >= count) sum += ways * p ** k * (100n - p) ** (n - k);
    ways = (ways * (n - k)) / (k + 1n);
  }
  return Number(sum) / Number(100n ** n);
}

test('the tail equals the exact sum, however small it is', async () => {
  await fc.assert(
    fc.property(
      fc.nat(60),
      fc.nat(60),
      fc.integer({ min: 1, max: 100 }),
      (count, rest, percent) => {
        const exact = computeExactTail(count, count + rest, percent);
        expect(computeUpperTail(count, count + rest, percent / 100) / exact).toBeCloseTo(1, 9);
      },
    ),
  );
});

test('the tail of a million runs is that of the normal distribution', () => {
  expect(computeUpperTail(501_500, 1_000_000, 0.5)).toBeCloseTo(0.00135, 4);
});

test.each([
  [0, 0, 'low'],
  [1, 0, null],
  [9, 0, null],
  [10, 0, 'high'],
  [0, 0.01, null],
  [10, 0.01, null],
])('%i heads in 10 tosses, with a margin of %d: %s', (heads, margin, side) => {
  expect(testRate({ rate: 0.5, margin, significance: 0.001 }, heads, 10)).toBe(side);
});
