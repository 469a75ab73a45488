import { expect, it } from 'vitest';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import { hitTest } from './hit.ts';
import { computeLayout } from './layout.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import type { Scene } from './scene.ts';
import { calls } from './testing/calls.ts';
import { buildIndex } from './testing/build-trace.ts';
import { fit } from '../model/axis/view.ts';

// The coordinates come from `testdata/calls.txt`.

it('finds the event under the pointer, although it has no dot', () => {
  expect(hitTest(scene(), { x: 219, y: 70 })).toEqual({ on: 'event', event: 3 });
});

it('cycles through the events at one point on repeated clicks', () => {
  const spot = { x: 317, y: 262 };
  expect(hitTest(scene(), spot)).toEqual({ on: 'event', event: 5 });
  expect(hitTest(scene(), spot, 5)).toEqual({ on: 'event', event: 6 });
  expect(hitTest(scene(), spot, 6)).toEqual({ on: 'event', event: 5 });
});

it('finds a message’s send near its start, and its delivery near its end', () => {
  expect(hitTest(scene(), { x: 240, y: 122 })).toEqual({ on: 'event', event: 3 });
  expect(hitTest(scene(), { x: 295, y: 220 })).toEqual({ on: 'event', event: 5 });
});

it('finds the loss, not the send, at the cross', () => {
  expect(hitTest(scene(), { x: 671, y: 155 })).toEqual({ on: 'event', event: 13 });
});

it('finds an operation by the nearer end of its bar', () => {
  expect(hitTest(scene(), { x: 240, y: 75 })).toEqual({ on: 'event', event: 2 });
  expect(hitTest(scene(), { x: 420, y: 75 })).toEqual({ on: 'event', event: 9 });
});

it('finds a partition, the axis and the empty plot', () => {
  expect(hitTest(scene(), { x: 540, y: 166 })).toEqual({ on: 'event', event: 10 });
  expect(hitTest(scene(), { x: 540, y: 371 })).toEqual({ on: 'axis' });
  expect(hitTest(scene(), { x: 900, y: 220 })).toEqual({ on: 'plot' });
});

it('finds a verdict before anything else', () => {
  const spot = { x: 671, y: scene().verdicts[0]?.y ?? 0 };
  expect(hitTest(scene(), spot)).toMatchObject({ on: 'verdict', claim: 'nothing-lost' });
});

function scene(): Scene {
  const traceIndex = buildIndex(calls());
  const view = fit(getTimeScale(traceIndex.trace));
  const options = { width: 1140, height: 394, furniture: 'whole', gutter: 100, view } as const;
  const verdict = { claim: 'nothing-lost', kind: 'never', sentence: 'Lost.', premises: 1 } as const;
  const verdicts = [{ ...verdict, outcome: 'violated', tone: 'violated', witness: [13] } as const];
  return computeLayout(traceIndex, options, { ...DEFAULT_DISPLAY, verdicts });
}
