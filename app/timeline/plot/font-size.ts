/** Label size. Type grows when the plot has few arrows for its area. */
import { FONT_SIZE } from '../../model/canvas/label-placer.ts';
import type { Plot } from './plot.ts';

/** Font sizes, each with the plot area in square pixels that it needs per arrow. */
const SIZES = [
  { size: 15, area: 42_000 },
  { size: 14, area: 30_000 },
  { size: 13, area: 21_000 },
  { size: 12, area: 14_000 },
] as const;

/** Each lane, with its bars and captions, needs as much room as this many arrows. */
const LOAD_PER_ROW = 1.5;

export function chooseFontSize({ area, rows }: Plot, arrows: number): number {
  const perArrow =
    ((area.right - area.left) * (area.bottom - area.top)) / (arrows + LOAD_PER_ROW * rows.length);
  return SIZES.find((one) => perArrow >= one.area)?.size ?? FONT_SIZE;
}
