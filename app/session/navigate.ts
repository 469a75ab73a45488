/** Navigation actions, shared by buttons and keyboard shortcuts. */
import type { ComponentProps } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { leaveFocus } from '../ui/page/leave-focus.ts';
import { load } from '../ui/page/loads.ts';
import { currentSpan, findFigureView } from './span.ts';
import {
  currentEvent,
  goTo,
  inspectedEvent,
  setView,
  player,
  playOrPause,
  showWitness,
} from './player.ts';
import {
  findOtherEnd,
  findNeighbour,
  findNeighbourOnLane,
  listVisibleEvents,
  type Direction,
} from '../model/axis/steps.ts';
import { current } from './current.ts';
import { type OpenRecording, hasSpec } from '../model/run/open-run.ts';
import { isMarked, type DisplayVerdict } from '../model/text/tone.ts';
import { seedAfter } from './seeds.ts';
import { vary } from './change-run.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { fit, fitTo, isWhole, pan, zoom } from '../model/axis/view.ts';

/**
 * Opens the next seed. Checks run the seeds in the same order, so the user sees the same races that
 * a check counts.
 */
export function newSeed(): void {
  withRun(() => void vary(({ seed }) => ({ seed: seedAfter(seed) })));
}

export function nextVariant(): void {
  withRun((run) => {
    if (!hasSpec(run)) return;
    const { variants } = run.lesson;
    void vary(({ variant }) => {
      const next = (variants.findIndex(({ id }) => id === variant) + 1) % variants.length;
      return { variant: variants[next]?.id ?? variant };
    });
  });
}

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
    if (next !== null) player.setState(goTo(next, trace));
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
    if (event !== undefined) player.setState(goTo(event, trace));
  });
}

function listSteps(trace: Trace): readonly number[] {
  const { all, excerpt } = player.getState();
  const visible = listVisibleEvents(trace, all);
  return excerpt ? visible.filter((event) => excerpt.has(event)) : visible;
}

/** Moves to the other end of the inspected event's message. */
export function followMessage(by: Direction): void {
  withRun(({ trace, spans }) => {
    const from = inspectedEvent(player.getState(), trace);
    const other = findOtherEnd(trace, spans.messages, from, by);
    if (other !== null) player.setState(goTo(other, trace));
  });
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

/** Scales the visible time range by a factor, around the playhead. */
export function zoomBy(factor: number): void {
  withRun((run) => {
    const { view, at, axis } = player.getState();
    const scale = getTimeScale(currentSpan(run), axis);
    const next = zoom(view ?? fit(scale), at, factor, scale);
    player.setState(setView(isWhole(next, scale) ? null : next));
  });
}

/** Pans by a fraction of the visible range. */
export function panBy(fraction: number): void {
  withRun((run) => {
    const { view, axis } = player.getState();
    if (!view) return;
    player.setState(setView(pan(view, fraction, getTimeScale(currentSpan(run), axis))));
  });
}

/**
 * Zooms from the whole run to the selected event and its message or, without a selection, to the
 * run's figure. From any other view, shows the whole run.
 */
export function fitSelection(): void {
  withRun((run) => {
    const { trace, spans } = run;
    const { view, selected, axis } = player.getState();
    if (view !== null || selected === null) {
      player.setState(setView(view === null ? findFigureView(run) : null));
      return;
    }
    const ends = ([-1, 1] as const).map((by) => findOtherEnd(trace, spans.messages, selected, by));
    const times = [selected, ...ends].filter((event) => event !== null).map((it) => trace.at(it));
    player.setState(
      setView(fitTo(times, getTimeScale(player.getState().excerpt?.trace ?? trace, axis))),
    );
  });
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

/** Cycles through the verdicts that are marked on the axis, most severe first. */
export function nextVerdict(): void {
  withRun(({ verdicts }) => {
    const shown = verdicts.filter(isMarked);
    const candidates = shown.length > 0 ? shown : verdicts;
    const index = candidates.findIndex(({ claim }) => claim === player.getState().claim);
    const next = candidates[(index + 1) % candidates.length];
    if (next) showVerdict(next);
  });
}

/** Runs an action only if the lab shows a run. */
export function withRun(act: (run: OpenRecording) => void): void {
  const { run, place } = current.getState();
  if (run && place === 'lab') act(run);
}
