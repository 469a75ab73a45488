/** The initial values of registers that the reads of transactions suggest, if none are stated. */
import type { Fields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { isList } from '../models/model.ts';
import type { Transaction } from './transaction.ts';

/**
 * Returns, by key, a value that nobody writes, and that a transaction reads before any write of the
 * key has committed. Returns nothing if a read shows that keys start empty, or for lists.
 */
export function findUnwrittenRows(transactions: readonly Transaction[]): Fields {
  const written = new Set<string>();
  const firstCommits = new Map<string, number>();
  for (const { steps, ended } of transactions) {
    for (const { is, key, value } of steps) {
      if (is === 'append' || value === null || isList(value)) return {};
      if (is === 'read') continue;
      written.add(canonical([key, value]));
      firstCommits.set(key, Math.min(ended, firstCommits.get(key) ?? Infinity));
    }
  }
  const rows = new Map<string, Json>();
  for (const { steps, begun } of transactions) {
    for (const { key, value } of steps) {
      const isEarly = begun < (firstCommits.get(key) ?? Infinity);
      if (isEarly && !rows.has(key) && !written.has(canonical([key, value]))) rows.set(key, value);
    }
  }
  return Object.fromEntries(rows);
}
