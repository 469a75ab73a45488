/** Event density by row and time, for views with too many events to draw individually. */
import { addHistogram } from '../../axis/intervals.ts';
import type { Track } from '../../survey/survey.ts';
import type { Pace } from '../../axis/axis.ts';

/** A range in axis units. */
export interface ShownRange {
  readonly from: number;
  readonly until: number;
}

/**
 * Returns a height from 0 to 1 for each row and column. Heights grow with the square root of the
 * count, so that a single event stays visible beside a hundred.
 */
export function profileOf(
  rows: readonly (readonly Track[])[],
  pace: Pace,
  { from, until }: ShownRange,
  columns: number,
): number[][] {
  const edges = Uint32Array.from({ length: columns + 1 }, (_, column) => {
    return pace.firstEvent(from + ((until - from) * column) / columns);
  });
  const counts = rows.map((tracks) => {
    const own = new Uint32Array(columns);
    for (const { events } of tracks) addHistogram(own, events, edges);
    return own;
  });
  const most = counts.reduce((peak, own) => own.reduce((a, b) => Math.max(a, b), peak), 1);
  return counts.map((own) => Array.from(own, (count) => Math.sqrt(count / most)));
}
