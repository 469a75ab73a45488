import { assert, expect, it } from 'vitest';
import { lightCone } from '../../sim-core/trace/causality.ts';
import { labelBox } from '../model/canvas/label-placer.ts';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import { computeLayout } from './layout.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { paint } from './paint.ts';
import { paintPlayhead, layOutPlayhead } from './marks/playhead.ts';
import type { Scene } from './scene.ts';
import { createRecordingBrush } from './testing/brush.ts';
import { calls } from './testing/calls.ts';
import { colorNames } from './testing/color-names.ts';
import { FIXTURES, layOutFixture } from './testing/fixtures.ts';
import { buildIndex } from './testing/build-trace.ts';
import { allFaults } from './testing/all-faults.ts';
import { fit } from '../model/axis/view.ts';

it('paints every label level, even on a steep arrow', () => {
  const scenes = FIXTURES.map(layOutFixture);
  expect(
    scenes.flatMap(({ arrows }) => arrows).filter(({ label }) => label).length,
  ).toBeGreaterThan(20);
  for (const one of scenes) expect(paintToText(one)).not.toContain('turned');
});

it('paints a scene', async () => {
  await expect(paintToText(scene())).toMatchFileSnapshot('testdata/paint.txt');
});

it('paints faults as glyphs, lane gaps and a strip above the lanes', async () => {
  const traceIndex = buildIndex(allFaults());
  const view = fit(getTimeScale(traceIndex.trace));
  const options = { width: 1140, height: 394, furniture: 'whole', gutter: 100, view } as const;
  await expect(paintToText(computeLayout(traceIndex, options))).toMatchFileSnapshot(
    'testdata/paint-troubles.txt',
  );
});

it('paints a lost message with a cross and no arrowhead', () => {
  const lines = paintToText(scene()).split('\n');
  const lost = lines.findIndex((line) => line.startsWith('line 1.5 message: 612'));
  expect(lines[lost + 1]).toMatch(/^line 5 paper/);
  expect(lines.filter((line) => line.startsWith('line 2.2 bad'))).toHaveLength(1);
});

it('paints an order’s line behind the bars, and its ticks and ✕ over them', async () => {
  const traceIndex = buildIndex(calls());
  const [put, get] = traceIndex.spans.operations.map(({ begun }) => begun);
  const order = {
    steps: [{ begun: put ?? -1, words: "A's put of roadster", leaves: 'car holds roadster' }],
    stuck: { begun: get ?? -1, words: "A's get of sedan", because: 'car holds roadster' },
  };
  const lines = paintToText(scene({ ...DEFAULT_DISPLAY, order })).split('\n');
  const bars = lines.findIndex((line) => line.startsWith('fill okSoft'));
  const dashed = lines.findIndex((line) => line.startsWith('line 2 dashed 5-4 bad'));
  expect(dashed).toBeLessThan(bars);
  expect(lines.filter((line) => line.startsWith('line 2.6 bad'))).toHaveLength(2);
  expect(lines.findIndex((line) => line.startsWith('line 3 ink'))).toBeGreaterThan(bars);
  await expect(lines.join('\n')).toMatchFileSnapshot('testdata/paint-order.txt');
});

it('restores the opacity after painting', () => {
  const { brush } = createRecordingBrush(new Map());
  paint(brush, scene(), colorNames());
  expect(brush.globalAlpha).toBe(1);
});

it('veils the future and shows in-flight messages', () => {
  const mark = layOutPlayhead(scene(), 15_000);
  expect(mark?.inFlight).toHaveLength(2);
  expect(mark?.veil?.left).toBeCloseTo(mark?.x ?? 0, 0);
  const { brush, lines } = createRecordingBrush(new Map());
  paintPlayhead(brush, mark, colorNames());
  expect(lines.filter((line) => line.includes('disc'))).toHaveLength(2);
});

it('veils nothing after the run ends, or while a cone or order is shown', () => {
  const traceIndex = buildIndex(calls());
  expect(layOutPlayhead(scene(), traceIndex.trace.ends)?.veil).toBeNull();
  const shown = { ...DEFAULT_DISPLAY, selection: 5, cone: lightCone(traceIndex.trace, 5) };
  expect(layOutPlayhead(scene(shown), 15_000)?.veil).toBeNull();
  const order = { steps: [], stuck: null };
  expect(layOutPlayhead(scene({ ...DEFAULT_DISPLAY, order }), 15_000)?.veil).toBeNull();
});

it('veils a lasso’s label as a whole, and draws no line through it', () => {
  const looped = layOutFixture({ ...FIXTURES.find(({ name }) => name === 'lasso') });
  const label = looped.lasso?.label;
  assert(label, 'the fixture has a labelled lasso');
  const box = labelBox(label.text, 'words', label);
  const mark = layOutPlayhead(looped, looped.plot.at(label.x));
  expect(mark?.veil?.top).toBeLessThanOrEqual(box.top);
  expect(mark?.segments[0]?.top).toBeGreaterThanOrEqual(box.bottom);
});

it('highlights a batch briefly after it is handled, but not at the end', () => {
  const fixture = FIXTURES.find(({ name }) => name === 'batch');
  const gathered = layOutFixture({ ...fixture, shown: {} });
  const lit = (at: number) => layOutPlayhead(gathered, at)?.batch?.arrivals.length ?? 0;
  expect([17_000, 19_000, 31_000, 33_000, 40_000].map(lit)).toEqual([0, 3, 3, 0, 0]);
  const { brush, lines } = createRecordingBrush(new Map());
  paintPlayhead(brush, layOutPlayhead(gathered, 19_000), colorNames());
  expect(lines.filter((line) => line.startsWith('line 2 accent'))).toHaveLength(3);
  paint(brush, gathered, colorNames());
  expect(lines.filter((line) => line.startsWith('line 2 accent'))).toHaveLength(3);
});

it('leaves gaps in the playhead for verdict names and a stuck call’s reason', () => {
  const [put, get] = buildIndex(calls()).spans.operations.map(({ begun }) => begun);
  const steps = [{ begun: put ?? -1, words: "A's put", leaves: '' }];
  const stuck = { begun: get ?? -1, words: "A's get", because: 'car holds roadster' };
  const argued = scene({ ...DEFAULT_DISPLAY, order: { steps, stuck } });
  const { y = 0 } = argued.order?.stuck?.label ?? {};
  const [over, under, ...more] = layOutPlayhead(argued, 52_000)?.segments ?? [];
  expect(more).toEqual([]);
  expect(over?.bottom).toBeLessThan(y - 5);
  expect(under?.top).toBeGreaterThan(y + 5);
  expect(layOutPlayhead(argued, 5000)?.segments).toHaveLength(1);
  const verdict = { outcome: 'violated', tone: 'violated', sentence: '', premises: 1 } as const;
  const verdicts = [{ ...verdict, claim: 'first-law', kind: 'always', witness: [9] } as const];
  const named = scene({ ...DEFAULT_DISPLAY, verdicts });
  const { x = 0 } = named.verdicts[0]?.label ?? {};
  const at = [...Array(60).keys()].map((ms) => 1000 * ms).find((it) => named.plot.x(it) > x);
  const [line] = layOutPlayhead(named, at ?? 0)?.segments ?? [];
  expect(line?.bottom).toBeLessThan(named.verdicts[0]?.y ?? 0);
});

function scene(shown?: Parameters<typeof computeLayout>[2]): Scene {
  const traceIndex = buildIndex(calls());
  const view = fit(getTimeScale(traceIndex.trace));
  const options = { width: 1140, height: 394, furniture: 'whole', gutter: 100, view } as const;
  return computeLayout(traceIndex, options, shown);
}

function paintToText(of: Scene): string {
  const { brush, lines } = createRecordingBrush(new Map());
  paint(brush, of, colorNames());
  return lines.join('\n');
}
