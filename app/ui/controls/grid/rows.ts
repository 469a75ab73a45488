/**
 * Row geometry and keyboard movement for the virtualized grid. All rows have the same height,
 * except that one row may be expanded to fit its text.
 */

/** Height in CSS pixels of a one-line row, and of the sticky header. */
export const ROW = 28;

/** Heights of multi-line rows. */
export const ROW_OF_TWO_LINES = 44;
export const ROW_OF_THREE_LINES = 62;

/** Extra rows rendered beyond each edge, so that scrolling shows no gap. */
const OVERSCAN = 6;

/** Range of rows to render. `last` is exclusive. */
export interface RowRange {
  readonly first: number;
  readonly last: number;
}

export interface Rows {
  readonly count: number;
  /** Row height in CSS pixels. */
  readonly each: number;
  readonly open?: OpenRow | undefined;
}

/** The expanded row and its extra height. */
export interface OpenRow {
  readonly row: number;
  readonly extra: number;
}

/** Returns a row's offset below the header, in CSS pixels. */
export function rowTop(row: number, { each, open }: Pick<Rows, 'each' | 'open'>): number {
  return row * each + (open && row > open.row ? open.extra : 0);
}

export function visibleRows(scrolled: number, height: number, rows: Rows): RowRange {
  const { count, each, open } = rows;
  const first = Math.floor((scrolled - (open?.extra ?? 0)) / each) - OVERSCAN;
  const last = Math.ceil((scrolled + height) / each) + OVERSCAN;
  return { first: Math.max(0, Math.min(first, count)), last: Math.max(0, Math.min(last, count)) };
}

/** Returns the nearest scroll position, in whole rows, at which a row is visible. */
export function scrollTo(
  row: number,
  scrolled: number,
  height: number,
  rows: Pick<Rows, 'each' | 'open'>,
): number {
  const { each, open } = rows;
  const top = rowTop(row, rows);
  const extra = open?.row === row ? open.extra : 0;
  const lowest = Math.min(top, top + extra + (1 - wholeRows(height, each)) * each);
  return Math.min(top, Math.max(scrolled, lowest));
}

/** Returns the total height of the rows, padded so that the last scroll position is a whole row. */
export function bodyHeight({ count, each, open }: Rows, height: number): number {
  const rows = count * each + (open?.extra ?? 0);
  if (height < ROW + each || rows + ROW <= height) return rows;
  return rows + height - ROW - wholeRows(height, each) * each;
}

/** Returns the number of fully visible rows below the header, at least one. */
export function wholeRows(height: number, each: number): number {
  return Math.max(1, Math.floor((height - ROW) / each));
}

export interface Extent {
  readonly count: number;
  /** Number of rows visible at once. */
  readonly page: number;
}

/** Returns the row that a key moves to, or null if the key does not move between rows. */
export function rowAfterKey(key: string, from: number, { count, page }: Extent): number | null {
  if (count === 0) return null;
  const clamp = (row: number) => Math.max(0, Math.min(count - 1, row));
  switch (key) {
    case 'ArrowDown':
      return clamp(from + 1);
    case 'ArrowUp':
      return clamp(from - 1);
    case 'PageDown':
      return clamp(from + page);
    case 'PageUp':
      return clamp(from - page);
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return null;
  }
}
