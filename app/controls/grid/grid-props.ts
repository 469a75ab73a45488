/** What a grid is told: its columns, its rows, and what becomes of them. */
import type { ReactNode } from 'react';

export interface GridProps {
  readonly label: string;
  readonly columns: readonly GridColumn[];
  readonly count: number;
  /** How high a row is, in CSS pixels; left out: one line. */
  readonly each?: number;
  /** Whether the last cell stands under the others. */
  readonly stacked?: boolean;
  /** What a row is known by: the number of its event, its place. */
  readonly keyOf: (row: number) => number | string;
  readonly cells: (row: number) => readonly ReactNode[];
  /** The same as plain text, for copying. */
  readonly text: (row: number) => readonly string[];
  /** The row that the rest of the page is about, or -1. */
  readonly current: number;
  readonly onEnter: (row: number) => void;
  readonly empty: string;
  readonly sorted?: Sorted;
  /** Rows that hold others. */
  readonly tree?: GridTree;
}

export interface GridColumn {
  readonly title: string;
  /** As in `grid-template-columns`. */
  readonly width: string;
}

interface GridTree {
  /** 1 for a row that may hold others, 2 for one within. */
  readonly level: (row: number) => number;
  /** Null: it holds none. */
  readonly isOpen: (row: number) => boolean | null;
  readonly turn: (row: number) => void;
}

export interface Sorted {
  /** The columns that a grid can be sorted by. */
  readonly by: readonly string[];
  /** The one that it is sorted by now, or null: in the order of the run. */
  readonly column: string | null;
  readonly down: boolean;
  readonly onSort: (column: string) => void;
}

/** What the focus is on: a row, or a cell of it. */
export function pointAt(id: string, row: number, cell: number): string {
  return cell < 0 ? `${id}-${row}` : `${id}-${row}-${cell}`;
}
