/** The frame on which a link to a crowded comparison opens. */
import { getFigure } from '../../model/figure/figure.ts';
import { openFrame } from '../../model/figure/frames/open-frame.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { findDecidingStep, isCrowded } from '../../model/run/opening-step.ts';
import type { Tone } from '../../model/text/tone.ts';
import { HALVES, type HalfName, type RunPair } from './pair.ts';
import {
  findFrameOfStep,
  getPairedFrames,
  type PairedFrame,
  type PairedSentence,
} from './paired-frames.ts';

/**
 * Returns the first frame that tells what only one run does, from the deciding step of a violation
 * on. Returns null unless a run is crowded.
 */
export function findOpeningFrame(pair: RunPair): number | null {
  if (!HALVES.some((half) => isCrowded(pair[half], true))) return null;
  const findHalf = (isBad: (tone: Tone) => boolean): HalfName | undefined =>
    HALVES.find((one) => isBad(pair[one].verdicts[0]?.tone ?? 'holds'));
  const harmed = findHalf((tone) => tone === 'violated') ?? findHalf((tone) => tone !== 'holds');
  const half = harmed ?? pair.looked;
  const step = findDecidingStep(pair[half]);
  const deciding = step === null ? null : findFrameOfStep(pair, half, step);
  if (deciding === null) return null;
  const isOwn = ({ upper, lower }: PairedSentence): boolean => {
    const { event, text, label, isViolation } = (upper ?? lower)!;
    if (isViolation) return !upper || !lower;
    // A partition is part of the setting.
    if (pair[upper ? 'upper' : 'lower'].trace.lane(event) < 0) return false;
    const others = getStorySteps(upper ? pair.lower : pair.upper);
    return !others.some((other) => (other.label ?? other.text) === (label ?? text));
  };
  // A generated step states a liveness violation wherever the run happens to end.
  const isArbitrary =
    pair[half].verdicts[0]?.kind === 'eventually' &&
    getStorySteps(pair[half])[step! - 1]?.authored === undefined;
  const isDecisive = harmed !== undefined && !isArbitrary;
  const frames = getPairedFrames(pair);
  const differing = frames
    .slice(isDecisive ? deciding - 1 : 0)
    .filter(({ sentences }) => sentences.some(isOwn));
  // The first frame only sets the scene.
  const isTelling = (frame: PairedFrame): boolean =>
    frame !== frames[0] && hasDiverged(pair, frame) && drawsBoth(pair, frame);
  const chosen = isDecisive ? differing[0] : (differing.find(isTelling) ?? differing.at(-1));
  return chosen ? frames.indexOf(chosen) + 1 : deciding;
}

/** True if the runs' messages differ by this frame. Two stories may tell one event differently. */
function hasDiverged(pair: RunPair, { until }: PairedFrame): boolean {
  const [upper, lower] = HALVES.map((half) => {
    const { trace, spans } = pair[half];
    const sends = spans.messages.filter(({ sent }) => trace.at(sent) <= until);
    return sends.map(({ sent, fate }) => [trace.at(sent), trace.type(sent), fate]).join();
  });
  return upper !== lower;
}

/** A frame with an empty half compares little. */
function drawsBoth(pair: RunPair, { parts, view }: PairedFrame): boolean {
  return HALVES.every((half) => {
    return getFigure(openFrame(pair[half], parts[half], Math.ceil(view.from)).trace)!.near.size > 0;
  });
}
