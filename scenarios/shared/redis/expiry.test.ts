/** Key expiry. Each key expires at its own time. */
import { expect, it } from 'vitest';
import { executeCommand, removeExpired, nextExpiry, type Database } from './database.ts';

function createDatabase(...keys: readonly (readonly [key: string, PX?: number])[]): Database {
  return keys.reduce<Database>((db, [key, PX]) => {
    const set = { type: 'SET', key, value: '1', ...(PX === undefined ? {} : { PX }) } as const;
    return executeCommand(db, set, 1000, {}).db;
  }, {});
}

it('removes the earliest-expiring key first and keeps keys without a TTL', () => {
  const db = createDatabase(['late', 30], ['soon', 10], ['stays']);
  expect(nextExpiry(db)).toBe(11_000);
  const { db: rest, keys } = removeExpired(db);
  expect(keys).toEqual(['soon']);
  expect(Object.keys(rest)).toEqual(['late', 'stays']);
  expect(nextExpiry(rest)).toBe(31_000);
});

it('schedules no expiry if no key has a TTL', () => {
  expect(nextExpiry(createDatabase(['stays']))).toBe(0);
  expect(removeExpired(createDatabase(['stays'])).keys).toEqual([]);
});
