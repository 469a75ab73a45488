/**
 * Where logs begin. What a server has cut off is in its snapshot: one state in the place of all
 * entries up to an index.
 *
 *     index    1   2   3   4   5 │ 6   7
 *     S1      [ snapshot        ] x   y     firstIndex 6, snapshot.lastIndex 5
 *     S2       a   b   c   d   e   x   y    firstIndex 1
 */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { firstIndexIn } from './keepers.ts';

export interface LogSnapshot {
  /** It stands for the entries from 1 to this one. */
  readonly last: number;
  /** Of that entry; null where the server does not say. */
  readonly term: number | null;
  readonly changed: boolean;
}

/** What stands before a log's first entry; null where that is the first of all. */
export function snapshotIn(fields: DataFields, before: DataFields | null): LogSnapshot | null {
  const last = firstIndexIn(fields) - 1;
  if (last < 1) return null;
  const { lastIndex, lastTerm } = fieldsOf(fields['snapshot'] ?? null);
  const isSame = before === null || canonical(endOf(before)) === canonical(endOf(fields));
  return {
    last,
    term: lastIndex === last && typeof lastTerm === 'number' ? lastTerm : null,
    changed: !isSame,
  };
}

/** `1–5` */
export function snapshotName(last: number): string {
  return last === 1 ? '1' : `1–${last}`;
}

/** `a snapshot of entries 1 to 5` */
export function snapshotWords(last: number): string {
  return last === 1 ? 'a snapshot of entry 1' : `a snapshot of entries 1 to ${last}`;
}

function endOf(fields: DataFields): Json {
  return [firstIndexIn(fields), fieldsOf(fields['snapshot'] ?? null)['lastIndex'] ?? null];
}
