/**
 * Paths of a diagram's arrows and cuts. A flat line would run through the tags beside a lane. It
 * therefore crosses them steeply, and runs level along a track between two lanes.
 */
import { between, type Point, type Polyline } from '../../../../model/canvas/geometry.ts';

/**
 * @param track the y of the level part, in the gap next to the sender, or null for a straight arrow
 * @param twin the number of earlier arrows between the same two events
 */
export function routeArrow(from: Point, to: Point, track: number | null, twin: number): Polyline {
  if (track === null) return twin === 0 ? [from, to] : bow(from, to, twin);
  const [start, end] = [from, to].map(({ y }) => STEEP * Math.abs(track - y));
  const corners = [
    { x: from.x + start!, y: track },
    { x: to.x - end!, y: track },
  ];
  return roundCorners([from, ...corners, to]);
}

/** A cut crosses each lane vertically, so that the side of every event is clear. */
export function routeCut(upper: Point, lower: Point, track: number | null): Polyline {
  if (upper.x === lower.x) return [upper, lower];
  const corners = [
    { x: upper.x, y: track === null ? upper.y + CUT_LEG : track - 3 },
    { x: lower.x, y: track === null ? lower.y - CUT_LEG : track + 3 },
  ];
  return roundCorners([upper, ...corners, lower]);
}

/** The width of a bent arrow's steep parts, per pixel of their height. */
const STEEP = 0.45;
const CUT_LEG = 30;
const RADIUS = 26;
const TWIN_BOW = 16;
/** A wider bow would reach the neighbouring events. */
const MAX_TWINS = 5;
const CURVE = [0, 0.25, 0.5, 0.75, 1] as const;

/** Twins curve to alternate sides of the first arrow. */
function bow(from: Point, to: Point, twin: number): Polyline {
  const rank = Math.ceil((twin % MAX_TWINS) / 2) * (twin % 2 ? 1 : -1);
  const aside = (TWIN_BOW * rank) / measure(from, to);
  const { x, y } = between(from, to, 0.5);
  const corner = { x: x + aside * (to.y - from.y), y: y - aside * (to.x - from.x) };
  return roundCorners([from, corner, to]);
}

/** Replaces each corner with a quadratic Bézier curve. */
function roundCorners(path: Polyline): Polyline {
  const rounded = [path[0]!];
  for (let index = 1; index < path.length - 1; index++) {
    const corner = path[index]!;
    const cut = (end: Point) => between(corner, end, Math.min(0.5, RADIUS / measure(corner, end)));
    const from = cut(path[index - 1]!);
    const to = cut(path[index + 1]!);
    for (const part of CURVE) {
      rounded.push(between(between(from, corner, part), between(corner, to, part), part));
    }
  }
  rounded.push(path.at(-1)!);
  return rounded;
}

/** `Math.hypot` is several times slower. */
function measure(a: Point, b: Point): number {
  return Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2);
}
