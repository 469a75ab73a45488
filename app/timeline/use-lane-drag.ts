/** A lane is taken by its head and dropped between two others. */
import { useRef, useState, type PointerEvent } from 'react';
import type { Arrangement } from '../run/arrangement.ts';
import { movedBefore } from './arranging.ts';
import { holdPointer } from '../page/hold-pointer.ts';
import type { Row } from './sheet/sheet.ts';

export interface LaneDrag {
  /** The y of the gap into which the lane would be dropped; null while none is dragged. */
  readonly line: number | null;
  begin(event: PointerEvent<HTMLElement>, row: Row): void;
  /** Whether the press that is over was a drag: then it is no click. */
  wasMoved(): boolean;
}

/** A press that moves no further than this, in pixels, is a click. */
const STILL = 4;

interface Drop {
  readonly line: number;
  /** The lane that is to come after it; null: it comes last. */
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
    // The menu opens on a click, so that a press can become a drag.
    down.preventDefault();
    const head = down.currentTarget;
    holdPointer(head, down.pointerId);
    head.focus();
    moved.current = false;
    let drop: Drop | null = null;
    const over = new AbortController();
    const { signal } = over;
    const end = (): void => {
      over.abort();
      setLine(null);
    };
    const move = ({ clientY }: { readonly clientY: number }): void => {
      const by = clientY - down.clientY;
      if (!moved.current && Math.abs(by) <= STILL) return;
      moved.current = true;
      drop = dropAt(rows, row, row.y + by);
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
        onArrange(movedBefore(arrangement, row.lane, drop.before));
      },
      { signal },
    );
  };
  return { line, begin, wasMoved: () => moved.current };
}

/** The gap that is nearest, among lanes that are pinned or not as this one is. */
export function dropAt(rows: readonly Row[], { pinned }: Row, y: number): Drop {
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

/** From the first and the last lane to the line beyond it. */
const MARGIN = 18;
