/** Every lesson opens as a legible figure, and every variant has a sound one with any seed. */
import { describe, expect, test } from 'vitest';
import { getFigure } from '../../../app/model/figure/figure.ts';
import { getLabelsOfMessage } from '../../../app/model/figure/message-labels.ts';
import { sampleRun } from '../../../app/testing/sample-run.ts';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { hasAllStepsInside, measureLegibility } from './measure.ts';
import { openLesson } from './open-lesson.ts';
import { layOutOpeningScene } from './opening-scene.ts';
import { findOverlappingPairs, listPaintedTexts } from './painted-texts.ts';
import { isLegible } from './summary.ts';

/** The diagram's size in a window of 1440 × 900, and on a phone. */
const DESKTOP = { width: 1150, height: 720, visibleHeight: 720 };
const PHONE = { width: 360, height: 480, visibleHeight: 480 };

/** Its story spans hundreds of messages, so its figure shows only the key ones. */
const CROWDED = 'raft/figure-8';

const MAX_CAPTION_LENGTH = 28;

describe.each(SCENARIOS.map(({ lesson }) => lesson))('$id', (lesson) => {
  test('opens legibly, with at least three captioned steps', () => {
    const run = openLesson(lesson);
    const scene = layOutOpeningScene(run, DESKTOP);
    const row = measureLegibility(run, DESKTOP, scene);
    // Lessons about the threads of one process have calls and no messages.
    if (row.important.count > 0 && lesson.id !== CROWDED) expect(isLegible(row)).toBe(true);
    expect(row.key.legible).not.toBeLessThan(0.8);
    expect(scene.arrows.some(({ label }) => label !== null)).toBe(true);
    expect(scene.steps.length).toBeGreaterThanOrEqual(3);
    expect(scene.captions.map(({ number }) => number)).toEqual(
      getFigure(run.trace)!.steps.map(({ number }) => number),
    );
  });

  test('has a short caption for every step', () => {
    const steps = lesson.variants.flatMap(({ story }) => story);
    const faulty = steps.filter(({ label }) => !label || label.length > MAX_CAPTION_LENGTH);
    expect(faulty.map(({ text }) => text)).toEqual([]);
  });

  test.each(lesson.variants)('$id shows its steps, with no overlap or bare number', ({ id }) => {
    for (const seed of [lesson.seed, lesson.seed + 1]) {
      const run = sampleRun({ scenario: lesson.id, variant: id, seed });
      for (const size of [DESKTOP, PHONE]) {
        const scene = layOutOpeningScene(run, size);
        const overlaps = findOverlappingPairs(listPaintedTexts(scene));
        expect(overlaps.map((pair) => pair.map(({ text }) => text))).toEqual([]);
        expect(hasAllStepsInside(run, scene, size)).toBe(true);
        const texts = scene.arrows
          .filter(({ label }) => label !== null)
          .flatMap(({ sent }) => getLabelsOfMessage(run.trace, sent).texts);
        expect(texts.filter((text) => /^[\d\s.]*$/.test(text))).toEqual([]);
      }
    }
  });
});
