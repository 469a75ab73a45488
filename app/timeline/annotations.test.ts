import { expect, it } from 'vitest';
import { computeSpans } from '../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../sim-core/trace/trace.ts';
import type { Axis } from '../model/axis/axis.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { fit } from '../model/axis/view.ts';
import { overlaps } from '../model/canvas/geometry.ts';
import { labelBox } from '../model/canvas/label-placer.ts';
import { attachFigure } from '../model/figure/figure.ts';
import { getLabelsOfMessage } from '../model/figure/message-labels.ts';
import { describeEvent } from '../model/text/sentences.ts';
import { hitTest } from './hit.ts';
import { computeLayout } from './layout.ts';
import type { Scene } from './scene.ts';
import { buildIndex, buildTrace, type EventSpec } from './testing/build-trace.ts';
import { deliver, draw, drawingFixtures, send } from './testing/drawings.ts';
import { layOutFixture } from './testing/fixtures.ts';

const NODES = ['S1', 'S2'];
const CUT = { shape: 'cut', name: 'snapshot' } as const;

it.each([360, 1920])('shows every value of a burst on the Elastic axis at %i px', (width) => {
  const times = [1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.7, 1.8, 1.9, 2, 900];
  const texts = times.map((_, n) => `[${n},0,0]`);
  const values = times.map((ms, n) => draw(ms, 'S1', { shape: 'value', text: texts[n]! }));
  const trace = buildTrace(NODES, values);
  attachFigure({ trace, spans: computeSpans(trace), beats: [], verdicts: [] }, null);
  const labels = layOutAt(trace, width).annotations.flatMap(({ label }) => label ?? []);
  expect(labels.map(({ text }) => text).toReversed()).toEqual(texts);
  const boxes = labels.map((label) => labelBox(label.text, 'value', label));
  expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
});

it('joins the values of one instant, and counts those that have no room', () => {
  const value = (ms: number, text: string) => draw(ms, 'S1', { shape: 'value', text });
  const joined = layOut([value(5, '3'), value(5, '4'), value(9, '5')]);
  expect(joined.annotations.map(({ label }) => label?.text)).toEqual(['5', '3, 4']);
  const burst = Array.from({ length: 40 }, (_, n) => value(5 + n / 1000, `value ${n}`));
  expect(layOut([...burst, value(40, 'last')]).leftOut).toMatch(/\d+ labels are not drawn/);
});

it('stacks overlapping spans, and ends a span at a crash or at the end of the run', () => {
  const { annotations, plot } = layOutNamed('drawn-spans');
  const [wait, doubt, primary] = annotations.map(({ boxes }) => boxes[0]!);
  expect([wait, doubt, primary].map((box) => box?.right)).toEqual(
    [30_000, 22_000, 40_000].map((at) => plot.x(at)),
  );
  expect(overlaps(wait!, primary!)).toBe(false);
});

it('tells the directions in which messages cross a cut', () => {
  const { annotations } = layOutNamed('drawn-cut');
  expect(annotations.map(({ kind, event }) => `${kind} ${event}`)).toEqual([
    'forwards 0',
    'backwards 3',
    'cut 1',
  ]);
});

it('does not highlight the markers that the handler of a cut receives and sends', () => {
  const { annotations } = layOut([
    draw(2, 'S1', CUT),
    send(2, 'S1', 'S2'),
    deliver(9, 'S2', 'S1', 1),
    { ms: 9, kind: 'step', node: 'S2', type: 'tell', cause: 2 },
    { ...send(9, 'S2', 'S1'), cause: 3 },
    { ...draw(9, 'S2', CUT), cause: 3 },
    deliver(15, 'S1', 'S2', 4),
  ]);
  expect(annotations.map(({ kind }) => kind)).toEqual(['cut']);
});

it('places a clock’s reading and uncertainty against true time', () => {
  const { annotations, plot } = layOutNamed('drawn-clocks');
  const xs = annotations[1]?.paths.slice(0, 2).flatMap((path) => path.map(({ x }) => x));
  expect(xs).toEqual([12_000, 16_000, 9000, 23_000].map((at) => plot.x(at)));
});

it('marks only the members of a quorum', () => {
  const { annotations, plot } = layOutNamed('drawn-quorums');
  const ys = annotations[0]?.boxes.map(({ top, bottom }) => expect.closeTo((top + bottom) / 2));
  expect(plot.rows.slice(1).map(({ y }) => y)).toEqual(ys);
});

it('marks only the liar’s next send as a lie', () => {
  const { annotations } = layOut([
    draw(2, 'S1', { shape: 'lie', truth: '{v: "attack"}' }),
    send(2, 'S2', 'S1'),
    send(2, 'S1', 'S2'),
    send(20, 'S1', 'S2'),
    deliver(30, 'S2', 'S1', 2),
  ]);
  expect(annotations.map(({ kind, event }) => `${kind} ${event}`)).toEqual(['lie 2']);
  expect(annotations[0]?.label?.text).toBe('lie (truth: attack)');
});

it('selects a drawing by its label', () => {
  const scene = layOutNamed('drawn-values');
  const { label, event } = scene.annotations.find(({ kind }) => kind === 'flag')!;
  expect(hitTest(scene, label!)).toEqual({ on: 'event', event });
});

it('ignores malformed drawings, and says so in their sentences', () => {
  const events = [null, { shape: 'value' }, { shape: 'quorum', name: 'q', nodes: [1] }].map(
    (data, n): EventSpec => ({ ms: n + 1, kind: 'fact', node: 'S1', type: 'drawn', data }),
  );
  const trace = buildTrace(NODES, [...events, draw(9, 'S1', CUT)]);
  expect(layOutFixture({ name: '', trace }).annotations).toHaveLength(1);
  expect([2, 3].map((event) => describeEvent(trace, event))).toEqual([
    'S1 reports a drawing that cannot be read',
    'S1 reaches the cut “snapshot”',
  ]);
});

it('applies label templates to a protocol in the public API, and hides automatic notes', () => {
  const { data } = buildTrace(NODES, [
    { ...send(1, 'S1', 'S2'), data: { order: 'attack' } },
    deliver(9, 'S2', 'S1', 0),
    { ms: 9, kind: 'note', node: 'S2', data: 'chooses S1', why: 'choice' },
    { ms: 20, kind: 'note', node: 'S2', data: 'waits' },
  ]);
  const guide = { words: { isLiteral: true }, labels: { messages: { tell: ['{order}'] } } };
  const trace = openTrace({ ...data, guide });
  attachFigure({ trace, spans: computeSpans(trace), beats: [], verdicts: [] }, null);
  expect(getLabelsOfMessage(trace, 0).texts).toEqual(['attack']);
  expect(layOutAt(trace, 800).notes.map(({ label }) => label.text)).toEqual(['waits']);
  expect(layOutAt(trace, 800, 'physical').notes).toHaveLength(2);
});

function layOut(events: readonly EventSpec[]): Scene {
  return layOutFixture({ name: '', trace: buildTrace(NODES, events) });
}

function layOutNamed(name: string): Scene {
  return layOutFixture(drawingFixtures.find((one) => one.name === name)!);
}

function layOutAt(trace: Trace, width: number, axis: Axis = 'story'): Scene {
  const view = fit(getTimeScale(trace, axis));
  const size = { width, height: 300, gutter: 40 };
  return computeLayout(buildIndex(trace), { ...size, view, axis, furniture: 'whole' });
}
