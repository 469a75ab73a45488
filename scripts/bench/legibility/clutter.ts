/** Clutter: the foreground arrows of a diagram, their crossings, and the texts that they strike. */
import { between, crossesBox, distance } from '../../../app/model/canvas/geometry.ts';
import type { Point, Polyline } from '../../../app/model/canvas/geometry.ts';
import type { PaintedArrow, PaintedText, Painting } from './painting.ts';

export interface Clutter {
  readonly arrows: number;
  /** Pairs of arrows that cross. */
  readonly crossings: number;
  readonly struckTexts: number;
}

/** Arrows that meet this close to an end of both merely share that end. */
const END_RADIUS = 6;
/** A text this close to an arrow's end, such as a step's number, stands for the arrow's event. */
const DISC_RADIUS = 11;

export function measureClutter({ arrows, texts }: Painting): Clutter {
  const front = arrows.filter(({ isForeground }) => isForeground);
  const crossings = front.reduce((sum, { points }, index) => {
    return sum + front.slice(0, index).filter((other) => isCrossing(points, other.points)).length;
  }, 0);
  const struck = texts.filter((text) => front.some((arrow) => isStruckBy(text, arrow)));
  return { arrows: front.length, crossings, struckTexts: struck.length };
}

function isStruckBy(text: PaintedText, { points, label, reason }: PaintedArrow): boolean {
  const isOwn = text === label || text === reason || isNearEnd(points, text, DISC_RADIUS);
  return !isOwn && crossesBox(points, text);
}

function isCrossing(one: Polyline, other: Polyline): boolean {
  return listSegments(one).some((segment) =>
    listSegments(other).some((otherSegment) => {
      const point = findIntersection(segment, otherSegment);
      return point && ![one, other].every((path) => isNearEnd(path, point, END_RADIUS));
    }),
  );
}

function isNearEnd(path: Polyline, point: Point, radius: number): boolean {
  return [path[0], path.at(-1)].some((end) => end && distance(end, point) <= radius);
}

type Segment = readonly [Point, Point];

function listSegments(path: Polyline): Segment[] {
  return path.slice(1).map((point, index) => [path[index]!, point]);
}

/** Returns null for segments that are apart or parallel. */
function findIntersection([a, b]: Segment, [c, d]: Segment): Point | null {
  const determinant = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
  if (Math.abs(determinant) < 1e-6) return null;
  const own = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / determinant;
  const other = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / determinant;
  return Math.min(own, other) >= 0 && Math.max(own, other) <= 1 ? between(a, b, own) : null;
}
