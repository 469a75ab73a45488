/** One image for each step of a story, with the step's sentence. */
import { planPages } from '../../../model/figure/frames/frames.ts';
import type { OpenRecording, OpenRun } from '../../../model/run/open-run.ts';
import { getRunPair } from '../../../session/compare/pair.ts';
import { planPairedPages } from '../../../session/compare/paired-frames.ts';
import type { Player } from '../../../session/player.ts';
import { createComparisonImage } from './comparison-image.ts';
import { openBothFrames, openOwnFrame } from './image-frames.ts';
import { createImage, type ImageOptions, type RunImage } from './image.ts';

/** Two compared runs share an image where both tell the same event. */
export function createStepImages(
  run: OpenRecording,
  against: OpenRun | null,
  shown: Player,
  choice: ImageOptions,
): RunImage[] {
  const state = { ...shown, selected: null, claim: null };
  const options = { ...choice, of: 'screen' } as const;
  const pair = getRunPair({ run, against }, state);
  if (pair) {
    return planPairedPages(pair).map((paired, index) => {
      const atStep = { ...state, step: index + 1 };
      const frames = openBothFrames(pair, paired, choice.width);
      return createComparisonImage(run, against, atStep, { ...options, frames });
    });
  }
  return planPages(run).map((frame) => {
    return createImage(run, state, { ...options, frames: openOwnFrame(run, frame) });
  });
}
