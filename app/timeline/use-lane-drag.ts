/** Drag and drop for reordering lanes by their headers. */
import { useRef, useState, type PointerEvent } from 'react';
import type { Arrangement } from '../model/run/arrangement.ts';
import { moveLaneBefore } from './arranging/arranging.ts';
import { unmagnify } from '../ui/page/magnified.ts';
import { capturePointer } from '../ui/page/capture-pointer.ts';
import type { Row } from './plot/row-layout.ts';

export interface LaneDrag {
  /** The y of the gap where the lane would be dropped, or null if no lane is being dragged. */
  readonly line: number | null;
  begin(event: PointerEvent<HTMLElement>, row: Row): void;
  /** True if the last press was a drag and must not count as a click. */
  wasMoved(): boolean;
}

/** A press that moves no further than this, in pixels, is a click. */
const CLICK_TOLERANCE = 4;

interface Drop {
  readonly line: number;
  /** The lane that will follow the dropped lane, or null to drop it last. */
  readonly before: number | null;
}

export function useLaneDrag(
  rows: readonly Row[],
  arrangement: Arrangement,
  onArrange: (arrangement: Arrangement) => void,
): LaneDrag {
  const [line, setLine] = useState<number | null>(null);
  const moved = useRef(false);
  const begin = (down: PointerEvent<HTMLElement>, row: Row): void => {
    if (down.button !== 0) return;
    // The menu opens on click, not on press, so that a press can become a drag.
    down.preventDefault();
    const head = down.currentTarget;
    capturePointer(head, down.pointerId);
    head.focus({ focusVisible: false });
    moved.current = false;
    let drop: Drop | null = null;
    const controller = new AbortController();
    const { signal } = controller;
    const end = (): void => {
      controller.abort();
      setLine(null);
    };
    const move = ({ clientY }: { readonly clientY: number }): void => {
      const by = unmagnify(clientY - down.clientY);
      if (!moved.current && Math.abs(by) <= CLICK_TOLERANCE) return;
      moved.current = true;
      drop = findDrop(rows, row, row.y + by);
      setLine(drop.line);
    };
    head.addEventListener('pointermove', move, { signal });
    head.addEventListener('pointercancel', end, { signal });
    head.addEventListener('keydown', ({ key }: KeyboardEvent) => key === 'Escape' && end(), {
      signal,
    });
    head.addEventListener(
      'pointerup',
      () => {
        end();
        if (!drop || drop.before === row.lane) return;
        onArrange(moveLaneBefore(arrangement, row.lane, drop.before));
      },
      { signal },
    );
  };
  return { line, begin, wasMoved: () => moved.current };
}

/** Returns the nearest gap within the lane's pinned or unpinned group. */
export function findDrop(rows: readonly Row[], { pinned }: Row, y: number): Drop {
  const heads = rows.filter((row) => row.first && row.pinned === pinned);
  const ends = heads.map(({ lane }) => rows.findLast((row) => row.lane === lane)?.y ?? 0);
  const gaps = heads.map((head, i): Drop => {
    const above = ends[i - 1] ?? head.y - 2 * MARGIN;
    return { line: (above + head.y) / 2, before: head.lane };
  });
  const last: Drop = { line: (ends.at(-1) ?? y) + MARGIN, before: null };
  return [...gaps, last].reduce((best, gap) =>
    Math.abs(gap.line - y) < Math.abs(best.line - y) ? gap : best,
  );
}

/** Distance from the first or last lane to the drop line beyond it. */
const MARGIN = 18;
