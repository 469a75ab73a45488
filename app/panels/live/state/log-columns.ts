/**
 * Columns for logs that are too long to show in full. A column is a range of indexes, and the
 * columns together cover every entry. They are split where a reader learns most: where the logs
 * start to differ, where the committed entries and the snapshots end, and then between
 * the latest entries.
 *
 *          1–12         13      14–23
 *     S1   12 entries   no-op   x=3
 *     S3   12 entries   x=2     x=2 ×10
 */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';

export interface Log {
  /** The index of `entries[0]`. A snapshot holds the earlier entries. */
  readonly first: number;
  readonly entries: readonly Json[];
  /** The index of the last entry that the cluster has committed. */
  readonly committed: number;
}

export interface LogColumn {
  readonly from: number;
  readonly to: number;
}

export function listLogColumns(logs: readonly Log[], places: number): LogColumn[] {
  const last = Math.max(0, ...logs.map(getLastIndex));
  const all = Array.from({ length: last }, (_, offset) => offset + 1);
  // A range that no log has as entries is one column.
  const indexes = all.filter((index) => {
    return index === 1 || logs.some((log) => log.first <= index && index <= getLastIndex(log) + 1);
  });
  const starts = indexes.length <= places ? indexes : chooseStarts(logs, indexes, places);
  return starts.map((from, place) => ({ from, to: (starts[place + 1] ?? last + 1) - 1 }));
}

export function getLastIndex({ first, entries }: Log): number {
  return first + entries.length - 1;
}

export function getEntry({ first, entries }: Log, index: number): Json {
  return entries[index - first] ?? null;
}

export function getTerm(log: Log, index: number): Json | undefined {
  return getFields(getEntry(log, index))['term'];
}

/** True if an entry repeats the client's request of the entry before it, in the same term. */
export function isRetry(log: Log, index: number): boolean {
  const getRequest = (at: number) => getFields(getFields(getEntry(log, at))['command'] ?? null);
  const request = getRequest(index);
  const before = getRequest(index - 1);
  return (
    request['sequenceNum'] !== undefined &&
    request['sequenceNum'] === before['sequenceNum'] &&
    request['clientId'] === before['clientId'] &&
    getTerm(log, index) === getTerm(log, index - 1)
  );
}

function chooseStarts(logs: readonly Log[], indexes: readonly number[], places: number): number[] {
  // Copies stay in one column, even while a follower lacks the latest.
  const news = indexes.filter((index) =>
    logs.some((log) => getEntry(log, index) !== null && !isRetry(log, index)),
  );
  const difference = news.find((index) => {
    const terms = logs.filter(({ first }) => first <= index).map((log) => getTerm(log, index));
    return terms.some((term) => term !== terms[0]);
  });
  const uncommitted = logs.filter((log) => log.committed < getLastIndex(log));
  const ranked = new Set([
    1,
    ...uncommitted.map(({ committed }) => committed + 1),
    difference ?? 1,
    ...logs.map(({ first }) => first).filter((first) => indexes.includes(first)),
    ...news.slice(-places).reverse(),
  ]);
  return [...ranked].slice(0, places).sort((a, b) => a - b);
}
