/** Targets of a click and of a context menu in the diagram. */
import { expect, it } from 'vitest';
import { FINGER_REACH, findClickTarget, findMenuTarget, lanesFromTop } from './aim.ts';
import type { Point } from '../model/canvas/geometry.ts';
import { computeLayout } from './layout.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { calls } from './testing/calls.ts';
import { buildIndex } from './testing/build-trace.ts';
import { fit } from '../model/axis/view.ts';

const traceIndex = buildIndex(calls());
const options = { width: 1140, height: 394, furniture: 'whole', gutter: 100 } as const;
const scene = computeLayout(traceIndex, { ...options, view: fit(getTimeScale(traceIndex.trace)) });
const [top, next] = lanesFromTop(scene);
const NOW = 4321;

/** Nothing is drawn this late in the run. */
const LATE = scene.plot.x(scene.ends) - 30;

it('targets a lane when near it, and the gap between two lanes only for a context menu', () => {
  expect(findClickTarget(scene, { x: LATE, y: top!.y - 10 })).toMatchObject({ lane: top!.lane });
  const between = { x: LATE, y: (top!.y + next!.y) / 2 };
  expect(findClickTarget(scene, between)).toBeNull();
  expect(findMenuTarget(scene, between, NOW)).toMatchObject({ lanes: [top!.lane, next!.lane] });
});

it('targets the first gap above all lanes, and the last gap below them', () => {
  const x = scene.plot.area.right - 1;
  const lanes = lanesFromTop(scene).map(({ lane }) => lane);
  const above = findMenuTarget(scene, { x, y: 0 }, NOW);
  const below = findMenuTarget(scene, { x, y: scene.plot.area.bottom }, NOW);
  expect(above).toMatchObject({ lanes: lanes.slice(0, 2) });
  expect(below).toMatchObject({ lanes: lanes.slice(-2) });
});

it('targets the time at the pointer on a long call, and not the call’s start', () => {
  const bar = scene.bars.find(({ left, right }) => right - left > 100)!;
  const point = { x: bar.left + 60, y: (bar.top + bar.bottom) / 2 };
  const at = expect.closeTo(scene.plot.at(point.x), -3);
  const lane = traceIndex.trace.lane(bar.begun);
  expect(findClickTarget(scene, point)).toEqual({ on: 'lane', lane, at });
});

it('rounds the time to pixel precision', () => {
  const target = findClickTarget(scene, { x: LATE, y: top!.y });
  const at = target?.on === 'lane' ? target.at : NaN;
  expect(Math.abs(scene.plot.x(at) - LATE)).toBeLessThan(1.5);
  expect(String(at)).toMatch(/^\d{1,3}0+$/);
});

it('uses the playhead time when pointing at a lane’s name', () => {
  expect(findMenuTarget(scene, { x: 10, y: top!.y }, NOW)).toMatchObject({ at: NOW });
});

it('finds a nearby message, from further away for a finger', () => {
  const arrow = scene.arrows.find(({ end }) => end === 'head')!;
  const { x, y } = midpoint(arrow.points[0]!, arrow.points.at(-1)!);
  const message = { on: 'event', event: arrow.sent };
  expect(findClickTarget(scene, { x: x - 9, y })).toEqual(message);
  expect(findClickTarget(scene, { x: x - 24, y })).toBeNull();
  expect(findClickTarget(scene, { x: x - 24, y }, FINGER_REACH)).toEqual(message);
});

it('prefers an event to its lane, and finds nothing on the axis', () => {
  const dot = scene.dots[0]!;
  expect(findClickTarget(scene, dot)).toEqual({ on: 'event', event: dot.events[0] });
  expect(findMenuTarget(scene, { x: 500, y: scene.plot.area.bottom + 40 }, NOW)).toBeNull();
});

function midpoint(a: Point, b: Point): Point {
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}
