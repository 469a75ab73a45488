/** Grid body. Renders the visible rows, and the active row because the focus refers to it. */
import { useLayoutEffect, useRef, type MouseEvent } from 'react';
import { gridElementId, type GridProps } from './grid-props.ts';
import { columnTemplate } from './GridHead.tsx';
import { bodyHeight, visibleRows, rowTop, type RowRange } from './rows.ts';
import type { GridNavigation } from './navigation.ts';
import styles from './grid.module.css';

export interface GridRowsProps extends GridProps {
  readonly id: string;
  readonly each: number;
  readonly walk: GridNavigation;
  readonly scrolled: number;
  /** Height of the grid in CSS pixels. */
  readonly height: number;
  /** The selected range of rows. */
  readonly range: RowRange | null;
}

export function GridRows({ scrolled, height, ...props }: GridRowsProps) {
  const { count, each, walk, keyOf } = props;
  const { active, open } = walk;
  const extent = { count, each, open };
  const { first, last } = visibleRows(scrolled, height, extent);
  const rows = Array.from({ length: last - first }, (_none, index) => first + index);
  if (active >= 0 && active < count && (active < first || active >= last)) rows.push(active);
  return (
    <div role="rowgroup" className={styles['body']} style={{ height: bodyHeight(extent, height) }}>
      {rows.map((row) => (
        <Row key={keyOf(row)} {...props} row={row} />
      ))}
    </div>
  );
}

interface RowProps extends Omit<GridRowsProps, 'scrolled' | 'height'> {
  readonly row: number;
}

function Row({ id, row, each, range, ...props }: RowProps) {
  const { columns, cells, current, walk, tree } = props;
  const isOpen = walk.open?.row === row;
  const isSelected = range ? range.first <= row && row <= range.last : row === current;
  return (
    <div
      ref={useExtraHeight(isOpen, each, walk)}
      id={gridElementId(id, row, -1)}
      role="row"
      aria-rowindex={row + 2}
      aria-selected={isSelected}
      aria-level={tree?.level(row)}
      aria-expanded={tree?.isOpen(row) ?? undefined}
      data-active={(row === walk.active && walk.cell < 0) || undefined}
      data-open={isOpen || undefined}
      style={{
        gridTemplateColumns: columnTemplate(columns),
        translate: `0 ${rowTop(row, { each, open: walk.open })}px`,
        ...(isOpen ? { minHeight: each } : { height: each }),
      }}
      onClick={(event) => handleClick(event, row, props)}
    >
      {cells(row).map((cell, index) => (
        <span
          role="gridcell"
          key={columns[index]?.title}
          id={gridElementId(id, row, index)}
          aria-colindex={index + 1}
          data-active={(row === walk.active && walk.cell === index) || undefined}
        >
          {cell}
        </span>
      ))}
    </div>
  );
}

/** Reports the extra height of the expanded row. */
function useExtraHeight(isOpen: boolean, each: number, { onGrown }: GridNavigation) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isOpen && element.current) onGrown(Math.max(0, element.current.offsetHeight - each));
  });
  return element;
}

/** Handles a row click. A drag that selects text does not activate the row. */
function handleClick(
  event: MouseEvent,
  row: number,
  { walk, onEnter, tree }: GridProps & NavigationProps,
): void {
  if (event.detail === 1 && getSelection()?.isCollapsed === false && !event.shiftKey) return;
  if (event.shiftKey) {
    getSelection()?.removeAllRanges();
    walk.pick(row);
    return;
  }
  walk.goTo(row);
  if (tree && tree.isOpen(row) !== null) tree.toggle(row);
  else onEnter(row);
}

interface NavigationProps {
  readonly walk: GridNavigation;
}
