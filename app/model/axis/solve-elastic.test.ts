import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { computeEase, solveElastic, type Demand } from './solve-elastic.ts';
import { interpolate } from './line.ts';

const ENDS = 1_000_000;
const WIDTH = 1000;
const window = { from: 0, until: ENDS };

function message(from: number, until: number, rank: Demand['rank'] = 'message'): Demand {
  return { from, until, width: 30, rank };
}

function solve(demands: readonly Demand[]): (from: number, until: number) => number {
  const { x, y } = solveElastic({ demands, window, width: WIDTH }, ENDS);
  return (from, until) => interpolate(x, y, until) - interpolate(x, y, from);
}

it('keeps true time if that gives every message its room', () => {
  const measure = solve([message(0, 100_000), message(500_000, 700_000)]);
  expect(measure(0, 100_000)).toBeCloseTo(100);
  expect(measure(100_000, 500_000)).toBeCloseTo(400);
});

it('stretches short messages, and keeps a longer wait wider than a shorter one', () => {
  const measure = solve([message(0, 10), message(100_000, 100_010), message(999_990, ENDS)]);
  expect(measure(100_000, 100_010)).toBeGreaterThanOrEqual(30);
  expect(measure(100_010, 999_990)).toBeGreaterThan(measure(10, 100_000));
  expect(measure(0, ENDS)).toBeCloseTo(WIDTH, -1);
});

it('takes room from ordinary messages before key messages', () => {
  const many = Array.from({ length: 100 }, (_, i) => message(i * 1000, i * 1000 + 10));
  const measure = solve([...many, message(500_000, 500_010, 'key')]);
  expect(measure(0, 10)).toBeLessThan(12);
  expect(measure(500_000, 500_010)).toBeGreaterThan(18);
});

it('is strictly increasing, fits the width, and meets the demands as far as it says', async () => {
  const time = fc.integer({ min: 0, max: ENDS - 5000 });
  const messages = fc.array(fc.tuple(time, fc.integer({ min: 1, max: 5000 })), { maxLength: 60 });
  await fc.assert(
    fc.property(messages, (pairs) => {
      const demands = pairs.map(([from, duration]) => message(from, from + duration));
      const problem = { demands, window, width: WIDTH };
      const { x, y } = solveElastic(problem, ENDS);
      for (const values of [x, y]) {
        expect(values.every((value, i) => i === 0 || value > values[i - 1]!)).toBe(true);
      }
      expect(y.at(-1)).toBeLessThan(WIDTH * 1.01);
      const promised = 30 * Math.min(computeEase(problem), 0.9);
      for (const { from, until } of demands) {
        expect(interpolate(x, y, until) - interpolate(x, y, from)).toBeGreaterThan(promised - 0.01);
      }
    }),
  );
});
