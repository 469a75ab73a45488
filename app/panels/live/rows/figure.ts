/**
 * The live figure: everything in the timeline that depends neither on its size nor on the frame.
 * A view that only brings heartbeats keeps the figure of the view before it.
 */
import { min } from 'd3-array';
import { assert } from '../../../../sim-core/base/assert.ts';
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
import { getDrops } from '../../../model/trace-index/drops.ts';
import { getTraceIndex, type TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { Focus } from '../../../timeline/plot/focus.ts';
import { createElasticScale, measureRoundTrip } from './elastic.ts';
import { findEvidence, listMessagesBehind, type Evidence } from './evidence.ts';
import { fillLanes } from './lane-contents.ts';
import { explainEmptiness, explainRestarts, listNotes, nameFolded, rankFolded } from './notes.ts';
import { findLiveRace } from './race.ts';
import {
  findEnd,
  findStart,
  fitRange,
  includeEvidence,
  includeSteps,
  listChanges,
} from './range.ts';
import { selectLiveMessages } from './selection.ts';
import { listLiveSteps, type LiveStep } from './steps.ts';
import { findPhaseTally, listTallies, type PhaseTally, type Tallies } from './tallies.ts';
import { findWriter, returnsTo, type Writer } from './writers.ts';

export interface LiveFigure {
  /** Two figures of one run are equal if their keys are. */
  readonly key: string;
  readonly episode: LiveEpisode;
  /** True if the axis follows the heartbeats after the episode, to show all messages. */
  readonly isRolling: boolean;
  /** True if the axis stops after a witness, although more has happened since. */
  readonly isStopped: boolean;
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
  /** The name under which the line above the lanes lists each folded message in view. */
  readonly folded: ReadonlyMap<Message, string>;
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
  const { view } = window;
  const sides = listLiveRows(run);
  const steps = listLiveSteps(view);
  const key = JSON.stringify([
    identifyView(view, mode),
    sides,
    steps.map(({ event, label }) => [event, label]),
  ]);
  const isSame = before?.key === key && before.traceIndex.trace.nodes === run.trace.nodes;
  const hasArrived = ({ span: { due = Infinity } }: Message) => due <= view.episode.trace.ends;
  if (isSame && !before.focus.chosen.some(hasArrived)) return before;
  const whole = indexEpisode(run, window);
  const lanes = sides.flat();
  const isOneProcess = whole.trace.nodes.length === 1;
  return {
    ...composeFigure({ whole, window, lanes, steps, isRolling, showsAll: mode.showsAll }),
    key,
    isRolling,
    pace: window.pace,
    sides,
    arrangement: isOneProcess ? defaultArrangement(whole.trace) : { lanes: lanes.map(plainLane) },
    phase: findPhaseTally(run),
  };
}

interface FigureSource {
  /** The index of the episode's window. */
  readonly whole: TraceIndex;
  readonly window: RunWindow;
  readonly lanes: readonly number[];
  readonly steps: readonly LiveStep[];
  readonly isRolling: boolean;
  readonly showsAll: boolean;
}

function composeFigure(source: FigureSource) {
  const { whole, window, lanes, isRolling, showsAll } = source;
  const { trace } = whole;
  const folding = getFolding(whole, window.picture ?? null);
  const writer = showsAll ? null : findWriter(whole, window);
  const { traceIndex, bandKey, covered = [] } = fillLanes(whole, window, writer?.broker ?? null);
  const changes = listChanges(traceIndex, lanes);
  const evidence = findEvidence(whole, window);
  const { messages, reasons } = foldMessages(source, { folding, writer, changes, evidence });
  const range = chooseRange(source, messages, changes, evidence);
  const { from, episode } = range;
  const isInTime = (event: number): boolean => trace.at(event) <= episode.until;
  const isShown = (one: Message) => joinsLanes(whole, one, lanes) && isInTime(one.span.sent);
  const front = messages.filter((one) => isShown(one) && !range.omitted.includes(one));
  const focus = createFocus(folding, front, showsAll ? folding.messages.filter(isShown) : front);
  const steps = source.steps.filter(({ event }) => !range.isStopped || isInTime(event));
  const events = listEvents(front, steps);
  const times = [...events, ...evidence.events].map((event) => trace.at(event));
  const { axisPace, timeScale } = chooseAxis(source, times, range);
  const until = findEnd(episode, times, from, axisPace);
  const axis = { axisPace, timeScale, episode };
  const first = fitRange({ from, until: Math.min(until, window.view.at) }, axis).from;
  const edge = Math.min(first, fitRange({ from, until }, axis).from);
  const isInView = ({ span }: Message): boolean =>
    span.until < 0 ? span.due === undefined : trace.at(span.until) >= edge - 1;
  const names = nameFolded(whole, window, focus, reasons);
  const folded = new Map([...names].filter(([one]) => isShown(one) && isInView(one)));
  const remarks = listRemarks(source, { ...range, bandKey, evidence }, events);
  const usual = [...Object.values(window.folds?.messages ?? {}), ...listFoldedNodes(window, lanes)];
  // The tiles of a lane's drops lie where the bar of its state would.
  const dropping = getDrops(trace).map(({ event }) => trace.lane(event));
  const states = covered.filter((wait) => !dropping.includes(trace.lane(wait.from)));
  return {
    ...axis,
    isStopped: range.isStopped,
    from,
    until,
    traceIndex,
    focus,
    waits: [...listWaits(traceIndex, focus), ...states],
    steps,
    tallies: listTallies(trace, front, folding.messages, window.pace),
    race: findLiveRace(whole, steps),
    folded,
    notes: listNotes(
      remarks,
      timeScale.axis === 'warped',
      showsAll || isRolling ? listFoldedNodes(window, lanes) : rankFolded(focus, folded, usual),
    ),
  };
}

function listRemarks(
  { whole, window }: FigureSource,
  figure: {
    readonly from: number;
    readonly bandKey: string | null;
    readonly evidence: Evidence;
    readonly hasChanges: boolean;
  },
  events: readonly number[],
): string[] {
  const { from, bandKey, evidence } = figure;
  return [
    !evidence.isComplete && 'The first cause is too old to show.',
    bandKey && `Bands show ${bandKey}.`,
    explainRestarts(window, from),
    !window.isLesson && explainEmptiness(whole, window, figure, events.length > 0),
  ].flatMap((remark) => remark || []);
}

/** True while a live system shows how it has started. */
function isOpening({ isLesson, view: { episode } }: RunWindow): boolean {
  return !isLesson && episode.from === 0 && episode.actions.length === 0;
}

function listEvents(messages: readonly Message[], steps: readonly LiveStep[]): number[] {
  return [...listEnds(messages.map(({ span }) => span)), ...steps.map(({ event }) => event)];
}

function chooseRange(
  { whole, window, steps, isRolling, showsAll }: FigureSource,
  messages: readonly Message[],
  changes: readonly number[],
  evidence: Evidence,
) {
  const { trace } = whole;
  const { episode } = window.view;
  const unit = window.isLesson && !isRolling ? measureRoundTrip(whole) : 0;
  const paced = { ...window, pace: Math.min(window.pace, unit || Infinity) };
  const first = findStart(trace, messages, paced);
  const times = [...changes, ...listEvents(messages, steps)].map((event) => trace.at(event));
  // The time in which only folded nodes act is skipped.
  const firstEffect = window.folds?.nodes ? min(times.filter((at) => at >= first)) : first;
  const [opening] = isOpening(window) ? messages : [];
  const start = opening ? trace.at(opening.span.sent) - window.pace / 2 : (firstEffect ?? first);
  const values = changes.filter((event) => trace.kind(event) !== 'end');
  const causes = listMessagesBehind(whole, [...values, ...steps.map(({ event }) => event)]);
  const demands = { evidence, causes, start };
  const wide = isRolling ? null : includeEvidence(trace, messages, demands, paced);
  const until = Math.min(episode.until, wide?.until ?? Infinity);
  const isStopped = until < episode.changedAt;
  return {
    from: includeSteps(trace, steps, wide?.from ?? start, paced),
    episode: isStopped ? { ...episode, until, changedAt: until } : episode,
    omitted: showsAll ? [] : (wide?.omitted ?? []),
    isStopped,
    hasChanges: firstEffect !== undefined,
    /** True if the range has a long time before the episode. */
    isLong: (wide?.from ?? start) < episode.from - WINDOW_SECONDS * window.pace,
  };
}

/** @param times those of the arrows, the discs and the evidence */
function chooseAxis(
  { whole, window: { isLesson, pace }, isRolling }: FigureSource,
  times: readonly number[],
  { omitted, isLong }: ReturnType<typeof chooseRange>,
): Pick<LiveFigure, 'axisPace' | 'timeScale'> {
  const { trace, spans } = whole;
  const unit = !isRolling && (isLesson || isLong) ? measureRoundTrip(whole) : 0;
  if (unit === 0) return { axisPace: pace, timeScale: getTimeScale(trace) };
  // A call whose messages make room for the evidence needs no room either.
  const sends = omitted.map(({ span }) => span.sent);
  const calls = spans.operations
    .flatMap(({ begun, ended }) => (ended < 0 ? begun : [begun, ended]))
    .filter((event) => event < (sends[0] ?? Infinity) || event > (sends.at(-1) ?? 0));
  const all = [...times, ...calls.map((event) => trace.at(event))];
  return { axisPace: Math.min(pace, unit), timeScale: createElasticScale(trace, all, unit) };
}

function identifyView({ episode, at, narration }: LiveView, { showsAll, isPlaying }: Mode) {
  const { starts, from, until, revisedAt, queues, trace } = episode;
  const { id, events } = narration.current ?? {};
  const revision = showsAll || !isPlaying || at > trace.ends ? trace.length : -1;
  return [starts, from, until, revisedAt, revision, showsAll, queues, id, events];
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

interface FoldingInput {
  readonly folding: Folding;
  readonly writer: Writer | null;
  /** The events that change something on the lanes. */
  readonly changes: readonly number[];
  readonly evidence: Evidence;
}

/** Returns the messages that matter, and names for some of the others. */
function foldMessages(
  { whole, window, lanes, steps, isRolling }: FigureSource,
  { folding, writer, changes, evidence }: FoldingInput,
) {
  const { trace } = whole;
  const { isLesson } = window;
  const { until } = window.view.episode;
  const story = steps.map(({ event }) => event);
  const { messages, reasons } = selectLiveMessages(whole, folding, {
    told: [...listMessagesBehind(whole, story), ...evidence.messages],
    causes: new Set(listMessagesBehind(whole, changes)),
    showsNoOp: isOpening(window),
    followsCauses: isLesson,
  });
  const isToWriter = (one: Message): boolean =>
    writer !== null && returnsTo(whole, one, writer) && !evidence.messages.includes(one);
  for (const reply of messages.filter(isToWriter))
    reasons.set(reply, `replies to ${trace.nodes[writer?.lane ?? -1]?.name}`);
  const isShown = (one: Message): boolean =>
    joinsLanes(whole, one, lanes) && trace.at(one.span.sent) <= until && !isToWriter(one);
  return { messages: isRolling ? [] : messages.filter(isShown), reasons };
}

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
function listWaits(
  { trace, states, spans }: TraceIndex,
  { chosen, isFolded }: Focus,
): FoldedWait[] {
  const waits = listFoldedWaits(trace, chosen, isFolded).filter(({ until }) => {
    const lane = trace.lane(until);
    const hasBoxes = [...states, ...spans.operations].some((one) => one.lane === lane);
    return trace.nodes[lane]?.group !== 'clients' && !hasBoxes;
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
