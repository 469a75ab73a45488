/** Arrow layout: selects the messages and calls to draw, and computes their paths and styles. */
import { getContent } from '../../../../sim-core/trace/annotations.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import { before, filterIntervals, type Intervals } from '../../../model/axis/intervals.ts';
import { hasOwnElasticScale } from '../../../model/axis/elastic-axis.ts';
import type { Emphasis } from '../../../model/canvas/emphasis.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getCalls, isReturn } from '../../../model/trace-index/calls.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import { getFocus, type Focus } from '../../plot/focus.ts';
import { getStrips } from '../../plot/partition-strips.ts';
import { computeArrowPath, type ArrowPath } from './arrow-path.ts';
import { crossesStrip } from './strip-detours.ts';
import { overlaps } from '../../../model/figure/fold/overview.ts';
import { countRepeats, type Repeats } from '../../../model/figure/repeats.ts';
import { isEditedByUser } from '../../../model/figure/fold/rule.ts';
import { describeFolded } from '../../../model/figure/folded-line.ts';
import { avoidEnds } from '../../../model/canvas/detours.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';

export interface ArrowMark extends ArrowPath {
  /** Index of the message, or -1 for a call between threads. */
  readonly message: number;
  readonly sent: number;
  readonly until: number;
  readonly shape: 'request' | 'reply';
  /** True for a duplicate, which is drawn thinner. */
  readonly copy: boolean;
  /** True for one of very many messages, or one between a recording's servers. It is thinner. */
  readonly quiet: boolean;
  /** Set if the arrow also stands for folded repeats. */
  readonly repeats: Repeats | null;
  /** True for a message that is only context. It is drawn faintly, without a label. */
  readonly isBackground: boolean;
  /** True if the story or the verdict depends on it. It is drawn heavier. */
  readonly isKey: boolean;
  readonly weight: Emphasis;
  /** True if the user changed the delivery outcome. */
  readonly isEdited: boolean;
  /** True for a labelled reply that reports an error. */
  readonly isError: boolean;
  /** True for the request that lost a live run's race against a write. */
  readonly isLate?: boolean;
  readonly label: Label | null;
  /** The reason for the loss or delay. */
  readonly reason: Label | null;
}

export interface ArrowLayout {
  /** Without labels. */
  readonly arrows: readonly ArrowMark[];
  /** The arrows that labels should not cross. */
  readonly front: readonly ArrowMark[];
  /** A figure's other arrows. */
  readonly faint: readonly ArrowMark[];
  /** False if there are too many arrows to label any but the key ones. */
  readonly hasLabels: boolean;
  /** True if there are too many messages to draw them all. */
  readonly omitsMessages: boolean;
}

/** Above this many visible messages, arrows are drawn fainter. */
const MAX_STRONG = { whole: 400, bare: 40 } as const;
/** Maximum number of arrows. The longest are kept. */
const MAX_ARROWS = 400;
/** Above this many messages, events are no longer dots, and only a few arrows are drawn. */
const DENSE_THRESHOLD = 2500;
const MAX_DENSE_ARROWS = 120;
/** Among more arrows, only the key ones get labels. A recording has no story to name the rest. */
const MAX_LABELLED = { run: 100, recording: 160 } as const;
/** With more messages in view, the folded kinds are named from a sample. */
const MAX_COUNTED = 1000;
const SAMPLE_SIZE = 200;

const cache = new WeakMap<Drawing, ArrowLayout>();

/** Cached per drawing, because captions must avoid the arrows before these get their labels. */
export function getArrowLayout(drawing: Drawing): ArrowLayout {
  return memoize(cache, drawing, () => {
    const { arrows: messages, total } = layOutMessages(drawing);
    const { isFigure } = getFocus(drawing);
    const straight = [...messages, ...layOutCalls(drawing)];
    const arrows = noteFolded(drawing, isFigure ? addDetours(drawing, straight) : straight);
    const front = arrows.filter(isInFront);
    const isRecording = drawing.traceIndex.trace.data.annotations !== undefined;
    const isFew =
      front.length <= MAX_LABELLED[isRecording ? 'recording' : 'run'] && total <= MAX_ARROWS;
    const hasLabels = isFew && drawing.furniture === 'whole';
    // A recording's repeated messages are folded as heartbeats, but their losses still matter.
    const omitsMessages = total > MAX_ARROWS || (isRecording && getFocus(drawing).isFolding);
    const faint = isFigure ? arrows.filter((one) => !isInFront(one)) : [];
    return { arrows, front, faint, hasLabels, omitsMessages };
  });
}

function addDetours(drawing: Drawing, arrows: readonly ArrowMark[]): ArrowMark[] {
  const { plot, traceIndex } = drawing;
  const ends = arrows.filter(isInFront).flatMap(({ points }) => points);
  for (const event of traceIndex.outages.flatMap(({ events }) => events)) {
    const row = event >= 0 && plot.rowOf(event);
    if (row) ends.push({ x: plot.xOf(event), y: row.y });
  }
  return arrows.map((arrow) => {
    const points = avoidEnds(arrow.points, ends);
    return getStrips(drawing).some((one) => crossesStrip(points, one))
      ? arrow
      : { ...arrow, points };
  });
}

/** Says what is folded, and returns the arrows with the counts of their folded repeats. */
function noteFolded(drawing: Drawing, arrows: ArrowMark[]): ArrowMark[] {
  const { traceIndex, plot, omissions, furniture } = drawing;
  const { trace, messages, spans } = traceIndex;
  const { folding, isFolding, isFigure, isFolded } = getFocus(drawing);
  if (!isFolding || furniture === 'bare' || plot.isLive) return arrows;
  const { from, until } = plot.visible;
  const inView = messages.count(from, until);
  const middle = before(messages.starts, from) + Math.floor(inView / 2);
  const sample =
    inView <= MAX_COUNTED
      ? messages.longest(plot.visible, inView).map((one) => folding.messages[one]!)
      : folding.messages.slice(middle, middle + SAMPLE_SIZE);
  const calls = folding.messages
    .slice(spans.messages.length)
    .filter((call) => overlaps(trace, call, plot.visible) && joinsRows(drawing, call.span));
  // A message that never arrives is in flight to the end, but its stub may lie before the view.
  const isInView = ({ span }: Message): boolean =>
    span.until >= 0 || trace.at(span.sent) >= from || computeArrowPath(drawing, span) !== null;
  const folded = [...sample, ...calls].filter(isFolded).filter(isInView);
  const kept = folding.intervals.count(from, until);
  const unfolded = kept > MAX_ARROWS && !isFigure ? kept : arrows.length;
  const total = inView <= MAX_COUNTED ? folded.length : inView - unfolded;
  const drawn = new Set(arrows.map(({ sent }) => sent));
  omissions.noteFolded(describeFolded(trace, folded, total, drawn));
  if (total === 0 || kept > DENSE_THRESHOLD || arrows.length > MAX_LABELLED.recording)
    return arrows;
  const front = arrows.filter(isInFront).flatMap(({ sent }) => folding.find(sent) ?? []);
  const counts = countRepeats(traceIndex, front, plot.visible, isFolded);
  return arrows.map((arrow) => ({ ...arrow, repeats: counts.get(arrow.sent) ?? null }));
}

export function isInFront({ isBackground, weight }: ArrowMark): boolean {
  return weight === 'lit' || !isBackground;
}

/** True if the drawing folds this message. Highlighted and edited messages are always drawn. */
export function isMessageHidden(drawing: Drawing, number: number): boolean {
  const { folding, isFolded } = getFocus(drawing);
  const message = folding.messages[number];
  return message !== undefined && isFolded(message);
}

/** @returns the arrows, and the number of visible messages that they were chosen from */
function layOutMessages(drawing: Drawing): { arrows: ArrowMark[]; total: number } {
  const { traceIndex, plot, omissions } = drawing;
  const { from, until } = plot.visible;
  const { folding, chosen: own, isFolding, isFigure } = getFocus(drawing);
  const candidates = isFolding ? folding.intervals : traceIndex.messages;
  const total = Math.min(candidates.count(from, until), isFigure ? own.length : Infinity);
  const most = total > DENSE_THRESHOLD ? MAX_DENSE_ARROWS : MAX_ARROWS;
  // The longest calls between spans would look like the only calls.
  const limit = total > most && getContent(traceIndex.trace.data) === 'spans' ? 0 : most;
  const { starts, ends } = traceIndex.messages;
  const required = own
    .map(({ span }) => traceIndex.spanByEvent[span.from] ?? -1)
    .filter((number) => number >= 0 && starts[number]! <= until && ends[number]! >= from);
  const longest = candidates.longest(plot.visible, limit);
  // Heartbeats must not displace the messages that matter.
  const preferred =
    total > limit && !isFolding ? folding.intervals.longest(plot.visible, limit) : [];
  const ofClients =
    total > limit && hasOwnElasticScale(traceIndex.trace)
      ? getClientMessages(traceIndex).longest(plot.visible, limit / 2)
      : [];
  const chosen = [...new Set([...ofClients, ...preferred, ...longest])].slice(0, limit);
  const numbers = [...new Set([...chosen, ...required])]
    .filter((number) => !isMessageHidden(drawing, number))
    .sort((a, b) => a - b);
  if (!isFigure) omissions.note({ number: total - chosen.length, noun: 'message' });
  const isFaint = total > MAX_STRONG[drawing.furniture] && total <= DENSE_THRESHOLD;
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
  const { trace, replies, quiet } = traceIndex;
  const { span, request } = getFocus(drawing).folding.messages[number]!;
  const arrow = layOutArrow(drawing, span);
  if (!arrow) return null;
  return {
    ...arrow,
    message: number,
    shape: replies[number] === 1 || (request && trace.data.guide) ? 'reply' : 'request',
    quiet: !arrow.isKey && (isFaint || (quiet[number] === 1 && !trace.data.guide)),
    isEdited: isEditedByUser(trace, span),
  };
}

/** Lays out the calls between threads that have their own rows. */
function layOutCalls(drawing: Drawing): ArrowMark[] {
  const { traceIndex, plot, omissions } = drawing;
  if (plot.rows.every(({ strand }) => strand === null)) return [];
  const { trace } = traceIndex;
  const { spans, intervals } = getCalls(traceIndex);
  if (intervals.count(plot.visible.from, plot.visible.until) > DENSE_THRESHOLD) return [];
  const calls = intervals
    .longest(plot.visible, DENSE_THRESHOLD)
    .sort((a, b) => a - b)
    .flatMap((number) => spans[number] ?? [])
    .filter((call) => joinsRows(drawing, call) && getDepth(drawing, call) !== 'folded');
  omissions.note({ number: calls.length - MAX_ARROWS, noun: 'call' });
  return calls.slice(0, MAX_ARROWS).flatMap((call): ArrowMark[] => {
    const arrow = layOutArrow(drawing, call);
    if (!arrow) return [];
    const shape = isReturn(trace.type(call.sent)) ? 'reply' : 'request';
    return [{ ...arrow, shape }];
  });
}

function joinsRows({ plot }: Drawing, { sent, until }: MessageSpan): boolean {
  return plot.rowOf(sent) !== plot.rowOf(until);
}

/** The calls of a node that the user has split into threads are never folded. */
function getDepth(drawing: Drawing, { from }: MessageSpan): ReturnType<Focus['getDepth']> {
  const focus = getFocus(drawing);
  const message = focus.folding.find(from);
  return message ? focus.getDepth(message) : 'front';
}

/** Returns a plain arrow, or null if the message is not visible. */
function layOutArrow(drawing: Drawing, message: MessageSpan): ArrowMark | null {
  const path = computeArrowPath(drawing, message);
  if (!path) return null;
  const { sent, until } = message;
  const isBackground = getDepth(drawing, message) === 'faint';
  const weight = getEmphasis(drawing, sent, until);
  return {
    message: -1,
    sent,
    until,
    points: path.points,
    end: path.end,
    fades: path.fades,
    delays: path.delays,
    shape: 'request',
    copy: message.copy > 0,
    quiet: false,
    repeats: null,
    isBackground,
    isKey: getFocus(drawing).key.has(sent),
    weight: isBackground && weight === 'lit' ? 'plain' : weight,
    isEdited: false,
    isError: false,
    label: null,
    reason: null,
  };
}
