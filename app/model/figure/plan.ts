/**
 * Figure planning. Chooses the time range that a run opens at, the messages that explain it, and
 * the room that each needs. It is pure and independent of the screen, so a run has the same figure
 * in the lab, in an embed and in an exported image.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { computeEase, type Demand } from '../axis/elastic.ts';
import type { StoryPlan } from '../axis/story.ts';
import type { TimeView } from '../axis/view.ts';
import { getDrawings } from './drawings.ts';
import { hasCommands } from '../trace-index/logs/log-parts.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { countMessages, listArrowSpans, spreadInstants, timeArrows } from './arrows.ts';
import type { TimedArrow } from './arrows.ts';
import { demandForArrows, demandForLaneText, demandForSteps } from './demands.ts';
import { demandForDrawings, MAX_DRAWINGS } from './demands.ts';
import { demandForFinalValues, findFinalEvent } from './final-values.ts';
import { findKeyMessages, findNearMessages, findOwnMessage } from './key-messages.ts';
import { findFirstAttempts, findLastChanges, findMissingReplies } from './related.ts';
import type { Step } from './steps.ts';
import { addContext, addMargin } from './window.ts';

export interface Figure extends StoryPlan {
  readonly steps: readonly Step[];
  /** Send events of the messages on which the steps and the witness depend. */
  readonly key: ReadonlySet<number>;
  /** Send events of the messages that stay visible when there is no room for all. */
  readonly near: ReadonlySet<number>;
  /** True if the axis has room only for the `near` messages. */
  readonly isCrowded: boolean;
  /** The pairs of tracks that the figure's arrows join. */
  readonly links: readonly TimedArrow['tracks'][];
  /** The event that the column of final values follows, if the figure has one. */
  readonly final?: number | undefined;
  /** Set if the figure is one frame of a stepped figure. */
  readonly frame?: FrameFocus;
}

/** What a frame draws. It hides every other message, and `near` lists those in front. */
interface FrameFocus {
  /** Send events of the messages that are drawn faintly: the past, and distant causes. */
  readonly faint: ReadonlySet<number>;
  /** Send events of the messages that the frame is about, although they arrive after it. */
  readonly inFlight: ReadonlySet<number>;
  /** The last event of the previous frame. Marks up to it are dimmed. */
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
  readonly options: DiagramOptions | null;
}

/** The plot width in pixels that a figure is planned for. Logs beside the lanes take some of it. */
export const WIDTH = { plain: 980, withLogs: 780 } as const;
/** A figure is crowded if its demands are met by less than this factor. */
const CROWDED_EASE = 0.43;
/** Context is added only while the demands are met by this factor. */
const CONTEXT_EASE = 1.25;
/** Context may bring this many more client operations into the window. */
const MAX_CONTEXT_CALLS = 4;
/** Width of a hidden message in a crowded figure. Zooming in then gives it a slope. */
const HIDDEN_WIDTH = 4;
const MARGIN_WIDTH = { before: 30, after: 50 } as const;
/** A run with nothing to point at is its own figure if it has at most this many messages. */
const MAX_PLAIN_MESSAGES = 40;

/** Returns null for a run that takes no time, and for a long run without steps or a witness. */
export function planFigure(traceIndex: TraceIndex, subject: FigureSubject): Figure | null {
  const { trace } = traceIndex;
  const { steps, options } = subject;
  const selection = trace.ends > 0 ? selectArrows(traceIndex, subject) : null;
  if (!selection) return null;
  const { arrows, key, story, spreadTimes } = selection;
  const width = hasCommands(trace) && !options?.logs ? WIDTH.withLogs : WIDTH.plain;
  const getTime = (event: number): number => spreadTimes.get(event) ?? trace.at(event);
  const stepTimes = steps.map(({ event }) => getTime(event));
  const final = findFinalEvent(trace, story.until, subject.reading);
  const column = demandForFinalValues(traceIndex, options, final, getTime);
  const { isStepwise } = trace.data;
  const listDemands = (shown: readonly TimedArrow[]): Demand[] => [
    ...demandForArrows(trace, shown, key, story),
    ...demandForSteps(traceIndex, stepTimes, story, width - (column[0]?.width ?? 0)),
    ...demandForLaneText(traceIndex, options, story),
    ...demandForDrawings(trace, story),
    ...column,
  ];
  const all = listDemands(arrows);
  const isCrowded =
    !isStepwise && computeEase({ demands: all, window: story, width }) < CROWDED_EASE;
  const spans = arrows.map(({ span }) => span);
  const near = findNearMessages(traceIndex, key, spans);
  const isNear = ({ span }: TimedArrow): boolean => near.has(span.sent);
  const demands = isCrowded
    ? [...listDemands(arrows.filter(isNear)), ...arrows.map(demandForHidden)]
    : all;
  const countCalls = ({ from, until }: TimeView): number =>
    traceIndex.operations.count(from, until);
  const range = addContext(story, arrows, (window) => {
    if (isCrowded || countCalls(window) > countCalls(story) + MAX_CONTEXT_CALLS) return false;
    return computeEase({ demands, window, width }) >= CONTEXT_EASE;
  });
  const padded = addMargin(range, arrows, trace.ends);
  // A run of steps ends with the column of its final values.
  const until = Math.max(isStepwise ? 0 : padded.until, column[0]?.until ?? 0);
  const window = { ...padded, until };
  demands.push(
    { from: window.from, until: range.from, width: MARGIN_WIDTH.before, rank: 'text' },
    { from: range.until, until: window.until, width: MARGIN_WIDTH.after, rank: 'text' },
  );
  if (window.until <= window.from) return null;
  const inside = arrows.filter(({ from, until }) => until >= window.from && from <= window.until);
  const links = [...new Map(inside.map(({ tracks }) => [tracks.join(), tracks])).values()];
  return { steps, key, near, isCrowded, links, demands, window, width, spreadTimes, final };
}

/** Returns the messages that a step names, and those on which its event depends. */
export function findStepMessages(traceIndex: TraceIndex, step: Step): MessageSpan[] {
  const named = (step.messages ?? []).flatMap((event) => findOwnMessage(traceIndex, event) ?? []);
  return [...named, ...findKeyMessages(traceIndex, step.event)];
}

/** Returns the events at both ends of these messages. */
export function listEnds(messages: readonly MessageSpan[]): number[] {
  return messages.flatMap(({ sent, until }) => (until < 0 ? [sent] : [sent, until]));
}

interface ArrowSelection {
  readonly arrows: readonly TimedArrow[];
  readonly key: ReadonlySet<number>;
  /** The time range of the steps, the witness and the key messages. */
  readonly story: TimeView;
  readonly spreadTimes: ReadonlyMap<number, number>;
}

function selectArrows(
  traceIndex: TraceIndex,
  { steps, events, options }: FigureSubject,
): ArrowSelection | null {
  const { trace } = traceIndex;
  const keyMessages = [
    ...steps.flatMap((step) => findStepMessages(traceIndex, step)),
    ...events.flatMap((event) => findKeyMessages(traceIndex, event)),
  ];
  // A counterexample that delivers nothing is about the messages that it leaves in flight.
  if (trace.data.isStepwise && keyMessages.length === 0) {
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
    if (trace.length === 0 || countMessages(traceIndex, options) > MAX_PLAIN_MESSAGES) return null;
    anchors.push(0, trace.length - 1);
  }
  anchors.push(...listDrawnAnchors(traceIndex));
  if (events.length === 0) {
    anchors.push(...findLastChanges(traceIndex, options, Math.max(...anchors)));
  }
  const [start, last] = [Math.min(...anchors), Math.max(...anchors)];
  const around = { from: trace.at(start), until: trace.at(last) };
  const listed = [...new Set([...listArrowSpans(traceIndex, options, around), ...keyMessages])];
  const listFrom = (first: number): MessageSpan[] =>
    listed.filter(({ sent }) => first <= sent && sent <= last);
  const earlier = listed.filter(({ sent }) => sent < start);
  const attempts = findFirstAttempts(traceIndex, listFrom(start), earlier);
  const first = Math.min(start, ...attempts.map(({ sent }) => sent));
  const range = { ...around, from: trace.at(first) };
  const missing = findMissingReplies(traceIndex, listFrom(first), last);
  const spans = [...listed, ...missing];
  const spreadTimes = spreadInstants(trace, spans);
  const getTime = (event: number): number => spreadTimes.get(event) ?? trace.at(event);
  // An instant is shown whole, because the playhead and the link hold whole microseconds.
  const from = getTime(trace.lastBefore(range.from - 1) + 1);
  return {
    arrows: timeArrows(traceIndex, spans, getTime),
    key: new Set([...keyMessages, ...missing].map(({ sent }) => sent)),
    story: { from, until: getTime(trace.lastBefore(range.until)) },
    spreadTimes,
  };
}

/** Returns the values and cuts, which a figure shows in full unless the run draws too much. */
function listDrawnAnchors({ trace }: TraceIndex): number[] {
  const whole = getDrawings(trace).items.filter(({ drawn: { shape } }) => {
    return shape === 'value' || shape === 'cut';
  });
  return whole.length > MAX_DRAWINGS ? [] : whole.flatMap(({ event, last }) => [event, last]);
}

function demandForHidden({ from, until }: TimedArrow): Demand {
  return { from, until, width: HIDDEN_WIDTH, rank: 'message' };
}
