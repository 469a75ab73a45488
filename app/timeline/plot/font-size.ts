/** Label size. Type grows when the plot has few arrows for its area. */
import { FONT_SIZE } from '../../model/canvas/label-placer.ts';
import type { Plot } from './plot.ts';

/** The larger size, and the plot area in square pixels that it needs per arrow. */
const LARGE = { size: 16, area: 30_000 } as const;

/** Each lane, with its bars and captions, needs as much room as this many arrows. */
const LOAD_PER_ROW = 1.5;

export function chooseFontSize({ area, rows }: Plot, arrows: number): number {
  const perArrow =
    ((area.right - area.left) * (area.bottom - area.top)) / (arrows + LOAD_PER_ROW * rows.length);
  return perArrow >= LARGE.area ? LARGE.size : FONT_SIZE;
}
