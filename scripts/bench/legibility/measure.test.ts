/** The legibility measure accepts a clean diagram, and reports each defect that is put into it. */
import { expect, test } from 'vitest';
import { line, type Label } from '../../../app/model/canvas/geometry.ts';
import { sampleRun } from '../../../app/testing/sample-run.ts';
import type { ArrowMark } from '../../../app/timeline/marks/arrow-layout.ts';
import { roundFigure } from '../figure.ts';
import { measureLegibility, type Legibility } from './measure.ts';
import { findRequiredMessages } from './messages.ts';
import { layOutOpeningScene } from './opening-scene.ts';
import { isOverlapping, listPaintedTexts } from './painted-texts.ts';
import { isLegible, summarise } from './summary.ts';

const SIZE = { width: 1100, height: 600, visibleHeight: 600 };
const run = sampleRun();
const scene = layOutOpeningScene(run, SIZE);
const { important } = findRequiredMessages(run);

/** The important messages, 12 px wide, each in a row of its own below all other marks. */
const CLEAN: readonly ArrowMark[] = scene.arrows
  .filter(({ message }) => important.has(message))
  .map((arrow, row) => {
    const y = 1000 + row * 40;
    const label: Label = { text: `message ${row}`, x: 600, y, align: 'center' };
    return { ...arrow, points: line(400, y, 412, y + 30), label, reason: null };
  });
const [first, second] = CLEAN as readonly [ArrowMark, ArrowMark];

function measure(...arrows: readonly ArrowMark[]): Legibility {
  return measureLegibility(run, SIZE, { ...scene, arrows });
}

function measureWithFirst(change: Partial<ArrowMark>): Legibility {
  return measure({ ...first, ...change }, ...CLEAN.slice(1));
}

test('wide arrows with level labels are legible', () => {
  const row = measure(...CLEAN);
  expect(row.illegible).toEqual([]);
  expect(isLegible(row)).toBe(true);
});

test('an arrow under 12 px wide is steep', () => {
  const { illegible } = measureWithFirst({ points: line(400, 1000, 411.9, 1030) });
  expect(illegible).toMatchObject([{ sent: first.sent, reason: 'steep' }]);
});

test('only the part of an arrow that is in the plot counts', () => {
  const { right } = scene.plot.area;
  const { illegible } = measureWithFirst({ points: line(right - 5, 1000, right + 99, 1030) });
  expect(illegible).toMatchObject([{ sent: first.sent, reason: 'steep' }]);
});

test('a diagram gains nothing by hiding messages', () => {
  const { illegible } = measure(...CLEAN.slice(1));
  expect(illegible).toMatchObject([{ sent: first.sent, reason: 'hidden' }]);
  expect(summarise([measure()])).toMatchObject({ important_steep: 1, lessons_legible: 0 });
});

test('overlapping labels name neither of their messages', () => {
  const row = measureWithFirst({ label: { ...first.label!, y: second.label!.y - 9 } });
  expect(row.illegible.map(({ reason }) => reason)).toEqual(['unlabelled', 'unlabelled']);
  expect(row.overlaps).toHaveLength(measure(...CLEAN).overlaps.length + 1);
});

test('a label that is turned by more than 45 degrees does not count', () => {
  const apart = {
    ...scene,
    arrows: [{ ...first, label: { ...first.label!, x: 800 } }, ...CLEAN.slice(1)],
  };
  const texts = listPaintedTexts(apart).map((one) =>
    one.text === first.label!.text ? { ...one, turn: 0.8 } : one,
  );
  const row = measureLegibility(run, SIZE, apart, texts);
  expect(row.illegible).toMatchObject([{ sent: first.sent, reason: 'unlabelled' }]);
  expect(row.labels.turned).toBe(1);
});

test('a lesson with a step below the visible part is not legible', () => {
  const row = measureLegibility(run, { ...SIZE, visibleHeight: 10 }, { ...scene, arrows: CLEAN });
  expect(isLegible(row)).toBe(false);
});

test('larger texts need more distance', () => {
  const text = {
    text: 'put',
    x: 0,
    y: 0,
    anchor: { x: 0, y: 0 },
    turn: 0,
    width: 20,
    fontSize: 11,
  };
  expect(isOverlapping(text, { ...text, y: 11 })).toBe(false);
  expect(isOverlapping(text, { ...text, y: 11, fontSize: 14 })).toBe(true);
});

test('rounding leaves counts exact', () => {
  expect([1234, 0.98765].map(roundFigure)).toEqual([1234, 0.988]);
});
