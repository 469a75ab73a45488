/** The labels of the live timeline's arrows. A label keeps its place while that is free. */
import { between, longestSegment } from '../../../model/canvas/geometry.ts';
import type { Label, Point } from '../../../model/canvas/geometry.ts';
import { findFirst, labelBox } from '../../../model/canvas/label-placer.ts';
import { getLabelsOfMessage } from '../../../model/figure/message-labels.ts';
import { MAX_COST, placeLabel } from '../../../timeline/marks/arrow-labels.ts';
import { getArrowLayout, type ArrowMark } from '../../../timeline/marks/placement/arrow-layout.ts';
import { listCrossingPaths } from '../../../timeline/marks/placement/clear-spots.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import { getFocus } from '../../../timeline/plot/focus.ts';
import type { Tallies } from './tallies.ts';

/** A longer label would reach other arrows. */
const MAX_LENGTH = 22;
const NEAR_PRESENT = 80;
/** A message in flight gets its label at this height. */
const MIN_RISE = 70;
/** A label gives up its place if more arrows cross it. */
const MAX_CROSSINGS = 2;
/** Free space above and below a label. Two labels on adjacent lines would read as one. */
const LEADING = 8;

interface LiveLabel extends Label {
  /** Its index in the arrow's texts. */
  readonly form?: number;
  /** The number of other arrows that crossed the label in its frame. */
  readonly crossings?: number;
}

export interface LiveArrow extends ArrowMark {
  readonly label: LiveLabel | null;
  /** True if the arrow has had its turn. A label that found no place does not appear later. */
  readonly isSettled?: boolean;
}

interface WordedArrow extends LiveArrow {
  /** From the longest to the shortest. */
  readonly texts: readonly string[];
}

interface LabelOptions {
  readonly tallies: Tallies;
  /** The arrows of the previous frame. A still picture has none. */
  readonly before: readonly LiveArrow[] | undefined;
  /** True to keep every label, even if its place is not free. */
  readonly isRiding: boolean;
}

export function labelLiveArrows(
  drawing: Drawing,
  arrows: readonly ArrowMark[],
  { tallies, before, isRiding }: LabelOptions,
): LiveArrow[] {
  const { traceIndex, plot } = drawing;
  const earlier = new Map(before?.map((arrow) => [arrow.message, arrow]));
  const marks = arrows.map((arrow) => {
    const { isError } = getLabelsOfMessage(traceIndex.trace, arrow.sent);
    const texts = tallies.get(arrow.sent) ?? chooseTexts(drawing, arrow);
    const old = earlier.get(arrow.message);
    const mark = { ...arrow, texts, isError, isSettled: old?.isSettled === true };
    const moved = old ? moveLabel(old, mark) : null;
    mark.label = moved && !isRiding ? keepLabel(drawing, mark, moved) : moved;
    mark.isSettled ||= moved !== null;
    return mark;
  });
  if (isRiding) return marks;
  const named = new Set(marks.filter(({ label }) => label).map((one) => getGroup(drawing, one)));
  const waiting = marks.filter((arrow) => !arrow.isSettled && isReady(drawing, arrow));
  // A tally says the most, so it chooses first. The last reply of a round has room beside it.
  const counted = waiting.filter(({ sent, end }) => tallies.has(sent) && end === 'head');
  const others = waiting.filter(({ sent }) => !tallies.has(sent));
  const queue = [...counted.sort((a, b) => b.until - a.until), ...sortByRoom(drawing, others)];
  for (const maxCost of [MAX_COST.clear, MAX_COST.ordinary]) {
    for (const arrow of queue) {
      // Near the present, a better place may be about to come into view.
      arrow.isSettled = arrow.points.at(-1)!.x < plot.area.right - NEAR_PRESENT;
      const mayWait = before !== undefined && !arrow.isSettled && maxCost > MAX_COST.clear;
      if (mayWait || named.has(getGroup(drawing, arrow))) continue;
      arrow.label = findLabel(drawing, arrow, maxCost);
      if (arrow.label) named.add(getGroup(drawing, arrow));
    }
  }
  return marks;
}

/** A broadcast's label belongs on an arrow that arrives, and that leads away from its cause. */
function sortByRoom<Arrow extends ArrowMark>(drawing: Drawing, arrows: readonly Arrow[]): Arrow[] {
  const { messages } = getFocus(drawing).folding;
  const isCramped = ({ message, points, end }: Arrow): boolean => {
    const { cause, broadcast = [] } = messages[message] ?? {};
    if (broadcast.length < 2) return false;
    const start = points[0]!.y;
    const tip = points.at(-1)!.y;
    const source = (cause && drawing.plot.rowOf(cause.span.sent)?.y) ?? start;
    return end === 'lost' || (source - start) * (tip - start) > 0;
  };
  return [...arrows.filter((one) => !isCramped(one)), ...arrows.filter(isCramped)];
}

/** A node's equal requests share one label, and so do the equal replies to it. */
function getGroup({ traceIndex: { trace } }: Drawing, { shape, sent, texts }: WordedArrow): string {
  return `${shape === 'reply' ? trace.peerLane(sent) : trace.lane(sent)} ${texts[0]}`;
}

/** Only the shortest text is worth a crossing. */
function findLabel(drawing: Drawing, arrow: WordedArrow, maxCost: number): LiveLabel | null {
  const others = getArrowLayout(drawing).front.filter(({ points }) => points !== arrow.points);
  const parts = [...findClientEnd(drawing, arrow), arrow];
  const label = findFirst(arrow.texts.slice(maxCost > MAX_COST.clear ? -1 : 0), (text) =>
    findFirst(parts, (part) =>
      placeLabel(drawing, part, others, { text, size: drawing.fontSize, maxCost }),
    ),
  );
  if (!label) return null;
  const box = labelBox(label.text, 'words', label);
  drawing.placer.block({ ...box, top: box.top - LEADING, bottom: box.bottom + LEADING });
  return { ...label, form: arrow.texts.indexOf(label.text) };
}

/** Returns the part of a long arrow beside its client, where the servers' arrows do not reach. */
function findClientEnd({ plot }: Drawing, arrow: ArrowMark): ArrowMark[] {
  const from = plot.rowOf(arrow.sent);
  const to = plot.peerRowOf(arrow.sent);
  const gaps = from && to ? Math.abs(from.row - to.row) : 0;
  if (gaps < 2 || arrow.end !== 'head' || arrow.points.length > 2) return [];
  const [a, b] = getSegment(arrow);
  if (from?.group === 'clients') return [{ ...arrow, points: [a, between(a, b, 1 / gaps)] }];
  return to?.group === 'clients' ? [{ ...arrow, points: [between(b, a, 1 / gaps), b] }] : [];
}

/** Errors and a client's messages get a longer label, unless a call's box has their content. */
function chooseTexts(drawing: Drawing, arrow: ArrowMark): readonly string[] {
  const { traceIndex, plot } = drawing;
  if (arrow.isBackground) return [];
  if (isRetry(drawing, arrow)) return ['again'];
  const { texts, isError } = getLabelsOfMessage(traceIndex.trace, arrow.sent);
  const ends = [plot.rowOf(arrow.sent), plot.peerRowOf(arrow.sent)];
  const isLong =
    isError ||
    ends.some((row) => row?.group === 'clients' && row.bars === 0) ||
    traceIndex.trace.data.guide?.words?.isLiteral;
  return texts.filter((text) => text === texts.at(-1) || (isLong && text.length <= MAX_LENGTH));
}

/** True if an earlier try of a client's call is in view. */
function isRetry(drawing: Drawing, { message, sent }: ArrowMark): boolean {
  const { plot, traceIndex } = drawing;
  if (!plot.rowOf(sent)?.bars || traceIndex.trace.requestNumber(sent) === 0) return false;
  const { folding, key } = getFocus(drawing);
  const { series = [], broadcast = [] } = folding.messages[message] ?? {};
  const tries = broadcast.length > 1 ? [] : series.map(({ span }) => span.sent);
  return tries.some((one) => one < sent && key.has(one) && plot.xOf(one) >= plot.area.left);
}

function isReady(
  { plot }: Drawing,
  { points, until, delays, copy, isBackground }: ArrowMark,
): boolean {
  if (copy || isBackground || points[0]!.x < plot.area.left) return false;
  return until >= 0 || delays.length > 0 || Math.abs(points.at(-1)!.y - points[0]!.y) >= MIN_RISE;
}

/** Moves a label with its arrow. It keeps its height while the arrow grows. */
function moveLabel(old: LiveArrow, arrow: WordedArrow): LiveLabel | null {
  if (!old.label) return null;
  const { x, y, text, form = 0 } = old.label;
  const share = findShare(old, y);
  const from = between(...getSegment(old), share);
  const to = between(...getSegment(arrow), old.end === 'underway' ? findShare(arrow, y) : share);
  const place = { x: x + to.x - from.x, y: y + to.y - from.y };
  return { ...old.label, ...place, text: arrow.texts[form] ?? text };
}

/** A label moves if its place is taken, or if one more arrow crosses it and a place is clear. */
function keepLabel(drawing: Drawing, arrow: WordedArrow, label: LiveLabel): LiveLabel | null {
  const box = labelBox(label.text, 'words', label);
  const crossings = listCrossingPaths(drawing, box).filter((path) => path !== arrow.points).length;
  const canStay = crossings <= MAX_CROSSINGS && drawing.placer.isFree(box);
  // A label leaves the view with its arrow.
  if (!canStay && arrow.points[0]!.x < drawing.plot.area.left) return null;
  const isWorse = !canStay || crossings > (label.crossings ?? 0);
  const clear = isWorse ? findLabel(drawing, arrow, MAX_COST.clear) : null;
  if (clear || !canStay) return clear ?? findLabel(drawing, arrow, MAX_COST.ordinary);
  return { ...drawing.placer.restore(label, 'words'), crossings };
}

function getSegment({ points }: ArrowMark): readonly [Point, Point] {
  return longestSegment(points) ?? [points[0]!, points[0]!];
}

/** Returns the share of its length at which an arrow is nearest to a height. */
function findShare(arrow: ArrowMark, y: number): number {
  const [a, b] = getSegment(arrow);
  return a.y === b.y ? 0 : Math.max(0, Math.min(1, (y - a.y) / (b.y - a.y)));
}
