/**
 * Message curves between nodes, and a message's progress along its curve. Messages keep to the
 * right, so that opposite directions do not collide. A curve bends around any node in between.
 */
import type { Journey } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { between, distance, type Point } from '../../canvas/geometry.ts';

/** A quadratic curve from rim to rim, with the control point `over`. */
export interface LinkCurve {
  readonly start: Point;
  readonly over: Point;
  readonly end: Point;
}

/** Offset of each direction from the link's centre line. */
const KEEP_RIGHT = 4;

/** Gap between a node's rim and the ends of a curve, which leaves room for the timer rings. */
const RIM = 12;

/**
 * @param bend the curve's offset to the left, seen from a to b, as a fraction of the distance
 */
export function wayBetween(a: Point, b: Point, radius: number, bend: number): LinkCurve {
  const whole = Math.max(1, distance(a, b));
  const ahead = { x: (b.x - a.x) / whole, y: (b.y - a.y) / whole };
  const right = { x: -ahead.y, y: ahead.x };
  const middle = between(a, b, 0.5);
  const over = shifted(middle, right, KEEP_RIGHT - bend * whole);
  const rim = Math.min(radius + RIM, whole / 2);
  const leave = headed(a, over, rim);
  const arrive = headed(b, over, rim);
  const side = bend === 0 ? KEEP_RIGHT : 0;
  return { start: shifted(leave, right, side), over, end: shifted(arrive, right, side) };
}

/** Returns the link itself, from centre to centre. It lies under both directions. */
export function linkBetween(a: Point, b: Point, bend: number): LinkCurve {
  const middle = between(a, b, 0.5);
  return { start: a, over: shifted(middle, { x: a.y - b.y, y: b.x - a.x }, -bend), end: b };
}

export function pointOn({ start, over, end }: LinkCurve, share: number): Point {
  return between(between(start, over, share), between(over, end, share), share);
}

/** Returns the direction of travel, in radians. */
export function headingOn({ start, over, end }: LinkCurve, share: number): number {
  const [a, b] = [between(start, over, share), between(over, end, share)];
  return Math.atan2(b.y - a.y, b.x - a.x);
}

/** Final progress of a message that is lost, or still in flight when the run ends. */
export const NEARLY = 0.72;

/**
 * Returns a message's progress, from 0 at the sender's rim to 1 at the receiver's. A delayed
 * message slows down near the end, as in the space-time diagram. Progress never decreases.
 *
 * @param stopAt the progress at which an event stopped the message
 */
export function shareAt(
  trace: Trace,
  journey: Journey,
  at: number,
  stopAt: (event: number) => number,
): number {
  const { delays, fate } = journey;
  let [from, passed] = [trace.at(journey.from) as number, 0];
  for (const delay of delays) {
    const [until, share] = [trace.at(delay), Math.max(passed, stopAt(delay))];
    if (at < until) return along([from, until], at, [passed, share]);
    [from, passed] = [until, share];
  }
  const until = journey.until < 0 ? trace.ends : trace.at(journey.until);
  const end = fate === 'lost' ? stopAt(journey.until) : fate === 'delivered' ? 1 : NEARLY;
  return along([from, until], at, [passed, Math.max(passed, end)]);
}

type Stretch = readonly [from: number, until: number];

function along([from, until]: Stretch, at: number, [a, b]: Stretch): number {
  if (until <= from) return at < until ? a : b;
  return a + (b - a) * Math.max(0, Math.min(1, (at - from) / (until - from)));
}

/** Bends to try, smallest first. */
const BENDS = [0, 0.16, -0.16, 0.3, -0.3, 0.45, -0.45] as const;

/** With more nodes, all links are straight. */
const MOST_BENT = 16;

/**
 * Returns the smallest bend that avoids all other nodes, or else the one with the most clearance.
 */
export function bendOf(at: readonly Point[], a: number, b: number, radius: number): number {
  const [from, to] = [at[a], at[b]];
  if (!from || !to || at.length > MOST_BENT) return 0;
  const others = at.filter((_, lane) => lane !== a && lane !== b);
  let [best, most] = [0, -Infinity];
  for (const bend of BENDS) {
    const clear = clearanceOf(wayBetween(from, to, radius, bend), others);
    if (clear > radius + RIM) return bend;
    if (clear > most) [best, most] = [bend, clear];
  }
  return best;
}

function clearanceOf(way: LinkCurve, others: readonly Point[]): number {
  let least = Infinity;
  for (let share = 0.1; share < 1; share += 0.1) {
    const point = pointOn(way, share);
    for (const other of others) least = Math.min(least, distance(point, other));
  }
  return least;
}

function shifted({ x, y }: Point, { x: dx, y: dy }: Point, by: number): Point {
  return { x: x + dx * by, y: y + dy * by };
}

function headed(from: Point, to: Point, by: number): Point {
  return between(from, to, by / Math.max(1, distance(from, to)));
}
