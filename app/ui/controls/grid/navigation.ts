/** Keyboard navigation and selection in a grid. */
import { useState, type KeyboardEvent } from 'react';
import type { GridProps } from './grid-props.ts';
import { keyName } from '../../page/key-name.ts';
import { rowAfterKey, type OpenRow, type RowRange } from './rows.ts';

export interface GridNavigation {
  /** The active row, or -1. */
  readonly active: number;
  /** The active cell, or -1 for the whole row. */
  readonly cell: number;
  /** The expanded row. */
  readonly open: OpenRow | undefined;
  /** Both ends of the selection, in either order. */
  readonly range: readonly [number, number] | null;
  goTo(row: number, cell?: number): void;
  /** Extends the selection to a row. */
  pick(row: number, from?: number): void;
  drop(): void;
  onGrown(extra: number): void;
}

interface NavigationState {
  readonly row: number;
  readonly cell: number;
  /**
   * The page's current row when this state was set. If the current row changes, the active row
   * follows it.
   */
  readonly since: number;
  readonly range: readonly [number, number] | null;
  /** The row count when this state was set. If the count changes, the selection is discarded. */
  readonly among: number;
}

export function useGridNavigation({ current, keyOf, count }: GridProps): GridNavigation {
  const start = { row: current, cell: -1, since: current, range: null, among: count };
  const [state, setState] = useState<NavigationState>(start);
  const [opened, setOpened] = useState<{ readonly row: number; readonly key: number | string }>();
  const [extra, setExtra] = useState(0);
  const { row: active, cell, ...picked } = state.since === current ? state : start;
  const range = picked.among === count ? picked.range : null;
  const setPosition = (row: number, at: number, within: NavigationState['range']) =>
    setState({ row, cell: at, since: current, range: within, among: count });
  const isOpenValid = opened && opened.row < count && keyOf(opened.row) === opened.key;
  return {
    active,
    cell,
    range,
    open: isOpenValid ? { row: opened.row, extra } : undefined,
    goTo: (row, at = -1) => {
      setPosition(row, at, null);
      if (row < 0 || row >= count) return;
      if (row !== opened?.row) setExtra(0);
      setOpened({ row, key: keyOf(row) });
    },
    pick: (row, from = range?.[0] ?? Math.max(0, active)) => setPosition(row, -1, [from, row]),
    drop: () => setPosition(active, cell, null),
    onGrown: setExtra,
  };
}

/** Returns the selection as an ordered range, clamped to the existing rows. */
export function selectedRange(range: GridNavigation['range'], count: number): RowRange | null {
  if (!range || count === 0) return null;
  const [a, b] = range;
  return { first: Math.min(a, b), last: Math.min(count - 1, Math.max(a, b)) };
}

export interface GridKeyContext {
  readonly walk: GridNavigation;
  /** Number of rows visible at once. */
  readonly page: number;
}

/**
 * Handles a key. Up and Down move between rows, and select with Shift. Right and Left move into and
 * out of the cells.
 */
export function handleGridKey(event: KeyboardEvent, props: GridProps, press: GridKeyContext): void {
  if (event.altKey || event.target !== event.currentTarget) return;
  const handle = event.ctrlKey || event.metaKey ? handleControlKey : handlePlainKey;
  if (handle(event, props, press)) event.preventDefault();
}

function handleControlKey(
  { nativeEvent }: KeyboardEvent,
  { count }: GridProps,
  { walk }: GridKeyContext,
): boolean {
  if (keyName(nativeEvent) !== 'ctrl+a' || count === 0) return false;
  walk.pick(count - 1, 0);
  return true;
}

function handlePlainKey(
  event: KeyboardEvent,
  props: GridProps,
  { walk, page }: GridKeyContext,
): boolean {
  const { key, shiftKey } = event;
  const { active, range } = walk;
  if (key === 'Escape' && range) {
    walk.drop();
    return true;
  }
  if (key === 'Enter' && active >= 0 && active < props.count) {
    props.onEnter(active);
    return true;
  }
  if (key === 'ArrowRight' || key === 'ArrowLeft') return moveHorizontally(key, props, walk);
  const row = rowAfterKey(key, active, { count: props.count, page });
  if (row === null) return false;
  if (shiftKey) walk.pick(row);
  else walk.goTo(row, walk.cell);
  return true;
}

/**
 * Handles Left and Right. On a parent row, Right expands the row before it enters the cells, and
 * Left leaves the cells before it collapses the row.
 */
function moveHorizontally(
  key: string,
  { columns, count, tree }: GridProps,
  walk: GridNavigation,
): boolean {
  const { active, cell } = walk;
  if (active < 0 || active >= count) return false;
  const isOpen = cell < 0 ? (tree?.isOpen(active) ?? null) : null;
  if (isOpen === (key === 'ArrowLeft')) tree?.toggle(active);
  else if (key === 'ArrowRight') walk.goTo(active, Math.min(cell + 1, columns.length - 1));
  else walk.goTo(active, Math.max(cell - 1, -1));
  return true;
}
