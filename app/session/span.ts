/** Playback duration: the length of the run, or of the longer of two compared runs. */
import { useStore } from 'zustand';
import { player } from './player.ts';
import { current } from './current.ts';
import type { OpenRun, OpenRecording } from '../run/open-run.ts';
import { pairOf } from './pair.ts';
import { mergedOf } from './shared-pace.ts';
import type { TimedRun } from '../axis/axis.ts';

export function useSpan(run: OpenRecording): TimedRun {
  const against = useStore(current, (state) => state.against);
  const under = useStore(player, (state) => state.under);
  return spanOf(run, against, under);
}

/** Returns the span for the current state, outside React. */
export function spanNow(run: OpenRecording): TimedRun {
  return spanOf(run, current.getState().against, player.getState().under);
}

function spanOf(run: OpenRecording, against: OpenRun | null, under: boolean): TimedRun {
  const pair = pairOf({ run, against }, { under });
  return pair ? mergedOf(pair) : run.trace;
}
