/** Click targets in the diagram, with and without a selected tool. */
import { expect, it } from 'vitest';
import { lanesFromTop, findTarget } from './aim.ts';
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

it('targets a lane when near it, and the gap when between two lanes', () => {
  const x = (scene.plot.area.left + scene.plot.area.right) / 2;
  expect(findTarget(scene, { x, y: top!.y - 10 }, 'lane', NOW)).toMatchObject({ lane: top!.lane });
  const middle = (top!.y + next!.y) / 2;
  expect(findTarget(scene, { x, y: middle }, 'gap', NOW)).toMatchObject({
    lanes: [top!.lane, next!.lane],
  });
});

it('targets the first gap above all lanes, and the last gap below them', () => {
  const x = scene.plot.area.right - 1;
  const lanes = lanesFromTop(scene).map(({ lane }) => lane);
  const above = findTarget(scene, { x, y: 0 }, 'gap', NOW);
  const below = findTarget(scene, { x, y: scene.plot.area.bottom }, 'gap', NOW);
  expect(above).toMatchObject({ lanes: lanes.slice(0, 2) });
  expect(below).toMatchObject({ lanes: lanes.slice(-2) });
});

it('uses the exact time of an event when pointing at its dot', () => {
  const dot = scene.dots.find(({ events }) => traceIndex.trace.kind(events[0]!) === 'deliver')!;
  const target = findTarget(scene, { x: dot.x + 3, y: dot.y - 2 }, 'lane', NOW);
  expect(target).toMatchObject({ at: traceIndex.trace.at(dot.events[0]!) });
});

it('rounds the time to pixel precision', () => {
  const x = scene.plot.area.left + 123;
  const target = findTarget(scene, { x, y: (top!.y + next!.y) / 2 }, 'gap', NOW);
  const at = target?.on === 'gap' ? target.at : NaN;
  expect(Math.abs(scene.plot.x(at) - x)).toBeLessThan(1.5);
  expect(String(at)).toMatch(/^\d{1,3}0+$/);
});

it('uses the playhead time when pointing at a lane’s name', () => {
  expect(findTarget(scene, { x: 10, y: top!.y }, 'lane', NOW)).toMatchObject({ at: NOW });
});

it('finds a nearby message but not a distant one', () => {
  const arrow = scene.arrows.find(({ end }) => end === 'head')!;
  const middle = midpoint(arrow.points[0]!, arrow.points.at(-1)!);
  expect(findTarget(scene, { ...middle, x: middle.x + 9 }, 'message', NOW)).toEqual({
    on: 'event',
    event: arrow.sent,
  });
  expect(findTarget(scene, { x: 10, y: 10 }, 'message', NOW)).toBeNull();
});

it('prefers an event to its lane when no tool is selected', () => {
  const dot = scene.dots[0]!;
  expect(findTarget(scene, dot, 'any', NOW)).toEqual({ on: 'event', event: dot.events[0] });
  const axis = { x: 500, y: scene.plot.area.bottom + 40 };
  expect(findTarget(scene, axis, 'any', NOW)).toBeNull();
});

function midpoint(a: Point, b: Point): Point {
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}
