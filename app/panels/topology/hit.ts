/** Hit testing for everything except nodes. */
import { distance, distanceTo, type Point } from '../../model/canvas/geometry.ts';
import type { Ground, Traffic } from './scene.ts';

/** The hit radius is larger than a message, to suit touch input. */
const REACH = 14;
const PARTITION_REACH = 9;

/** Returns the event of the mark at a point, or null. */
export function hitTest(
  { partitions, queues }: Ground,
  { messages, losses }: Traffic,
  point: Point,
) {
  const marks = [...losses, ...messages, ...queues];
  let [found, least] = [null as number | null, REACH];
  for (const { event, at } of marks) {
    const away = distance(at, point);
    if (away >= least) continue;
    [found, least] = [event, away];
  }
  const partition = partitions.find(
    ({ from, to }) => distanceTo([from, to], point) < PARTITION_REACH,
  );
  return found ?? partition?.event ?? null;
}
