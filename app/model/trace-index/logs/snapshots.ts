/**
 * Log snapshots. A snapshot is one state that replaces all entries up to an index.
 *
 *     index    1   2   3   4   5 │ 6   7
 *     S1      [ snapshot        ] x   y     firstIndex 6, snapshot.lastIndex 5
 *     S2       a   b   c   d   e   x   y    firstIndex 1
 */
import { read } from '../../shapes/shape.ts';
import { ENTRY, type ServerState } from '../../shapes/raft.ts';
import { getFirstIndex } from './log-parts.ts';

export interface LogSnapshot {
  /** Index of the last entry that the snapshot replaces. */
  readonly last: number;
  /** Term of that entry, or null if the server does not record it. */
  readonly term: number | null;
  readonly changed: boolean;
}

/** Returns the snapshot before the log's first entry, or null if the log starts at index 1. */
export function getSnapshot(fields: ServerState, before: ServerState | null): LogSnapshot | null {
  const last = getFirstIndex(fields) - 1;
  if (last < 1) return null;
  const changed =
    before !== null &&
    (getFirstIndex(before) !== last + 1 || before.snapshot.lastIndex !== fields.snapshot.lastIndex);
  return { last, term: getTermAt(fields, last), changed };
}

/**
 * Returns the term at a log index, or null if the index has neither an entry nor the end of a
 * snapshot.
 */
export function getTermAt(fields: ServerState, index: number): number | null {
  const entry = fields.log[index - getFirstIndex(fields)];
  if (entry !== undefined) return read(ENTRY, entry).term;
  return fields.snapshot.lastIndex === index ? fields.snapshot.lastTerm : null;
}

/** `1–5` */
export function snapshotName(last: number): string {
  return last === 1 ? '1' : `1–${last}`;
}

/** `a snapshot of entries 1 to 5` */
export function describeSnapshot(last: number): string {
  return last === 1 ? 'a snapshot of entry 1' : `a snapshot of entries 1 to ${last}`;
}
