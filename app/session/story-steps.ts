/** Stepping through a run's story: each frame in turn, and then the overview. */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { getViewEnd } from '../model/axis/view.ts';
import { findFrame, findNeighbourStep } from '../model/figure/frames/frames.ts';
import { openFrame } from '../model/figure/frames/open-frame.ts';
import type { OpenRecording } from '../model/run/open-run.ts';
import { findStoryView } from '../model/run/story-view.ts';
import { viewPair, type PairView } from './pair-view.ts';
import { current } from './current.ts';
import { goTo, keepPinned, player, type Player, type PlayerChange } from './player.ts';

export const NO_SELECTION = {
  selected: null,
  lane: null,
  isPinned: false,
  isInspecting: false,
  causes: [],
  claim: null,
  order: 0,
  playing: false,
} as const;

/** Shows the frame of the step with this number, or with null the overview. */
export function showStep(run: OpenRecording, step: number | null): PlayerChange {
  return keepPinned((state) => {
    const pair = getSteppedPair(run);
    if (pair) return pair.showFrame(step && pair.findFrame(step))(state);
    const { axis } = state;
    const frame = step === null ? undefined : findFrame(run, step);
    if (!frame) {
      const view = findStoryView(run, axis);
      return { ...NO_SELECTION, step: null, stepped: null, view, at: getViewEnd(view, run.trace) };
    }
    const { view } = openFrame(run, frame);
    return { ...NO_SELECTION, step, stepped: frame.last, view, at: run.trace.at(frame.last) };
  });
}

/** Returns the number of this run's step that is shown. A comparison numbers its frames instead. */
export function getShownStep(run: OpenRecording, { step }: Player): number | null {
  const pair = getSteppedPair(run);
  if (!pair || step === null) return step;
  return pair.listFrames()[step - 1]?.steps.at(-1)?.number ?? null;
}

/** Returns the comparison that the screen shows this run in. */
function getSteppedPair(run: OpenRecording): PairView | null {
  const session = current.getState();
  if (session.run !== run || session.asking) return null;
  return viewPair(run, session.against, player.getState());
}

/** Selects an event that the diagram shows, so a frame stays open. */
export function selectInFrame(event: number, trace: Trace): PlayerChange {
  return (before) => ({ ...goTo(event, trace)(before), step: before.step });
}

/** Goes to the next or the previous frame. The overview is between the last and the first. */
export function stepInStory(by: -1 | 1): void {
  const { run, place } = current.getState();
  if (!run || place !== 'lab') return;
  const { step } = player.getState();
  const pair = getSteppedPair(run);
  if (!pair) return player.setState(showStep(run, findNeighbourStep(run, step, by)));
  const fromOverview = by > 0 ? 1 : pair.listFrames().length;
  player.setState(pair.showFrame(step === null ? fromOverview : Math.max(1, step + by)));
}

/** Goes to the first frame. */
export function beginStory(): void {
  const { run } = current.getState();
  const pair = run && getSteppedPair(run);
  if (run) player.setState(pair ? pair.showFrame(1) : showStep(run, 1));
}
