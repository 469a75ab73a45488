/** One image for each step of a story, with the step's sentence. */
import { getFrames, planFrames } from '../../../model/figure/frames/frames.ts';
import { getStorySteps } from '../../../model/figure/steps.ts';
import type { OpenRecording, OpenRun } from '../../../model/run/open-run.ts';
import { getRunPair } from '../../../session/compare/pair.ts';
import { getPairedFrames } from '../../../session/compare/paired-frames.ts';
import type { Player } from '../../../session/player.ts';
import { createComparisonImage } from './comparison-image.ts';
import { openImageFrames, openOwnFrame } from './image-frames.ts';
import { createImage, type ImageOptions, type RunImage } from './image.ts';

/** A comparison and a long counterexample have one image for each frame of their stepper. */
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
    return getPairedFrames(pair).map((_, index) => {
      const atStep = { ...state, step: index + 1 };
      const frames = openImageFrames(run, against, atStep, choice.width);
      return createComparisonImage(run, against, atStep, { ...options, frames });
    });
  }
  const steps = getStorySteps(run);
  const isLong = steps.some(({ isMinor }) => isMinor);
  return (isLong ? getFrames(run) : planFrames(run, steps.length)).map((frame) => {
    return createImage(run, state, { ...options, frames: openOwnFrame(run, frame) });
  });
}
