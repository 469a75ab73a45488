/**
 * Message labels. Every label is level, beside its arrow or on it, and never overlaps other text.
 * Each arrow first gets its shortest label. It then gets the longest and largest one that still
 * has a clear place, so that a long label never costs a neighbour its own.
 */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import {
  between,
  boxAround,
  crossesBox,
  distance,
  longestSegment,
  pointAtX,
} from '../../model/canvas/geometry.ts';
import type { Label, Point, Polyline } from '../../model/canvas/geometry.ts';
import {
  anchorBox,
  findFirst,
  FONT_SIZE,
  labelBox,
  textWidth,
} from '../../model/canvas/label-placer.ts';
import type { LabelAnchor } from '../../model/canvas/label-placer.ts';
import { getLabelsOfMessage, type MessageLabels } from '../../model/figure/message-labels.ts';
import { getDelayLabel, getLossLabel } from '../../model/text/reasons.ts';
import type { Drawing } from '../plot/drawing.ts';
import {
  getArrowLayout,
  isInFront,
  type ArrowLayout,
  type ArrowMark,
} from './placement/arrow-layout.ts';
import { bars } from './bars.ts';
import { isCrossed } from './placement/clear-spots.ts';
import { groupLabels, joinLabels } from './placement/label-groups.ts';
import { findCovered, showsDetails } from './placement/lane-boxes.ts';
import { addCount } from '../../model/figure/repeats.ts';
import { findLeaderBehind } from './placement/box-labels.ts';
import { steps } from './steps.ts';
import { getFocus } from '../plot/focus.ts';
import { isBroadcast } from '../../model/figure/fold/exchanges.ts';

/** A longer label would reach other arrows, and be mistaken for theirs. */
const MAX_LENGTH = 30;

/** Costs of a position. A position is clear if it costs less than one crossing. */
const COST = {
  onOwnLine: 6,
  offMiddle: 6,
  neighbour: 4,
  onFaint: 15,
  crossing: 20,
  onStub: 26,
} as const;
const COVER_COST = { nothing: 0, line: 9, box: 60, leader: 150 } as const;
export const MAX_COST = { clear: 14, ordinary: 32, key: 180 } as const;

/** Once this many of a figure's labels lie on other arrows, an ordinary one needs a clear place. */
const MAX_CROSSED = 3;

/** Another arrow within this distance of a label is a neighbour. */
const CLEARANCE = 14;

/** A run of steps has long, flat arrows. A label must be on its own, or clear above and below. */
const IN_STEPS = { clearance: 9, neighbour: 15 } as const;

/** Positions to try along the arrow: the middle first, then towards the ends. */
const POSITIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86, 0.07, 0.93] as const;

/** Above this many arrows, labels try fewer positions and are not enlarged, for speed. */
const MAX_IMPROVED = 60;

/** Returns the arrows with their labels, and with the reasons for their losses and delays. */
export function labelArrows(drawing: Drawing, layout: ArrowLayout): readonly ArrowMark[] {
  return improveLabels(drawing, placeShortLabels(drawing, layout), layout.front);
}

function placeShortLabels(drawing: Drawing, layout: ArrowLayout): readonly ArrowMark[] {
  const { arrows, front, hasLabels } = layout;
  if (!hasLabels && !arrows.some(({ isKey }) => isKey)) return arrows;
  const reasons = new Set<string>();
  const labelled = arrows.map((arrow) => ({ ...arrow }));
  const chosen = labelled.filter(({ isKey }) => hasLabels || isKey);
  for (const arrow of chosen.filter(isInFront)) {
    arrow.reason = placeReason(drawing, arrow, reasons);
  }
  const { trace } = drawing.traceIndex;
  const groups = groupLabels(drawing, front);
  const shown = new Set<string | undefined>();
  const named = new Set<string>();
  const waiting = sortByPriority(chosen).filter((one) => needsLabel(drawing, one));
  let crossed = 0;
  const place = (arrow: (typeof labelled)[number], mustBeClear: boolean): void => {
    const { texts: own, isError } = getArrowLabels(drawing, arrow);
    arrow.isError = isError;
    const line = groups.listJoined(arrow);
    const parts = line.map((one) => getArrowLabels(drawing, one).texts.at(-1) ?? '');
    const texts = line.length > 0 ? [joinLabels(parts)] : own;
    const group = `${groups.getKey(line[0] ?? arrow)} ${texts[0]}`;
    if (named.has(group)) return;
    const isKey =
      arrow.isKey ||
      arrow.isEdited ||
      arrow.delays.length > 0 ||
      isError ||
      arrow.repeats ||
      trace.data.isStepwise;
    // A text that the figure already has is not worth a crossing, except on the evidence.
    const isRepeat = shown.has(texts[0]) && !arrow.repeats && !groups.isApart(arrow);
    if (isRepeat && !mustBeClear && front.length <= MAX_IMPROVED) return;
    const usual = crossed < MAX_CROSSED ? 'ordinary' : 'clear';
    const importance = mustBeClear || isRepeat ? 'clear' : isKey ? 'key' : usual;
    const wanted = { text: texts.at(-1) ?? '', size: FONT_SIZE, maxCost: MAX_COST[importance] };
    arrow.label = placeLabel(drawing, arrow, front, wanted);
    if (!arrow.label) return;
    if (getFocus(drawing).isFigure && isOnOtherArrow(arrow.label, arrow, front)) crossed++;
    for (const other of line) labelled[arrows.indexOf(other)]!.label = arrow.label;
    named.add(group);
    shown.add(texts[0]);
  };
  for (const arrow of waiting) if (arrow.isEdited) place(arrow, false);
  // Another arrow of the group may have a clear place. A detailed drawing has few groups.
  const most = showsDetails(drawing) ? MAX_IMPROVED / 4 : MAX_IMPROVED;
  if (front.length <= most) for (const arrow of waiting) place(arrow, true);
  for (const arrow of waiting) place(arrow, false);
  return labelled;
}

function isOnOtherArrow(label: Label, own: ArrowMark, front: readonly ArrowMark[]): boolean {
  const box = labelBox(label.text, 'words', label);
  return front.some(({ points }) => points !== own.points && crossesBox(points, box));
}

/** Replaces each label with a longer or larger one, where that has a clear place. */
function improveLabels(
  drawing: Drawing,
  arrows: readonly ArrowMark[],
  front: readonly ArrowMark[],
): readonly ArrowMark[] {
  if (front.length > MAX_IMPROVED) return arrows;
  const { placer, fontSize, traceIndex } = drawing;
  const { trace } = traceIndex;
  const calls = bars.layOut(drawing);
  const improved = arrows.map((arrow) => ({ ...arrow }));
  const sizes = [...new Set([fontSize, FONT_SIZE])];
  for (const arrow of sortByPriority(improved)) {
    const { label } = arrow;
    if (!label) continue;
    // A request need not repeat the text of the call that it leaves.
    const call = calls.find(
      ({ left, begun }) =>
        left === arrow.points[0]?.x && trace.lane(begun) === trace.lane(arrow.sent),
    );
    const { texts } = getArrowLabels(drawing, arrow);
    // A joined label belongs to several arrows.
    if (!texts.includes(label.text)) continue;
    const isRepeated = texts.slice(0, 1).some((text) => call?.label?.text.startsWith(text));
    const choices = texts
      .filter(
        (text) =>
          text === label.text || (text.length <= MAX_LENGTH && !text.endsWith('…') && !isRepeated),
      )
      .flatMap((text) => sizes.map((size) => ({ text, size, maxCost: MAX_COST.clear })));
    placer.remove(label);
    arrow.label =
      findFirst(choices, (wanted) => placeLabel(drawing, arrow, front, wanted)) ??
      placer.restore(label, 'words');
  }
  return improved;
}

function getArrowLabels(drawing: Drawing, arrow: ArrowMark): MessageLabels {
  const { trace } = drawing.traceIndex;
  const labels = getLabelsOfMessage(trace, arrow.sent);
  if (arrow.repeats) return { ...labels, texts: addCount(labels.texts, arrow.repeats) };
  if (!hidesReceiver(drawing, arrow)) return labels;
  const { peer } = trace.event(arrow.sent);
  return { ...labels, texts: labels.texts.map((text) => `${text}, to ${peer}`) };
}

/** True if a figure's edge cuts an arrow off where it seems to go to a lane that it only passes. */
function hidesReceiver(drawing: Drawing, { sent, until, message, points }: ArrowMark): boolean {
  const { plot } = drawing;
  const { isFigure, folding } = getFocus(drawing);
  if (!isFigure || until < 0 || message < 0 || isBroadcast(folding.messages[message]!))
    return false;
  const end = pointAtX(points, plot.area.right);
  const from = plot.rowOf(sent);
  const to = plot.peerRowOf(sent);
  if (!end || !from || !to || Math.abs(from.row - to.row) < 2) return false;
  return plot.rows.some(({ y }) => Math.abs(y - end.y) < Math.abs(to.y - end.y));
}

function needsLabel({ traceIndex: { trace }, options }: Drawing, arrow: ArrowMark): boolean {
  // No story explains a recording, so even its heartbeats are named.
  const isContext = arrow.isBackground && (trace.data.guide !== undefined || options !== null);
  if (arrow.copy || arrow.fades !== null || isContext) return false;
  // The log entries or spans at the arrow's ends have the text.
  return !['log', 'spans'].includes(getContent(trace.data));
}

/** Highlighted and key arrows choose first. A short arrow has fewer positions, so it is next. */
function sortByPriority<Arrow extends ArrowMark>(arrows: readonly Arrow[]): Arrow[] {
  const getPriority = ({ weight, points, isKey }: ArrowMark): number => {
    const segment = longestSegment(points);
    const emphasis = weight === 'lit' ? 10_000 : weight === 'dim' ? -10_000 : 0;
    return emphasis + (isKey ? 3000 : 0) - (segment ? distance(...segment) : 0);
  };
  return arrows
    .map((arrow) => ({ arrow, priority: getPriority(arrow) }))
    .sort((a, b) => b.priority - a.priority)
    .map(({ arrow }) => arrow);
}

interface WantedLabel {
  readonly text: string;
  readonly size: number;
  readonly maxCost: number;
}

/** Places a label at its cheapest free position, or returns null if all cost too much. */
export function placeLabel(
  drawing: Drawing,
  { points, end }: ArrowMark,
  front: readonly ArrowMark[],
  { text, size, maxCost }: WantedLabel,
): Label | null {
  const segment = longestSegment(points);
  if (!segment) return null;
  const { placer, traceIndex } = drawing;
  let best: LabelAnchor | null = null;
  let limit = maxCost;
  // A label on a stub would hide it.
  const onOwnLine =
    end === 'underway' && traceIndex.trace.data.isStepwise ? COST.onStub : COST.onOwnLine;
  const { clearance, neighbour } = traceIndex.trace.data.isStepwise
    ? IN_STEPS
    : { ...COST, clearance: 0 };
  const width = textWidth(text, 'words', size);
  const neighbours = findNeighbours(points, front, width);
  const faint =
    front.length > MAX_IMPROVED ? [] : findNeighbours(points, getArrowLayout(drawing).faint, width);
  const passed = drawing.plot.rows.filter(
    ({ y }) => (y - points[0]!.y) * (y - points.at(-1)!.y) < 0,
  );
  const isHurried = front.length > (maxCost > MAX_COST.clear ? MAX_IMPROVED : MAX_IMPROVED / 2);
  for (const fraction of isHurried ? POSITIONS.slice(0, 5) : POSITIONS) {
    const offMiddle = COST.offMiddle * Math.abs(fraction - 0.5);
    if (offMiddle > limit) break;
    for (const spot of listAnchors(segment, fraction, size)) {
      const box = anchorBox(width, spot);
      const isOnLine = spot.align === 'center' && crossesBox(points, box);
      let cost = offMiddle + (isOnLine ? onOwnLine : 0);
      if (cost > limit || !placer.isFree(box)) continue;
      // A label that touches a lane which its arrow only passes would seem to be that lane's.
      if (passed.some(({ y, half }) => Math.abs(y - spot.y) < half + size)) cost += COST.neighbour;
      const covered = findCovered(drawing, box);
      cost += COVER_COST[covered === 'box' && findLeaderBehind(drawing, box) ? 'leader' : covered];
      if (cost > limit) continue;
      // A label beside its arrow could be taken for a neighbour's. A label on its arrow cannot.
      const top = box.top - clearance;
      const bottom = box.bottom + clearance;
      const around = { left: box.left - CLEARANCE, right: box.right + CLEARANCE, top, bottom };
      for (const other of neighbours) {
        if (!crossesBox(other, isOnLine ? box : around)) continue;
        if (!isOnLine) cost += neighbour;
        if (crossesBox(other, box)) cost += COST.crossing;
        if (cost > limit) break;
      }
      // A faint arrow has no label, so one that lies on it would seem to be its own.
      if (cost <= limit && faint.some((other) => crossesBox(other, box))) cost += COST.onFaint;
      if (cost <= limit) {
        best = spot;
        limit = cost - 0.01;
      }
    }
  }
  return best && placer.place(text, 'words', best);
}

/** Returns the paths of the other arrows that a label of this width could touch. */
function findNeighbours(path: Polyline, front: readonly ArrowMark[], width: number): Polyline[] {
  const first = path[0]!;
  const last = path.at(-1)!;
  const reach = width + 3 * CLEARANCE;
  const region = {
    left: first.x - reach,
    right: last.x + reach,
    top: Math.min(first.y, last.y) - CLEARANCE,
    bottom: Math.max(first.y, last.y) + CLEARANCE,
  };
  const found: Polyline[] = [];
  for (const { points } of front)
    if (points !== path && crossesBox(points, region)) found.push(points);
  return found;
}

/** Returns the anchors on both sides of a point on the segment, and on the segment itself. */
function listAnchors(
  [a, b]: readonly [Point, Point],
  fraction: number,
  size: number,
): LabelAnchor[] {
  const { x, y } = between(a, b, fraction);
  const onLine = { x, y, size, align: 'center' } as const;
  const flatness = Math.abs((b.x - a.x) / (b.y - a.y));
  // A slanted line would cut a corner of the label, so the label keeps more distance from it.
  if (flatness < 3) {
    const offset = 5 + (size / 2 + 1) * flatness;
    return [
      { x: x + offset, y, size, align: 'left' },
      { x: x - offset, y, size, align: 'right' },
      onLine,
    ];
  }
  const down = (Math.sign(b.y - a.y) || 1) * (size / 2 + 3);
  return [
    { x, y: y - down, size, align: 'left' },
    { x, y: y + down, size, align: 'right' },
    onLine,
  ];
}

/** Offsets from a ✕ to its reason. */
const REASON_OFFSETS = [0, -12, 12, -22, 22].flatMap((dy) =>
  [10, -10].map((dx) => [dx, dy] as const),
);

/**
 * Places the reason for a loss or delay beside its ✕ or kink.
 * @param given the reasons placed so far; a broadcast or a crashed node gives each reason once
 */
export function placeReason(drawing: Drawing, arrow: ArrowMark, given: Set<string>): Label | null {
  const { traceIndex, placer, plot } = drawing;
  const { trace, spans } = traceIndex;
  const { end, delays, until } = arrow;
  const spot = end === 'lost' ? arrow.points.at(-1) : (delays[0] ?? duplicateLabelPoint(arrow));
  if (!spot || spot.x < plot.area.left || spot.x > plot.area.right) return null;
  placer.block(boxAround(spot, 12, 12));
  const event = end === 'lost' ? until : (spans.messages[arrow.message]?.delays[0] ?? -1);
  const why = event < 0 ? '' : trace.why(event);
  const delayed = delays.length > 0 ? getDelayLabel(why) : 'duplicated by you';
  const text = end === 'lost' ? getLossLabel(why) : delayed;
  const source = why === 'down' ? trace.peerLane(arrow.sent) : trace.cause(arrow.sent);
  const subject = `${source} ${text}`;
  if (given.has(subject) && !arrow.isEdited) return null;
  const listSpots = (words: string): Label[] =>
    REASON_OFFSETS.map(([dx, dy]) => {
      return { text: words, x: spot.x + dx, y: spot.y + dy, align: dx > 0 ? 'left' : 'right' };
    });
  const placeClear = (one: Label): Label | null => {
    const box = labelBox(one.text, 'words', one);
    const isClear =
      placer.isFree(box) &&
      !isCrossed(drawing, one, 'words') &&
      findCovered(drawing, box) !== 'box';
    return isClear ? placer.restore(one, 'words') : null;
  };
  // The mark of a partition, the box of an outage and a caption explain their losses.
  const isTold = steps.layOut(drawing).some(({ step, caption }) => caption && step.event === until);
  if (isTold && arrow.isEdited && end === 'lost') return null;
  const isEvident = end === 'lost' && (isTold || ['down', 'partition'].includes(why));
  const brief = isEvident ? [] : listSpots(end === 'lost' && !arrow.isEdited ? 'lost' : text);
  const label =
    findFirst([...listSpots(text), ...brief], placeClear) ??
    findFirst(brief, (one) => placer.place(one.text, 'words', one));
  if (label) given.add(subject);
  return label;
}

/** Returns the label position for a duplicate that the user created, early on its path. */
function duplicateLabelPoint({ points, copy, isEdited }: ArrowMark): Point | undefined {
  const segment = copy && isEdited ? longestSegment(points) : null;
  return segment ? between(...segment, 0.3) : undefined;
}
