/**
 * Figure planning. Chooses the time range that a run opens at, the messages that explain it, and
 * the room that each needs. It is pure and independent of the screen, so a run has the same figure
 * in the lab, in an embed and in an exported image.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { MessageSpan, PartitionSpan } from '../../../sim-core/trace/spans.ts';
import { computeEase, type Demand } from '../axis/solve-elastic.ts';
import type { StoryPlan } from '../axis/elastic-axis.ts';
import type { TimeView } from '../axis/view.ts';
import { getDrawings } from '../trace-index/drawings.ts';
import { hasCommands } from '../trace-index/logs/log-parts.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { listArrowSpans, spreadInstants, timeArrows } from './arrows.ts';
import type { TimedArrow } from './arrows.ts';
import { demandForArrows, demandForLaneText, demandForSteps } from './demands.ts';
import { demandForDrawings, demandForCaptions, MAX_DRAWINGS, selectLeanTexts } from './demands.ts';
import { demandForFinalValues, findFinalEvent } from './final-values.ts';
import { findImpliedMessages, findKeyMessages, findOwnMessages } from './key-messages.ts';
import { findFirstAttempts, findLastChanges, findLaterResults, findOpenResult } from './related.ts';
import type { Step } from './steps.ts';
import { addContext, addMargin } from './window.ts';
import { demandForSelection, listSpans } from './selection-demands.ts';
import { selectOverview, type Selection } from './fold/overview.ts';
import { getFolding } from './fold/rule.ts';
import { demandForRace, type RaceMargin } from './race-margin.ts';
import { countSpareArrows, isOverloaded, measureLoad } from './load.ts';
import { getExchanges, isTransport } from './fold/exchanges.ts';
import { listLanes } from './unused-lanes.ts';

export interface Figure extends StoryPlan, Selection {
  readonly steps: readonly Step[];
  /** How much an overview asks of its reader (`load.ts`). */
  readonly load?: number;
  /** True if the figure is hard to read even after folding. */
  readonly isCrowded: boolean;
  /** The pairs of tracks that the figure's arrows join. */
  readonly links: readonly TimedArrow['tracks'][];
  /** The partitions whose strips get room between the lanes. */
  readonly partitions?: readonly PartitionSpan[] | undefined;
  /** The event that the column of final values follows, if the figure has one. */
  readonly final?: number | undefined;
  readonly race?: RaceMargin | undefined;
  /** Set if the figure is one frame of a stepped figure. */
  readonly frame?: FrameFocus;
}

interface FrameFocus {
  /** Send events of the messages that the frame is about, although they arrive after it. */
  readonly inFlight: ReadonlySet<number>;
  /** The last event of the previous frame. The plot is shaded up to it. */
  readonly past: number;
  /** The witness events and edits that this frame is the first to show. */
  readonly evidence: readonly number[];
}

/** What a figure must show. */
export interface FigureSubject {
  readonly steps: readonly Step[];
  /** The witness of the most severe verdict, and the events that the user edited. */
  readonly events: readonly number[];
  /** The event that completed the state which that verdict read. */
  readonly reading?: number | undefined;
  readonly race?: RaceMargin | undefined;
  readonly lacksRace?: boolean | undefined;
  readonly options: DiagramOptions | null;
}

/** The plot width in pixels that a figure is planned for. Logs beside the lanes take some of it. */
export const WIDTH = { plain: 980, withLogs: 780 } as const;
/** A figure is crowded if its demands are met by less than this factor. */
const CROWDED_EASE = 0.43;
/** Context is added only while the demands are met by this factor. */
const CONTEXT_EASE = 1.25;
/** Context may bring this many more client operations into the window. */
const MAX_CONTEXT_CALLS = 2;
/** Context is added only while the figure has at most this many arrows. */
const MAX_WITH_CONTEXT = 16;
const MARGIN_WIDTH = { before: 30, after: 50 } as const;
/** A run with nothing to point at is its own figure if it has at most this many messages. */
const MAX_PLAIN_MESSAGES = 40;
/** A figure is lean if it would have more faint arrows, or be crowded with more arrows or steps. */
const BUSY = { faint: 12, arrows: 20, steps: 4 } as const;
/** A story of so few steps, and without a witness, may not reach the result that it is about. */
const SHORT_STORY = 2;
const MAX_WHOLE_STEPS = 32;

/** Returns null for a run that takes no time, and for a long run without steps or a witness. */
export function planFigure(traceIndex: TraceIndex, subject: FigureSubject): Figure | null {
  const { trace } = traceIndex;
  const { steps, race, options } = subject;
  const outline = trace.ends > 0 ? outlineStory(traceIndex, subject) : null;
  if (!outline) return null;
  const { arrows, key, story, spreadTimes } = outline;
  const width = hasCommands(trace) && !options?.logs ? WIDTH.withLogs : WIDTH.plain;
  const getTime = (event: number): number => spreadTimes.get(event) ?? trace.at(event);
  const told = listToldSteps(steps).map(({ event }) => event);
  const final = findFinalEvent(trace, story.until, subject.reading);
  const column = demandForFinalValues(traceIndex, options, final, getTime);
  const { isStepwise } = trace.data;
  const keepApart = (events: readonly number[]): Demand[] =>
    demandForSteps(traceIndex, events.map(getTime), story, width - (column[0]?.width ?? 0));
  const texts = demandForLaneText(traceIndex, options, story);
  const own = [...demandForDrawings(trace, story), ...demandForRace(race, getTime), ...column];
  const all = [...keepApart(told), ...texts, ...own, ...demandForArrows(trace, arrows, key, story)];
  const range = extendStory(traceIndex, outline, all, width);
  const padded = addMargin(range, arrows, trace.ends);
  // A run of steps ends with the column of its final values.
  const until = Math.max(isStepwise ? 0 : padded.until, column[0]?.until ?? 0);
  const window = { ...padded, until };
  if (window.until <= window.from) return null;
  const spare = countSpareArrows(traceIndex, options, window, told.length);
  const outside = arrows.filter((arrow) => !isWithin(arrow, window));
  const stepTimes = told.map(getTime);
  const isCramped = computeEase({ demands: all, window: story, width }) < 1;
  const plan = (isLean: boolean): Figure => {
    const selection = selectOverview(traceIndex, options, { window, key, spare, isLean });
    const front = listSpans(traceIndex, selection.near);
    // A folded step gets a column only if a drawn message starts or ends there.
    const ends = listEnds([...front, ...listSpans(traceIndex, selection.faint)]);
    const times = new Set([...told, ...ends].map((event) => trace.at(event)));
    const drawn = steps.map(({ event }) => event).filter((event) => times.has(trace.at(event)));
    const rank = isLean || (isCramped && !isStepwise) ? 'margin' : 'text';
    const demands: Demand[] = [
      ...keepApart(drawn),
      ...(isLean ? selectLeanTexts(texts, stepTimes) : texts),
      ...(isStepwise ? [] : demandForCaptions(stepTimes, width, rank)),
      ...own,
      ...demandForSelection(traceIndex, selection, story, getTime),
      ...demandForArrows(trace, outside, key, { from: 0, until: 0 }),
      { from: window.from, until: range.from, width: MARGIN_WIDTH.before, rank: 'text' },
      { from: range.until, until: window.until, width: MARGIN_WIDTH.after, rank },
    ];
    const isTight = !isStepwise && computeEase({ demands, window: story, width }) < CROWDED_EASE;
    const load = measureLoad(traceIndex, selection, spare);
    const isCrowded = isTight || isOverloaded(traceIndex, selection, load);
    const pairs = timeArrows(traceIndex, front, getTime).map(({ tracks }) => tracks);
    const links = [...new Map(pairs.map((tracks) => [tracks.join(), tracks])).values()];
    return {
      ...selection,
      steps,
      load,
      isCrowded,
      links,
      demands,
      width,
      spreadTimes,
      final,
      race,
    };
  };
  const full = plan(false);
  return !isStepwise && isBusy(full) ? plan(true) : full;
}

/** Returns the story's time range with as much context as leaves room for these demands. */
function extendStory(
  { operations }: TraceIndex,
  { story, arrows }: StoryOutline,
  demands: readonly Demand[],
  width: number,
): TimeView {
  const countCalls = ({ from, until }: TimeView): number => operations.count(from, until);
  return addContext(story, arrows, (window) => {
    if (arrows.filter((arrow) => isWithin(arrow, window)).length > MAX_WITH_CONTEXT) return false;
    if (countCalls(window) > countCalls(story) + MAX_CONTEXT_CALLS) return false;
    return computeEase({ demands, window, width }) >= CONTEXT_EASE;
  });
}

function isBusy({ near, faint, steps, isCrowded }: Figure): boolean {
  const hasMany = near.size + faint.size > BUSY.arrows || steps.length > BUSY.steps;
  return steps.length > 0 && (faint.size > BUSY.faint || (isCrowded && hasMany));
}

/** Returns the messages that a step names, and those on which its event depends. */
export function findStepMessages(traceIndex: TraceIndex, step: Step): MessageSpan[] {
  const named = (step.messages ?? []).flatMap((event) => findOwnMessages(traceIndex, event));
  const { trace } = traceIndex;
  const own = [...named, ...findKeyMessages(traceIndex, step.event)];
  if (own.length > 0 || !trace.data.isStepwise) return own;
  // A counterexample breaks a connection in order to lose a message.
  return getExchanges(traceIndex)
    .messages.flatMap((message) => (isTransport(trace, message) ? [] : message.span))
    .filter(({ fate, until }) => fate === 'lost' && trace.at(until) === trace.at(step.event));
}

/** Returns the events at both ends of these messages. */
export function listEnds(messages: readonly MessageSpan[]): number[] {
  return messages.flatMap(({ sent, until }) => (until < 0 ? [sent] : [sent, until]));
}

interface StoryOutline {
  /** The arrows before folding. */
  readonly arrows: readonly TimedArrow[];
  readonly key: ReadonlySet<number>;
  /** The time range of the steps, the witness and the key messages. */
  readonly story: TimeView;
  readonly spreadTimes: ReadonlyMap<number, number>;
}

function outlineStory(
  traceIndex: TraceIndex,
  { steps, events, options, lacksRace }: FigureSubject,
): StoryOutline | null {
  const { trace } = traceIndex;
  const told = listToldSteps(steps);
  const keyMessages = [
    ...told.flatMap((step) => findStepMessages(traceIndex, step)),
    ...events.flatMap((event) => findKeyMessages(traceIndex, event)),
  ];
  const implied = [
    ...told.flatMap(({ event, messages }) => (messages?.length ? [] : event)),
    ...events.filter((event) => trace.type(event) === 'executed'),
  ].flatMap((event) => findImpliedMessages(traceIndex, event));
  // A counterexample that delivers nothing is about the messages that it leaves in flight.
  if (trace.data.isStepwise && keyMessages.length === 0 && told === steps) {
    keyMessages.push(...traceIndex.spans.messages.slice(0, MAX_PLAIN_MESSAGES));
  }
  // Without a story, the witness alone must explain the run, so its operations are shown whole.
  const operations = steps.length > 0 ? [] : traceIndex.spans.operations;
  const invocations = operations.filter(({ ended }) => events.includes(ended));
  const anchors = [
    ...steps.map(({ event }) => event),
    ...events,
    ...invocations.map(({ begun }) => begun),
    ...listEnds(keyMessages),
  ];
  if (anchors.length === 0) {
    const { intervals } = getFolding(traceIndex, options);
    if (trace.length === 0 || intervals.count(0, trace.ends) > MAX_PLAIN_MESSAGES) return null;
    anchors.push(0, trace.length - 1);
  }
  anchors.push(...listDrawnAnchors(traceIndex), ...findRecovery(traceIndex, steps.at(-1)));
  const isShort = events.length === 0 && steps.length === SHORT_STORY && !trace.data.isStepwise;
  if (lacksRace || isShort) {
    anchors.push(...findLaterResults(traceIndex, options, Math.max(...anchors), lacksRace));
  }
  if (events.length === 0) {
    const results = findOpenResult(traceIndex, options, steps.at(-1)?.event ?? -1);
    anchors.push(...results);
    implied.push(...results.flatMap((event) => findKeyMessages(traceIndex, event)));
    anchors.push(...findLastChanges(traceIndex, options, Math.max(...anchors)));
  }
  anchors.push(...listBroadcastEnds(traceIndex, keyMessages, anchors));
  const start = Math.min(...anchors);
  const last = Math.max(...anchors);
  const around = { from: trace.at(start), until: trace.at(last) };
  const listed = [...new Set([...listArrowSpans(traceIndex, options, around), ...keyMessages])];
  const earlier = listed.filter(({ sent }) => sent < start);
  const attempts = findFirstAttempts(traceIndex, keyMessages, earlier);
  const first = Math.min(start, ...attempts.map(({ sent }) => sent));
  const range = { ...around, from: trace.at(first) };
  const spreadTimes = spreadInstants(trace, [
    ...listed,
    ...listArrowSpans(traceIndex, null, around),
  ]);
  const getTime = (event: number): number => spreadTimes.get(event) ?? trace.at(event);
  // An instant is shown whole, because the playhead and the link hold whole microseconds.
  const from = getTime(trace.lastBefore(range.from - 1) + 1);
  return {
    arrows: timeArrows(traceIndex, listed, getTime),
    key: new Set([...keyMessages, ...implied].map(({ sent }) => sent)),
    story: { from, until: getTime(trace.lastBefore(range.until)) },
    spreadTimes,
  };
}

/** If a story ends with the loss of a call's message, the figure goes on to the call's success. */
function findRecovery({ trace, spans }: TraceIndex, last: Step | undefined): number[] {
  if (!last?.isEdit || trace.kind(last.event) !== 'lose') return [];
  const lanes = listLanes(trace, [last.event]);
  const call = spans.operations.find(({ lane, begun, ended, outcome }) => {
    return lanes.includes(lane) && begun < last.event && last.event < ended && outcome === 'ok';
  });
  return call ? [call.ended] : [];
}

/** The rest of a broadcast may lengthen the story by this share. */
const MAX_EXTENSION = 0.25;

/** A broadcast that the figure cuts off would seem not to reach its other receivers. */
function listBroadcastEnds(
  traceIndex: TraceIndex,
  messages: readonly MessageSpan[],
  anchors: readonly number[],
): number[] {
  const { trace } = traceIndex;
  const last = Math.max(...anchors);
  const limit = trace.at(last) + MAX_EXTENSION * (trace.at(last) - trace.at(Math.min(...anchors)));
  return messages
    .flatMap(({ sent }) => getExchanges(traceIndex).find(sent)?.broadcast ?? [])
    .map(({ span }) => span.until)
    .filter((end) => end > last && trace.at(end) <= limit);
}

/** A counterexample that is too long to draw whole is folded around its captioned steps. */
function listToldSteps(steps: readonly Step[]): readonly Step[] {
  return steps.length > MAX_WHOLE_STEPS ? steps.filter(({ isMinor }) => !isMinor) : steps;
}

/** Returns the values and cuts, which a figure shows in full unless the run draws too much. */
function listDrawnAnchors({ trace }: TraceIndex): number[] {
  const whole = getDrawings(trace).items.filter(({ drawn: { shape } }) => {
    return shape === 'value' || shape === 'cut';
  });
  return whole.length > MAX_DRAWINGS ? [] : whole.flatMap(({ event, last }) => [event, last]);
}

function isWithin(arrow: TimeView, { from, until }: TimeView): boolean {
  return arrow.until >= from && arrow.from <= until;
}
