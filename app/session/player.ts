/**
 * View state of a run: playhead, selection and display options. The whole page is a function of
 * this state and the run spec, and the link holds both. Derived values are computed, never stored.
 * An action is a function from the state to the changed fields.
 */
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Arrangement } from '../model/run/arrangement.ts';
import type { Excerpt } from '../model/figure/recording/excerpt.ts';
import { revealEvents } from '../model/run/story-view.ts';
import { isPhone } from '../ui/page/phone.ts';
import { isShown } from '../model/axis/steps.ts';
import type { Axis, TimeScale, TimedRun } from '../model/axis/axis.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { getViewEnd, keepVisible, reveal, type TimeView } from '../model/axis/view.ts';
import { findEntry } from '../../sim-core/trace/relatives.ts';
import { createStore } from '../ui/page/state.ts';

export const TABS = [
  ...(['store', 'waits', 'majorities'] as const),
  ...(['events', 'state', 'operations', 'verdicts'] as const),
] as const;
export type Tab = (typeof TABS)[number];

/** Views of a run. */
export const VIEW_KINDS = ['timeline', 'topology'] as const;
export type ViewKind = (typeof VIEW_KINDS)[number];

export const SPEEDS = [0.25, 0.5, 1, 2, 4] as const;

/** Time to play the visible range at speed 1, in milliseconds. */
export const SCREENFUL = 10_000;

export interface Player {
  /** Playhead position in simulated microseconds. May be fractional during playback. */
  readonly at: number;
  /**
   * The event that was stepped to. If null, the current event is the last one up to the playhead.
   */
  readonly stepped: number | null;
  /** Number of the story step whose frame the diagram shows, or null for the whole run. */
  readonly step: number | null;
  readonly playing: boolean;
  /** The time at which automatic playback pauses, or null for the end of the run. */
  readonly pauseAt: number | null;
  readonly speed: number;
  readonly selected: number | null;
  /** The lane of the selected node, or of the selected event. It stays while the run plays. */
  readonly lane: number | null;
  /** True if the node was selected by its name. It then also stays while the user steps. */
  readonly isPinned: boolean;
  /** True if the user has just selected a node, event or verdict, which opens the inspector. */
  readonly isInspecting: boolean;
  /**
   * The chain of events, in order, on which the user clicked "Why?" to reach the selected event.
   */
  readonly causes: readonly number[];
  /** True if the selected event's light cone is shown. */
  readonly cone: boolean;
  /** The visible time range, or null for the whole run. */
  readonly view: TimeView | null;
  /** The claim whose witness is highlighted. */
  readonly claim: string | null;
  /** Index of the operation order to draw, among those of the open verdict. */
  readonly order: number;
  /** The open tab, or null for the run's default (`tabs.ts`). */
  readonly tab: Tab | null;
  /**
   * True to include bookkeeping events in the table and in stepping, and to draw folded messages
   * like other messages.
   */
  readonly all: boolean;
  readonly axis: Axis;
  /** The lane arrangement, or null for the run's default. */
  readonly lanes: Arrangement | null;
  /** The part of a recording that the diagram draws, or null for all of it. */
  readonly excerpt: Excerpt | null;
  readonly show: ViewKind;
  /** Search query of the events table. */
  readonly find: string;
  /** True if two compared runs scroll independently. */
  readonly apart: boolean;
  /** The other run's visible range when scrolling is unlinked, or null for the whole run. */
  readonly viewThere: TimeView | null;
  /** True if this run is the lower of two compared runs. */
  readonly under: boolean;
}

export const START: Player = {
  at: 0,
  stepped: null,
  step: null,
  playing: false,
  pauseAt: null,
  speed: 1,
  selected: null,
  lane: null,
  isPinned: false,
  isInspecting: false,
  causes: [],
  cone: true,
  view: null,
  claim: null,
  order: 0,
  tab: null,
  all: false,
  // A link omits this axis, so it must stay the same. `getOpeningAxis` chooses a run's first axis.
  axis: 'physical',
  lanes: null,
  excerpt: null,
  show: 'timeline',
  find: '',
  apart: false,
  viewThere: null,
  under: false,
};

const NO_CAUSES: readonly number[] = [];
const NONE_SELECTED = { selected: null, lane: null, isPinned: false, causes: NO_CAUSES } as const;
const NOTHING_OPEN = { ...NONE_SELECTED, claim: null, order: 0 } as const;
const STOPPED = { stepped: null, step: null, playing: false } as const;

export const player = createStore<Player>(() => START);

export type PlayerChange = (player: Player) => Partial<Player>;

/** Moves the playhead to a time, rounded down to whole microseconds as in a link. */
export function seek(at: number, span: TimedRun): PlayerChange {
  const whole = Math.max(0, Math.min(Math.floor(at), span.ends));
  return (state) => {
    return { at: whole, ...STOPPED, view: keepVisible(state.view, whole, getScale(state, span)) };
  };
}

/** Moves the playhead to an event and selects it. Removes a filter that hides the event. */
export function goTo(target: number, trace: Trace): PlayerChange {
  const event = findEntry(trace, target);
  return (before) => {
    const at = trace.at(event);
    const chosen = { ...select(event, trace), stepped: event, causes: NO_CAUSES };
    const unfiltered = before.excerpt?.has(event) === false && { excerpt: null, lanes: null };
    const view = followPlayhead({ ...before, ...unfiltered }, at, trace);
    return { at, ...chosen, ...unfiltered, step: null, playing: false, view };
  };
}

/** Selects an event and its node, and opens the inspector. */
export function select(event: number, trace: Trace): Partial<Player> {
  return { selected: event, lane: trace.lane(event), isPinned: false, isInspecting: true };
}

/** Selects a node. The inspector then shows its latest event, wherever the playhead goes. */
export function selectNode(lane: number): PlayerChange {
  return () => ({ ...NONE_SELECTED, lane, isPinned: true, isInspecting: true });
}

/** Makes a change that moves the playhead, and keeps a pinned node in the inspector. */
export function keepPinned(change: PlayerChange): PlayerChange {
  return (before) => {
    const { lane, isPinned, isInspecting } = before;
    return { ...change(before), ...(isPinned && { lane, isPinned, isInspecting }) };
  };
}

/** Goes to a part of the open verdict's evidence, which stays at the top of the inspector. */
export function goToEvidence(event: number, trace: Trace): PlayerChange {
  return (before) => ({ ...goTo(event, trace)(before), lane: null });
}

/** Goes from an event to its cause, and keeps the path highlighted. */
export function goToCause(cause: number, of: number, trace: Trace): PlayerChange {
  return (before) => {
    const path = before.causes.filter((event) => event > of);
    return { ...goTo(cause, trace)(before), causes: [...path, of] };
  };
}

export function clearSelection(): PlayerChange {
  return () => NOTHING_OPEN;
}

/**
 * Clears a click's selection, and keeps the open verdict. A click in the timeline also moved the
 * playhead, which goes to the end of the view.
 */
export function releaseClick(trace: Trace): PlayerChange {
  return ({ selected, show, view }) => {
    const hasMoved = selected !== null && show === 'timeline';
    return { ...NONE_SELECTED, ...(hasMoved && { stepped: null, at: getViewEnd(view, trace) }) };
  };
}

/** Closes the inspector that a selection opened, and keeps the selection. */
export function stopInspecting(): Partial<Player> {
  return { isInspecting: false };
}

export function showOrder(order: number): PlayerChange {
  return () => ({ order });
}

export function toggleCone({ cone }: Player): Partial<Player> {
  return { cone: !cone };
}

export function toggleAll({ all }: Player): Partial<Player> {
  return { all: !all };
}

export function setAxis(axis: Axis): PlayerChange {
  return () => ({ axis, step: null });
}

export function arrange(lanes: Arrangement | null): PlayerChange {
  return () => ({ lanes });
}

export function setViewKind(show: ViewKind): PlayerChange {
  return () => ({ show });
}

export function findEvents(find: string): PlayerChange {
  return () => ({ find });
}

export function setView(view: TimeView | null): PlayerChange {
  return () => ({ view, step: null });
}

export function setOtherView(viewThere: TimeView | null): PlayerChange {
  return () => ({ viewThere });
}

/** Unlinks or links the scrolling of compared runs. Both start from the shared view. */
export function unlinkScrolling(apart: boolean): PlayerChange {
  return ({ view }) => ({ apart, viewThere: apart ? view : null });
}

export function openTab(tab: Tab): PlayerChange {
  return () => ({ tab });
}

export function setSpeed(speed: number): PlayerChange {
  return () => ({ speed });
}

/**
 * Plays or pauses. At the end, restarts from the beginning. Playing clears the selected event and
 * the open verdict, whose marks would reveal the outcome.
 */
export function playOrPause(trace: TimedRun): PlayerChange {
  return (state) => {
    if (state.playing) return pause(state);
    const at = isAtEnd(state, trace) ? 0 : state.at;
    const { lane, isPinned } = state;
    return { ...NOTHING_OPEN, ...STOPPED, lane, isPinned, playing: true, pauseAt: null, at };
  };
}

/** Pauses at a whole microsecond. Rounding down never passes an event. */
export function pause({ at }: Player): Partial<Player> {
  return { playing: false, at: Math.floor(at) };
}

/**
 * Advances the playhead by some milliseconds of real time, and stops at the end. The playhead moves
 * at a constant speed on the screen, so compressed intervals pass quickly and zooming in slows
 * playback.
 */
export function advance(millis: number, trace: TimedRun): PlayerChange {
  return (state) => {
    const { at: before, speed, view, pauseAt } = state;
    const scale = getScale(state, trace);
    const length = view
      ? scale.toAxis(view.until) - scale.toAxis(view.from)
      : scale.toAxis(trace.ends);
    const by = (millis * speed * length) / SCREENFUL;
    const end = pauseAt ?? trace.ends;
    const at = Math.min(scale.at(scale.toAxis(before) + by), end);
    // A view that holds the rest of the playback stays still.
    const holdsRest = view !== null && view.from <= at + 1 && end <= view.until + 1;
    const next = holdsRest ? view : followPlayhead(state, at, trace);
    return { at, stepped: null, playing: at < end, view: next };
  };
}

/** Goes to an event and selects it, with all of `events` in view. */
function goToAll(event: number, events: readonly number[], trace: Trace): PlayerChange {
  return (before) => ({
    ...goToEvidence(event, trace)(before),
    view: findViewOf(events, trace, before),
  });
}

/** Returns a view that shows these events. It is the present view if that shows them well. */
export function findViewOf(
  events: readonly number[],
  trace: Trace,
  { view, axis, excerpt }: Player,
): TimeView | null {
  return revealEvents(excerpt?.trace ?? trace, events, { view, axis, isNarrow: isPhone() });
}

/**
 * Highlights a verdict's witness, brings it into view and goes to its last event. If the witness is
 * empty, the selection is cleared so that it is not mistaken for evidence.
 */
export function showWitness(claim: string, witness: readonly number[], trace: Trace): PlayerChange {
  return (before) => {
    const last = witness.at(-1);
    const moved = last === undefined ? NONE_SELECTED : goToAll(last, witness, trace)(before);
    return { claim, order: 0, isInspecting: true, step: null, ...moved };
  };
}

/** Returns the last event up to the playhead, or -1 before the first. */
export function currentEvent({ at, stepped }: Player, trace: Trace): number {
  return stepped ?? trace.lastBefore(at);
}

/** Returns the inspector's event: the selection, or the last shown one of the selected node. */
export function inspectedEvent(state: Player, trace: Trace): number {
  if (state.selected !== null) return state.selected;
  let event = currentEvent(state, trace);
  const lane = state.lane ?? -1;
  const isWanted = () =>
    isShown(trace.kind(event), state.all) && (lane < 0 || trace.lane(event) === lane);
  while (event > 0 && !isWanted()) event--;
  return event < 0 ? event : findEntry(trace, event);
}

export function isAtEnd({ at }: Player, trace: TimedRun): boolean {
  return at >= trace.ends;
}

/** Returns the visible range, moved as little as needed to show the playhead. */
function followPlayhead(state: Player, at: number, trace: TimedRun): TimeView | null {
  return state.view && reveal(state.view, at, getScale(state, trace));
}

function getScale({ axis, excerpt }: Player, trace: TimedRun): TimeScale {
  return getTimeScale(excerpt?.trace ?? trace, axis);
}
