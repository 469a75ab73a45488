import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Instant } from '../../sim-core/base/time.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import { layOut } from './layout.ts';
import { paceOf } from '../axis/pace.ts';
import { playheadOn } from './marks/playhead.ts';
import { sheetOf } from './sheet/sheet.ts';
import { calls } from './testing/calls.ts';
import { recorded, surveyed } from './testing/recorded.ts';
import { sketch } from './testing/sketch.ts';
import { repeated, syntheticTrace } from './testing/synthetic.ts';
import type { Survey } from '../survey/survey.ts';
import { fit, fitTo, pan, zoom, type TimeView } from '../axis/view.ts';
import { AXES, type Axis } from '../axis/axis.ts';

/** A run too long to draw in full. */
const LONG = surveyed(openTrace(repeated(syntheticTrace({ events: 3000, nodes: 8 }), 5)));

const SHEET = { width: 1000, height: 420, furniture: 'whole', gutter: 100 } as const;

it('lays out the same calls on each axis', async () => {
  for (const axis of AXES) {
    const text = sketch(layOut(surveyed(calls()), sheetFor(surveyed(calls()), axis)));
    await expect(text).toMatchFileSnapshot(`testdata/axis-${axis}.txt`);
  }
});

it('keeps the margin before the run small when the axis changes', () => {
  const { trace } = LONG;
  const view = fitTo([0, trace.ends / 3], paceOf(trace));
  expect(view.from).toBeLessThan(0);
  for (const axis of AXES) {
    const { x, area } = sheetOf(LONG, { ...sheetFor(LONG, axis), view });
    expect(x(0) - area.left).toBeLessThan((area.right - area.left) / 10);
  }
});

it('spaces simultaneous events evenly on the logical axis', () => {
  const survey = surveyed(atOnce());
  const { xOf, x } = sheetOf(survey, sheetFor(survey, 'logical'));
  const places = [0, 1, 2, 3, 4].map(xOf);
  const steps = places.slice(1).map((place, i) => place - places[i]!);
  for (const step of steps) expect(step).toBeCloseTo(steps[0]!);
  expect(steps[0]).toBeGreaterThan(50);
  expect(x(survey.trace.at(3))).toBeCloseTo(places[3]!);
});

it('finds visible events whose instant starts left of the plot', () => {
  const survey = surveyed(atOnce());
  const pace = paceOf(survey.trace, 'logical');
  const view = { from: pace.at(1.5), until: pace.at(3.5) };
  const { dots } = layOut(survey, { ...sheetFor(survey, 'logical'), view });
  expect(dots.map(({ events }) => events)).toEqual([[1], [2]]);
});

it('puts a stepped playhead at its event', () => {
  const survey = surveyed(atOnce());
  const scene = layOut(survey, sheetFor(survey, 'logical'));
  const place = (stepped: number): number => playheadOn(scene, 20_000, stepped)!.x;
  expect([1, 2, 3].map(place)).toEqual(
    [1, 2, 3].map((one) => Math.floor(scene.plot.xOf(one)) + 0.5),
  );
});

it('widens busy periods and narrows idle ones on the compressed axis', () => {
  const dense = Array.from({ length: 20 }, (_, i) => 100 + i);
  const survey = surveyed(times(0, ...dense, 5000));
  const warped = sheetOf(survey, sheetFor(survey, 'warped'));
  const even = sheetOf(survey, sheetFor(survey, 'physical'));
  const dots = (sheet: typeof warped): number => sheet.xOf(20) - sheet.xOf(1);
  expect(dots(even)).toBeLessThan(150);
  expect(dots(warped)).toBeGreaterThan(400);
});

it('is monotonic and invertible on every axis', () => {
  const survey = LONG;
  const axis = fc.constantFrom(...AXES);
  const { ends, length } = survey.trace;
  fc.assert(
    fc.property(axis, fc.nat(ends), fc.nat(5000), fc.nat(length - 2), (along, at, by, event) => {
      const pace = paceOf(survey.trace, along);
      const { x, at: back, xOf } = sheetOf(survey, sheetFor(survey, along));
      expect(x(at + by + 1)).toBeGreaterThan(x(at));
      expect(back(x(at))).toBeCloseTo(at, 2);
      expect(pace.at(pace.toAxis(at))).toBeCloseTo(at, 3);
      expect(xOf(event + 1)).toBeGreaterThanOrEqual(xOf(event));
      expect(x(survey.trace.at(event))).toBeGreaterThanOrEqual(xOf(event) - 1e-6);
      expect(pace.firstEvent(pace.position(event))).toBeLessThanOrEqual(event);
    }),
    { numRuns: 150 },
  );
});

it('extends the axis evenly when a run continues after its last event', () => {
  const { data } = times(0, 10, 20);
  const survey = surveyed(openTrace({ ...data, ends: 90_000 as Instant }));
  for (const axis of AXES) {
    const { x, area } = sheetOf(survey, sheetFor(survey, axis));
    const places = [0, 10, 20, 55, 90].map((ms) => x(ms * 1000));
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    const early = (places[2]! - area.left) / (area.right - area.left);
    expect(early).toBeGreaterThan(axis === 'physical' ? 0.2 : 0.4);
    expect(places[4]).toBeGreaterThan(area.right - 30);
  }
});

it('limits the number of arrows, dots and bars at any zoom and pan', () => {
  const survey = LONG;
  const axis = fc.constantFrom(...AXES);
  const share = fc.double({ min: -1, max: 1, noNaN: true });
  fc.assert(
    fc.property(
      axis,
      fc.double({ min: 0.0005, max: 1, noNaN: true }),
      share,
      (along, factor, by) => {
        const pace = paceOf(survey.trace, along);
        const view = pan(zoom(fit(pace), pace.ends / 2, factor, pace), by, pace);
        const { arrows, dots, bars, leftOut } = layOut(survey, {
          ...sheetFor(survey, along),
          view,
        });
        expect(arrows.length).toBeLessThanOrEqual(600);
        expect(dots.length).toBeLessThanOrEqual(2500);
        expect(bars.length).toBeLessThanOrEqual(400);
        if (arrows.length < survey.messages.count(view.from, view.until))
          expect(leftOut).not.toBe('');
      },
    ),
    { numRuns: 25 },
  );
});

it('labels ticks with event numbers or times', () => {
  const survey = LONG;
  const texts = (axis: Axis, view?: TimeView): string[] =>
    layOut(survey, { ...sheetFor(survey, axis), ...(view ? { view } : {}) }).ticks.map(
      ({ text }) => text,
    );
  for (const text of texts('logical')) expect(text).toMatch(/^#[\d,]+$/);
  for (const text of texts('warped')) expect(text).toMatch(/^(0|[\d,]+(\.\d+)? (s|ms|µs))$/);
  expect(texts('warped').length).toBeGreaterThan(4);
  expect(new Set(texts('logical')).size).toBe(texts('logical').length);
});

function sheetFor({ trace }: Survey, axis: Axis) {
  return { ...SHEET, axis, view: fit(paceOf(trace, axis)) };
}

function atOnce() {
  return times(10, 20, 20, 20, 30);
}

function times(...at: readonly number[]) {
  return recorded(
    ['A'],
    at.map((ms) => ({ ms, kind: 'timerFired', node: 'A', type: 'tick' }) as const),
  );
}
