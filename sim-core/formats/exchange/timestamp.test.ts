import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseTimestamp, TICKS_PER_UNIT } from './timestamp.ts';

const NANO = TICKS_PER_UNIT / 1_000_000_000n;

it.each<readonly [string | number, bigint]>([
  [7, 7_000_000_000n],
  [' -0.25 ', -250_000_000n],
  ['.5', 500_000_000n],
  ['1.5E3', 1_500_000_000_000n],
  ['12e-9', 12n],
  ['1e-99', 0n],
  ['1714644000123456789', 1_714_644_000_123_456_789_000_000_000n],
  ['1714644000.123456789', 1_714_644_000_123_456_789n],
  ['2024-05-02T10:00:00.123456789Z', 1_714_644_000_123_456_789n],
  ['2024-05-02 12:30:00,5+02:30', 1_714_644_000_500_000_000n],
  ['2024-05-02T03:00:00-0700', 1_714_644_000_000_000_000n],
  ['2024-05-02T10:00:00', 1_714_644_000_000_000_000n],
  ['2024-02-29T00:00:00Z', 1_709_164_800_000_000_000n],
  ['1999-12-31T23:59:59Z', 946_684_799_000_000_000n],
])('reads %j exactly', (written, nanos) => {
  expect(parseTimestamp(written)?.ticks).toBe(nanos * NANO);
});

it.each([
  '',
  '.',
  '1,5',
  '0x10',
  '12:00',
  '2023-02-29T00:00:00Z',
  '2024-05-02T10:00:00 CEST',
  true,
])('rejects %j', (written) => {
  expect(parseTimestamp(written)).toBe(null);
});

it('agrees with the platform on dates', async () => {
  const dates = fc.date({ noInvalidDate: true }).filter((date) => /^\d/.test(date.toISOString()));
  await fc.assert(
    fc.property(dates, (date) => {
      const ticks = BigInt(date.getTime()) * 1_000_000n * NANO;
      expect(parseTimestamp(date.toISOString())).toEqual({ ticks, isDate: true });
    }),
  );
});
