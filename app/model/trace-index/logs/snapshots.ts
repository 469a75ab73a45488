/**
 * Log snapshots. A snapshot is one state that replaces all entries up to an index.
 *
 *     index    1   2   3   4   5 │ 6   7
 *     S1      [ snapshot        ] x   y     firstIndex 6, snapshot.lastIndex 5
 *     S2       a   b   c   d   e   x   y    firstIndex 1
 */
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import { getFields, type DataFields } from '../../text/format-data.ts';
import { getFirstIndex } from './log-parts.ts';

export interface LogSnapshot {
  /** Index of the last entry that the snapshot replaces. */
  readonly last: number;
  /** Term of that entry, or null if the server does not record it. */
  readonly term: number | null;
  readonly changed: boolean;
}

/** Returns the snapshot before the log's first entry, or null if the log starts at index 1. */
export function getSnapshot(fields: DataFields, before: DataFields | null): LogSnapshot | null {
  const last = getFirstIndex(fields) - 1;
  if (last < 1) return null;
  const { lastIndex, lastTerm } = getFields(fields['snapshot'] ?? null);
  const isSame =
    before === null || canonical(getSnapshotEnd(before)) === canonical(getSnapshotEnd(fields));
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
export function describeSnapshot(last: number): string {
  return last === 1 ? 'a snapshot of entry 1' : `a snapshot of entries 1 to ${last}`;
}

function getSnapshotEnd(fields: DataFields): Json {
  return [getFirstIndex(fields), getFields(fields['snapshot'] ?? null)['lastIndex'] ?? null];
}
