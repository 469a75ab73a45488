/** Event density by row and time, for views with too many events to draw individually. */
import { addHistogram } from '../../axis/intervals.ts';
import type { Track } from '../../trace-index/trace-index.ts';
import type { TimeScale } from '../../axis/axis.ts';

/** A range in axis units. */
export interface AxisRange {
  readonly from: number;
  readonly until: number;
}

/**
 * Returns a height from 0 to 1 for each row and column. Heights grow with the square root of the
 * count, so that a single event stays visible beside a hundred.
 */
export function computeDensity(
  rows: readonly (readonly Track[])[],
  timeScale: TimeScale,
  { from, until }: AxisRange,
  columns: number,
): number[][] {
  const edges = Uint32Array.from({ length: columns + 1 }, (_, column) => {
    return timeScale.firstEvent(from + ((until - from) * column) / columns);
  });
  const counts = rows.map((tracks) => {
    const rowCounts = new Uint32Array(columns);
    for (const { events } of tracks) addHistogram(rowCounts, events, edges);
    return rowCounts;
  });
  const maxCount = counts.reduce(
    (peak, rowCounts) => rowCounts.reduce((a, b) => Math.max(a, b), peak),
    1,
  );
  return counts.map((rowCounts) => Array.from(rowCounts, (count) => Math.sqrt(count / maxCount)));
}
