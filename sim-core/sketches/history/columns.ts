/** The times of a history's calls, which are their columns. */
import { getItem } from '../../base/checked.ts';
import { toWrittenIndex, type Row } from '../notation/rows.ts';
import type { Interval } from '../notation/history.ts';
import type { TypedCall } from './scan-row.ts';
import { listColumns, type Display } from './widths.ts';

/** Returns the column of an index in a row's text. */
export type Ruler = (row: Row, index: number) => number;

export function createRuler(display: Display): Ruler {
  const lines = new Map<number, readonly number[]>();
  return (row, index) => {
    const columns = lines.get(row.line) ?? listColumns(row.written, display);
    lines.set(row.line, columns);
    return getItem(columns, toWrittenIndex(row, index));
  };
}

export function measureCall({ row, first, last }: TypedCall, ruler: Ruler): Interval {
  return { start: ruler(row, first), end: last === null ? null : ruler(row, last) };
}

export function precedes({ end }: Interval, { start }: Interval): boolean {
  return end !== null && end <= start;
}
