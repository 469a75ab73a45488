/** Navigation actions, shared by buttons and keyboard shortcuts. */
import type { ComponentProps } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { leaveFocus } from '../ui/page/leave-focus.ts';
import { load } from '../ui/page/loads.ts';
import { currentSpan } from './span.ts';
import {
  currentEvent,
  goTo,
  keepPinned,
  inspectedEvent,
  player,
  playOrPause,
  showWitness,
} from './player.ts';
import {
  findNeighbour,
  findNeighbourOnLane,
  listVisibleEvents,
  type Direction,
} from '../model/axis/steps.ts';
import { current } from './current.ts';
import type { OpenRecording } from '../model/run/open-run.ts';
import type { DisplayVerdict } from '../model/text/tone.ts';

export function togglePlay(): void {
  withRun((run) => player.setState(playOrPause(currentSpan(run))));
}

/** Moves to the next or previous event, optionally on the same lane. */
export function step(by: Direction, onLane = false): void {
  withRun(({ trace }) => {
    const state = player.getState();
    const shown = listSteps(trace);
    const from = currentEvent(state, trace);
    const inspected = inspectedEvent(state, trace);
    const next = onLane
      ? findNeighbourOnLane(trace, shown, inspected, by)
      : findNeighbour(shown, from, by);
    if (next !== null) player.setState(keepPinned(goTo(next, trace)));
  });
}

export function toStart(): void {
  toEdge((shown) => shown[0]);
}

export function toEnd(): void {
  toEdge((shown) => shown.at(-1));
}

function toEdge(pick: (shown: readonly number[]) => number | undefined): void {
  withRun(({ trace }) => {
    const event = pick(listSteps(trace));
    if (event !== undefined) player.setState(keepPinned(goTo(event, trace)));
  });
}

function listSteps(trace: Trace): readonly number[] {
  const { all, excerpt } = player.getState();
  const visible = listVisibleEvents(trace, all);
  return excerpt ? visible.filter((event) => excerpt.has(event)) : visible;
}

type JumpProps = Pick<ComponentProps<'button'>, 'onMouseDown' | 'onClick'>;

/**
 * Returns the props of a button that moves the playhead to an event without taking the focus.
 * @param target an event, or a search that runs on the click and may find none
 */
export function jumpTo(trace: Trace, target: number | (() => number | null)): JumpProps {
  return {
    onMouseDown: leaveFocus,
    onClick: () => {
      const event = typeof target === 'number' ? target : target();
      if (event !== null) player.setState(goTo(event, trace));
    },
  };
}

export function showVerdict(verdict: DisplayVerdict): void {
  const { claim, witness, culprit } = verdict;
  withRun((run) => {
    if (culprit === undefined) return player.setState(showWitness(claim, witness, run.trace));
    // Only a recording has a culprit, and opening the recording has loaded this module.
    void loadArrival().then(({ showFailure }) => player.setState(showFailure(run, verdict)));
  });
}

const loadArrival = load(() => import('../model/run/recording-view.ts'));

/** Runs an action only if the lab shows a run. */
export function withRun(act: (run: OpenRecording) => void): void {
  const { run, place } = current.getState();
  if (run && place === 'lab') act(run);
}
