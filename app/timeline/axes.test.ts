import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Instant } from '../../sim-core/base/time.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import { computeLayout } from './layout.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { layOutPlayhead } from './marks/playhead.ts';
import { createPlot } from './plot/plot.ts';
import { calls } from './testing/calls.ts';
import { buildTrace, buildIndex } from './testing/build-trace.ts';
import { formatScene } from './testing/sketch.ts';
import { repeatTrace, syntheticTrace } from './testing/synthetic.ts';
import type { TraceIndex } from '../model/trace-index/trace-index.ts';
import { fit, fitTo, pan, zoom, type TimeView } from '../model/axis/view.ts';
import { AXES, type Axis } from '../model/axis/axis.ts';

/** A run too long to draw in full. */
const LONG = buildIndex(openTrace(repeatTrace(syntheticTrace({ events: 3000, nodes: 8 }), 5)));

const PLOT = { width: 1000, height: 398, furniture: 'whole', gutter: 100 } as const;

it('lays out the same calls on each axis', async () => {
  for (const axis of AXES) {
    const text = formatScene(
      computeLayout(buildIndex(calls()), plotOptions(buildIndex(calls()), axis)),
    );
    await expect(text).toMatchFileSnapshot(`testdata/axis-${axis}.txt`);
  }
});

it('keeps the margin before the run small when the axis changes', () => {
  const { trace } = LONG;
  const view = fitTo([0, trace.ends / 3], getTimeScale(trace));
  expect(view.from).toBeLessThan(0);
  for (const axis of AXES) {
    const { x, area } = createPlot(LONG, { ...plotOptions(LONG, axis), view });
    expect(x(0) - area.left).toBeLessThan((area.right - area.left) / 10);
  }
});

it('spaces simultaneous events evenly on the logical axis', () => {
  const traceIndex = buildIndex(atOnce());
  const { xOf, x } = createPlot(traceIndex, plotOptions(traceIndex, 'logical'));
  const positions = [0, 1, 2, 3, 4].map(xOf);
  const steps = positions.slice(1).map((position, i) => position - positions[i]!);
  for (const step of steps) expect(step).toBeCloseTo(steps[0]!);
  expect(steps[0]).toBeGreaterThan(50);
  expect(x(traceIndex.trace.at(3))).toBeCloseTo(positions[3]!);
});

it('finds visible events whose instant starts left of the plot', () => {
  const traceIndex = buildIndex(atOnce());
  const timeScale = getTimeScale(traceIndex.trace, 'logical');
  const view = { from: timeScale.at(1.5), until: timeScale.at(3.5) };
  const { dots } = computeLayout(traceIndex, { ...plotOptions(traceIndex, 'logical'), view });
  expect(dots.map(({ events }) => events)).toEqual([[1], [2]]);
});

it('puts a stepped playhead at its event', () => {
  const traceIndex = buildIndex(atOnce());
  const scene = computeLayout(traceIndex, plotOptions(traceIndex, 'logical'));
  const position = (stepped: number): number => layOutPlayhead(scene, 20_000, stepped)!.x;
  expect([1, 2, 3].map(position)).toEqual(
    [1, 2, 3].map((one) => Math.floor(scene.plot.xOf(one)) + 0.5),
  );
});

it('widens busy periods and narrows idle ones on the compressed axis', () => {
  const dense = Array.from({ length: 20 }, (_, i) => 100 + i);
  const traceIndex = buildIndex(times(0, ...dense, 5000));
  const warped = createPlot(traceIndex, plotOptions(traceIndex, 'warped'));
  const even = createPlot(traceIndex, plotOptions(traceIndex, 'physical'));
  const dots = (plot: typeof warped): number => plot.xOf(20) - plot.xOf(1);
  expect(dots(even)).toBeLessThan(150);
  expect(dots(warped)).toBeGreaterThan(400);
});

it('is monotonic and invertible on every axis', async () => {
  const traceIndex = LONG;
  const axis = fc.constantFrom(...AXES);
  const { ends, length } = traceIndex.trace;
  await fc.assert(
    fc.property(axis, fc.nat(ends), fc.nat(5000), fc.nat(length - 2), (along, at, by, event) => {
      const timeScale = getTimeScale(traceIndex.trace, along);
      const { x, at: back, xOf } = createPlot(traceIndex, plotOptions(traceIndex, along));
      expect(x(at + by + 1)).toBeGreaterThan(x(at));
      expect(back(x(at))).toBeCloseTo(at, 2);
      expect(timeScale.at(timeScale.toAxis(at))).toBeCloseTo(at, 3);
      expect(xOf(event + 1)).toBeGreaterThanOrEqual(xOf(event));
      expect(x(traceIndex.trace.at(event))).toBeGreaterThanOrEqual(xOf(event) - 1e-6);
      expect(timeScale.firstEvent(timeScale.position(event))).toBeLessThanOrEqual(event);
    }),
    { numRuns: 150 },
  );
});

it('extends the axis evenly when a run continues after its last event', () => {
  const { data } = times(0, 10, 20);
  const traceIndex = buildIndex(openTrace({ ...data, ends: 90_000 as Instant }));
  for (const axis of AXES) {
    const { x, area } = createPlot(traceIndex, plotOptions(traceIndex, axis));
    const positions = [0, 10, 20, 55, 90].map((ms) => x(ms * 1000));
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
    const early = (positions[2]! - area.left) / (area.right - area.left);
    expect(early).toBeGreaterThan(axis === 'physical' ? 0.2 : 0.4);
    expect(positions[4]).toBeGreaterThan(area.right - 30);
  }
});

it('limits the number of arrows, dots and bars at any zoom and pan', async () => {
  const traceIndex = LONG;
  const axis = fc.constantFrom(...AXES);
  const fraction = fc.double({ min: -1, max: 1, noNaN: true });
  await fc.assert(
    fc.property(
      axis,
      fc.double({ min: 0.0005, max: 1, noNaN: true }),
      fraction,
      (along, factor, by) => {
        const timeScale = getTimeScale(traceIndex.trace, along);
        const view = pan(
          zoom(fit(timeScale), timeScale.ends / 2, factor, timeScale),
          by,
          timeScale,
        );
        const { arrows, dots, bars, leftOut } = computeLayout(traceIndex, {
          ...plotOptions(traceIndex, along),
          view,
        });
        expect(arrows.length).toBeLessThanOrEqual(600);
        expect(dots.length).toBeLessThanOrEqual(2500);
        expect(bars.length).toBeLessThanOrEqual(400);
        // A message that never arrives is only a stub at its send.
        const { starts, ends } = traceIndex.messages;
        const inView = traceIndex.spans.messages.filter(({ fate }, number) => {
          const until = fate === 'underway' ? starts[number] : ends[number];
          return starts[number] <= view.until && until >= view.from;
        });
        if (arrows.length < inView.length) expect(leftOut).not.toBe('');
      },
    ),
    { numRuns: 25 },
  );
});

it('labels ticks with event numbers or times', () => {
  const traceIndex = LONG;
  const texts = (axis: Axis, view?: TimeView): string[] =>
    computeLayout(traceIndex, {
      ...plotOptions(traceIndex, axis),
      ...(view ? { view } : {}),
    }).ticks.map(({ text }) => text);
  for (const text of texts('logical')) expect(text).toMatch(/^#[\d,]+$/);
  for (const text of texts('warped')) expect(text).toMatch(/^(0|[\d,]+(\.\d+)? (s|ms|µs))$/);
  expect(texts('warped').length).toBeGreaterThan(4);
  expect(new Set(texts('logical')).size).toBe(texts('logical').length);
});

function plotOptions({ trace }: TraceIndex, axis: Axis) {
  return { ...PLOT, axis, view: fit(getTimeScale(trace, axis)) };
}

function atOnce() {
  return times(10, 20, 20, 20, 30);
}

function times(...at: readonly number[]) {
  return buildTrace(
    ['A'],
    at.map((ms) => ({ ms, kind: 'timerFired', node: 'A', type: 'tick' }) as const),
  );
}
