/** Story steps. Playback pauses at each step, so that a teacher can talk. */
import { prefersReducedMotion } from '../page/motion.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { keepVisible } from '../axis/view.ts';
import { hasSpec, type OpenRecording } from '../run/open-run.ts';
import type { LocatedBeat } from '../worker/messages.ts';
import { withRun } from './navigate.ts';
import { currentEvent, player, SCREENFUL, type Player } from './player.ts';

/** Returns this run's steps in order. Of several steps at one event, only the last is kept. */
export function getStorySteps({ beats }: Pick<OpenRecording, 'beats'>): readonly LocatedBeat[] {
  const present = beats.filter(({ event }) => event >= 0).sort((a, b) => a.event - b.event);
  return present.filter(({ event }, index) => present[index + 1]?.event !== event);
}

/** Returns the current step, or undefined before the first. */
export function stepAt(run: OpenRecording, state: Player): LocatedBeat | undefined {
  const reached = currentEvent(state, run.trace);
  return getStorySteps(run).findLast(({ event }) => event <= reached);
}

/** Plays to the next step and pauses, or jumps back to the previous step. */
export function stepInStory(by: -1 | 1): void {
  withRun((run) => {
    if (!hasSpec(run)) return;
    const state = player.getState();
    // While playing to a step, treat that step as reached.
    const at = state.playing && state.pauseAt !== null ? state.pauseAt : state.at;
    const reached = currentEvent({ ...state, at }, run.trace);
    const steps = getStorySteps(run);
    const next =
      by > 0
        ? steps.find(({ event }) => event > reached)
        : steps.findLast(({ event }) => event < reached);
    if (by < 0) player.setState(backTo(run, next));
    else if (next) player.setState(playTo(run, next.event));
  });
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

function playTo({ trace }: OpenRecording, event: number): (state: Player) => Partial<Player> {
  const reducedMotion = prefersReducedMotion();
  return (state) => {
    const scale = getTimeScale(trace, state.axis);
    const until = trace.at(event);
    const view = keepVisible(state.view, until, scale);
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
function backTo({ trace }: OpenRecording, step: LocatedBeat | undefined) {
  const event = step?.event ?? 0;
  return ({ view, axis }: Player): Partial<Player> => {
    const at = trace.at(event);
    const open = { selected: null, causes: [], claim: null, order: 0 } as const;
    const visible = keepVisible(view, at, getTimeScale(trace, axis));
    return { ...open, at, stepped: event, playing: false, view: visible };
  };
}
