/** Initial view state for a newly loaded run, taken from the link or from the previous run. */
import { count } from '../../sim-core/base/text/format.ts';
import { formatTime, type Micros } from '../../sim-core/base/time.ts';
import type { LinkView, ComparedRun } from '../../sim-core/spec/link.ts';
import { isInTransit } from '../../sim-core/trace/event.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { VIEW_KINDS, START, isAtEnd, type Player } from './player.ts';
import { showStep } from './story-steps.ts';
import { findFrame } from '../model/figure/frames/frames.ts';
import { getStorySteps } from '../model/figure/steps.ts';
import { listTabs } from './tabs.ts';
import { readArrangement } from '../model/run/arrangement.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { clamp, getViewEnd, type TimeView } from '../model/axis/view.ts';
import { hasSpec, type OpenRecording, type OpenRun } from '../model/run/open-run.ts';
import { findBeatsView } from '../model/run/beats-view.ts';
import { findStoryView, getOpeningAxis, isStoryView } from '../model/run/story-view.ts';
import { AXES, type Axis } from '../model/axis/axis.ts';
import { OVERVIEW } from '../model/run/opening-step.ts';

export interface Arrival {
  readonly player: Player;
  /** Notices about things that the link refers to and this run does not have. */
  readonly notices: readonly string[];
}

/** An unknown axis in a link falls back to the first. */
const LINK_AXES = [START.axis, ...AXES.filter((axis) => axis !== START.axis)] as const;

/** @param reducedMotion true if the user prefers reduced motion, which disables autoplay */
export function arriveByLink(run: OpenRecording, view: LinkView, reducedMotion: boolean): Arrival {
  const { trace } = run;
  const notices: string[] = [];
  const event = (number: number | undefined, phrase: string): number | null => {
    if (number === undefined || number < trace.length) return number ?? null;
    notices.push(
      `The link ${phrase} event ${number}, but this run has only ${trace.length} events.`,
    );
    return null;
  };
  const stepped = event(view.at, 'points at');
  const selected = event(view.selected, 'selects');
  const claim = resolveClaim(run, view.claim, notices);
  // A link that names an event or a verdict but no time opens at that event or verdict.
  const target = view.at === undefined ? (selected ?? lastWitnessEvent(run, claim)) : stepped;
  const near = findLiveView(run, view, target === null ? view.time : trace.at(target));
  const named = oneOf(LINK_AXES, view.axis, 'names the unknown axis');
  const axis = view.axis === undefined ? (near?.axis ?? getImpliedAxis(run, view)) : named;
  const range = near?.view ?? getTimeRange(view, trace, axis) ?? findOpeningView(run, view, axis);
  const moment: Partial<Player> | null =
    view.time === undefined ? (target === null ? null : atEvent(target)) : atTime(view.time);
  const player: Player = {
    ...START,
    ...(moment ?? freshStart(trace, range, reducedMotion || view.at !== undefined)),
    selected,
    lane: selected === null || claim !== null ? null : trace.lane(selected),
    cone: view.cone ?? START.cone,
    all: view.all ?? START.all,
    view: range,
    claim,
    tab:
      view.tab === undefined
        ? START.tab
        : oneOf(listTabs(trace), view.tab, 'names the unknown table'),
    axis,
    show: oneOf(VIEW_KINDS, view.show, 'names the unknown view'),
    lanes: view.lanes === undefined ? null : readArrangement(view.lanes, trace.nodes.length),
    find: view.find ?? START.find,
    order: view.claim === undefined ? START.order : (view.order ?? START.order),
    speed: view.speed ?? 1,
    ...comparisonView(view.against, trace, axis),
  };
  // The frames of a comparison are known only when its other run has loaded.
  const isUnaimed = (view.at ?? view.time ?? view.from ?? view.slide) === undefined;
  const pairedStep = view.step ?? (view.present && isUnaimed ? 1 : undefined);
  if (view.against && pairedStep !== undefined && pairedStep !== OVERVIEW) {
    return { player: { ...player, step: pairedStep, playing: false }, notices };
  }
  return { player: atLinkedSlide(run, player, view, notices), notices };

  /** Validates a link field. The first option is the default. */
  function oneOf<T extends string>(
    options: readonly [T, ...T[]],
    requested: string | undefined,
    phrase: string,
  ): T {
    const found = options.find((one) => one === requested);
    if (requested !== undefined && !found) {
      notices.push(`The link ${phrase} “${requested}”. The options are ${options.join(', ')}.`);
    }
    return found ?? options[0];
  }

  function atEvent(number: number): Partial<Player> {
    return { stepped: number, at: trace.at(number) };
  }

  function atTime(time: Micros): Partial<Player> {
    const { ends } = trace;
    // In a comparison, the other run may last longer than this one.
    if (time > ends && !view.against) {
      const over = `this run ends at ${formatTime(ends)}`;
      notices.push(`The link points at ${formatTime(time)}, but ${over}.`);
    }
    return { stepped: null, at: view.against ? time : Math.min(time, ends), playing: false };
  }
}

/** A presentation starts with its first step, unless the link names a slide or where to look. */
function atLinkedSlide(run: OpenRecording, state: Player, view: LinkView, notices: string[]) {
  const { present, step, slide, from } = view;
  const isOpening = present && hasNoTarget(view) && from === undefined && step === undefined;
  if (isOpening && slide !== undefined) return { ...state, ...showStep(run, null)(state) };
  return atStep(run, state, isOpening && findFrame(run, 1) ? 1 : step, notices);
}

/** Opens the frame of a link's step, and keeps the link's selection. */
function atStep(run: OpenRecording, state: Player, step: number | undefined, notices: string[]) {
  if (step === undefined || step === OVERVIEW) return state;
  if (!findFrame(run, step)) {
    const steps = count(getStorySteps(run).length, 'step');
    notices.push(`The link points at step ${step}, but this run has ${steps}.`);
    return state;
  }
  return { ...state, ...showStep(run, step)(state), selected: state.selected };
}

/**
 * Starts playing, or with reduced motion jumps to the end of the visible range. Playback pauses at
 * the end of that range, because the story does not cover the rest of the run.
 */
function freshStart(trace: Trace, range: TimeView | null, reducedMotion: boolean): Partial<Player> {
  const { ends } = trace;
  const from = Math.max(0, Math.floor(range?.from ?? 0));
  const until = getViewEnd(range, trace);
  if (reducedMotion) return { at: until };
  return { at: from, playing: true, pauseAt: until < ends ? until : null };
}

/** Restarts at the story's time range. Plays unless the user prefers reduced motion. */
export function startOver(run: OpenRecording, axis: Axis, reducedMotion: boolean): Partial<Player> {
  const view = findStoryView(run, axis);
  return { ...freshStart(run.trace, view, false), playing: !reducedMotion, view, claim: null };
}

/** Returns the view state of a comparison. */
function comparisonView(
  against: ComparedRun | undefined,
  trace: Trace,
  axis: Axis,
): Partial<Player> {
  if (!against) return {};
  const { apart = false, under = false } = against;
  return { apart, under, viewThere: apart ? getTimeRange(against, trace, axis) : null };
}

type LinkRange = Pick<LinkView, 'from' | 'until' | 'against'>;

function getTimeRange(range: LinkRange, trace: Trace, axis: Axis): TimeView | null {
  const { from, until, against } = range;
  if (from === undefined || until === undefined || until <= from) return null;
  // The figure of a comparison may outlast this run.
  if (against && axis === 'story' && from < trace.ends) return { from, until };
  return clamp({ from, until }, getTimeScale(trace, axis));
}

/** Returns the story's time range, unless the link says where to look. */
function findOpeningView(run: OpenRecording, view: LinkView, axis: Axis): TimeView | null {
  const findView = view.axis === undefined || axis === 'story' ? findStoryView : findBeatsView;
  return hasNoTarget(view) ? findView(run, axis) : null;
}

/** The events that a view shows before and after its target. */
const NEAR_EVENTS = { before: 250, after: 80 } as const;

/**
 * A live run is too long to show whole. Unless the link has an axis or a window, it opens on the
 * figure, or else around a target that is outside the figure.
 */
function findLiveView(run: OpenRecording, view: LinkView, at: Micros | undefined) {
  if (!hasSpec(run) || !run.isLive || view.axis !== undefined || view.from !== undefined)
    return null;
  const { trace } = run;
  const axis = getOpeningAxis(run);
  const figure = findStoryView(run, axis);
  if (!figure || at === undefined || (figure.from <= at && at <= figure.until))
    return { axis, view: figure };
  const event = trace.lastBefore(at);
  const from = trace.at(Math.max(0, event - NEAR_EVENTS.before));
  const last = trace.at(Math.min(trace.length - 1, event + NEAR_EVENTS.after));
  return {
    axis: START.axis,
    view: getTimeRange({ from, until: Math.max(at, last) }, trace, START.axis),
  };
}

/** A link that says where to look and names no axis was made on true time, and opens on it. */
function getImpliedAxis(run: OpenRecording, view: LinkView): Axis {
  const hasWindow = view.from !== undefined || view.until !== undefined;
  // Only the Elastic axis gives each step of a counterexample its own column.
  const isPlain = hasNoTarget(view) || run.trace.data.isStepwise === true;
  return isPlain && !hasWindow ? getOpeningAxis(run) : START.axis;
}

/** True if the link specifies no position, selection, claim or comparison. */
function hasNoTarget({ at, time, selected, claim, against }: LinkView): boolean {
  return [at, time, selected, claim, against].every((requested) => requested === undefined);
}

/** Returns the last event of a verdict's witness. */
function lastWitnessEvent({ verdicts }: OpenRecording, claim: string | null): number | null {
  return verdicts.find((verdict) => verdict.claim === claim)?.witness.at(-1) ?? null;
}

function resolveClaim({ verdicts }: OpenRecording, claim: string | undefined, notices: string[]) {
  if (claim === undefined) return null;
  if (verdicts.some((verdict) => verdict.claim === claim)) return claim;
  notices.push(`The link names the claim “${claim}”, which this variant does not have.`);
  return null;
}

/**
 * Returns the view state after a change of seed or variant. Keeps the time and the open verdict, so
 * that the runs can be compared, and clears the selection. A user who saw the whole figure of the
 * previous run sees the whole figure of the new one.
 */
export function arriveAfterChange(
  run: OpenRecording,
  before: Player,
  previous: OpenRecording,
): Player {
  const { speed, tab, cone, all, axis, show, find, apart, under } = before;
  const wantsFigure = axis === 'story' || isStoryView(previous, before.view, axis);
  const view = wantsFigure ? findStoryView(run, axis) : null;
  const at = hasSeenAll(before, previous.trace)
    ? getViewEnd(view, run.trace)
    : Math.min(Math.floor(before.at), run.trace.ends);
  const lanes = run.trace.nodes.length === previous.trace.nodes.length ? before.lanes : null;
  const preserved = { speed, tab, cone, all, axis, show, find, lanes, apart, under };
  return { ...START, ...preserved, view, at, claim: sameClaim(run, before) };
}

/** True if the playhead is at the end of the run or of the visible range. */
function hasSeenAll(state: Player, trace: Trace): boolean {
  if (state.step !== null) return true;
  return isAtEnd(state, trace) || (state.view !== null && state.at >= Math.floor(state.view.until));
}

/**
 * Returns the view state after an edit. Earlier events are unchanged, so the playhead stays, unless
 * it was at the end. The view shows the figure of the edited run.
 */
export function arriveAfterIntervention(
  run: OpenRecording,
  before: Player,
  previous: OpenRecording,
): Player {
  // The edited run has other steps, so a frame gives way to the overview.
  if (before.step !== null) return { ...before, ...showStep(run, null)(before) };
  const { trace } = run;
  const stepped =
    before.stepped === null ? null : findMatchingEvent(previous.trace, trace, before.stepped);
  const chosen = getUserSelection(before, previous);
  const selected = chosen === null ? null : findMatchingEvent(previous.trace, trace, chosen);
  const claim = sameClaim(run, before);
  const figure = findStoryView(run, before.axis);
  const wasFigure = before.axis === 'story' && isStoryView(previous, before.view, 'story');
  const followsFigure = wasFigure || !includesView(before.view, figure);
  const view = followsFigure ? figure : before.view;
  const seesAll = (followsFigure || before.axis === 'story') && hasSeenAll(before, previous.trace);
  const time = seesAll ? getViewEnd(view, trace) : Math.min(Math.floor(before.at), trace.ends);
  const at = stepped === null ? time : trace.at(stepped);
  return { ...before, stepped, selected, causes: [], at, view, playing: false, claim, order: 0 };
}

/**
 * Plays on after an edit that made the run go on, or with reduced motion jumps to the result.
 * Returns null for any other edit.
 */
export function showSequel(
  run: OpenRun,
  before: Player,
  { trace: former }: OpenRecording,
  reducedMotion: boolean,
): Partial<Player> | null {
  const { trace, spec } = run;
  const from = Math.min(Math.floor(before.at), former.ends);
  const wasOver = former.lastBefore(from) === former.length - 1;
  // An edit at an event takes effect a microsecond later.
  if (trace.ends <= former.ends + 1 || (spec.ends === undefined && !wasOver)) return null;
  const figure = findStoryView(run, before.axis);
  const isTold = getStorySteps(run).some(({ event }) => trace.at(event) > former.ends + 1);
  const view = isTold || !figure ? figure : { from: figure.from, until: trace.ends };
  const until = getViewEnd(view, trace);
  const shown = { view, step: null, stepped: null, selected: null, claim: null };
  if (reducedMotion || until <= from) return { ...shown, at: until };
  return { ...shown, at: from, playing: true, pauseAt: until < trace.ends ? until : null };
}

/** A null view is the whole run. */
function includesView(outer: TimeView | null, inner: TimeView | null): boolean {
  if (!outer || !inner) return !outer;
  return outer.from <= inner.from && inner.until <= outer.until;
}

/** Keeps the open verdict if the new run has the same claim. */
function sameClaim({ verdicts }: OpenRecording, { claim }: Player): string | null {
  return verdicts.some((verdict) => verdict.claim === claim) ? claim : null;
}

/**
 * Returns the event that the user selected. Ignores a selection made by opening a verdict, because
 * the new verdict has its own witness.
 */
function getUserSelection({ selected, claim }: Player, { verdicts }: OpenRecording): number | null {
  const open = verdicts.find((verdict) => verdict.claim === claim);
  return selected === open?.witness.at(-1) ? null : selected;
}

/**
 * Finds an event of the previous run in the new run. Returns the same event, or else the new
 * outcome of the same message, or else the event's cause.
 */
export function findMatchingEvent(previous: Trace, now: Trace, event: number): number | null {
  if (event < now.length && isSameEvent(previous, now, event)) return event;
  const cause = previous.cause(event);
  if (cause < 0 || cause >= now.length || !isSameEvent(previous, now, cause)) return null;
  for (let other = cause + 1; other < now.length; other++) {
    const ends = now.kind(other) === 'deliver' || isInTransit(now.kind(other));
    if (ends && now.cause(other) === cause) return other;
  }
  return cause;
}

function isSameEvent(previous: Trace, now: Trace, event: number): boolean {
  return (
    previous.kind(event) === now.kind(event) &&
    previous.at(event) === now.at(event) &&
    previous.lane(event) === now.lane(event) &&
    previous.type(event) === now.type(event)
  );
}
