/** The outline of every lesson's thumbnail, which must not give the answer away. */
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { createRecordingBrush } from '../testing/brush.ts';
import { colorNames } from '../testing/color-names.ts';
import { layOutThumbnail, paintOutline } from './thumbnail.ts';

const NEUTRAL = ['paper', 'lane', 'rule', 'faint', 'ink', 'message'];
const OUTCOMES = ['reply', 'bad', 'fail', 'ok', 'unknown', 'wall'];

it.each(CATALOGUE)('draws the whole figure of $id without words or outcome colours', (lesson) => {
  const run = sampleRun({
    scenario: lesson.id,
    variant: lesson.variants[0]!.id,
    seed: lesson.seed,
  });
  const scene = layOutThumbnail(run, { width: 370, height: 168 });
  expect(scene.plot.timeScale.axis).toBe('story');
  expect(scene.plot.view.until).toBeGreaterThanOrEqual(getFigure(run.trace)!.window.until - 1);
  const { brush, lines } = createRecordingBrush(new Map());
  // The painter spreads the palette, and a proxy has no keys to spread.
  const listed = Object.fromEntries([...NEUTRAL, ...OUTCOMES].map((name) => [name, name]));
  paintOutline(brush, scene, { ...colorNames(), ...listed });
  const strokes = lines.filter((line) => !line.startsWith('clip'));
  const isNeutral = new RegExp(`^(fill|line)\\b[^:]* (${NEUTRAL.join('|')})( at [\\d.]+)?:`);
  expect(strokes.length).toBeGreaterThan(scene.lanes.length);
  expect(strokes.filter((line) => !isNeutral.test(line))).toEqual([]);
  // Replies, losses and key messages look like any other message.
  const pens = strokes
    .filter((line) => line.includes(' message'))
    .map((line) => line.split(':')[0]);
  expect(new Set(pens).size).toBe(1);
});
