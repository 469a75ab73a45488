/** Playback duration: the length of the run, or of the longer of two compared runs. */
import { useStore } from 'zustand';
import { player } from './player.ts';
import { current } from './current.ts';
import type { OpenRun, OpenRecording } from '../model/run/open-run.ts';
import { viewPair } from './pair-view.ts';
import type { TimedRun } from '../model/axis/axis.ts';
import type { TimeView } from '../model/axis/view.ts';
import { findStoryView } from '../model/run/story-view.ts';

export function useSpan(run: OpenRecording): TimedRun {
  const against = useStore(current, (state) => state.against);
  const under = useStore(player, (state) => state.under);
  const excerpt = useStore(player, (state) => state.excerpt);
  return excerpt?.trace ?? getSpan(run, against, under);
}

/** Returns the span for the current state, outside React. */
export function currentSpan(run: OpenRecording): TimedRun {
  const { excerpt, under } = player.getState();
  return excerpt?.trace ?? getSpan(run, current.getState().against, under);
}

/** Returns the view of the run's figure or, in a comparison, of both figures. */
export function findFigureView(run: OpenRecording): TimeView | null {
  const state = player.getState();
  const pair = viewPair(run, current.getState().against, state);
  return pair ? pair.findView(state.axis) : findStoryView(run, state.axis);
}

function getSpan(run: OpenRecording, against: OpenRun | null, under: boolean): TimedRun {
  return viewPair(run, against, { under })?.getSpan() ?? run.trace;
}
