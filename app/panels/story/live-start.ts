/** The moment at which a run goes live. */
import { formatRoundedTime, type Micros } from '../../../sim-core/base/time.ts';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import type { LinkView } from '../../../sim-core/spec/link.ts';
import { isLiveId, isLiveSpec } from '../../../sim-core/lesson/live.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getViewEnd } from '../../model/axis/view.ts';
import type { Player } from '../../session/player.ts';

interface LiveStart {
  readonly spec: RunSpec;
  readonly view?: LinkView;
  readonly about: string;
}

/** Returns null on a story's first step and on its overview, because a lesson opens there. */
export function findSelectedTime(player: Player, trace: Trace): Micros | null {
  const { selected, stepped, step, playing, view } = player;
  if (playing) return null;
  const at = Math.min(Math.floor(player.at), trace.ends);
  if (selected !== null && selected === stepped) return at;
  if (step !== null) return step > 1 ? at : null;
  return at === 0 || at === trace.ends || at === getViewEnd(view, trace) ? null : at;
}

/** Edits after the time stay in the spec, and happen when the run reaches them. */
export function planLiveStart(spec: RunSpec, time: Micros | null): LiveStart {
  if (findSteps(spec))
    return { spec: withoutEdits(spec), about: 'Start a new live run, without these fixed steps' };
  const from = time === null ? 'its start' : formatRoundedTime(time);
  const about = `Play this run from ${from}, and act as it runs`;
  // A run with an end of its own stays whole, and the screen looks back.
  if (spec.ends !== undefined || isLiveId(spec.scenario)) {
    if (time === null && isLiveSpec(spec))
      return { spec, about: 'Continue this run on the live screen' };
    return { spec, view: { time: time ?? 0 }, about };
  }
  // Without an end, a live run opens at its last action.
  const isNew = time === null && spec.interventions.length === 0;
  return { spec: isNew ? spec : { ...spec, ends: time ?? 0, open: true }, about };
}
