/** Grid props: columns, rows and callbacks. */
import type { ReactNode } from 'react';

export interface GridProps {
  readonly label: string;
  readonly columns: readonly GridColumn[];
  readonly count: number;
  /** Row height in CSS pixels. Defaults to one line. */
  readonly each?: number;
  /** True if the last cell is placed below the others. */
  readonly stacked?: boolean;
  /** Stable key of a row, such as its event number or index. */
  readonly keyOf: (row: number) => number | string;
  readonly cells: (row: number) => readonly ReactNode[];
  /** The cells as plain text, for copying. */
  readonly text: (row: number) => readonly string[];
  /** The row that the rest of the page currently shows, or -1. */
  readonly current: number;
  readonly onEnter: (row: number) => void;
  readonly empty: string;
  readonly sorted?: GridSort;
  /** Present if rows can have child rows. */
  readonly tree?: GridTree;
}

export interface GridColumn {
  readonly title: string;
  /** As in `grid-template-columns`. */
  readonly width: string;
}

interface GridTree {
  /** 1 for a top-level row, 2 for a child row. */
  readonly level: (row: number) => number;
  /** Null if the row has no children. */
  readonly isOpen: (row: number) => boolean | null;
  readonly toggle: (row: number) => void;
}

export interface GridSort {
  /** Titles of the sortable columns. */
  readonly by: readonly string[];
  /** The current sort column, or null for event order. */
  readonly column: string | null;
  readonly down: boolean;
  readonly onSort: (column: string) => void;
}

/** Returns the element id of a row, or of one of its cells. */
export function gridElementId(id: string, row: number, cell: number): string {
  return cell < 0 ? `${id}-${row}` : `${id}-${row}-${cell}`;
}
