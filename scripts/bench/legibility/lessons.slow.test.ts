/** Every lesson opens as a legible figure, and every variant has a sound one with any seed. */
import { describe, expect, test } from 'vitest';
import { overlaps } from '../../../app/model/canvas/geometry.ts';
import { getFigure } from '../../../app/model/figure/figure.ts';
import { getLabelsOfMessage } from '../../../app/model/figure/message-labels.ts';
import { sampleRun } from '../../../app/testing/sample-run.ts';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { isInWindow } from './causes.ts';
import { recordPainting, type PaintedText } from './painting.ts';
import { listWitness } from './required-events.ts';
import { scoreFigure } from './score.ts';
import { layOutDiagram, layOutFrames } from './testing/lay-out.ts';

/** The diagram's size in windows of 1280 × 720 and 1440 × 900, and on a phone. */
const LAPTOP = { width: 1024, height: 530 };
const DESKTOP = { width: 1150, height: 720 };
const PHONE = { width: 360, height: 480 };

const MAX_CAPTION_LENGTH = 28;

describe.each(SCENARIOS.map(({ lesson }) => lesson))('$id', (lesson) => {
  const openLesson = () =>
    sampleRun({ scenario: lesson.id, variant: lesson.variants[0]!.id, seed: lesson.seed });

  test('opens with legible frames', () => {
    const run = openLesson();
    const frames = layOutFrames(run, LAPTOP);
    const overview = layOutDiagram(run, LAPTOP);
    const required = listWitness(run.trace, run.verdicts);
    expect(frames.length).toBeGreaterThanOrEqual(3);
    expect(scoreFigure({ frames, overview, required })).toEqual([]);
  });

  test('opens with a labelled arrow, and at least three captioned steps', () => {
    const { scene, trace } = layOutDiagram(openLesson(), DESKTOP);
    expect(scene.arrows.some(({ label }) => label !== null)).toBe(true);
    expect(scene.steps.length).toBeGreaterThanOrEqual(3);
    expect(scene.captions.map(({ number }) => number)).toEqual(
      getFigure(trace)!.steps.map(({ number }) => number),
    );
  });

  test('has a short caption for every step', () => {
    const steps = lesson.variants.flatMap(({ story }) => story);
    const faulty = steps.filter(({ label }) => !label || label.length > MAX_CAPTION_LENGTH);
    expect(faulty.map(({ text }) => text)).toEqual([]);
  });

  const variants = isDeep(lesson.id) ? lesson.variants : lesson.variants.slice(0, 1);
  test.each(variants)('$id shows its steps, with no overlap or bare number', ({ id }) => {
    for (const seed of isDeep(lesson.id) ? [lesson.seed, lesson.seed + 1] : [lesson.seed]) {
      const run = sampleRun({ scenario: lesson.id, variant: id, seed });
      for (const size of [DESKTOP, PHONE]) {
        const painting = recordPainting(layOutDiagram(run, size));
        expect(listOverlaps(painting.texts)).toEqual([]);
        const steps = run.beats.filter(({ event }) => event >= 0);
        expect(steps.filter(({ event }) => !isInWindow(painting, event))).toEqual([]);
        const texts = painting.scene.arrows
          .filter(({ label }) => label !== null)
          .flatMap(({ sent }) => getLabelsOfMessage(run.trace, sent).texts);
        expect(texts.filter((text) => /^[\d\s.]*$/.test(text))).toEqual([]);
      }
    }
  });
});

function listOverlaps(texts: readonly PaintedText[]): string[][] {
  return texts.flatMap((one, index) =>
    texts
      .slice(0, index)
      .flatMap((other) => (overlaps(one, other) ? [[one.text, other.text]] : [])),
  );
}
