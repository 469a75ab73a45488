/** Detours around the strips of partitions. No message may seem to pass through one. */
import { crossesBox, type Box, type Polyline } from '../../../model/canvas/geometry.ts';

/**
 * Bends a path around the strips in its way. A message that outlasts a strip waits until its end.
 * A message that only its receiver has kept waiting has passed before the strip began.
 * @param strips from the sender on, and then by time
 */
export function avoidStrips(path: Polyline, strips: readonly Box[]): Polyline {
  const { y: from } = path[0]!;
  const { y: to, x: end } = path.at(-1)!;
  let bent = path;
  // A bend for one strip may lead the path into another.
  for (const _ of strips) {
    const strip = strips.find((one) => crossesStrip(bent, one));
    if (!strip) break;
    const waits = strip.right <= end;
    const corner = waits
      ? { x: strip.right, y: nearSide(strip, from) }
      : { x: strip.left, y: nearSide(strip, to) };
    if (corner.x < path[0]!.x) break;
    const limit = waits === from < to ? Math.min : Math.max;
    const before = bent.filter(({ x }) => x < corner.x || x === path[0]!.x);
    const after = bent.slice(before.length);
    const hold = (points: Polyline) => points.map(({ x, y }) => ({ x, y: limit(y, corner.y) }));
    bent = waits ? [...hold(before), corner, ...after] : [...before, corner, ...hold(after)];
  }
  return bent;
}

/** A path may run along either end of a strip. */
export function crossesStrip(path: Polyline, strip: Box): boolean {
  return crossesBox(path, { ...strip, left: strip.left + 0.5, right: strip.right - 0.5 });
}

/** Returns a y just outside a strip, on the side of another y. */
export function nearSide({ top, bottom }: Box, y: number): number {
  return y < top ? top - 5 : bottom + 5;
}
