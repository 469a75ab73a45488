/**
 * Message curves between nodes, and a message's progress along its curve. Messages keep to the
 * right, so that opposite directions do not collide.
 */
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { between, distance, type Point } from '../../../model/canvas/geometry.ts';
import type { Body } from './seats.ts';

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
export function curveBetween(a: Body, b: Body, bend: number): LinkCurve {
  const whole = Math.max(1, distance(a, b));
  const ahead = { x: (b.x - a.x) / whole, y: (b.y - a.y) / whole };
  const right = { x: -ahead.y, y: ahead.x };
  const middle = between(a, b, 0.5);
  const over = shift(middle, right, KEEP_RIGHT - bend * whole);
  const toRim = (body: Body): Point => {
    const rim = body.radius + body.stretch * Math.abs(ahead.x) + RIM;
    return moveTowards(
      body,
      over,
      Math.min(rim, (whole + 2 * body.radius - a.radius - b.radius) / 2),
    );
  };
  const leave = toRim(a);
  const arrive = toRim(b);
  const side = bend === 0 ? KEEP_RIGHT : 0;
  return { start: shift(leave, right, side), over, end: shift(arrive, right, side) };
}

/**
 * Returns the curve of the link itself, from centre to centre. It lies under the message curves of
 * both directions.
 */
export function linkBetween(a: Point, b: Point, bend: number): LinkCurve {
  const middle = between(a, b, 0.5);
  return { start: a, over: shift(middle, { x: a.y - b.y, y: b.x - a.x }, -bend), end: b };
}

export function pointOn({ start, over, end }: LinkCurve, fraction: number): Point {
  return between(between(start, over, fraction), between(over, end, fraction), fraction);
}

/** Returns the part of a curve up to a fraction. */
export function trimCurve(curve: LinkCurve, fraction: number): LinkCurve {
  const start = pointOn(curve, 0);
  const end = pointOn(curve, fraction);
  return { start, over: between(start, curve.over, fraction), end };
}

/** Returns the direction of travel, in radians. */
export function headingOn({ start, over, end }: LinkCurve, fraction: number): number {
  const a = between(start, over, fraction);
  const b = between(over, end, fraction);
  return Math.atan2(b.y - a.y, b.x - a.x);
}

/** Final progress of a message that is lost, or still in flight when the run ends. */
export const NEARLY = 0.72;

/**
 * Returns a message's progress, from 0 at the sender's rim to 1 at the receiver's. A delayed
 * message slows down near the end, as in the space-time diagram. Progress never decreases.
 *
 * @param stopAt the progress at which an event stopped the message; for -1, the progress at which
 *   a message in flight is due
 */
export function getProgress(
  trace: Trace,
  span: MessageSpan,
  at: number,
  stopAt: (event: number) => number,
): number {
  const { delays, fate } = span;
  let from = trace.at(span.from) as number;
  let passed = 0;
  for (const delay of delays) {
    const until = trace.at(delay);
    const fraction = Math.max(passed, stopAt(delay));
    if (at < until) return interpolate([from, until], at, [passed, fraction]);
    from = until;
    passed = fraction;
  }
  if (span.due !== undefined)
    return interpolate([from, span.due], at, [passed, Math.max(passed, stopAt(-1))]);
  // A message that waits in a live run stays where it is.
  if (span.until < 0 && getWindow(trace)) return passed;
  const until = span.until < 0 ? trace.ends : trace.at(span.until);
  const end = fate === 'lost' ? stopAt(span.until) : fate === 'delivered' ? 1 : NEARLY;
  return interpolate([from, until], at, [passed, Math.max(passed, end)]);
}

type Interval = readonly [from: number, until: number];

function interpolate([from, until]: Interval, at: number, [a, b]: Interval): number {
  if (until <= from) return at < until ? a : b;
  return a + (b - a) * Math.max(0, Math.min(1, (at - from) / (until - from)));
}

function shift({ x, y }: Point, { x: dx, y: dy }: Point, by: number): Point {
  return { x: x + dx * by, y: y + dy * by };
}

function moveTowards(from: Point, to: Point, by: number): Point {
  return between(from, to, by / Math.max(1, distance(from, to)));
}
