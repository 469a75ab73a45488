import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatRoundedTime, START, at, formatTime, later, ms, seconds } from './time.ts';

describe('an instant', () => {
  it.each([-1, 0.5, NaN, Infinity, 2 ** 53])('cannot be %d microseconds', (micros) => {
    expect(() => at(micros)).toThrow('whole number of microseconds');
  });

  it('can be advanced by a duration', () => {
    expect(later(later(START, ms(1)), seconds(2))).toBe(2_001_000);
    expect(() => later(START, -1)).toThrow('whole number');
  });
});

describe('a duration', () => {
  it('must be a whole number of microseconds', () => {
    expect(ms(1.5)).toBe(1500);
    expect(() => ms(0.0001)).toThrow('whole number of microseconds');
  });

  it.each([
    [0, '0 ms'],
    [1, '0.001 ms'],
    [12_400, '12.4 ms'],
    [12_040, '12.04 ms'],
    [60_000_000, '60 s'],
  ])('of %i µs is formatted as %s', (micros, text) => {
    expect(formatTime(micros)).toBe(text);
  });

  it('is formatted without rounding', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: 2 ** 31 - 1 }), (micros) => {
        const [text = '', unit] = formatTime(micros).split(' ');
        expect(Math.round(Number(text) * (unit === 's' ? 1_000_000 : 1000))).toBe(micros);
        expect(text).toMatch(/^\d+(\.\d{0,5}[1-9])?$/);
        expect(unit).toBe(micros < 10_000_000 ? 'ms' : 's');
      }),
    );
  });
});

it('rounds a time to three digits, or to as many as tell it from another', () => {
  const times = [0, 349, 139_109, 999_700, 13_727_027].map((time) => formatRoundedTime(time));
  expect(times).toEqual(['0 ms', '0.349 ms', '139 ms', '1 s', '13.7 s']);
  expect(formatRoundedTime(100_040, 100_000, 100_040)).toBe('100.04 ms');
});
