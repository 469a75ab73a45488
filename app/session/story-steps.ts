/** Story steps. Playback pauses at each step, so that a teacher can talk. */
import { prefersReducedMotion } from '../ui/page/motion.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { findStepMessages, listEnds } from '../model/figure/plan.ts';
import { listSteps, type Step } from '../model/figure/steps.ts';
import { memoize } from '../ui/page/memoize.ts';
import { hasSpec, type OpenRecording } from '../model/run/open-run.ts';
import { getTraceIndex } from '../model/trace-index/trace-index.ts';
import { withRun } from './navigate.ts';
import { currentEvent, findViewOf, goToAll, player, SCREENFUL } from './player.ts';
import type { Player, PlayerChange } from './player.ts';

const cache = new WeakMap<OpenRecording, readonly Step[]>();

/** Returns this run's numbered steps. Several may be at one event. */
export function getStorySteps(run: OpenRecording): readonly Step[] {
  return memoize(cache, run, () => listSteps(run));
}

/** Selects a step's event and brings its messages into view. The story stays visible. */
export function goToStep(run: OpenRecording, step: Step): PlayerChange {
  return (state) => {
    const moved = goToAll(step.event, listStepEvents(run, step), run.trace)(state);
    return { ...moved, isInspecting: false };
  };
}

/** Returns a step's event and both ends of its messages. */
function listStepEvents({ trace, spans }: OpenRecording, step: Step): number[] {
  return [step.event, ...listEnds(findStepMessages(getTraceIndex(trace, spans), step))];
}

/** Returns the current step, or undefined before the first. */
export function stepAt(run: OpenRecording, state: Player): Step | undefined {
  const reached = currentEvent(state, run.trace);
  return getStorySteps(run).findLast(({ event }) => event <= reached);
}

/** Plays to the next step and pauses, or jumps back to the previous step. */
export function stepInStory(by: -1 | 1): void {
  withRun((run) => {
    if (!hasSpec(run)) return;
    const reached = findReachedEvent(run);
    const steps = getStorySteps(run);
    const next =
      by > 0
        ? steps.find(({ event }) => event > reached)
        : steps.findLast(({ event }) => event < reached);
    if (by < 0) player.setState(backTo(run, next));
    else if (next) player.setState(playTo(run, next));
  });
}

export function hasNextStep(run: OpenRecording): boolean {
  return (getStorySteps(run).at(-1)?.event ?? -1) > findReachedEvent(run);
}

/** While playing to a step, that step counts as reached. */
function findReachedEvent({ trace }: OpenRecording): number {
  const state = player.getState();
  const at = state.playing && state.pauseAt !== null ? state.pauseAt : state.at;
  return currentEvent({ ...state, at }, trace);
}

/** Jumps to the first step, for the start of a presentation. */
export function beginStory(): void {
  withRun((run) => player.setState(backTo(run, getStorySteps(run)[0])));
}

/**
 * Maximum playback time to a step, in real milliseconds. If the step is further away, playback
 * skips ahead first.
 */
const MAX_PLAY_TIME = 2500;

function playTo(run: OpenRecording, step: Step): PlayerChange {
  const { trace } = run;
  const { event } = step;
  const reducedMotion = prefersReducedMotion();
  return (state) => {
    const scale = getTimeScale(trace, state.axis);
    const until = trace.at(event);
    const view = findViewOf(listStepEvents(run, step), trace, state);
    const open = { selected: null, causes: [], claim: null, order: 0, view } as const;
    if (reducedMotion || until <= state.at)
      return { ...open, at: until, stepped: event, playing: false };
    const [from, to] = view ? [view.from, view.until] : [0, trace.ends];
    const screen = scale.toAxis(to) - scale.toAxis(from);
    const earliest = scale.at(
      scale.toAxis(until) - (screen * MAX_PLAY_TIME * state.speed) / SCREENFUL,
    );
    const at = Math.max(state.at, Math.floor(earliest));
    return { ...open, at, stepped: null, playing: true, pauseAt: until };
  };
}

/** Jumps back to a step, or to the beginning. */
function backTo(run: OpenRecording, step: Step | undefined): PlayerChange {
  const { trace } = run;
  const event = step?.event ?? 0;
  return (state) => {
    const at = trace.at(event);
    const open = { selected: null, causes: [], claim: null, order: 0 } as const;
    const visible = findViewOf(step ? listStepEvents(run, step) : [event], trace, state);
    return { ...open, at, stepped: event, playing: false, view: visible };
  };
}
