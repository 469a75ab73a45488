/**
 * Layout of the majorities diagram. Servers are placed on a ring, as in the topology panel, so an
 * outline around some servers never encloses another. Sizes are CSS pixels in a diagram that is 342
 * wide.
 *
 *      (S1)   ╎   (S2)
 *             ╎            a partition splits the ring in two, if the order allows it
 *      (S4)   ╎   (S3)
 */
import {
  formatPoint,
  turnsRight,
  between,
  distance,
  type Point,
} from '../../../model/canvas/geometry.ts';

export const WIDTH = 342;
export const HEIGHT = 236;
/** Radius of a voting server's circle, and of a non-voting server's. */
export const RADIUS = 14;
export const SMALL_RADIUS = 10;

/** Centres of the outermost servers. */
const INNER = { left: 70, right: WIDTH - 70, top: 58, bottom: HEIGHT - 58 } as const;

/** With more servers, there are too many permutations to try. */
const MAX_PERMUTED = 7;

/**
 * Returns the ring order that partitions cut into the fewest pieces. A tie goes to the order
 * that is closest to the run's node order.
 * @param apart for each partition, whether it separates two servers
 */
export function chooseOrder(
  servers: number,
  apart: readonly ((a: number, b: number) => boolean)[],
): readonly number[] {
  const nodeOrder = Array.from({ length: servers }, (_, server) => server);
  const cuts = (order: readonly number[]) => {
    const next = (place: number) => order[(place + 1) % servers] ?? 0;
    const cutsBy = (isApart: (a: number, b: number) => boolean) =>
      order.filter((server, place) => isApart(server, next(place))).length;
    return apart.reduce((sum, isApart) => sum + cutsBy(isApart), 0);
  };
  if (servers > MAX_PERMUTED || apart.length === 0) return nodeOrder;
  let best = nodeOrder;
  let least = cuts(nodeOrder);
  for (const order of listPermutations(nodeOrder.slice(1))) {
    const candidate = [0, ...order];
    const number = cuts([0, ...order]);
    if (number < least) {
      best = candidate;
      least = number;
    }
  }
  return best;
}

function listPermutations(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length < 2) return [items];
  return items.flatMap((first) => {
    return listPermutations(items.filter((item) => item !== first)).map((others) => [
      first,
      ...others,
    ]);
  });
}

/**
 * Returns positions, indexed by server. The first server in `order` is at the top, or at the top
 * left if the number of servers is even.
 */
export function placeOnRing(order: readonly number[]): readonly Point[] {
  const start = order.length % 2 === 0 ? 0.5 : 0;
  const circle = order.map((_, place): Point => {
    const angle = ((place - start) / order.length - 0.25) * 2 * Math.PI;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const across = createScale(
    circle.map(({ x }) => x),
    INNER.left,
    INNER.right,
  );
  const down = createScale(
    circle.map(({ y }) => y),
    INNER.top,
    INNER.bottom,
  );
  const spots: Point[] = [];
  order.forEach((server, place) => {
    const { x, y } = circle[place] ?? { x: 0, y: 0 };
    spots[server] = { x: across(x), y: down(y) };
  });
  return spots;
}

/** Scales values to an interval. If they are all equal, they map to its midpoint. */
function createScale(values: readonly number[], from: number, until: number) {
  const least = Math.min(...values);
  const most = Math.max(...values);
  if (most - least < 1e-6) return () => (from + until) / 2;
  return (value: number) => from + ((value - least) / (most - least)) * (until - from);
}

/** Returns an SVG path around circles of equal radius. For one point, the path is a circle. */
export function outlinePath(points: readonly Point[], radius: number): string {
  const hull = convexHull(points);
  const [first] = hull;
  if (!first) return '';
  const arc = `A${radius} ${radius} 0 0 1`;
  if (hull.length === 1) {
    const left = { x: first.x - radius, y: first.y };
    const right = { x: first.x + radius, y: first.y };
    return `M${formatPoint(left)} ${arc} ${formatPoint(right)} ${arc} ${formatPoint(left)}Z`;
  }
  const sides = hull.map((a, place) => {
    const b = hull[(place + 1) % hull.length] ?? a;
    const out = {
      x: ((b.y - a.y) / distance(a, b)) * radius,
      y: ((a.x - b.x) / distance(a, b)) * radius,
    };
    return [translate(a, out), translate(b, out)] as const;
  });
  const lines = sides.map(
    ([from, to], place) =>
      `${place === 0 ? 'M' : `${arc} `}${formatPoint(from)} L${formatPoint(to)}`,
  );
  return `${lines.join(' ')} ${arc} ${formatPoint(sides[0]?.[0] ?? first)}Z`;
}

/** Returns the convex hull, clockwise. */
function convexHull(points: readonly Point[]): readonly Point[] {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length < 3) return sorted;
  const half = (ordered: readonly Point[]) => {
    const chain: Point[] = [];
    for (const point of ordered) {
      while (chain.length > 1 && !turnsRight(chain.at(-2)!, chain.at(-1)!, point)) chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };
  return [...half(sorted), ...half(sorted.toReversed())];
}

/** Distance between a label and a server. */
const CLEARANCE = RADIUS + 14;

/**
 * Places a label between some servers, away from the points in `taken`.
 * @param taken positions of servers and of other labels
 */
export function placeLabel(points: readonly Point[], taken: readonly Point[]): Point {
  const [first = { x: 0, y: 0 }] = points;
  const centre = { x: WIDTH / 2, y: HEIGHT / 2 };
  if (points.length === 1) return between(first, centre, (CLEARANCE + 8) / distance(first, centre));
  const middle = {
    x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
    y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
  };
  const pairs = points.flatMap((a, place) =>
    points.slice(place + 1).map((b) => between(a, b, 0.5)),
  );
  const inner = pairs.map((point) => between(point, middle, 0.3));
  const getClearance = (spot: Point) =>
    Math.min(CLEARANCE * 2, ...taken.map((other) => distance(spot, other)));
  return [middle, ...inner, ...pairs].reduce((best, spot) => {
    return getClearance(spot) > getClearance(best) + 1 ? spot : best;
  });
}

function translate({ x, y }: Point, by: Point): Point {
  return { x: x + by.x, y: y + by.y };
}
