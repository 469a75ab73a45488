/** Points, boxes and paths, in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export type Polyline = readonly Point[];

/** Positioned text. It is always level, and vertically centred on y. */
export interface Label extends Point {
  readonly text: string;
  readonly align: 'left' | 'center' | 'right';
  /** Font size. Defaults to `FONT_SIZE`. */
  readonly size?: number;
  /** Below 1 while the label fades in or out. */
  readonly opacity?: number;
}

export function line(x0: number, y0: number, x1: number, y1: number): Polyline {
  return [
    { x: x0, y: y0 },
    { x: x1, y: y1 },
  ];
}

export function diamond({ x, y }: Point, radius: number): Polyline {
  return [
    { x, y: y - radius },
    { x: x + radius, y },
    { x, y: y + radius },
    { x: x - radius, y },
  ];
}

/** Returns a slim arrowhead with its tip at the arrival point. */
export function arrowHead(from: Point, tip: Point, length: number): Polyline {
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x);
  const side = (turn: number): Point => ({
    x: tip.x - Math.cos(angle + turn) * length,
    y: tip.y - Math.sin(angle + turn) * length,
  });
  const notch = {
    x: tip.x - Math.cos(angle) * length * 0.72,
    y: tip.y - Math.sin(angle) * length * 0.72,
  };
  return [tip, side(0.4), notch, side(-0.4)];
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** Interpolates linearly from a to b. */
export function between(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

/** Returns the point at distance `length` from a towards b, but not beyond b. */
export function towards(a: Point, b: Point, length: number): Point {
  const whole = distance(a, b);
  return whole === 0 ? a : between(a, b, Math.min(1, length / whole));
}

/** Returns the shortest distance from the point to the path. */
export function distanceTo(path: Polyline, point: Point): number {
  let minDistance = Infinity;
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1];
    const b = path[i];
    if (a && b) minDistance = Math.min(minDistance, distance(point, nearest(a, b, point)));
  }
  return minDistance;
}

function nearest(a: Point, b: Point, point: Point): Point {
  const whole = (b.x - a.x) ** 2 + (b.y - a.y) ** 2;
  if (whole === 0) return a;
  const along = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / whole;
  return between(a, b, Math.max(0, Math.min(1, along)));
}

/**
 * Clips a path to an x range. At high zoom a run extends millions of pixels to each side, and a
 * canvas would take minutes to draw a dashed line that long. Assumes that x never decreases along
 * the path, because time does not.
 */
export function clipX(path: Polyline, left: number, right: number): Polyline {
  const clipped: Point[] = [];
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1];
    const b = path[i];
    if (!a || !b || b.x < left || a.x > right) continue;
    if (clipped.length === 0) clipped.push(a.x < left ? atX(a, b, left) : a);
    clipped.push(b.x > right ? atX(a, b, right) : b);
  }
  return clipped;
}

/** Returns the path's point at this x, or null if there is none. */
export function pointAtX(path: Polyline, x: number): Point | null {
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1];
    const b = path[i];
    if (a && b && a.x <= x && x <= b.x) return a.x === b.x ? b : atX(a, b, x);
  }
  return null;
}

function atX(a: Point, b: Point, x: number): Point {
  return { x, y: yAt(a, b, x) };
}

function yAt(a: Point, b: Point, x: number): number {
  return a.y + ((b.y - a.y) * (x - a.x)) / (b.x - a.x);
}

/** True if the path passes through the box. It is called often, so it allocates nothing. */
export function crossesBox(path: Polyline, { left, right, top, bottom }: Box): boolean {
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1]!;
    const b = path[i]!;
    if (b.x < left || a.x > right) continue;
    const enters = a.x < left ? yAt(a, b, left) : a.y;
    const leaves = b.x > right ? yAt(a, b, right) : b.y;
    if (Math.max(enters, leaves) > top && Math.min(enters, leaves) < bottom) return true;
  }
  return false;
}

/** Returns the longest segment of a path. */
export function longestSegment(path: Polyline): readonly [Point, Point] | null {
  let best: readonly [Point, Point] | null = null;
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1];
    const b = path[i];
    if (a && b && (!best || distance(a, b) > distance(...best))) best = [a, b];
  }
  return best;
}

export function contains({ left, right, top, bottom }: Box, { x, y }: Point): boolean {
  return left <= x && x <= right && top <= y && y <= bottom;
}

export function overlaps(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Returns a box of this size centred on the point. */
export function boxAround({ x, y }: Point, width: number, height: number): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

/** True if the path a, b, c turns right in screen coordinates, where y grows downwards. */
export function turnsRight(a: Point, b: Point, c: Point): boolean {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 1e-6;
}

/** Formats a point for an SVG path. */
export function formatPoint({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}
