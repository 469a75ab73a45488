import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { below, between, happens, multiplyHigh, ratio } from './integers.ts';
import { keyedLuck } from './luck.ts';

describe('the upper half of a 64-bit product', () => {
  it('matches BigInt arithmetic', () => {
    fc.assert(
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
  it('stays in range and is monotonic in the draw', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 32 }), u32, u32, (count, a, b) => {
        const [low, high] = [below(count, Math.min(a, b)), below(count, Math.max(a, b))];
        expect(low).toBeGreaterThanOrEqual(0);
        expect(low).toBeLessThanOrEqual(high);
        expect(high).toBeLessThan(count);
      }),
    );
  });

  it('maps the extreme draws to 0 and count - 1', () => {
    for (const count of [1, 2, 3, 1000, 2 ** 32 - 1, 2 ** 32]) {
      expect(below(count, 0)).toBe(0);
      expect(below(count, 0xffffffff)).toBe(count - 1);
    }
  });

  it('is uniformly distributed', () => {
    const luck = keyedLuck(5);
    const seen = new Array<number>(7).fill(0);
    for (let n = 0; n < 7000; n++) seen[below(7, luck.u32('test', 'below', n))]! += 1;
    // 4 standard deviations
    for (const times of seen) expect(Math.abs(times - 1000)).toBeLessThan(130);
  });

  it.each([0, -1, 1.5, 2 ** 32 + 1])('rejects a count of %d', (count) => {
    expect(() => below(count, 0)).toThrow('a count fits 32 bits');
  });
});

describe('a uniform duration in a range', () => {
  it('reaches both bounds and stays within them', () => {
    fc.assert(
      fc.property(fc.nat(), fc.nat(), u32, (low, more, draw) => {
        const range = { low, high: low + more };
        expect(between(range, 0)).toBe(low);
        expect(between(range, 0xffffffff)).toBe(low + more);
        expect(between(range, draw)).toBeGreaterThanOrEqual(low);
        expect(between(range, draw)).toBeLessThanOrEqual(low + more);
      }),
    );
  });

  it('rejects reversed bounds', () => {
    expect(() => between({ low: 2, high: 1 }, 0)).toThrow('from low to high');
  });
});

describe('a probability', () => {
  it('of 0 never hits, and of 1 always hits', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000_000 }), u32, (of, draw) => {
        expect(happens(ratio(0, of), draw)).toBe(false);
        expect(happens(ratio(of, of), draw)).toBe(true);
      }),
    );
  });

  it('hits for exactly its fraction of all draws', () => {
    expect(happens(ratio(1, 2), 0x7fffffff)).toBe(true);
    expect(happens(ratio(1, 2), 0x80000000)).toBe(false);
    expect(happens(ratio(1, 4), 0x3fffffff)).toBe(true);
    expect(happens(ratio(1, 4), 0x40000000)).toBe(false);
  });

  it('hits whenever a smaller one does', () => {
    fc.assert(
      fc.property(fc.nat(1000), fc.nat(1000), u32, (a, b, draw) => {
        const [small, great] = [ratio(Math.min(a, b), 1000), ratio(Math.max(a, b), 1000)];
        expect(happens(small, draw) && !happens(great, draw)).toBe(false);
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
