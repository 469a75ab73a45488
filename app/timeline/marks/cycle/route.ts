/**
 * Routes of the arrows between the bars of a cycle. Every arrow bends to the same side of its
 * direction, so the two arrows between a pair of bars never meet.
 *
 *       T1                       T1      ╭──────╮  T2
 *       [ r x, w y    ]          [ r x, w y ]  [ w x   ]
 *          (       ↑                  ╰──────────╯
 *       T2 ↓       )
 *       [ r y, w x    ]
 */
import { least, max, range } from 'd3-array';
import { between, contains, distance, distanceTo } from '../../../model/canvas/geometry.ts';
import type { Box, Point, Polyline } from '../../../model/canvas/geometry.ts';

/** A transaction's bar, and the tag that stands on it. */
export interface CycleNode {
  readonly frame: Box;
  readonly tag: Box;
}

/** What an arrow should stay within, and what it should avoid. */
export interface Surroundings {
  readonly area: Box;
  readonly boxes: readonly Box[];
  readonly paths: readonly Polyline[];
}

/** Fractions of a bar's width at which arrows that go down and up attach. The best is first. */
const PORTS = { down: [0.36, 0.06], up: [0.7, 0.94] } as const;
/** Limits of the distance between an arrow's control points and the straight line. */
const BEND = { least: 9, most: 34, sameLane: 26 } as const;
/** Distance that an arrow keeps from the bars that it goes around, and from other arrows. */
const CLEARANCE = { bars: 34, arrows: 7 } as const;
/** Between two bars that are closer than this, a label would hide its arrow. */
const MIN_GAP = 34;
const GAP = 2;
const SEGMENTS = 24;

/** Returns the route that covers the least of its surroundings. */
export function routeArrow(from: CycleNode, to: CycleNode, around: Surroundings): Polyline {
  return least(listRoutes(from, to, around.boxes), (route) => countConflicts(route, around))!;
}

/** The best route is first. */
function listRoutes(from: CycleNode, to: CycleNode, boxes: readonly Box[]): Polyline[] {
  const a = from.frame;
  const b = to.frame;
  if (a.top === b.top) return [1, 2].map((height) => routeAlong(from, to, height));
  const across = listRoutesAcross(from, to);
  const around = routeAround(a, b, boxes);
  const gap = Math.max(a.top - b.bottom, b.top - a.bottom);
  return gap < MIN_GAP ? [around, ...across] : [...across, around];
}

/** Between the bars of one lane, an arrow goes forwards below them, and backwards above them. */
function routeAlong(from: CycleNode, to: CycleNode, height: number): Polyline {
  const isForward = from.frame.left < to.frame.left;
  const side = isForward ? 'bottom' : 'top';
  const [start, end] = isForward ? [0.7, 0.3] : [0.5, 0.7];
  const a = findPort(from, side, start);
  const b = findPort(to, side, end);
  const rise = height * (BEND.sameLane + Math.min(BEND.sameLane, distance(a, b) / 16));
  const y = isForward ? Math.max(a.y, b.y) + rise : Math.min(a.y, b.y) - rise;
  return sampleCurve([a, { x: a.x, y }, { x: b.x, y }, b]);
}

function listRoutesAcross(from: CycleNode, to: CycleNode): Polyline[] {
  const isDown = from.frame.top < to.frame.top;
  const ports = PORTS[isDown ? 'down' : 'up'];
  return ports.flatMap((start) =>
    ports.map((end) => {
      const a = findPort(from, isDown ? 'bottom' : 'top', start);
      const b = findPort(to, isDown ? 'top' : 'bottom', end);
      return bendLine(a, b);
    }),
  );
}

/** A shallow line becomes steeper at its ends, so that it does not run along the bars. */
function bendLine(a: Point, b: Point): Polyline {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.max(1, distance(a, b));
  const bend = Math.min(BEND.most, Math.abs(dy) / 5, Math.max(BEND.least, length / 10)) / length;
  const across = Math.min(1 / 3, Math.abs(dy) / (3 * Math.abs(dx) + 1));
  const down = (1 - across) / 2;
  const toControl = ({ x, y }: Point, sign: number): Point => ({
    x: x + sign * across * dx - dy * bend,
    y: y + sign * down * dy + dx * bend,
  });
  return sampleCurve([a, toControl(a, 1), toControl(b, -1), b]);
}

/** Passes the bars between two lanes: on their left downwards, and on their right upwards. */
function routeAround(from: Box, to: Box, boxes: readonly Box[]): Polyline {
  const [side, sign] = from.top < to.top ? (['left', -1] as const) : (['right', 1] as const);
  const toEnd = (box: Box): Point => ({ x: box[side] + sign * GAP, y: (box.top + box.bottom) / 2 });
  const a = toEnd(from);
  const b = toEnd(to);
  const passed = boxes.filter(({ top, bottom }) => {
    return bottom > Math.min(a.y, b.y) && top < Math.max(a.y, b.y);
  });
  const furthest = max([from, to, ...passed], (box) => sign * box[side])!;
  const middle = sign * (furthest + CLEARANCE.bars);
  // The curve's middle is three quarters of the way to its control points.
  const x = (middle - (a.x + b.x) / 8) / 0.75;
  return sampleCurve([a, { x, y: a.y }, { x, y: b.y }, b]);
}

function findPort({ frame, tag }: CycleNode, side: 'top' | 'bottom', fraction: number): Point {
  const x = frame.left + fraction * (frame.right - frame.left);
  if (side === 'bottom') return { x, y: frame.bottom + GAP };
  return { x, y: (x < tag.right + 2 * GAP ? tag.top : frame.top) - GAP };
}

/** Returns points of a cubic Bézier curve. */
function sampleCurve([a, b, c, d]: readonly [Point, Point, Point, Point]): Polyline {
  return range(SEGMENTS + 1).map((step) => {
    const t = step / SEGMENTS;
    const ab = between(a, b, t);
    const bc = between(b, c, t);
    const cd = between(c, d, t);
    return between(between(ab, bc, t), between(bc, cd, t), t);
  });
}

function countConflicts(route: Polyline, { area, boxes, paths }: Surroundings): number {
  const isCovering = (point: Point): boolean =>
    boxes.some((box) => contains(box, point)) ||
    paths.some((path) => distanceTo(path, point) < CLEARANCE.arrows);
  return route.filter((point) => !contains(area, point) || isCovering(point)).length;
}
