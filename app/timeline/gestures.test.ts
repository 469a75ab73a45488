import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Gestures } from './gestures.ts';
import type { Point } from '../model/canvas/geometry.ts';
import { computeLayout } from './layout.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { calls } from './testing/calls.ts';
import { buildIndex } from './testing/build-trace.ts';
import { FakeSurface } from './testing/fake-surface.ts';
import { fit, type TimeView } from '../model/axis/view.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('treats a press and release at one point as a click', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  surface.mouse('down', { x: 219, y: 105 });
  surface.mouse('move', { x: 221, y: 105 });
  surface.mouse('up', { x: 221, y: 105 });
  expect(hand.tap).toHaveBeenCalledWith({ x: 221, y: 105 });
  expect(hand.look).not.toHaveBeenCalled();
});

it('pans by the dragged distance and does not click', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  surface.mouse('down', { x: 600, y: 220 });
  surface.mouse('move', { x: 500, y: 220 });
  surface.mouse('move', { x: 498, y: 220 });
  surface.mouse('up', { x: 498, y: 220 });
  // 102 of 1024 pixels, as a fraction of 50 ms.
  expect(hand.lastView().from).toBeCloseTo(20_000 + (102 / 1024) * 50_000);
  expect(hand.tap).not.toHaveBeenCalled();
});

it('continues from a view that was changed elsewhere', () => {
  const { surface, hand, see } = setUp({ from: 20_000, until: 70_000 });
  see({ from: 10_000, until: 30_000 });
  expect(hand.look).not.toHaveBeenCalled();
  surface.wheel({ x: 612, y: 200 }, { deltaX: 102.4 });
  expect(hand.lastView().from).toBeCloseTo(12_000);
  expect(hand.lastView().until).toBeCloseTo(32_000);
});

it('seeks when the axis is pressed or dragged', () => {
  const { surface, hand } = setUp();
  surface.mouse('down', { x: 612, y: 355 });
  surface.mouse('move', { x: 710, y: 300 });
  surface.mouse('up', { x: 710, y: 300 });
  const times = hand.seek.mock.calls.map(([at]) => Math.round(at / 1000));
  expect(times).toEqual([50, 60]);
  expect(hand.look).not.toHaveBeenCalled();
});

it('zooms about the start of a Safari pinch, whose scale is cumulative', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  surface.safari('start', { x: 612, y: 200 }, 1);
  surface.safari('change', { x: 612, y: 200 }, 1.5);
  surface.safari('change', { x: 612, y: 200 }, 2);
  const { from, until } = hand.lastView();
  expect(until - from).toBeCloseTo(25_000);
  expect((from + until) / 2).toBeCloseTo(45_000, -3);
});

it('ignores Safari pinch events during a touch pinch', () => {
  const { surface, hand } = setUp();
  surface.fingers('down', [{ x: 500, y: 200 }]);
  surface.fingers('down', [
    { x: 500, y: 200 },
    { x: 600, y: 200 },
  ]);
  surface.safari('start', { x: 550, y: 200 }, 1);
  surface.safari('change', { x: 550, y: 200 }, 2);
  expect(hand.look).not.toHaveBeenCalled();
});

it('zooms about equally per wheel notch with and without Ctrl', () => {
  const spans = [false, true].map((ctrlKey) => {
    const { surface, hand } = setUp();
    surface.wheel({ x: 612, y: 200 }, { deltaY: -120, ctrlKey });
    const { from, until } = hand.lastView();
    return until - from;
  });
  expect(spans[1]! / spans[0]!).toBeCloseTo(1, 1);
});

it('keeps wheel events from scrolling the page, even at a zoom limit', () => {
  const { surface, hand } = setUp();
  expect(surface.wheel({ x: 612, y: 200 }, { deltaY: 120 })).toBe('held');
  expect(hand.look).not.toHaveBeenCalled();
});

it('lets the wheel scroll the host page, except with Ctrl or horizontally', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 }, true);
  expect(surface.wheel({ x: 612, y: 200 }, { deltaY: -120 })).toBe('left to the page');
  expect(hand.pass).toHaveBeenCalledOnce();
  expect(hand.look).not.toHaveBeenCalled();
  expect(surface.wheel({ x: 612, y: 200 }, { deltaY: -120, ctrlKey: true })).toBe('held');
  expect(surface.wheel({ x: 612, y: 200 }, { deltaX: 30 })).toBe('held');
  expect(hand.look).toHaveBeenCalledTimes(2);
});

it('zooms with two fingers and keeps the content under them', () => {
  const { surface, hand } = setUp();
  surface.fingers('down', [{ x: 500, y: 200 }]);
  surface.fingers('down', [
    { x: 500, y: 200 },
    { x: 600, y: 200 },
  ]);
  surface.fingers('move', [
    { x: 450, y: 200 },
    { x: 650, y: 200 },
  ]);
  const { from, until } = hand.lastView();
  expect(until - from).toBeCloseTo(52_000);
  // The remaining finger continues to drag.
  surface.fingers('up', [{ x: 450, y: 200 }]);
  surface.fingers('move', [{ x: 350, y: 200 }]);
  expect(hand.lastView().from).toBeCloseTo(from + (100 / 1024) * 52_000);
  surface.fingers('up', []);
  expect(hand.tap).not.toHaveBeenCalled();
});

it('does not treat a two-finger tap as a click', () => {
  const { surface, hand } = setUp();
  const one = { x: 500, y: 200 };
  const other = { x: 600, y: 200 };
  surface.fingers('down', [one]);
  surface.fingers('down', [one, other]);
  surface.fingers('up', [one]);
  surface.fingers('up', []);
  expect(hand.tap).not.toHaveBeenCalled();
});

it('scrolls the page on a vertical swipe and pans on a horizontal one', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  surface.fingers('down', [{ x: 600, y: 220 }]);
  expect(surface.fingers('move', [{ x: 602, y: 190 }])).toBe('left to the page');
  expect(surface.fingers('move', [{ x: 570, y: 180 }])).toBe('left to the page');
  surface.fingers('up', []);
  expect(hand.look).not.toHaveBeenCalled();
  surface.fingers('down', [{ x: 600, y: 220 }]);
  expect(surface.fingers('move', [{ x: 570, y: 218 }])).toBe('held');
  expect(hand.look).toHaveBeenCalledOnce();
});

it('ignores a finger after the browser takes it over for scrolling', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  surface.fingers('down', [{ x: 600, y: 220 }]);
  surface.send('pointercancel', { x: 600, y: 220 });
  expect(surface.fingers('move', [{ x: 500, y: 220 }])).toBe('left to the page');
  expect(hand.look).not.toHaveBeenCalled();
  surface.mouse('hover', { x: 100, y: 220 });
  expect(hand.hover).toHaveBeenLastCalledWith({ x: 100, y: 220 });
});

it('accepts a synthetic press from an extension, which has no window', () => {
  const { surface, hand } = setUp();
  surface.send('pointerdown', { x: 219, y: 105 });
  surface.send('mousedown', { x: 219, y: 105 }, { view: null });
  surface.send('pointerup', { x: 219, y: 105 });
  expect(hand.tap).toHaveBeenCalledWith({ x: 219, y: 105 });
});

it('opens the menu on a long press, without a click or drag', () => {
  const { surface, hand } = setUp({ from: 20_000, until: 70_000 });
  const point = { x: 600, y: 220 };
  surface.fingers('down', [point]);
  vi.advanceTimersByTime(400);
  expect(hand.ask).not.toHaveBeenCalled();
  vi.advanceTimersByTime(100);
  expect(hand.ask).toHaveBeenCalledWith(point);
  surface.fingers('move', [{ x: 500, y: 220 }]);
  expect(surface.fingers('up', [])).toBe('held');
  expect(hand.tap).not.toHaveBeenCalled();
  expect(hand.look).not.toHaveBeenCalled();
});

it('opens no menu for a moving finger, a short tap or a held mouse button', () => {
  const { surface, hand } = setUp();
  surface.fingers('down', [{ x: 600, y: 220 }]);
  surface.fingers('move', [{ x: 620, y: 220 }]);
  vi.advanceTimersByTime(1000);
  surface.fingers('up', []);
  surface.fingers('down', [{ x: 600, y: 220 }]);
  expect(surface.fingers('up', [])).toBe('left to the page');
  surface.mouse('down', { x: 600, y: 220 });
  vi.advanceTimersByTime(1000);
  expect(hand.ask).not.toHaveBeenCalled();
});

function setUp(view?: TimeView, framed = false) {
  const traceIndex = buildIndex(calls());
  const timeScale = getTimeScale(traceIndex.trace);
  const options = { width: 1140, height: 394, furniture: 'whole', gutter: 100 } as const;
  const sceneOf = (nextView: TimeView) => computeLayout(traceIndex, { ...options, view: nextView });
  const look = vi.fn<(view: TimeView) => void>();
  const handlers = {
    look,
    lastView: (): TimeView => look.mock.lastCall?.[0] ?? { from: 0, until: 0 },
    seek: vi.fn<(at: number) => void>(),
    tap: vi.fn<(point: Point) => void>(),
    hover: vi.fn<(point: Point | null) => void>(),
    ask: vi.fn<(point: Point) => void>(),
    pass: vi.fn<() => void>(),
  };
  const surface = new FakeSurface();
  const gestures = new Gestures(surface.element, sceneOf(view ?? fit(timeScale)), handlers, framed);
  return { hand: handlers, surface, see: (nextView: TimeView) => gestures.show(sceneOf(nextView)) };
}
