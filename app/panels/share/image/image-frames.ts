/** The open step as an exported image draws it: one frame, or one for each of two compared runs. */
import type { TimeScale } from '../../../model/axis/axis.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { findFrame, type Frame } from '../../../model/figure/frames/frames.ts';
import { openFrame, type OpenFrame } from '../../../model/figure/frames/open-frame.ts';
import type { Step } from '../../../model/figure/steps.ts';
import type { OpenRecording, OpenRun } from '../../../model/run/open-run.ts';
import { getRunPair, HALVES, type RunPair } from '../../../session/compare/pair.ts';
import { getPairedFrames, type PairedFrame } from '../../../session/compare/paired-frames.ts';
import type { Player } from '../../../session/player.ts';
import { openPairedFrame } from '../../compare/open-paired-frame.ts';

export interface ImageFrame {
  readonly frame: OpenFrame;
  readonly timeScale: TimeScale;
  readonly steps: readonly Step[];
}

/** The approximate share of an image's width that its plot area has. */
const PLOT_SHARE = 0.8;

/** Returns each run's frame. The result is empty for the overview. */
export function openImageFrames(
  run: OpenRecording,
  against: OpenRun | null,
  state: Player,
  width: number,
): ReadonlyMap<OpenRecording, ImageFrame> {
  if (state.step === null) return new Map();
  const pair = getRunPair({ run, against }, state);
  if (pair) {
    const paired = getPairedFrames(pair)[state.step - 1];
    return paired ? openBothFrames(pair, paired, width) : new Map();
  }
  const own = findFrame(run, state.step);
  return own ? openOwnFrame(run, own) : new Map();
}

export function openBothFrames(
  pair: RunPair,
  paired: PairedFrame,
  width: number,
): ReadonlyMap<OpenRecording, ImageFrame> {
  const halves = openPairedFrame(pair, paired, PLOT_SHARE * width);
  return new Map(
    HALVES.map((half) => [pair[half], { ...halves[half], steps: paired.parts[half].steps }]),
  );
}

export function openOwnFrame(
  run: OpenRecording,
  own: Frame,
): ReadonlyMap<OpenRecording, ImageFrame> {
  const frame = openFrame(run, own);
  const timeScale = getTimeScale(frame.trace, 'story');
  return new Map([[run, { frame, timeScale, steps: own.steps }]]);
}
