/** Hit testing for everything except nodes. */
import { distance, distanceTo, type Point } from '../../../model/canvas/geometry.ts';
import type { Ground, Traffic } from './scene.ts';

/** The hit radius is larger than a message, to suit touch input. */
const REACH = 14;
/** A partition is long, so it needs only this share of the reach. */
const PARTITION_SHARE = 9 / 14;

/** Returns the event of the mark at a point, or null. */
export function hitTest(
  { partitions, queues }: Ground,
  { messages, losses }: Traffic,
  point: Point,
  reach = REACH,
) {
  const marks = [...losses, ...messages, ...queues];
  let found = null as number | null;
  let least = reach;
  for (const { event, at } of marks) {
    const away = distance(at, point);
    if (away >= least) continue;
    found = event;
    least = away;
  }
  const partition = partitions.find(
    ({ from, to }) => distanceTo([from, to], point) < reach * PARTITION_SHARE,
  );
  return found ?? partition?.event ?? null;
}
