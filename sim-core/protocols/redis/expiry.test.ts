/** Key expiry. Each key expires at its own time. */
import { expect, it } from 'vitest';
import { carryOut, expired, nextExpiry, type Database } from './database.ts';

function after(...keys: readonly (readonly [key: string, PX?: number])[]): Database {
  return keys.reduce<Database>((db, [key, PX]) => {
    const set = { type: 'SET', key, value: '1', ...(PX === undefined ? {} : { PX }) } as const;
    return carryOut(db, set, 1000, {}).db;
  }, {});
}

it('removes the earliest-expiring key first and keeps keys without a TTL', () => {
  const db = after(['late', 30], ['soon', 10], ['stays']);
  expect(nextExpiry(db)).toBe(11_000);
  const { db: rest, keys } = expired(db);
  expect(keys).toEqual(['soon']);
  expect(Object.keys(rest)).toEqual(['late', 'stays']);
  expect(nextExpiry(rest)).toBe(31_000);
});

it('schedules no expiry if no key has a TTL', () => {
  expect(nextExpiry(after(['stays']))).toBe(0);
  expect(expired(after(['stays'])).keys).toEqual([]);
});
