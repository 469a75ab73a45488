/**
 * The live figure: everything in the timeline that depends neither on its size nor on the frame.
 * A view that only brings heartbeats keeps the figure of the view before it.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { LiveEpisode, LiveView } from '../../../../sim-core/run/live/view.ts';
import { openTrace, type Trace } from '../../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import {
  attachWindow,
  getWindow,
  WINDOW_SECONDS,
  type RunWindow,
} from '../../../model/axis/window.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { getFolding, type Folding } from '../../../model/figure/fold/rule.ts';
import { listFoldedWaits, type FoldedWait } from '../../../model/figure/fold/waits.ts';
import { listEnds } from '../../../model/figure/plan.ts';
import type { RaceMargin } from '../../../model/figure/race-margin.ts';
import { defaultArrangement, plainLane, type Arrangement } from '../../../model/run/arrangement.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { listLiveRows } from '../../../model/run/row-places.ts';
import type { Sides } from '../../../model/run/sides.ts';
import { getTraceIndex, type TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { Focus } from '../../../timeline/plot/focus.ts';
import { createElasticScale, measureRoundTrip } from './elastic.ts';
import { fillLanes } from './lane-contents.ts';
import { findLiveRace } from './race.ts';
import { findEnd, findStart, includeSteps, skipEmptyStart } from './range.ts';
import { selectLiveMessages } from './selection.ts';
import { listLiveSteps, type LiveStep } from './steps.ts';
import { findPhaseTally, listTallies, type PhaseTally, type Tallies } from './tallies.ts';
import { findWriter, returnsTo } from './writers.ts';

export interface LiveFigure {
  /** Two figures of one run are equal if their keys are. */
  readonly key: string;
  readonly episode: LiveEpisode;
  /** True if the axis follows the heartbeats after the episode, to show all messages. */
  readonly isRolling: boolean;
  readonly pace: number;
  /** The pace that sets the least length of the axis. A lesson's follows its messages. */
  readonly axisPace: number;
  readonly timeScale: TimeScale;
  /** The time of the first event that the axis must show. */
  readonly from: number;
  /** The time at which the axis ends once the episode is over. */
  readonly until: number;
  readonly traceIndex: TraceIndex;
  readonly sides: Sides;
  readonly arrangement: Arrangement;
  readonly focus: Focus;
  /** The bars below the lanes. */
  readonly waits: readonly FoldedWait[];
  readonly steps: readonly LiveStep[];
  readonly tallies: Tallies;
  readonly phase: PhaseTally | null;
  readonly race: RaceMargin | undefined;
  /** The line above the lanes, from the longest form to the shortest. */
  readonly notes: readonly string[];
}

type Mode = Readonly<Record<'showsAll' | 'isPlaying', boolean>>;

/** @param before is returned if the view changes nothing in it */
export function planLiveFigure(run: OpenRecording, mode: Mode, before?: LiveFigure): LiveFigure {
  const own = getWindow(run.trace);
  assert(own !== null, 'a live figure needs a window');
  // A paused picture unfolds in place.
  const mayRoll = mode.showsAll && (mode.isPlaying || before?.isRolling === true);
  const isRolling = mayRoll && hasLaterMessages(run, own.view.episode);
  const window = isRolling ? followPresent(own) : own;
  const { view, pace } = window;
  const { episode } = view;
  const sides = listLiveRows(run);
  const steps = listLiveSteps(view);
  const key = JSON.stringify([
    identifyView(view, mode),
    sides,
    steps.map(({ event, label }) => [event, label]),
  ]);
  const isSame = before?.key === key && before.traceIndex.trace.nodes === run.trace.nodes;
  const hasArrived = ({ span: { due = Infinity } }: Message): boolean => due <= episode.trace.ends;
  if (isSame && !before.focus.chosen.some(hasArrived)) return before;
  const whole = indexEpisode(run, window);
  const { trace } = whole;
  const lanes = sides.flat();
  const { front, focus, folded, bare } = foldMessages(whole, window, lanes, { ...mode, isRolling });
  const { traceIndex, bandKey, covered = [] } = fillLanes(whole, window, bare);
  const events = [...listEnds(front.map(({ span }) => span)), ...steps.map(({ event }) => event)];
  const times = events.map((event) => trace.at(event));
  const { axisPace, timeScale } = chooseAxis(whole, window, isRolling ? null : times);
  const paced = { ...window, pace: axisPace };
  const start = findStart(trace, front, paced);
  const firstEffect = window.folds?.nodes
    ? skipEmptyStart(traceIndex, lanes, events, start)
    : start;
  const from = includeSteps(trace, steps, firstEffect ?? start, paced);
  const remark = bandKey
    ? `Bands show ${bandKey}.`
    : window.isLesson
      ? explainAxis(timeScale)
      : explainEmptiness(whole, episode, events, firstEffect);
  return {
    key,
    episode,
    isRolling,
    pace,
    axisPace,
    timeScale,
    from,
    until: findEnd(episode, times, from, axisPace),
    traceIndex,
    sides,
    arrangement:
      trace.nodes.length === 1 ? defaultArrangement(trace) : { lanes: lanes.map(plainLane) },
    focus,
    waits: [...listWaits(traceIndex, focus), ...covered],
    steps,
    tallies: listTallies(trace, front, focus.folding.messages, pace),
    phase: findPhaseTally(run),
    race: findLiveRace(whole, steps),
    notes: listNotes(remark, [...folded, ...listFoldedNodes(window, lanes)]),
  };
}

/** @param times those of the arrows and the discs, or null if the axis follows the heartbeats */
function chooseAxis(
  whole: TraceIndex,
  { isLesson, pace }: RunWindow,
  times: readonly number[] | null,
): Pick<LiveFigure, 'axisPace' | 'timeScale'> {
  const { trace, spans } = whole;
  const unit = isLesson ? measureRoundTrip(whole) : 0;
  if (!times || unit === 0) return { axisPace: pace, timeScale: getTimeScale(trace) };
  const calls = spans.operations.flatMap(({ begun, ended }) =>
    ended < 0 ? begun : [begun, ended],
  );
  const all = [...times, ...calls.map((event) => trace.at(event))];
  return { axisPace: Math.min(pace, unit), timeScale: createElasticScale(trace, all, unit) };
}

function identifyView({ episode, at, narration }: LiveView, { showsAll, isPlaying }: Mode) {
  const { from, until, revisedAt, trace } = episode;
  const revision = showsAll || !isPlaying || at > trace.ends ? trace.length : -1;
  return [from, until, revisedAt, revision, showsAll, narration.current?.id];
}

function hasLaterMessages({ trace, spans }: OpenRecording, { until }: LiveEpisode): boolean {
  const last = spans.messages.at(-1);
  return last !== undefined && trace.at(last.sent) > until;
}

/** Replaces the episode with the recent past, which has no steps and does not end. */
function followPresent(window: RunWindow): RunWindow {
  const { view, pace } = window;
  const { trace, indexes, at } = view;
  const reach = WINDOW_SECONDS * pace;
  const times = { starts: at - reach, from: at, until: (view.nextAt ?? at) + reach };
  const episode = { ...view.episode, ...times, trace, indexes, actions: [] };
  return { ...window, view: { ...view, episode } };
}

/** Returns the messages that matter, the names of what is folded, and a lane without bands. */
function foldMessages(
  whole: TraceIndex,
  window: RunWindow,
  lanes: readonly number[],
  { showsAll, isRolling }: Readonly<Record<'showsAll' | 'isRolling', boolean>>,
) {
  const { trace } = whole;
  const folding = getFolding(whole, window.picture ?? null);
  const writer = showsAll ? null : findWriter(whole, window);
  const isShown = (one: Message): boolean =>
    joinsLanes(whole, one, lanes) &&
    trace.at(one.span.sent) <= window.view.episode.until &&
    !(writer && returnsTo(whole, one, writer));
  const told = window.isLesson ? listLiveSteps(window.view).map(({ event }) => event) : [];
  const { messages, omitted } = selectLiveMessages(whole, folding, told);
  const front = isRolling ? [] : messages.filter(isShown);
  const drawn = showsAll ? folding.messages.filter(isShown) : front;
  const usual = window.folds?.messages ?? (drawn.length < folding.messages.length ? ROUTINE : []);
  const replies = writer ? [`replies to ${trace.nodes[writer.lane]?.name}`] : [];
  return {
    front,
    focus: createFocus(folding, front, drawn),
    folded: showsAll ? [] : [...usual, ...replies, ...omitted],
    bare: writer?.broker ?? null,
  };
}

/** @param events those of the arrows and the discs */
function explainEmptiness(
  whole: TraceIndex,
  { from, actions }: LiveEpisode,
  events: readonly number[],
  firstEffect: number | undefined,
): string | null {
  if (actions.length === 0)
    return from === 0 && events.length === 0 ? 'Your actions will appear here.' : null;
  if (firstEffect === undefined) return 'These nodes are not affected so far.';
  const isSilent = whole.spans.messages.length === 0;
  return isSilent ? 'No message was sent in this time.' : null;
}

function explainAxis({ axis }: TimeScale): string | null {
  return axis === 'warped' ? 'Waits are shortened.' : null;
}

const ROUTINE = ['routine messages'];

/** The open spans reach beyond every frame, so that the frames can share one index. */
function indexEpisode(run: OpenRecording, window: RunWindow): TraceIndex {
  const { episode, indexes, status } = window.view;
  const { nodes, guide, values, texts, details } = run.trace.data;
  // The sum of two whole times is whole.
  const ends = (episode.until + 100 * window.pace) as Trace['ends'];
  const shared = { nodes, values, texts, details, ...(guide && { guide }) };
  const trace = openTrace({ ...episode.trace, ...shared, ends });
  attachWindow(trace, window);
  const arrivals = new Map(status.messages.map(({ event, due }) => [indexes[event], due]));
  const spans = window.episodeSpans.read(trace);
  const messages = spans.messages.map((span) => {
    const due = arrivals.get(episode.indexes[span.from]) ?? null;
    return due === null ? span : { ...span, due };
  });
  return getTraceIndex(trace, { ...spans, messages });
}

function joinsLanes(
  { trace }: TraceIndex,
  { span: { sent } }: Message,
  lanes: readonly number[],
): boolean {
  const ends = [trace.lane(sent), trace.peerLane(sent)];
  // A single process has a row for each thread, and their calls are its arrows.
  if (trace.nodes.length === 1) return true;
  return trace.kind(sent) === 'send' && ends.every((lane) => lanes.includes(lane));
}

/** A client's call already shows that it waits, and so do a leader's phases. */
function listWaits({ trace, states }: TraceIndex, { chosen, isFolded }: Focus): FoldedWait[] {
  const waits = listFoldedWaits(trace, chosen, isFolded).filter(({ until }) => {
    const lane = trace.lane(until);
    return trace.nodes[lane]?.group !== 'clients' && !states.some((one) => one.lane === lane);
  });
  // A wait that overlaps an earlier one shows only its rest.
  return waits.map((wait) => {
    const earlier = waits.filter(
      ({ until }) => until < wait.until && trace.lane(until) === trace.lane(wait.until),
    );
    return { ...wait, from: Math.max(wait.from, ...earlier.map(({ until }) => until)) };
  });
}

function createFocus(
  folding: Folding,
  front: readonly Message[],
  chosen: readonly Message[],
): Focus {
  const strong = new Set(front);
  const drawn = new Set(chosen);
  return {
    folding,
    chosen,
    key: new Set(front.map(({ span }) => span.sent)),
    isFolding: true,
    isFigure: false,
    getDepth: (one) => (strong.has(one) ? 'front' : drawn.has(one) ? 'faint' : 'folded'),
    isFolded: (one) => !drawn.has(one),
  };
}

function listFoldedNodes({ folds, view }: RunWindow, lanes: readonly number[]): string[] {
  const shown = lanes.map((lane) => view.trace.nodes[lane]?.name);
  return (folds?.nodes ?? []).filter((name) => !shown.includes(name));
}

function listNotes(first: string | null, folded: readonly string[]): string[] {
  if (folded.length === 0) return first ? [first] : [];
  const describe = (names: readonly string[]): string => {
    const list = formatList(names);
    return `${list.charAt(0).toUpperCase()}${list.slice(1)} are folded.`;
  };
  const shorter = folded.slice(1).map((_, n) => [...folded.slice(0, -n - 1), 'more']);
  const lines = [folded, ...shorter].map(describe);
  return first ? [...lines.map((line) => `${first} ${line}`), first] : lines;
}
