/**
 * Targets of actions: finds the message, lane or gap at the pointer. It uses only the scene, so it
 * needs no canvas.
 */
import { distanceTo, type Point } from '../model/canvas/geometry.ts';
import { hitTest } from './hit.ts';
import type { ArrowMark } from './marks/placement/arrow-layout.ts';
import type { Scene } from './scene.ts';
import type { ToolTarget } from './props.ts';

/** Distance in pixels within which a mouse reaches a mark. */
const MOUSE_REACH = 12;
/** A finger's target is 44 px wide. */
export const FINGER_REACH = 22;
/** Within this distance of a lane's centre, the lane has priority over a nearby message. */
const LANE_RADIUS = 9;

/** Returns the target of a click. A click on the empty space between lanes has none. */
export function findClickTarget(
  scene: Scene,
  point: Point,
  reach = MOUSE_REACH,
): ToolTarget | null {
  const { plot } = scene;
  const hit = hitTest(scene, point);
  const at = timeAt(scene, point);
  if (hit.on === 'event') {
    if (isAtEvent(scene, point, hit.event)) return { on: 'event', event: hit.event };
    // A role, a call or a partition began long before the time at the pointer.
    const lane = plot.rowOf(hit.event)?.lane;
    return lane === undefined ? findGap(scene, point, at) : { on: 'lane', lane, at };
  }
  if (hit.on !== 'plot' || point.x < plot.area.left) return null;
  const isOnLane = findNearestLane(scene, point, LANE_RADIUS) !== null;
  const arrow = isOnLane ? null : findNearestArrow(scene, point, reach);
  if (arrow) return { on: 'event', event: getIdentifyingEvent(arrow) };
  const lane = findNearestLane(scene, point, reach);
  return lane === null ? null : { on: 'lane', lane, at };
}

/**
 * Returns the target of a context menu, which can also be the gap between two lanes.
 * @param now playhead time, used when the pointer is among the lanes' names
 */
export function findMenuTarget(
  scene: Scene,
  point: Point,
  now: number,
  reach = MOUSE_REACH,
): ToolTarget | null {
  const target = findClickTarget(scene, point, reach);
  if (target || hitTest(scene, point).on !== 'plot') return target;
  const at = point.x < scene.plot.area.left ? Math.floor(now) : timeAt(scene, point);
  const lane = findNearestLane(scene, point, reach);
  return lane === null ? findGap(scene, point, at) : { on: 'lane', lane, at };
}

/** Returns the arrow that an event sent or ended. */
export function findArrow({ arrows }: Scene, event: number): ArrowMark | undefined {
  return arrows.find(({ sent, until }) => sent === event || until === event);
}

/** True if the pointer is at the event's time, or during the flight of its message. */
function isAtEvent(scene: Scene, { x }: Point, event: number): boolean {
  const xs = [scene.plot.xOf(event), ...(findArrow(scene, event)?.points ?? []).map((p) => p.x)];
  return Math.min(...xs) - FINGER_REACH < x && x < Math.max(...xs) + FINGER_REACH;
}

function findNearestArrow({ arrows }: Scene, point: Point, radius: number): ArrowMark | null {
  let nearest: ArrowMark | null = null;
  let min = radius;
  for (const arrow of arrows) {
    const dist = distanceTo(arrow.points, point);
    if (dist < min) {
      nearest = arrow;
      min = dist;
    }
  }
  return nearest;
}

/** Returns each lane once with its centre y, from top to bottom. */
export function lanesFromTop({ lanes }: Scene): readonly { lane: number; y: number }[] {
  const seen = new Set<number>();
  return [...lanes]
    .sort((a, b) => a.y - b.y)
    .filter(({ lane }) => !seen.has(lane) && seen.add(lane));
}

function findNearestLane({ lanes }: Scene, { y }: Point, radius: number): number | null {
  let nearest: number | null = null;
  let min = radius;
  for (const mark of lanes) {
    const dist = Math.abs(mark.y - y);
    if (dist < min) {
      nearest = mark.lane;
      min = dist;
    }
  }
  return nearest;
}

function findGap(scene: Scene, { y }: Point, at: number): ToolTarget | null {
  const rows = lanesFromTop(scene);
  if (rows.length < 2) return null;
  const below = rows.findIndex((row) => row.y > y);
  // Above the first lane, use the first gap. Below the last lane, use the last gap.
  const index = below < 0 ? rows.length - 1 : Math.max(1, below);
  const upper = rows[index - 1];
  const lower = rows[index];
  return upper && lower ? { on: 'gap', lanes: [upper.lane, lower.lane], at } : null;
}

/** Returns the event that identifies this copy of the message. */
function getIdentifyingEvent({ sent, until, copy }: ArrowMark): number {
  return copy && until >= 0 ? until : sent;
}

/** Returns the time at the pointer, rounded to pixel precision so that it reads well in lists. */
function timeAt({ plot, ends }: Scene, { x }: Point): number {
  const step = roundStep(plot.at(x + 0.5) - plot.at(x - 0.5));
  return Math.max(0, Math.min(Math.round(plot.at(x) / step) * step, ends));
}

/** Rounds up to 1, 2, 5, 10, 20 and so on. */
function roundStep(min: number): number {
  for (let step = 1; ; step *= 10) {
    const found = [step, 2 * step, 5 * step].find((one) => one >= min);
    if (found !== undefined) return found;
  }
}
