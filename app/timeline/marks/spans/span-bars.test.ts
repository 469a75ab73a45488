import { expect, it } from 'vitest';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { fit, type TimeView } from '../../../model/axis/view.ts';
import { overlaps } from '../../../model/canvas/geometry.ts';
import { hitTest } from '../../hit.ts';
import { computeLayout } from '../../layout.ts';
import { DEFAULT_DISPLAY } from '../../plot/drawing.ts';
import { buildIndex } from '../../testing/build-trace.ts';
import { buildSpans, createChain } from '../../testing/spans.ts';
import { xorshiftRng } from '../../testing/xorshift.ts';

function layOut(trace: Trace, { selection, view }: { selection?: number; view?: TimeView } = {}) {
  const size = { width: 1000, height: 600, gutter: 80, furniture: 'whole' } as const;
  const options = { ...size, view: view ?? fit(getTimeScale(trace, 'physical')) };
  const display = { ...DEFAULT_DISPLAY, selection: selection ?? null };
  const scene = computeLayout(buildIndex(trace), options, display);
  const { bars = [], densities = [] } = scene.spanBars ?? {};
  const find = (name: string) => bars.find(({ begun }) => trace.type(begun) === name)!;
  return { scene, bars, densities, find };
}

it('draws every span of a random tree below its parent, and none over another', () => {
  const pick = xorshiftRng(7);
  for (let round = 0; round < 20; round++) {
    const parents = Array.from({ length: 30 }, (_, n) => pick(n + 1) - 1);
    const lines = parents.map(
      (parent, n) => `s${n} s${parent} a CLIENT ${pick(90)} ${1 + pick(30)}`,
    );
    const { bars, find } = layOut(buildSpans(lines));
    expect(bars).toHaveLength(30);
    parents.forEach((parent, n) => {
      if (parent >= 0) expect(find(`s${n}`).top).toBeGreaterThan(find(`s${parent}`).bottom);
    });
    const shrunk = bars.map((bar) => ({ ...bar, right: bar.right - 0.01 }));
    expect(shrunk.filter((a) => shrunk.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
  }
});

it('labels spans, and ends messages at their bars', () => {
  const gets = [0, 1, 2].map((n) => `get root db CLIENT ${80 + n} 1`);
  const calls = ['call root web CLIENT 10 50', 'serve call api SERVER 12 40 failed'];
  const { scene, bars, find } = layOut(buildSpans(['root - web SERVER 0 100', ...calls, ...gets]));
  const texts = bars.flatMap(({ label }) => label?.text ?? []);
  expect(texts).toEqual(['root  100 ms', 'call  50 ms', 'serve  failed  40 ms', '3 × get']);
  expect(scene.bars).toEqual([]);
  const [from, to] = scene.arrows[0]!.points;
  expect(from?.y).toBeCloseTo(find('call').bottom, -0.5);
  expect(to?.y).toBeCloseTo(find('serve').top, -0.5);
  const { left, top, begun } = find('call');
  expect(hitTest(scene, { x: left + 90, y: top + 3 })).toEqual({ on: 'event', event: begun });
});

it('folds internal spans that lack room, except failed ones and the selected family', () => {
  const trace = buildSpans([...createChain(60), 'bad s59 web - 59 1 failed']);
  const { bars, find } = layOut(trace);
  const owner = bars.at(-2)!;
  expect(owner.label?.text).toMatch(new RegExp(`ms  \\+${61 - bars.length}$`));
  expect(find('bad').style).toBe('failed');
  expect(layOut(trace, { selection: owner.begun }).bars).toHaveLength(61);
  const zoomed = layOut(trace, { view: { from: 0, until: 9500 } });
  expect(zoomed.bars.map(({ folded }) => folded)).toEqual(Array.from({ length: 10 }, () => 0));
});

it('draws too many spans as density, with the failures and the widest bars', () => {
  const many = Array.from({ length: 1500 }, (_, n) => {
    return `s${n} root web CLIENT ${n} 0.5${n === 750 ? ' failed' : ''}`;
  });
  const { scene, bars, densities } = layOut(buildSpans(['root - web SERVER 0 1500', ...many]));
  expect(bars.map(({ label }) => label?.text)).toEqual(['root  1.5 s']);
  const { failures = [], top = 0 } = densities[0] ?? {};
  expect(top).toBeGreaterThan(bars[0]!.bottom);
  expect(failures.indexOf(true) / failures.length).toBeCloseTo(0.5, 1);
  expect(scene.leftOut).toContain('1,500 spans are drawn as density');
});

it('skips idle time between spans, but never within one', () => {
  const bursts = [0, 1, 9000, 9001].map((start) => `s${start} root web CLIENT ${start} 0.5`);
  expect(layOut(buildSpans(bursts)).scene.breaks).toHaveLength(1);
  expect(layOut(buildSpans(['root - web SERVER 0 9002', ...bursts])).scene.breaks).toEqual([]);
});
