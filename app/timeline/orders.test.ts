import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { lightCone } from '../../sim-core/trace/causality.ts';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import { boxAround, overlaps, type Box } from '../model/canvas/geometry.ts';
import { computeLayout } from './layout.ts';
import { buildLegend } from './legend.ts';
import { labelBox } from '../model/canvas/label-placer.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import type { OrderMark } from './marks/order.ts';
import type { Scene } from './scene.ts';
import type { EvidenceOrder } from '../../sim-core/checkers/claims/evidence.ts';
import type { PlotOptions } from './plot/plot.ts';
import type { TraceIndex } from '../model/trace-index/trace-index.ts';
import { history, buildOrder, type CallSpec } from './testing/history.ts';
import { formatScene } from './testing/sketch.ts';
import { fit, type TimeView } from '../model/axis/view.ts';

const SMALL: readonly CallSpec[] = [
  ['A', 'write 1', 10, 30],
  ['B', 'write 2', 50, 75],
  ['C', 'read 2', 52, 78],
  ['A', 'read 1', 90, 99],
];

it('draws the longest valid order and the step that cannot come next', async () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  const scene = draw(traceIndex, buildOrder(traceIndex, [0, 1, 2], 3));
  await expect(formatScene(scene)).toMatchFileSnapshot('testdata/order-stuck.txt');
  expect(buildLegend(scene).map(({ label }) => label)).toEqual([
    'call order',
    'cannot come next',
    'call succeeded',
  ]);
});

it('draws a call that took effect after its timeout beside its bar', async () => {
  const traceIndex = history(
    ['A', 'B', 'C'],
    [
      ['C', 'write 3', 5, 20, 'info'],
      ['A', 'write 1', 10, 30],
      ['B', 'read 1', 50, 75],
      ['C', 'read 3', 40, 95],
      ['A', 'read 3', 80, 100],
    ],
  );
  const scene = draw(traceIndex, buildOrder(traceIndex, [1, 3, 0, 2, 4]));
  await expect(formatScene(scene)).toMatchFileSnapshot('testdata/order-late.txt');
  expect(buildLegend(scene).map(({ label }) => label)).not.toContain('cannot come next');
});

it('routes between one client’s calls just below their boxes', () => {
  const traceIndex = history(
    ['A', 'B'],
    [
      ['A', 'write 1', 10, 30],
      ['A', 'read 1', 40, 50],
      ['B', 'read 1', 60, 70],
      ['B', 'read 1', 80, 90],
    ],
  );
  const { bars, order } = draw(traceIndex, buildOrder(traceIndex, [0, 1, 2, 3]));
  const between = (from: number, to: number) => {
    const aisles = order!.path.slice(4 * from + 1, 4 * to - 1).map(({ y }) => y);
    expect(aisles).toHaveLength(2);
    return aisles;
  };
  for (const y of between(0, 1)) expect(y - bars[0]!.bottom).toBeCloseTo(5);
  for (const y of between(2, 3)) expect(y - bars[2]!.bottom).toBeCloseTo(5);
});

it('keeps simultaneous points apart and inside their bars', () => {
  const crowd: CallSpec[] = [...'ABCDEFGH'].map((node) => [node, 'write 1', 10, 14]);
  const traceIndex = history([...'ABCDEFGH'], [...crowd, ['A', 'read 1', 90, 100]]);
  const order = getOrderMark(draw(traceIndex, buildOrder(traceIndex, [7, 6, 5, 4, 3, 2, 1, 0])));
  const xs = order.steps.map(({ x }) => x);
  const gaps = xs.slice(1).map((x, i) => x - (xs[i] ?? 0));
  expect(Math.min(...gaps)).toBeGreaterThan(3);
  expect(Math.max(...gaps) - Math.min(...gaps)).toBeLessThan(0.001);
  const { bars } = draw(traceIndex, buildOrder(traceIndex, [0]));
  expect(Math.max(...xs)).toBeLessThan(bars[0]?.right ?? 0);
});

it('puts a point where the store executed the call, if that is known', () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  const { steps } = buildOrder(traceIndex, [0, 1, 2]);
  const [, , begunByB, begunByC, endedByB] = Array.from({ length: 5 }, (_, event) => event);
  expect(traceIndex.trace.at(endedByB!)).toBe(75_000);
  const drawWithPoints = (points: readonly (number | undefined)[]) => {
    const placed = steps.map((step, i) => {
      const point = points[i];
      return point === undefined ? step : { ...step, point };
    });
    const { plot, order } = draw(traceIndex, { steps: placed, stuck: null });
    return { at: (ms: number) => plot.x(1000 * ms), xs: order!.steps.map(({ x }) => x) };
  };
  const store = drawWithPoints([1, begunByC, endedByB]);
  expect(store.xs).toEqual([store.at(30), store.at(52), store.at(75)]);
  // A point never precedes the previous one, and free points leave space for fixed ones.
  const early = drawWithPoints([1, endedByB, begunByC]);
  expect(early.xs[1]).toBe(early.at(75));
  expect(early.xs[2]).toBeGreaterThanOrEqual(early.at(75));
  const mixed = drawWithPoints([undefined, begunByB, undefined]);
  expect(mixed.xs[1]).toBe(mixed.at(50));
  expect(mixed.xs[2]).toBeGreaterThan(mixed.at(52));
});

it('keeps points inside their bars for an order that ignores real time', () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  const { steps } = getOrderMark(draw(traceIndex, buildOrder(traceIndex, [3, 1, 2, 0])));
  const { bars } = draw(traceIndex, buildOrder(traceIndex, [0]));
  for (const { begun, x } of steps) {
    const bar = bars.find((one) => one.begun === begun)!;
    expect(x).toBeGreaterThanOrEqual(bar.left);
    expect(x).toBeLessThanOrEqual(bar.right);
  }
});

it('outlines the visible part of the bar that cannot come next', () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  const shown = buildOrder(traceIndex, [0, 1, 2], 3);
  const { bars, order } = draw(traceIndex, shown);
  expect(order?.stuck).toMatchObject({ left: bars[3]!.left, right: bars[3]!.right });
  const near = draw(traceIndex, shown, { from: 94_000, until: 96_000 });
  const { left, right } = near.plot.area;
  expect(near.order?.stuck?.left).toBeGreaterThanOrEqual(left - 10);
  expect(near.order?.stuck?.right).toBeLessThanOrEqual(right + 10);
});

it('moves forward in time and stays inside the bars for any valid order', async () => {
  await fc.assert(
    fc.property(fc.array(callTiming(), { minLength: 1, maxLength: 14 }), (calls) => {
      const { survey: traceIndex, places } = buildOrderedHistory(calls);
      const scene = draw(traceIndex, buildOrder(traceIndex, places));
      const order = getOrderMark(scene);
      expect(order.steps).toHaveLength(places.length);
      for (const [i, step] of order.steps.entries()) {
        const bar = scene.bars.find(({ begun }) => begun === step.begun)!;
        expect(step.x).toBeGreaterThanOrEqual(Math.max(bar.left, order.steps[i - 1]?.x ?? 0));
        expect(step.x).toBeLessThanOrEqual(bar.right);
      }
    }),
    { numRuns: 60 },
  );
});

it('draws only the visible steps, and continues past the edges', () => {
  const calls = Array.from({ length: 1500 }, (_, i): CallSpec => [
    'A',
    'write 1',
    2 * i,
    2 * i + 1,
  ]);
  const traceIndex = history(['A', 'B'], calls);
  const shown = buildOrder(
    traceIndex,
    calls.map((_, index) => index),
  );
  const scene = draw(traceIndex, shown, { from: 2_000_500, until: 2_021_500 });
  const { steps, path } = getOrderMark(scene);
  expect(steps.map(({ number }) => number)).toEqual([
    1001, 1002, 1003, 1004, 1005, 1006, 1007, 1008, 1009, 1010, 1011, 1012,
  ]);
  expect(path[0]!.x).toBeLessThan(scene.plot.area.left);
  expect(path.at(-1)!.x).toBeGreaterThan(scene.plot.area.right);
  for (const { x } of path) expect(Math.abs(x - 600)).toBeLessThan(1000);
  const whole = draw(traceIndex, shown);
  expect(getOrderMark(whole).steps).toHaveLength(400);
  expect(whole.leftOut).toMatch(/1,100 steps of the order are not drawn: zoom in$/);
});

it('places step numbers and the reason without overlaps', () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  for (const width of [1140, 700, 390]) {
    const scene = draw(traceIndex, buildOrder(traceIndex, [0, 1, 2], 3), undefined, width);
    const { steps, stuck } = getOrderMark(scene);
    expect(steps.map(({ label }) => label?.text)).toEqual(['1', '2', '3']);
    expect(stuck?.label?.text).toMatch(/x holds 2$/);
    const words: Box[] = [
      ...[...steps, ...(stuck ? [stuck] : [])].map(({ label }) =>
        labelBox(label!.text, 'words', label!),
      ),
      ...scene.bars.flatMap(({ label }) => (label ? [labelBox(label.text, 'words', label)] : [])),
    ];
    const cross = boxAround(stuck ?? { x: 0, y: 0 }, 10, 10);
    for (const [i, a] of words.entries()) {
      expect(overlaps(a, cross)).toBe(false);
      for (const b of words.slice(i + 1)) expect(overlaps(a, b)).toBe(false);
    }
  }
});

it('dims operations outside the order, unless a light cone is shown', () => {
  const traceIndex = history(['A', 'B', 'C'], SMALL);
  const weights = draw(traceIndex, buildOrder(traceIndex, [0, 1])).bars.map(({ weight }) => weight);
  expect(weights).toEqual(['lit', 'lit', 'dim', 'dim']);
  const highlight = {
    selection: 6,
    cone: lightCone(traceIndex.trace, 6),
    order: buildOrder(traceIndex, [1]),
  };
  const { bars } = computeLayout(traceIndex, plotOptions(traceIndex), {
    ...DEFAULT_DISPLAY,
    ...highlight,
  });
  expect(bars.map(({ weight }) => weight)).toEqual(['plain', 'lit', 'dim', 'lit']);
});

function draw(
  traceIndex: TraceIndex,
  order: EvidenceOrder,
  view: TimeView = fit(getTimeScale(traceIndex.trace)),
  width = 1140,
): Scene {
  return computeLayout(
    traceIndex,
    { ...plotOptions(traceIndex), view, width },
    { ...DEFAULT_DISPLAY, order },
  );
}

function plotOptions({ trace }: TraceIndex): PlotOptions {
  const view = fit(getTimeScale(trace));
  return { width: 1140, height: 394, furniture: 'whole', gutter: 70, view };
}

function getOrderMark({ order }: Scene): OrderMark {
  if (!order) throw new Error('The scene has no order.');
  return order;
}

/** Generates the time at which a call takes effect, and its duration before and after that. */
function callTiming() {
  const time = fc.integer({ min: 0, max: 30 });
  return fc.record({ at: fc.integer({ min: 40, max: 200 }), before: time, after: time });
}

/** Builds a history with one client per call, and the order in which the calls took effect. */
function buildOrderedHistory(calls: readonly { at: number; before: number; after: number }[]) {
  const sorted = [...calls].sort((a, b) => a.at - b.at);
  const clients = sorted.map((_, i) => String.fromCharCode(65 + i));
  const written = sorted.map(({ at, before, after }, i): CallSpec => {
    return [clients[i] ?? '', 'write 1', at - before, at + after + 1];
  });
  const traceIndex = history(clients, written);
  const indices = clients.map((client) => {
    return traceIndex.spans.operations.findIndex(({ node }) => node === client);
  });
  return { survey: traceIndex, places: indices };
}
