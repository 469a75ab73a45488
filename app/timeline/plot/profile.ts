/**
 * Density by row and time, for views with too much to draw individually. The cost depends on the
 * number of rows and columns, and only logarithmically on the number of events.
 */
import { addHistogram, before } from '../../model/axis/intervals.ts';
import type { Activity, Trouble } from './activity.ts';
import type { TimeScale } from '../../model/axis/axis.ts';
import type { TimeView } from '../../model/axis/view.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import { COLUMN_WIDTH } from './footer.ts';

/** Divides a view into the columns of a box. Returns the first event of each, and one more. */
export function divideView(timeScale: TimeScale, view: TimeView, box: Box): Uint32Array {
  const from = timeScale.toAxis(view.from);
  const until = timeScale.toAxis(view.until);
  const columns = Math.max(1, Math.floor((box.right - box.left) / COLUMN_WIDTH));
  return Uint32Array.from({ length: columns + 1 }, (_, column) => {
    return timeScale.firstEvent(from + ((until - from) * column) / columns);
  });
}

/** Counts the events of these sorted lists in each column. */
export function countEvents(lists: readonly Uint32Array[], edges: Uint32Array): Uint32Array {
  const counts = new Uint32Array(edges.length - 1);
  for (const events of lists) if (events.length > 0) addHistogram(counts, events, edges);
  return counts;
}

/** Counts the operations that are in progress in each column, so a long one fills many. */
export function countOperations(lanes: readonly Activity[], edges: Uint32Array): Uint32Array {
  const begun = lanes.map((lane) => lane.begun);
  const ended = lanes.map((lane) => lane.ended);
  const countEarlier = (lists: readonly Uint32Array[]): number =>
    lists.reduce((sum, events) => sum + before(events, edges[0]!), 0);
  const ends = countEvents(ended, edges);
  let open = countEarlier(begun) - countEarlier(ended);
  return countEvents(begun, edges).map((begins, column) => {
    return (open += begins - (ends[column - 1] ?? 0));
  });
}

/** Returns the columns in which these lanes have the trouble. */
export function findTroubles(
  lanes: readonly Activity[],
  trouble: Trouble,
  edges: Uint32Array,
): number[] {
  const lists = lanes.map((lane) => lane[trouble]);
  const counts = countEvents(lists, edges);
  return [...counts.keys()].filter((column) => counts[column]! > 0);
}

/**
 * Returns a height from 0 to 1 for each row and column. Heights grow with the square root of the
 * count, so that a single event stays visible beside a hundred.
 */
export function toHeights(counts: readonly Uint32Array[]): number[][] {
  // Indexed loops are several times faster here than a typed array's iterator.
  let peak = 1;
  for (const row of counts) for (let i = 0; i < row.length; i++) peak = Math.max(peak, row[i]!);
  return counts.map((row) => {
    const heights: number[] = [];
    for (let i = 0; i < row.length; i++) heights.push(Math.sqrt(row[i]! / peak));
    return heights;
  });
}
