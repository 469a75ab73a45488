/** Run comparison. This module loads when a comparison is first needed (`pair-view.ts`). */
import { count } from '../../../sim-core/base/text/format.ts';
import { isExtended, withoutExtension } from '../../../sim-core/lesson/edited-end.ts';
import type { RunPayload } from '../../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { TimedRun } from '../../model/axis/axis.ts';
import { getViewEnd, type TimeView } from '../../model/axis/view.ts';
import type { Direction } from '../../model/axis/steps.ts';
import { goTo, player, START, type Player, type PlayerChange } from '../player.ts';
import { requestRun, type PendingRequest } from '../client.ts';
import { applyCourseHiding } from '../courses/hiding.ts';
import { addNotices, reportRunFailure, current, showProblem } from '../current.ts';
import { NO_HISTORY, type EditHistory } from '../undo/history.ts';
import { findStoryView, isStoryView } from '../../model/run/story-view.ts';
import { getRunPair, listDifferences, nextDifference } from './pair.ts';
import type { HalfName, RunDifference, RunPair } from './pair.ts';
import { findSharedView, getMergedRun } from './shared-time-scale.ts';
import { findFrameOfStep, getPairedFrames } from './paired-frames.ts';
import { NO_SELECTION } from '../story-steps.ts';
import { diffSpecs, resolveComparedSpec, type ComparedSpec } from '../compared-spec.ts';
import { installed, type PairView } from '../pair-view.ts';
import { openRun, type OpenRecording, type OpenRun, hasSpec } from '../../model/run/open-run.ts';
import { findOpeningFrame } from './opening-frame.ts';

installed.comparison = { loadComparedRun, stopComparing, viewPair };

/** Resolves when the compared run has loaded or an error is shown. */
export async function compareWith(compared: ComparedSpec): Promise<void> {
  // The light cone is off by default, because a comparison highlights differences.
  player.setState({ ...DEFAULT_VIEW, cone: false, show: 'timeline' });
  showOwnFigure();
  current.setState({ comparedSpec: compared });
  await loadComparedRun();
}

export function stopComparing(): void {
  player.setState({ ...DEFAULT_VIEW, cone: START.cone });
  showOwnFigure();
  current.setState({ comparedSpec: null });
  void loadComparedRun();
}

/**
 * Recomputes the compared run, if a comparison is active.
 * @param choosesStep true to open a crowded comparison on its deciding frame
 */
export async function loadComparedRun(choosesStep = false): Promise<void> {
  pendingRequest?.stop();
  pendingRequest = null;
  const { run, comparedSpec, against } = current.getState();
  if (against) current.setState({ against: null });
  if (!run || !comparedSpec || !hasSpec(run)) return;
  const request = requestComparedRun(run.spec, comparedSpec);
  pendingRequest = request;
  try {
    const response = await request.answer;
    pendingRequest = null;
    const skipped = response.ok ? response.value.skipped : [];
    current.setState(addNotices(skipped?.map((notice) => `In the compared run: ${notice}`)));
    if (response.ok) showComparedRun(openRun(applyCourseHiding(response.value)), choosesStep);
    else
      current.setState({
        ...showProblem({ sentence: response.error, links: [] })(),
        comparedSpec: null,
      });
  } catch (error) {
    reportRunFailure(error);
  }
}

/**
 * The same run without the edits lasts as long as an extended run. Another variant, another seed or
 * other edits get the end that they need.
 */
function requestComparedRun(spec: RunSpec, compared: ComparedSpec): PendingRequest<RunPayload> {
  const other = resolveComparedSpec(spec, compared);
  const isUnedited = other.variant === spec.variant && other.interventions.length === 0;
  if (isUnedited || !isExtended(spec)) return requestRun(other);
  return requestRun(resolveComparedSpec(withoutExtension(spec), compared), false, true);
}

/**
 * Makes the compared run the active one, which the user inspects, steps through and edits.
 * @param selected an event of the compared run
 */
export function swapRuns(selected: number | null): void {
  const { run, against, history } = current.getState();
  if (!run || !against || !hasSpec(run)) return;
  histories.set(run, history);
  player.setState(swapViews(against, selected));
  current.setState({
    run: against,
    against: run,
    comparedSpec: diffSpecs(against.spec, run.spec),
    history: histories.get(against) ?? NO_HISTORY,
    previousRun: null,
    before: null,
    replay: null,
  });
}

/** Moves to the next or previous difference, wrapping around at the ends. */
export function stepDifference(by: Direction): void {
  const pair = getRunPair(current.getState(), player.getState());
  if (!pair) return;
  const state = player.getState();
  const differences = listDifferences(pair, state.all);
  const next = nextDifference(differences, pair, state, by) ?? differences.at(by === 1 ? 0 : -1);
  if (next) goToDifference(pair, next);
}

/** Goes to a difference. Swaps the active run if the event occurs only in the other run. */
export function goToDifference(pair: RunPair, events: Pick<RunDifference, HalfName>): void {
  const { looked } = pair;
  const half = events[looked] >= 0 ? looked : looked === 'upper' ? 'lower' : 'upper';
  if (half !== looked) swapRuns(events[half]);
  player.setState(goTo(events[half], pair[half].trace));
}

/** View state for a single run, and at the start of a comparison. */
const DEFAULT_VIEW = { apart: false, viewThere: null, under: false } as const;

let pendingRequest: PendingRequest<RunPayload> | null = null;

/** Edit history of each run while the other run is active. */
const histories = new WeakMap<OpenRun, EditHistory>();

/** On the Elastic axis and in a frame, a comparison starts and ends at the active run's figure. */
function showOwnFigure(): void {
  const { run } = current.getState();
  const { axis, step } = player.getState();
  if (!run || (axis !== 'story' && step === null)) return;
  const view = findStoryView(run, axis);
  const overview = { step: null, stepped: null, view, at: getViewEnd(view, run.trace) };
  player.setState(step === null ? changeFigure(view, run.trace) : overview);
}

/** A view of the active run's figure on the Elastic axis becomes a view of both figures. */
function showComparedRun(against: OpenRun, choosesStep: boolean): void {
  const { run } = current.getState();
  const state = player.getState();
  const pair = getRunPair({ run, against }, state);
  const step = state.step ?? (pair && choosesStep ? findOpeningFrame(pair) : null);
  if (pair && step !== null) showLinkedFrame(pair, step);
  else if (run && pair && state.axis === 'story' && isFigure(run)) {
    player.setState(changeFigure(findSharedView(pair, 'story'), getMergedRun(pair), run.trace));
  }
  current.setState({ against });
}

/** True if the view is the run's figure, or comes from a link that does not say where to look. */
function isFigure(run: OpenRecording): boolean {
  const { view, selected } = player.getState();
  const { at, time, claim } = current.getState().linkView;
  const isUnaimed = view === null && selected === null && (at ?? time ?? claim) === undefined;
  return isUnaimed || isStoryView(run, view, 'story');
}

/** Opens the frame of a link's step, and keeps the link's selection. */
function showLinkedFrame(pair: RunPair, step: number): void {
  const { length } = getPairedFrames(pair);
  player.setState((state) => ({ ...showPairedFrame(pair, step)(state), selected: state.selected }));
  if (step <= length) return;
  const steps = count(length, 'step');
  const notice = `The link points at step ${step}, but this comparison has ${steps}.`;
  current.setState(addNotices([notice]));
}

/** Sets the view. A playhead that has passed the whole of the old view passes the new one too. */
function changeFigure(view: TimeView | null, span: TimedRun, before = span): PlayerChange {
  return (state) => {
    const end = Math.floor(Math.min(state.view?.until ?? Infinity, before.ends));
    const hasSeenAll = state.selected === null && (state.playing || state.at >= end);
    const moved = { at: getViewEnd(view, span), stepped: null, playing: false };
    return hasSeenAll ? { view, ...moved } : { view };
  };
}

function swapViews({ verdicts }: OpenRun, selected: number | null): PlayerChange {
  return ({ at, apart, view, viewThere, under, claim }) => ({
    selected,
    causes: [],
    stepped: null,
    pauseAt: null,
    at: Math.floor(at),
    ...(apart ? { view: viewThere, viewThere: view } : {}),
    under: !under,
    claim: verdicts.some((verdict) => verdict.claim === claim) ? claim : null,
    order: 0,
  });
}

function viewPair(
  run: OpenRecording,
  against: OpenRun | null,
  state: Pick<Player, 'under'>,
): PairView | null {
  const pair = getRunPair({ run, against }, state);
  return (
    pair && {
      getSpan: () => getMergedRun(pair),
      findView: (axis) => findSharedView(pair, axis),
      listFrames: () => getPairedFrames(pair).map(({ parts }) => parts[pair.looked]),
      findFrame: (step) => findFrameOfStep(pair, pair.looked, step),
      showFrame: (frame) => showPairedFrame(pair, frame),
    }
  );
}

/** Shows a comparison's frame, which is numbered from 1, or with null the overview. */
function showPairedFrame(pair: RunPair, step: number | null): PlayerChange {
  return ({ axis }) => {
    const frame = getPairedFrames(pair)[(step ?? 0) - 1];
    const view = frame ? frame.view : findSharedView(pair, axis);
    const at = frame ? frame.until : getViewEnd(view, getMergedRun(pair));
    const stepped = frame?.parts[pair.looked].last ?? null;
    return { ...NO_SELECTION, step: frame ? step : null, stepped, view, viewThere: view, at };
  };
}
