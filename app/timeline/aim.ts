/**
 * Tool targeting: finds the message, lane or gap at the pointer. It uses only the scene, so it
 * needs no canvas.
 */
import { distance, distanceTo, type Point } from '../model/canvas/geometry.ts';
import { hitTest } from './hit.ts';
import type { ArrowMark } from './marks/arrow-layout.ts';
import type { Scene } from './scene.ts';
import type { ToolTarget } from './props.ts';

/** Kind of target that a click can hit: anything, or only what the selected tool applies to. */
export type TargetKind = 'any' | 'message' | 'lane' | 'gap';

/** Hit radius for messages while a message tool is selected. */
const MESSAGE_RADIUS = 24;
/** Within this distance of a lane's centre, the target is the lane. */
const LANE_RADIUS = 14;
const DOT_RADIUS = 7;

/** @param now playhead time, used when the pointer is over a lane's name */
export function findTarget(
  scene: Scene,
  point: Point,
  aim: TargetKind,
  now: number,
): ToolTarget | null {
  const at = timeAt(scene, point, now);
  switch (aim) {
    case 'message': {
      const arrow = findNearestArrow(scene, point);
      return arrow && { on: 'event', event: getIdentifyingEvent(arrow) };
    }
    case 'lane': {
      const lane = findNearestLane(scene, point);
      return lane === null ? null : { on: 'lane', lane, at: dotTime(scene, point) ?? at };
    }
    case 'gap':
      return findGap(scene, point, at);
    case 'any': {
      const hit = hitTest(scene, point);
      if (hit.on === 'event') return { on: 'event', event: hit.event };
      if (hit.on !== 'plot') return null;
      const lane = findNearestLane(scene, point, LANE_RADIUS);
      return lane === null ? findGap(scene, point, at) : { on: 'lane', lane, at };
    }
  }
}

export function findNearestArrow({ arrows }: Scene, point: Point): ArrowMark | null {
  let nearest: ArrowMark | null = null;
  let min = MESSAGE_RADIUS;
  for (const arrow of arrows) {
    const dist = distanceTo(arrow.points, point);
    if (dist < min) [nearest, min] = [arrow, dist];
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

function findNearestLane({ lanes }: Scene, { y }: Point, radius = Infinity): number | null {
  let nearest: number | null = null;
  let min = radius;
  for (const mark of lanes) {
    const dist = Math.abs(mark.y - y);
    if (dist < min) [nearest, min] = [mark.lane, dist];
  }
  return nearest;
}

function findGap(scene: Scene, { y }: Point, at: number): ToolTarget | null {
  const rows = lanesFromTop(scene);
  if (rows.length < 2) return null;
  const below = rows.findIndex((row) => row.y > y);
  // Above the first lane, use the first gap. Below the last lane, use the last gap.
  const index = below < 0 ? rows.length - 1 : Math.max(1, below);
  const [upper, lower] = [rows[index - 1], rows[index]];
  return upper && lower ? { on: 'gap', lanes: [upper.lane, lower.lane], at } : null;
}

/** Returns the event that identifies this copy of the message. */
function getIdentifyingEvent({ sent, until, copy }: ArrowMark): number {
  return copy && until >= 0 ? until : sent;
}

/** Returns an event's exact time if the pointer is on its dot. */
function dotTime({ dots, plot }: Scene, point: Point): number | null {
  const dot = dots.find((one) => distance(one, point) < DOT_RADIUS);
  return dot ? Math.round(plot.at(dot.x)) : null;
}

/** Returns the time at the pointer, rounded to pixel precision so that it reads well in lists. */
function timeAt({ plot, ends }: Scene, { x }: Point, now: number): number {
  if (x < plot.area.left - 4) return Math.floor(now);
  const step = roundStep(plot.pixel);
  return Math.max(0, Math.min(Math.round(plot.at(x) / step) * step, ends));
}

/** Rounds up to 1, 2, 5, 10, 20 and so on. */
function roundStep(min: number): number {
  for (let step = 1; ; step *= 10) {
    const found = [step, 2 * step, 5 * step].find((one) => one >= min);
    if (found !== undefined) return found;
  }
}
