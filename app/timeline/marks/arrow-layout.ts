/** Arrow layout: selects the messages and calls to draw, and computes their paths and styles. */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { filterIntervals, type Intervals } from '../../model/axis/intervals.ts';
import { hasOwnStoryScale } from '../../model/axis/story.ts';
import type { Emphasis } from '../../model/canvas/emphasis.ts';
import type { Label } from '../../model/canvas/geometry.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getBackground, isBackgroundCall } from '../../model/trace-index/background.ts';
import { getCalls, isReturn } from '../../model/trace-index/calls.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { getEmphasis, type Drawing } from '../plot/drawing.ts';
import { getFocus } from '../plot/focus.ts';
import { computeArrowPath, type ArrowPath } from './arrow-path.ts';
import { stopAtSteps } from './steps.ts';

export interface ArrowMark extends ArrowPath {
  /** Index of the message, or -1 for a call between threads. */
  readonly message: number;
  readonly sent: number;
  readonly until: number;
  readonly shape: 'request' | 'reply';
  /** True for a duplicate, which is drawn thinner. */
  readonly copy: boolean;
  /** True for a message between servers in a run with clients. It is drawn fainter. */
  readonly quiet: boolean;
  /** True for a message that changed nothing, such as a heartbeat. It is drawn faintest. */
  readonly idle: boolean;
  /** True for background traffic that is not highlighted. */
  readonly isBackground: boolean;
  /** True if the story or the verdict depends on it. It is drawn heavier. */
  readonly isKey: boolean;
  readonly weight: Emphasis;
  /** True if the user changed the delivery outcome. */
  readonly isEdited: boolean;
  /** True for a labelled reply that reports an error. */
  readonly isError: boolean;
  readonly label: Label | null;
  /** The reason for the loss or delay. */
  readonly reason: Label | null;
}

export interface ArrowLayout {
  /** Without labels. */
  readonly arrows: readonly ArrowMark[];
  /** The arrows that labels should not cross. */
  readonly front: readonly ArrowMark[];
  /** False if there are too many arrows to label any but the key ones. */
  readonly hasLabels: boolean;
  /** True if there are too many messages to draw them all. */
  readonly omitsMessages: boolean;
}

/** Above this many visible messages, arrows are drawn fainter. */
const MAX_STRONG = { whole: 400, bare: 40 } as const;
/** Above this many, a figure draws all but its key messages fainter. */
const MAX_EVEN_FIGURE = 20;
/** Maximum number of arrows. The longest are kept. */
const MAX_ARROWS = 400;
/** Above this many messages, events are no longer dots, and only a few arrows are drawn. */
const DENSE_THRESHOLD = 2500;
const MAX_DENSE_ARROWS = 120;
const MAX_LABELLED = 160;

const cache = new WeakMap<Drawing, ArrowLayout>();

/** Cached per drawing, because captions must avoid the arrows before these get their labels. */
export function getArrowLayout(drawing: Drawing): ArrowLayout {
  return memoize(cache, drawing, () => {
    const { arrows: messages, total } = layOutMessages(drawing);
    const arrows = styleForFrame(drawing, [...messages, ...layOutCalls(drawing)]);
    const front = arrows.filter(isInFront);
    const isFew = front.length <= MAX_LABELLED && total <= MAX_ARROWS;
    const hasLabels = isFew && drawing.furniture === 'whole';
    // A recording's repeated messages are hidden as heartbeats, but their losses still matter.
    const isRecording = drawing.traceIndex.trace.data.annotations !== undefined;
    const omitsMessages = total > MAX_ARROWS || (isRecording && getFocus(drawing).hidesBackground);
    return { arrows, front, hasLabels, omitsMessages };
  });
}

/** A frame chooses its own foreground, whatever the lesson counts as background traffic. */
function styleForFrame({ traceIndex }: Drawing, arrows: ArrowMark[]): ArrowMark[] {
  const figure = getFigure(traceIndex.trace);
  if (!figure?.frame) return arrows;
  return arrows.map((arrow) => {
    const isNear = figure.near.has(arrow.sent);
    const weight = arrow.weight === 'lit' && !isNear ? 'plain' : arrow.weight;
    return { ...arrow, weight, quiet: false, idle: false, isBackground: !isNear };
  });
}

export function isInFront({ idle, isBackground, weight }: ArrowMark): boolean {
  return weight === 'lit' || !(idle || isBackground);
}

/** True if the drawing hides this message. Highlighted and edited messages are always drawn. */
export function isMessageHidden(drawing: Drawing, number: number): boolean {
  const { traceIndex, options } = drawing;
  const message = traceIndex.spans.messages[number];
  if (!message) return false;
  const isBackground =
    traceIndex.idle.messages[number] === 1 ||
    getBackground(traceIndex, options)?.messages[number] === 1;
  return (
    getFocus(drawing).isHidden(message, isBackground) &&
    getEmphasis(drawing, message.sent, message.until) !== 'lit' &&
    !isEditedByUser(traceIndex.trace, message)
  );
}

/** @returns the arrows, and the number of visible messages that they were chosen from */
function layOutMessages(drawing: Drawing): { arrows: ArrowMark[]; total: number } {
  const { traceIndex, plot, marked, request, omissions } = drawing;
  const { from, until } = plot.visible;
  const { key, hidesBackground } = getFocus(drawing);
  const significant =
    getBackground(traceIndex, drawing.options)?.significant ?? traceIndex.significant;
  const candidates = hidesBackground ? significant : traceIndex.messages;
  const total = candidates.count(from, until);
  const most = total > DENSE_THRESHOLD ? MAX_DENSE_ARROWS : MAX_ARROWS;
  // The longest calls between spans would look like the only calls.
  const limit = total > most && getContent(traceIndex.trace.data) === 'spans' ? 0 : most;
  const { starts, ends } = traceIndex.messages;
  const figure = getFigure(traceIndex.trace);
  const framed = figure?.frame ? [...figure.near, ...figure.frame.faint] : [];
  const required = [...marked, ...request, ...key, ...framed]
    .map((event) => traceIndex.spanByEvent[event] ?? -1)
    .filter((number) => number >= 0 && starts[number]! <= until && ends[number]! >= from);
  const longest = candidates.longest(plot.visible, limit);
  // Heartbeats must not displace the messages that matter.
  const preferred =
    total > limit && !hidesBackground ? significant.longest(plot.visible, limit) : [];
  const ofClients =
    total > limit && hasOwnStoryScale(traceIndex.trace)
      ? getClientMessages(traceIndex).longest(plot.visible, limit / 2)
      : [];
  const chosen = [...new Set([...ofClients, ...preferred, ...longest])].slice(0, limit);
  const numbers = [...new Set([...chosen, ...required])]
    .filter((number) => !isMessageHidden(drawing, number))
    .sort((a, b) => a - b);
  const tooMany = total - chosen.length;
  omissions.note({ number: tooMany, noun: 'message' });
  omissions.noteHidden(traceIndex.messages.count(from, until) - numbers.length - tooMany);
  const isBusyFigure = plot.timeScale.axis === 'story' && key.size > 0 && total > MAX_EVEN_FIGURE;
  const isFaint =
    (isBusyFigure || total > MAX_STRONG[drawing.furniture]) && total <= DENSE_THRESHOLD;
  return { total, arrows: numbers.flatMap((one) => layOutMessage(drawing, one, isFaint) ?? []) };
}

const clientMessages = new WeakMap<TraceIndex, Intervals>();

/** The servers' traffic must not displace the messages of a history's operations. */
function getClientMessages(traceIndex: TraceIndex): Intervals {
  return memoize(clientMessages, traceIndex, () => {
    return filterIntervals(traceIndex.messages, (number) => traceIndex.quiet[number] === 0);
  });
}

function layOutMessage(drawing: Drawing, number: number, isFaint: boolean): ArrowMark | null {
  const { traceIndex } = drawing;
  const message = traceIndex.spans.messages[number];
  const arrow = message && layOutArrow(drawing, message);
  if (!arrow) return null;
  const isEdited = isEditedByUser(traceIndex.trace, message);
  const inBackground = getBackground(traceIndex, drawing.options)?.messages[number] === 1;
  return {
    ...arrow,
    message: number,
    shape: traceIndex.replies[number] === 1 ? 'reply' : 'request',
    quiet: !arrow.isKey && (isFaint || traceIndex.quiet[number] === 1),
    idle: !arrow.isKey && traceIndex.idle.messages[number] === 1,
    isBackground: inBackground && !arrow.isKey && arrow.weight !== 'lit' && !isEdited,
    isEdited,
  };
}

/** Lays out the calls between threads that have their own rows. */
function layOutCalls(drawing: Drawing): ArrowMark[] {
  const { traceIndex, plot, options, omissions } = drawing;
  if (plot.rows.every(({ strand }) => strand === null)) return [];
  const { trace } = traceIndex;
  const { spans, intervals } = getCalls(traceIndex);
  if (intervals.count(plot.visible.from, plot.visible.until) > DENSE_THRESHOLD) return [];
  const calls = intervals
    .longest(plot.visible, DENSE_THRESHOLD)
    .sort((a, b) => a - b)
    .flatMap((number) => spans[number] ?? [])
    .filter(({ sent, until }) => plot.rowOf(sent) !== plot.rowOf(until));
  const isBackground = ({ sent }: MessageSpan): boolean => isBackgroundCall(trace, options, sent);
  const shown = calls.filter((call) => !getFocus(drawing).isHidden(call, isBackground(call)));
  omissions.noteHidden(calls.length - shown.length);
  omissions.note({ number: shown.length - MAX_ARROWS, noun: 'call' });
  return shown.slice(0, MAX_ARROWS).flatMap((call): ArrowMark[] => {
    const arrow = layOutArrow(drawing, call);
    if (!arrow) return [];
    const shape = isReturn(trace.type(call.sent)) ? 'reply' : 'request';
    const isFaded = isBackground(call) && !arrow.isKey && arrow.weight !== 'lit';
    return [{ ...arrow, shape, isBackground: isFaded }];
  });
}

/** Returns a plain arrow, or null if the message is not visible. */
function layOutArrow(drawing: Drawing, message: MessageSpan): ArrowMark | null {
  const path = computeArrowPath(drawing, message);
  if (!path) return null;
  const { sent, until } = message;
  return {
    message: -1,
    sent,
    until,
    points: stopAtSteps(drawing, path),
    end: path.end,
    fades: path.fades,
    delays: path.delays,
    shape: 'request',
    copy: message.copy > 0,
    quiet: false,
    idle: false,
    isBackground: false,
    isKey: getFocus(drawing).key.has(sent),
    weight: getEmphasis(drawing, sent, until),
    isEdited: false,
    isError: false,
    label: null,
    reason: null,
  };
}

/** True if one of the message's events was caused by the user. */
function isEditedByUser(trace: Trace, { sent, from, delays, why }: MessageSpan): boolean {
  if (why === 'you' || (from !== sent && trace.why(from) === 'you')) return true;
  return delays.some((event) => trace.why(event) === 'you');
}
