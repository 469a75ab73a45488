/** The labels of the live timeline's arrows. A label keeps its place while that is free. */
import { formatTimes } from '../../../../sim-core/base/format.ts';
import { longestSegment, type Label } from '../../../model/canvas/geometry.ts';
import { findFirst, labelBox } from '../../../model/canvas/label-placer.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { getLabelsOfMessage } from '../../../model/figure/message-labels.ts';
import { MAX_COST, placeLabel, placeReason } from '../../../timeline/marks/arrow-labels.ts';
import { getArrowLayout, type ArrowMark } from '../../../timeline/marks/arrow-layout.ts';
import { listCrossingPaths } from '../../../timeline/marks/clear-spots.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import { getFocus } from '../../../timeline/plot/focus.ts';

/** A longer label would reach other arrows. */
const MAX_LENGTH = 22;
const NEAR_PRESENT = 80;
/** A message in flight gets its label at this height. */
const MIN_RISE = 70;
/** A label gives up its place if more arrows cross it. */
const MAX_CROSSINGS = 2;

interface LiveLabel extends Label {
  /** The number of other arrows that crossed the label in its frame. */
  readonly crossings?: number;
}

export interface LiveArrow extends ArrowMark {
  readonly label: LiveLabel | null;
  /** True if the arrow has had its turn. A label that found no place does not appear later. */
  readonly isSettled?: boolean;
}

/** @param before the arrows of the previous frame, or null for a still picture */
export function layOutArrows(drawing: Drawing, before: readonly LiveArrow[] | null): LiveArrow[] {
  const { traceIndex, plot } = drawing;
  const earlier = new Map(before?.map((arrow) => [arrow.message, arrow]));
  const marks = addReasons(drawing).map((arrow) => {
    const old = earlier.get(arrow.message);
    const label = old ? keepLabel(drawing, old, arrow) : null;
    const isSettled = old?.isSettled === true && (label !== null || old.label === null);
    const { isError } = getLabelsOfMessage(traceIndex.trace, arrow.sent);
    return { ...arrow, label, isSettled, isError };
  });
  const named = new Set(marks.filter(({ label }) => label).map((one) => getGroup(drawing, one)));
  const waiting = marks.filter((arrow) => !arrow.isSettled && isReady(drawing, arrow));
  for (const maxCost of [MAX_COST.clear, MAX_COST.ordinary]) {
    for (const arrow of waiting) {
      // Near the present, a better place may be about to come into view.
      arrow.isSettled = arrow.points.at(-1)!.x < plot.area.right - NEAR_PRESENT;
      const mayWait = before !== null && !arrow.isSettled && maxCost > MAX_COST.clear;
      if (mayWait || named.has(getGroup(drawing, arrow))) continue;
      arrow.label = findLabel(drawing, arrow, maxCost);
      if (arrow.label) named.add(getGroup(drawing, arrow));
    }
  }
  return marks;
}

function addReasons(drawing: Drawing): ArrowMark[] {
  const given = new Set<string>();
  return getArrowLayout(drawing).arrows.map((arrow) => {
    if (arrow.isBackground) return arrow;
    const message = getFocus(drawing).folding.messages[arrow.message]!;
    const reason = needsReason(arrow, message)
      ? placeReason(drawing, arrow, given)
      : placeCount(drawing, arrow, message);
    const isHeld =
      reason &&
      arrow.end !== 'lost' &&
      drawing.traceIndex.trace.why(message.span.delays[0] ?? message.span.sent) === 'you';
    return { ...arrow, reason: isHeld ? { ...reason, text: 'held by you' } : reason };
  });
}

/** A node's equal requests share one label, and so do the equal replies to it. */
function getGroup(drawing: Drawing, arrow: ArrowMark): string {
  const { trace } = drawing.traceIndex;
  const lane = arrow.shape === 'reply' ? trace.peerLane(arrow.sent) : trace.lane(arrow.sent);
  return `${lane} ${chooseTexts(drawing, arrow)[0]}`;
}

/** Only the shortest text is worth a crossing. */
function findLabel(drawing: Drawing, arrow: ArrowMark, maxCost: number): Label | null {
  const texts = chooseTexts(drawing, arrow).slice(maxCost > MAX_COST.clear ? -1 : 0);
  const { front } = getArrowLayout(drawing);
  return findFirst(texts, (text) =>
    placeLabel(drawing, arrow, front, { text, size: drawing.fontSize, maxCost }),
  );
}

/** Errors and a client's messages get a longer label, unless a call's box has their content. */
function chooseTexts({ traceIndex, plot }: Drawing, { sent }: ArrowMark): readonly string[] {
  const { texts, isError } = getLabelsOfMessage(traceIndex.trace, sent);
  const ends = [plot.rowOf(sent), plot.peerRowOf(sent)];
  const isLong =
    isError ||
    ends.some((row) => row?.group === 'clients' && row.bars === 0) ||
    traceIndex.trace.data.guide?.words?.isLiteral;
  return texts.filter((text) => text === texts.at(-1) || (isLong && text.length <= MAX_LENGTH));
}

/** A server's message to a crashed node counts its folded repeats in view, beside its cross. */
function placeCount(
  drawing: Drawing,
  { points }: ArrowMark,
  { span, series, broadcast }: Message,
): Label | null {
  const { plot, placer } = drawing;
  const isFirst = broadcast.find((one) => one.span.why === 'down')?.span === span;
  if (!isFirst || (plot.rowOf(span.sent)?.bars ?? 0) > 0) return null;
  const { isFolded } = getFocus(drawing);
  const { length } = series.filter(
    (one) => isFolded(one) && one.span.why === 'down' && one.span.sent > span.sent,
  );
  const { x, y } = points.at(-1)!;
  const spot = { x: x + 12, y, align: 'left', size: drawing.fontSize } as const;
  const isCut = plot.stop !== plot.area.right;
  const text = `lost ${isCut ? 'at least ' : ''}${formatTimes(length + 1)}`;
  return length > 0 ? placer.place(text, 'words', spot) : null;
}

/** A partition and the box of a crashed node explain their losses and delays. */
function needsReason({ isEdited }: ArrowMark, { span }: Message): boolean {
  return isEdited || (span.fate === 'lost' && span.why !== 'down' && span.why !== 'partition');
}

function isReady(
  { plot }: Drawing,
  { points, until, delays, copy, isBackground }: ArrowMark,
): boolean {
  if (copy || isBackground || points[0]!.x < plot.area.left) return false;
  return until >= 0 || delays.length > 0 || Math.abs(points.at(-1)!.y - points[0]!.y) >= MIN_RISE;
}

/** A label that one more arrow crosses moves to a clear place, if there is one. */
function keepLabel(drawing: Drawing, old: LiveArrow, arrow: ArrowMark): LiveLabel | null {
  if (!old.label) return null;
  const { text, x, y, crossings: known = 0 } = old.label;
  const label = { ...old.label, x: x + findX(arrow, y) - findX(old, y) };
  const paths = listCrossingPaths(drawing, labelBox(text, 'words', label));
  const crossings = paths.filter((path) => path !== arrow.points).length;
  const clear = crossings > known ? findLabel(drawing, arrow, MAX_COST.clear) : null;
  if (clear || crossings > MAX_CROSSINGS) return clear;
  return drawing.placer.place(text, 'words', label) && { ...label, crossings };
}

/** Returns the x at which an arrow is nearest to a height. */
function findX({ points }: ArrowMark, y: number): number {
  const [a, b] = longestSegment(points) ?? [points[0]!, points[0]!];
  const share = a.y === b.y ? 0 : Math.max(0, Math.min(1, (y - a.y) / (b.y - a.y)));
  return a.x + share * (b.x - a.x);
}
