import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { uniformBelow, uniformBetween, isDrawHit, multiplyHigh, ratio } from './integers.ts';
import { keyedRng } from './rng.ts';

describe('the upper half of a 64-bit product', () => {
  it('matches BigInt arithmetic', async () => {
    await fc.assert(
      fc.property(u32, u32, (a, b) => {
        expect(multiplyHigh(a, b)).toBe(Number((BigInt(a) * BigInt(b)) >> 32n));
      }),
      { numRuns: 2000 },
    );
  });

  it.each([0, 1, 0xffff, 0x10000, 0x7fffffff, 0x80000000, 0xffffffff])(
    'handles the boundary value %i',
    (a) => {
      for (const b of [0, 1, 0xffff, 0x10000, 0x7fffffff, 0x80000000, 0xffffffff]) {
        expect(multiplyHigh(a, b)).toBe(Number((BigInt(a) * BigInt(b)) >> 32n));
      }
    },
  );
});

describe('a uniform integer below a count', () => {
  it('stays in range and is monotonic in the draw', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 32 }), u32, u32, (count, a, b) => {
        const low = uniformBelow(count, Math.min(a, b));
        const high = uniformBelow(count, Math.max(a, b));
        expect(low).toBeGreaterThanOrEqual(0);
        expect(low).toBeLessThanOrEqual(high);
        expect(high).toBeLessThan(count);
      }),
    );
  });

  it('maps the extreme draws to 0 and count - 1', () => {
    for (const count of [1, 2, 3, 1000, 2 ** 32 - 1, 2 ** 32]) {
      expect(uniformBelow(count, 0)).toBe(0);
      expect(uniformBelow(count, 0xffffffff)).toBe(count - 1);
    }
  });

  it('is uniformly distributed', () => {
    const rng = keyedRng(5);
    const seen = new Array<number>(7).fill(0);
    for (let n = 0; n < 7000; n++) seen[uniformBelow(7, rng.u32('test', 'below', n))]! += 1;
    // 4 standard deviations
    for (const times of seen) expect(Math.abs(times - 1000)).toBeLessThan(130);
  });

  it.each([0, -1, 1.5, 2 ** 53])('rejects a count of %d', (count) => {
    expect(() => uniformBelow(count, 0)).toThrow('a count is a positive integer');
  });
});

describe('a uniform duration in a range', () => {
  it('reaches both bounds and stays within them', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(), u32, (low, width, draw) => {
        const range = { low, high: low + width };
        expect(uniformBetween(range, 0)).toBe(low);
        expect(uniformBetween(range, 0xffffffff)).toBe(low + width);
        expect(uniformBetween(range, draw)).toBeGreaterThanOrEqual(low);
        expect(uniformBetween(range, draw)).toBeLessThanOrEqual(low + width);
      }),
    );
  });

  it('rejects reversed bounds', () => {
    expect(() => uniformBetween({ low: 2, high: 1 }, 0)).toThrow('from low to high');
  });
});

describe('a probability', () => {
  it('of 0 never hits, and of 1 always hits', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000_000 }), u32, (of, draw) => {
        expect(isDrawHit(ratio(0, of), draw)).toBe(false);
        expect(isDrawHit(ratio(of, of), draw)).toBe(true);
      }),
    );
  });

  it('hits for exactly its fraction of all draws', () => {
    expect(isDrawHit(ratio(1, 2), 0x7fffffff)).toBe(true);
    expect(isDrawHit(ratio(1, 2), 0x80000000)).toBe(false);
    expect(isDrawHit(ratio(1, 4), 0x3fffffff)).toBe(true);
    expect(isDrawHit(ratio(1, 4), 0x40000000)).toBe(false);
  });

  it('hits whenever a smaller one does', async () => {
    await fc.assert(
      fc.property(fc.nat(1000), fc.nat(1000), u32, (a, b, draw) => {
        const small = ratio(Math.min(a, b), 1000);
        const large = ratio(Math.max(a, b), 1000);
        expect(isDrawHit(small, draw) && !isDrawHit(large, draw)).toBe(false);
      }),
    );
  });

  it.each([
    [1, 0],
    [2, 1],
    [-1, 2],
    [0.5, 1],
    [1, 1_000_001],
  ])('of %d in %d is rejected', (num, of) => {
    expect(() => ratio(num, of)).toThrow('a probability is');
  });
});

const u32 = fc.integer({ min: 0, max: 0xffffffff });
