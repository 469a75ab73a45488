/**
 * Resize handle between a panel and the diagram. It supports dragging and keys, and a double click
 * resets it.
 */
import type { KeyboardEvent, PointerEvent, RefObject } from 'react';
import { capturePointer } from '../../ui/page/capture-pointer.ts';
import type { Size } from '../../ui/page/use-size.ts';
import { LIMITS, openPanel, resetSize, resize, type PanelName } from '../../panels/open-panels.ts';
import styles from './splitter.module.css';

export interface SplitterProps {
  readonly panel: PanelName;
  readonly label: string;
  readonly box: RefObject<HTMLElement | null>;
  /** Size of the panel at the last render. */
  readonly size: Size | null;
}

/** The axis and direction in which each panel grows. */
const GROWTH = {
  story: { axis: 'x', by: 1 },
  editor: { axis: 'x', by: 1 },
  inspector: { axis: 'x', by: -1 },
  tables: { axis: 'y', by: -1 },
} as const;

const STEP = 16;
const LARGE_STEP = 64;

export function Splitter({ panel, label, box, size }: SplitterProps) {
  const { axis, by } = GROWTH[panel];
  const { min, max } = LIMITS[panel];
  const isHorizontal = axis === 'x';
  const now = Math.round((isHorizontal ? size?.width : size?.height) ?? 0);
  // Reads the live size, because input events can arrive faster than renders.
  const measured = (): number =>
    (isHorizontal ? box.current?.clientWidth : box.current?.clientHeight) ?? now;
  const drag = (event: PointerEvent<HTMLElement>): void => {
    const edge = event.currentTarget;
    if (!edge.hasPointerCapture(event.pointerId)) return;
    const { left, top } = edge.getBoundingClientRect();
    const moved = isHorizontal ? event.clientX - left : event.clientY - top;
    const grip = Number(edge.dataset['grip'] ?? 0);
    if (moved !== grip) resize(panel, measured() + by * (moved - grip));
  };
  return (
    <div
      role="separator"
      tabIndex={0}
      className={styles['splitter']}
      data-panel={panel}
      aria-label={label}
      aria-orientation={isHorizontal ? 'vertical' : 'horizontal'}
      aria-valuemin={Math.min(min, now)}
      aria-valuemax={Math.max(max, now)}
      aria-valuenow={now}
      title="Drag to resize, double-click to reset"
      onPointerDown={(event) => startDrag(event, axis)}
      onPointerMove={drag}
      onDoubleClick={() => resetSize(panel)}
      onKeyDown={(event) => resizeByKey(event, panel, measured())}
    />
  );
}

/** Records the grab offset, so that the edge stays under the pointer. */
function startDrag(event: PointerEvent<HTMLElement>, axis: 'x' | 'y'): void {
  const edge = event.currentTarget;
  const { left, top } = edge.getBoundingClientRect();
  edge.dataset['grip'] = String(axis === 'x' ? event.clientX - left : event.clientY - top);
  capturePointer(edge, event.pointerId);
}

function resizeByKey(event: KeyboardEvent, panel: PanelName, size: number): void {
  const { axis, by } = GROWTH[panel];
  const { min, max } = LIMITS[panel];
  const step = by * (event.shiftKey ? LARGE_STEP : STEP);
  const [less, more] = axis === 'x' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  if (event.key === 'Enter') openPanel(panel, false);
  else if (event.key === 'Home') resize(panel, min);
  else if (event.key === 'End') resize(panel, max);
  else if (event.key === less) resize(panel, Math.max(min, size - step));
  else if (event.key === more) resize(panel, Math.max(min, size + step));
  else return;
  event.preventDefault();
}
