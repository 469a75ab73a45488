import { expect, test } from 'vitest';
import { pack, unpack } from './data.ts';
import { joinParts, parseDate, UtcDate } from './date.ts';

const PARTS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const READERS = ['getTime', 'getUTCDay', 'toJSON', 'toUTCString'];
const call = (date: object, name: string, ...args: unknown[]): unknown =>
  Reflect.apply(Reflect.get(date, name), date, args);

test('a date agrees with the host’s date in UTC', () => {
  const spread = Array.from({ length: 200 }, (_, n) => (n - 100) * Math.abs(n - 100) ** 3 * 8.6e7);
  for (const time of [...spread, -1, 951_782_400_000, 4_107_542_399_999, 8.64e15, 9e15, NaN]) {
    const ours = new UtcDate(time);
    const host = new Date(time);
    const names = [...READERS, ...PARTS.map((part) => `getUTC${part}`)];
    expect(names.map((name) => call(ours, name))).toEqual(names.map((name) => call(host, name)));
    const set = (date: object) => PARTS.map((part) => call(date, `setUTC${part}`, 70, -3));
    expect(set(ours)).toEqual(set(host));
  }
  expect(joinParts(99, 13)).toBe(Date.UTC(99, 13));
});

test.each(['2024', '2024-02-29', '2024-03-01T12:30:05.5-05:30', '2024-13-01', 'soon', ''])(
  'parses “%s” as the host does',
  (text) => expect(parseDate(text)).toBe(Date.parse(text)),
);

test('local time is UTC, and a text on which engines differ is refused', () => {
  expect(String(new UtcDate('2024-03-01T09:05'))).toBe(
    'Fri Mar 01 2024 09:05:00 GMT+0000 (Coordinated Universal Time)',
  );
  expect(() => parseDate('1/3/2024')).toThrow('Write it in ISO 8601');
});

test('a date is data', () => {
  const packed = pack(new UtcDate(5), 'date');
  expect(packed).toEqual({ $class: 'Date', iso: '1970-01-01T00:00:00.005Z' });
  expect(Number(unpack(packed))).toBe(5);
});
