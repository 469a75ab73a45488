/** The lines of a diagram's figure, and their collisions. A search calls these tests very often. */
import { overlaps, type Box, type Point } from '../../../../model/canvas/geometry.ts';
import type { Polyline } from '../../../../model/canvas/geometry.ts';

/** An arrow, or the part of a cut between two lanes. */
export interface Line {
  readonly kind: 'message' | 'cut';
  /** The index of the message or the cut. */
  readonly index: number;
  /** The ids of the stops at its ends. */
  readonly stops: readonly number[];
  readonly path: Polyline;
  readonly bounds: Box;
}

export function createLine(kind: Line['kind'], index: number, stops: number[], path: Polyline) {
  const bounds = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
  for (const { x, y } of path) {
    bounds.left = Math.min(bounds.left, x);
    bounds.right = Math.max(bounds.right, x);
    bounds.top = Math.min(bounds.top, y);
    bounds.bottom = Math.max(bounds.bottom, y);
  }
  return { kind, index, stops, path, bounds } satisfies Line;
}

/** Unlike `crossesBox`, it accepts a path in any direction, which a cut needs. */
export function passesThrough({ path, bounds }: Line, box: Box): boolean {
  if (!overlaps(bounds, box)) return false;
  const { left, right, top, bottom } = box;
  const centre = { x: (left + right) / 2, y: (top + bottom) / 2 };
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1]!;
    const b = path[i]!;
    if (Math.max(a.x, b.x) <= left || Math.min(a.x, b.x) >= right) continue;
    if (Math.max(a.y, b.y) <= top || Math.min(a.y, b.y) >= bottom) continue;
    const reach = Math.abs(b.x - a.x) * (bottom - top) + Math.abs(b.y - a.y) * (right - left);
    if (Math.abs(turn(a, b, centre)) < reach / 2) return true;
  }
  return false;
}

/** Returns the x at which a line passes a height between its ends, and its width per height. */
export function findPassage({ path }: Line, y: number): { x: number; slant: number } {
  const isAbove = path[0]!.y < y;
  let next = 1;
  while (path[next]!.y < y === isAbove) next++;
  const a = path[next - 1]!;
  const b = path[next]!;
  const slant = (b.x - a.x) / (b.y - a.y);
  return { x: a.x + slant * (y - a.y), slant: Math.abs(slant) };
}

/** Lines that are nearer than this look like one. */
const SEPARATION = 9;
const SAMPLE_HEIGHT = 8;

export interface Clutter {
  readonly crossings: readonly Point[];
  /** The height over which two lines are too near to tell apart. */
  readonly overlap: number;
}

/** Compares two lines at many heights. Returns null if they are far apart. */
export function measureClutter(a: Line, b: Line): Clutter | null {
  if (!overlaps(pad(a.bounds, SEPARATION), b.bounds)) return null;
  if (!isMonotone(a) || !isMonotone(b)) return null;
  const bottom = Math.min(a.bounds.bottom, b.bounds.bottom);
  const crossings: Point[] = [];
  let side = 0;
  let overlap = 0;
  for (let y = Math.max(a.bounds.top, b.bounds.top) + 2; y < bottom; y += SAMPLE_HEIGHT) {
    const p = findPassage(a, y);
    const q = findPassage(b, y);
    const apart = p.x - q.x;
    if (apart * side < 0) crossings.push({ x: p.slant < q.slant ? p.x : q.x, y });
    if (Math.abs(apart) < SEPARATION) overlap += SAMPLE_HEIGHT;
    side = apart || side;
  }
  return { crossings, overlap };
}

export function pad({ left, right, top, bottom }: Box, by: number): Box {
  return { left: left - by, right: right + by, top: top - by, bottom: bottom + by };
}

/** False for the arch of a message to the same process. */
function isMonotone({ path, bounds }: Line): boolean {
  return Math.abs(path.at(-1)!.y - path[0]!.y) === bounds.bottom - bounds.top;
}

/** Returns the signed area of the parallelogram, whose sign gives the side of ab that c is on. */
function turn(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}
