/**
 * The sides of a partition as areas. Each node owns the points that are nearest to it, and the line
 * follows the borders between the sides. This works for any sides in any layout.
 *
 *       A  ┃  S1  ┃  S2
 *     ━━━━━┛      ┃
 *       B     S4  ┃  S3
 */
import { between, distance, type Point } from '../../model/canvas/geometry.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Layout } from './layout.ts';

/** A corner of a node's area. */
interface Corner extends Point {
  /** The lane beyond the edge to the next corner, or -1 at the edge of the diagram. */
  readonly beyond: number;
}

const cache = new WeakMap<Layout, readonly (readonly Corner[])[]>();

/** Returns each lane's area, as a polygon. */
export function getTerritories(layout: Layout): readonly (readonly Corner[])[] {
  return memoize(cache, layout, () => {
    const { width, height } = layout.room;
    const whole = [
      { x: 0, y: 0, beyond: -1 },
      { x: width, y: 0, beyond: -1 },
      { x: width, y: height, beyond: -1 },
      { x: 0, y: height, beyond: -1 },
    ];
    return layout.at.map((own) =>
      layout.at.reduce((area, other, lane) => keepNearer(area, own, other, lane), whole),
    );
  });
}

/** Cuts off the part of an area that is nearer to another node. */
function keepNearer(area: readonly Corner[], own: Point, other: Point, lane: number): Corner[] {
  const getExcess = (point: Point) => distance(point, own) ** 2 - distance(point, other) ** 2;
  return area.flatMap((corner, place) => {
    const next = area[(place + 1) % area.length] ?? corner;
    const [from, to] = [getExcess(corner), getExcess(next)];
    if (from <= 0 === to <= 0) return from <= 0 ? [corner] : [];
    const crossing = between(corner, next, from / (from - to));
    return from <= 0
      ? [corner, { ...crossing, beyond: lane }]
      : [{ ...crossing, beyond: corner.beyond }];
  });
}

export interface Border {
  readonly from: Point;
  readonly to: Point;
  /** Unit vector of the blocked direction, or null if both directions are blocked. */
  readonly blocks: Point | null;
}

/** Returns the borders that messages cannot cross. */
export function listBorders(
  layout: Layout,
  isShut: (from: number, to: number) => boolean,
): Border[] {
  return getTerritories(layout).flatMap((area, lane) =>
    area.flatMap((from, place): Border[] => {
      const to = area[(place + 1) % area.length] ?? from;
      const [own, other] = [layout.at[lane], layout.at[from.beyond]];
      if (!own || !other || !isShut(lane, from.beyond) || distance(from, to) < 1) return [];
      if (isShut(from.beyond, lane)) return lane < from.beyond ? [{ from, to, blocks: null }] : [];
      const apart = distance(own, other);
      const blocks = { x: (other.x - own.x) / apart, y: (other.y - own.y) / apart };
      return [{ from, to, blocks }];
    }),
  );
}
