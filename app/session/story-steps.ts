/** Stepping through a run's story: each frame in turn, and then the overview. */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { getViewEnd } from '../model/axis/view.ts';
import { findFrame, findNeighbourStep } from '../model/figure/frames/frames.ts';
import { openFrame } from '../model/figure/frames/open-frame.ts';
import type { OpenRecording } from '../model/run/open-run.ts';
import { findStoryView } from '../model/run/story-view.ts';
import { current } from './current.ts';
import { goTo, player, type PlayerChange } from './player.ts';

const CLOSED = {
  selected: null,
  isInspecting: false,
  causes: [],
  claim: null,
  order: 0,
  playing: false,
} as const;

/** Shows the frame of the step with this number, or with null the overview. */
export function showStep(run: OpenRecording, step: number | null): PlayerChange {
  return ({ axis }) => {
    const frame = step === null ? undefined : findFrame(run, step);
    if (!frame) {
      const view = findStoryView(run, axis);
      return { ...CLOSED, step: null, stepped: null, view, at: getViewEnd(view, run.trace) };
    }
    const { view } = openFrame(run, frame);
    return { ...CLOSED, step, stepped: frame.last, view, at: run.trace.at(frame.last) };
  };
}

/** Selects an event that the diagram shows, so a frame stays open. */
export function selectInFrame(event: number, trace: Trace): PlayerChange {
  return (before) => ({ ...goTo(event, trace)(before), step: before.step });
}

/** Goes to the next or the previous frame. The overview is between the last and the first. */
export function stepInStory(by: -1 | 1): void {
  const { run, place } = current.getState();
  if (!run || place !== 'lab') return;
  player.setState(showStep(run, findNeighbourStep(run, player.getState().step, by)));
}

/** Goes to the first frame. */
export function beginStory(): void {
  const { run } = current.getState();
  if (run) player.setState(showStep(run, 1));
}
