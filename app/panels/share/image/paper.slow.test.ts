/** Images for paper, of every lesson: the size of their text, and what they tell. */
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../../../scenarios/catalogue.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { getStorySteps } from '../../../model/figure/steps.ts';
import { openRun } from '../../../model/run/open-run.ts';
import { stripMarkup } from '../../../../sim-core/base/text/strip-markup.ts';
import { arriveByLink } from '../../../session/arrive.ts';
import { hasTopology } from '../../../session/tabs.ts';
import { SAMPLE, sampleRun, shownSample } from '../../../testing/sample-run.ts';
import { colorNames } from '../../../timeline/testing/color-names.ts';
import { createComparisonImage } from './comparison-image.ts';
import { createImage, WIDTHS, type RunImage } from './image.ts';
import { createQuestionImage } from './question-image.ts';
import { renderSvg } from './render.ts';
import { createStepImages } from './step-images.ts';
import { createTopologyImage } from './topology-image.ts';

const PAPER = { of: 'figure', width: WIDTHS.paper, title: true, steps: true, legend: true };
const COLUMN_POINTS = (16 / 2.54) * 72;

describe.each(CATALOGUE)('$id', ({ id, variants, seed }) => {
  const spec = { ...SAMPLE, scenario: id, variant: variants[0].id, seed };
  const payload = shownSample(spec, true);
  const run = openRun(payload);
  const { player } = arriveByLink(run, {}, true);
  const { question } = payload;

  it('has a legible figure, comparison and topology', () => {
    expectLegible(createImage(run, player, PAPER));
    const other = sampleRun({ ...spec, variant: variants.at(-1).id });
    expectLegible(createComparisonImage(run, other, player, PAPER));
    if (hasTopology(run.trace)) expectLegible(createTopologyImage(run, player, PAPER));
  });

  it('has a legible image of each step, with its sentence', () => {
    const steps = getStorySteps(run);
    const images = createStepImages(run, null, player, PAPER);
    expect(images).toHaveLength(steps.length);
    images.forEach((image, index) => {
      const texts = expectLegible(image).map(({ text }) => text);
      expect(texts.join(' ')).toContain(stripMarkup(steps[index].text));
    });
  });

  it('has a legible question, which does not depend on anything that tells the answer', () => {
    const image = createQuestionImage({ question, whole: run }, PAPER);
    const texts = expectLegible(image).map(({ text }) => text);
    expect(texts.join(' ')).toContain(stripMarkup(run.variant.rule ?? run.lesson.setting));
    const whole = {
      ...run,
      title: '',
      fingerprint: '',
      variant: { ...run.variant, title: '' },
      verdicts: [],
      beats: run.beats.map((beat) => ({ ...beat, text: '', label: '' })),
    };
    const blind = createQuestionImage({ question: { ...question, answer: null }, whole }, PAPER);
    expect(renderSvg(blind, colorNames())).toBe(renderSvg(image, colorNames()));
  });
});

/** Checks that no text is below 8 pt or runs off the image, and returns the texts. */
function expectLegible(image: RunImage) {
  const texts = listTexts(renderSvg(image, colorNames()));
  expect(texts.length).toBeGreaterThan(3);
  expect(texts.filter(({ size }) => (size * COLUMN_POINTS) / image.width < 8)).toEqual([]);
  expect(texts.filter(({ right }) => right > image.width + 1)).toEqual([]);
  return texts;
}

const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"' };

function listTexts(svg: string) {
  const elements = svg.matchAll(/<text x="(.*?)"(.*?) font-size="(.*?)".*?>(.*?)<\/text>/g);
  return [...elements].map(([, x, attributes, size, escaped]) => {
    const text = escaped.replaceAll(/&(\w+);/g, (_, name) => ENTITIES[name]);
    const share = attributes.includes('"end"') ? 0 : attributes.includes('"middle"') ? 0.5 : 1;
    const right = Number(x) + share * textWidth(text, 'words', Number(size));
    return { text, size: Number(size), right };
  });
}
