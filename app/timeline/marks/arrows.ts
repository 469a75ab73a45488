/**
 * Messages, drawn as arrows with their true latency. The shape shows the delivery outcome. A
 * delivered message has a head, a lost one ends in a cross, and a delayed one has a kink. A message
 * may also still be in flight when the run ends.
 */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../page/memoize.ts';
import { arrowHead, computeArrowPath, type ArrowPath } from './arrow-path.ts';
import { placeArrowLabel } from './arrow-labels.ts';
import { fillBox, fillPath, strokeBox, strokePath } from '../../canvas/brush.ts';
import { drawLabel, type Brush, type Pen } from '../../canvas/brush.ts';
import type { Dots } from './dots.ts';
import { getEmphasis, type Drawing } from '../plot/drawing.ts';
import { between, boxAround, distance, distanceTo } from '../../canvas/geometry.ts';
import { line, longestSegment, type Label, type Point } from '../../canvas/geometry.ts';
import { OPACITY, type Emphasis } from '../../canvas/emphasis.ts';
import { nearest } from '../plot/nearest.ts';
import { boxPath, discPath, type LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { labelBox } from '../../canvas/label-placer.ts';
import { getBackground } from '../../trace-index/background.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { getDelayLabel, getLossLabel } from '../../text/labels.ts';

export interface ArrowMark extends ArrowPath {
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
  readonly weight: Emphasis;
  /** True if the user changed the delivery outcome. */
  readonly isEdited: boolean;
  readonly label: Label | null;
  /** The reason for the loss or delay. */
  readonly reason: Label | null;
}

export interface Arrows {
  readonly arrows: readonly ArrowMark[];
}

export const arrows = {
  /** Cached per drawing, because the ring around a loss also needs the arrow's end point. */
  layOut(drawing: Drawing): readonly ArrowMark[] {
    return memoize(cache, drawing, () => layOutArrows(drawing));
  },

  paint(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    for (const arrow of arrows) paintArrow(brush, arrow, palette);
  },

  paintReasons(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    for (const arrow of arrows) if (arrow.reason) paintReason(brush, arrow, arrow.reason, palette);
  },

  paintWords(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    for (const arrow of arrows) {
      brush.globalAlpha = arrow.weight === 'dim' ? 0.5 : 1;
      const style = {
        face: 'code',
        color: arrowColor(arrow, palette),
        halo: palette.paper,
      } as const;
      drawLabel(brush, arrow.label, style);
    }
    brush.globalAlpha = 1;
  },

  /** Returns the event at the nearer end of the arrow. */
  eventAt({ arrows }: Arrows, point: Point): number | null {
    const arrow = nearest(arrows, ({ points }) => distanceTo(points, point), HIT_RADIUS.line);
    const [first, last] = [arrow?.points[0], arrow?.points.at(-1)];
    if (!arrow || !first || !last) return null;
    const early = distance(first, point) < distance(last, point);
    return early || arrow.until < 0 ? arrow.sent : arrow.until;
  },

  /** A click on the ✕ selects the loss, not the send. */
  lossAt({ arrows }: Arrows, point: Point): number | null {
    const lost = arrows.filter(({ end }) => end === 'lost');
    const away = ({ points }: ArrowMark): number => distance(points.at(-1) ?? point, point);
    return nearest(lost, away, HIT_RADIUS.loss)?.until ?? null;
  },

  legend: [
    {
      kind: 'byViewer',
      label: 'your edit',
      swatch: [{ path: boxPath(1, 2, [24, 10], 4), color: 'accent', fill: 'accentSoft' }],
      isPresent: ({ arrows }) => arrows.some(({ isEdited }) => isEdited),
      findEvents: ({ spans, trace }) =>
        spans.messages
          .flatMap(({ from, until, delays }) => [from, until, ...delays])
          .filter((event) => event >= 0 && trace.why(event) === 'you'),
    },
    {
      kind: 'request',
      label: 'message',
      swatch: [{ path: 'M1 7h18M18 4l6 3-6 3z', color: 'message', fill: 'message' }],
      isPresent: ({ arrows }) => arrows.some(({ shape }) => shape === 'request'),
      findEvents: (traceIndex) =>
        findSends(traceIndex, (number) => traceIndex.replies[number] !== 1),
    },
    {
      kind: 'reply',
      label: 'reply',
      swatch: [
        { path: 'M1 7h18', color: 'reply', dash: '5 3' },
        { path: 'M18 4l6 3-6 3z', color: 'reply', fill: 'reply' },
      ],
      isPresent: ({ arrows }) => arrows.some(({ shape }) => shape === 'reply'),
      findEvents: (traceIndex) =>
        findSends(traceIndex, (number) => traceIndex.replies[number] === 1),
    },
    {
      kind: 'lost',
      label: 'lost',
      swatch: [
        { path: 'M1 7h18', color: 'message' },
        { path: 'M17 3.5l7 7m0-7l-7 7', color: 'bad', width: 2 },
      ],
      isPresent: ({ arrows }) => arrows.some(({ end }) => end === 'lost'),
      findEvents: ({ spans }) =>
        spans.messages.filter(({ fate: outcome }) => outcome === 'lost').map(({ until }) => until),
    },
    {
      kind: 'copy',
      label: 'duplicate',
      swatch: [{ path: 'M1 7h18M19 5l5 2-5 2z', color: 'message', fill: 'message', width: 0.8 }],
      isPresent: ({ arrows }) => arrows.some(({ copy }) => copy),
      findEvents: ({ spans }) =>
        spans.messages.filter(({ copy }) => copy > 0).map(({ from }) => from),
    },
    {
      kind: 'idle',
      label: 'heartbeat',
      swatch: [{ path: [6, 13, 20].map((x) => discPath(x, 1.6)).join(''), fill: 'soft', width: 0 }],
      isPresent: ({ arrows, dots }) => [...dots, ...arrows].some(({ idle }) => idle),
      findEvents: (traceIndex) =>
        findSends(traceIndex, (number) => traceIndex.idle.messages[number] === 1),
    },
    {
      kind: 'aside',
      label: 'background traffic',
      swatch: [{ path: 'M1 7h18M18 4l6 3-6 3z', color: 'faint', width: 0.6 }],
      isPresent: ({ arrows }) => arrows.some(({ isBackground }) => isBackground),
    },
    {
      kind: 'delayed',
      label: 'delayed',
      swatch: [{ path: 'M1 7h24M11 2v10M15 2v10', color: 'unknown' }],
      isPresent: ({ arrows }) => arrows.some(({ delays }) => delays.length > 0),
      findEvents: ({ spans }) => spans.messages.flatMap(({ delays }) => delays),
    },
  ] satisfies readonly LegendEntry<Arrows & Dots>[],
};

/**
 * Thresholds on the number of visible messages. Above `idle`, heartbeats and background traffic are
 * omitted. Above `loud`, the remaining arrows are drawn fainter. Thumbnails have lower thresholds.
 */
const THRESHOLDS = { whole: { idle: 200, loud: 400 }, bare: { idle: 40, loud: 40 } } as const;
/** Maximum number of arrows. The longest are kept. */
const MAX_ARROWS = 400;
/**
 * Above this many messages, events are no longer drawn as dots, and only the longest few arrows are
 * drawn.
 */
const DENSE_THRESHOLD = 2500;
const MAX_DENSE_ARROWS = 120;

/** Above this many arrows, labels would be unreadable. */
const MAX_LABELLED = 160;

/** Hit radii. A finger is wider than a line, and so is a ✕. */
const HIT_RADIUS = { line: 6, loss: 9 } as const;

const cache = new WeakMap<Drawing, readonly ArrowMark[]>();

function layOutArrows(drawing: Drawing): readonly ArrowMark[] {
  const { traceIndex, plot } = drawing;
  const { from, until } = plot.visible;
  const visibleCount = traceIndex.messages.count(from, until);
  const { idle, loud } = THRESHOLDS[drawing.furniture];
  const significant =
    getBackground(traceIndex, drawing.options)?.significant ?? traceIndex.significant;
  const shown = visibleCount > idle ? significant : traceIndex.messages;
  const total = shown.count(from, until);
  const found = shown.longest(
    plot.visible,
    total > DENSE_THRESHOLD ? MAX_DENSE_ARROWS : MAX_ARROWS,
  );
  const numbers = [...new Set([...found, ...findMarkedMessages(drawing)])].sort((a, b) => a - b);
  const quiet = total > loud && total <= DENSE_THRESHOLD;
  const arrows: ArrowMark[] = [];
  for (const number of numbers) {
    const arrow = layOutArrow(drawing, number, quiet);
    if (arrow) arrows.push(arrow);
  }
  const named =
    arrows.length <= MAX_LABELLED && total <= MAX_ARROWS && drawing.furniture === 'whole';
  // Background traffic is not reported as omitted. The report advises zooming in, but only "Show
  // all" is sure to reveal that traffic.
  const significantCount = traceIndex.significant.count(from, until);
  drawing.omissions.note(
    { number: total - found.length, noun: 'message' },
    { number: visibleCount - Math.max(total, significantCount), noun: 'heartbeat' },
  );
  return named ? addLabels(drawing, arrows) : arrows;
}

function findMarkedMessages({ traceIndex, marked, request }: Drawing): number[] {
  return [...marked, ...request]
    .map((event) => traceIndex.spanByEvent[event] ?? -1)
    .filter((number) => number >= 0);
}

/** @param quiet true to draw the arrow fainter */
function layOutArrow(drawing: Drawing, number: number, quiet: boolean): ArrowMark | null {
  const { traceIndex } = drawing;
  const message = traceIndex.spans.messages[number];
  const path = message && computeArrowPath(drawing, message);
  if (!path) return null;
  const weight = getEmphasis(drawing, message.sent, message.until);
  const byUser = isEditedByUser(traceIndex.trace, message);
  const inBackground = getBackground(traceIndex, drawing.options)?.messages[number] === 1;
  return {
    message: number,
    sent: message.sent,
    until: message.until,
    points: path.points,
    shape: traceIndex.replies[number] === 1 ? 'reply' : 'request',
    copy: message.copy > 0,
    quiet: quiet || traceIndex.quiet[number] === 1,
    idle: traceIndex.idle.messages[number] === 1,
    end: path.end,
    fades: path.fades,
    delays: path.delays,
    isBackground: inBackground && weight !== 'lit' && !byUser,
    weight,
    isEdited: byUser,
    label: null,
    reason: null,
  };
}

/** True if one of the message's events was caused by the user. */
function isEditedByUser(trace: Trace, { sent, from, delays, why }: MessageSpan): boolean {
  if (why === 'you' || (from !== sent && trace.why(from) === 'you')) return true;
  return delays.some((event) => trace.why(event) === 'you');
}

/** Places loss and delay reasons first, then labels for highlighted arrows, then for long ones. */
function addLabels(drawing: Drawing, arrows: readonly ArrowMark[]): ArrowMark[] {
  const { trace } = drawing.traceIndex;
  const transport = new Set(trace.data.guide?.transport);
  const polls = trace.data.guide?.polls !== undefined;
  const reasons = arrows.map((arrow) => (arrow.isBackground ? null : placeReason(drawing, arrow)));
  const labels = new Map<ArrowMark, Label | null>();
  const named = new Set<string>();
  for (const arrow of [...arrows].sort((a, b) => labelPriority(b) - labelPriority(a))) {
    if (arrow.copy || arrow.fades !== null || arrow.isBackground) continue;
    const isMinor = transport.has(trace.type(arrow.sent)) || (polls && arrow.idle);
    if (isMinor && arrow.weight !== 'lit') continue;
    // A broadcast gets at most one label beside its arrows. Labels along the arrows are not
    // limited.
    const step = `${trace.cause(arrow.sent)} ${trace.type(arrow.sent)}`;
    const beside = !named.has(step) && !arrow.idle;
    const label = placeArrowLabel(
      drawing,
      { sent: arrow.sent, points: arrow.points, beside },
      arrows,
    );
    if (label) named.add(step);
    labels.set(arrow, label);
  }
  return arrows.map((arrow, i) => ({
    ...arrow,
    label: labels.get(arrow) ?? null,
    reason: reasons[i] ?? null,
  }));
}

function labelPriority({ weight, points, shape, idle }: ArrowMark): number {
  const segment = longestSegment(points);
  const length = segment ? distance(...segment) : 0;
  return (
    length +
    (weight === 'lit' ? 10_000 : 0) -
    (idle ? 5000 : 0) -
    (weight === 'dim' ? 10_000 : 0) -
    (shape === 'reply' ? 40 : 0)
  );
}

/** Places the reason beside the ✕ or the kink: on the right if it fits, otherwise on the left. */
function placeReason({ traceIndex, placer, plot }: Drawing, arrow: ArrowMark): Label | null {
  const { end, delays, until } = arrow;
  const spot = end === 'lost' ? arrow.points.at(-1) : (delays[0] ?? duplicateLabelPoint(arrow));
  if (!spot || spot.x < plot.area.left || spot.x > plot.area.right) return null;
  placer.block(boxAround(spot, 12, 12));
  const delay = traceIndex.spans.messages[arrow.message]?.delays[0] ?? -1;
  const event = end === 'lost' ? until : delay;
  const why = event < 0 ? '' : traceIndex.trace.why(event);
  const delayed = delays.length > 0 ? getDelayLabel(why) : 'duplicated by you';
  const text = end === 'lost' ? getLossLabel(why) : delayed;
  return (
    placer.place(text, 'words', { x: spot.x + 10, y: spot.y, align: 'left' }) ??
    placer.place(text, 'words', { x: spot.x - 10, y: spot.y, align: 'right' })
  );
}

/** Returns the label position for a duplicate that the user created, early on its path. */
function duplicateLabelPoint({ points, copy, isEdited }: ArrowMark): Point | undefined {
  const segment = copy && isEdited ? longestSegment(points) : null;
  return segment ? between(...segment, 0.3) : undefined;
}

/** Opacity of messages between servers, and of heartbeats. */
const QUIET_OPACITY = 0.5;
const IDLE_OPACITY = 0.28;

function paintArrow(brush: Brush, arrow: ArrowMark, palette: Palette): void {
  const { points, shape, copy, quiet, end, delays, weight } = arrow;
  const idle = arrow.idle || arrow.isBackground;
  const color = arrowColor(arrow, palette);
  const width = weight === 'lit' ? 2.4 : copy || quiet || idle ? 1 : 1.5;
  const opacity = idle ? IDLE_OPACITY : quiet ? QUIET_OPACITY : OPACITY.plain;
  brush.globalAlpha = weight === 'plain' ? opacity : OPACITY[weight];
  paintLine(brush, arrow, { color, width, dash: shape === 'reply' ? [5, 4] : [] });
  const tip = points.at(-1);
  const before = points.at(-2);
  if (tip && before && end === 'head') fillPath(brush, arrowHead(before, tip, copy ? 6 : 8), color);
  for (const { x, y } of delays) {
    const pen = { color: palette.unknown, width: 2 };
    for (const side of [x - 2, x + 2]) strokePath(brush, line(side, y - 5, side, y + 5), pen);
  }
  if (tip && end === 'lost') paintCross(brush, tip, palette);
  brush.globalAlpha = 1;
}

function arrowColor({ shape }: ArrowMark, palette: Palette): string {
  return shape === 'reply' ? palette.reply : palette.message;
}

const FADE = 24;
const FADE_STEPS = 4;

/** Strokes the line. An end that leads to a hidden lane fades out. */
function paintLine(brush: Brush, { points, fades }: ArrowMark, pen: Pen): void {
  if (fades === null) return strokePath(brush, points, pen);
  const [tip, before, ...rest] = fades === 'to' ? points.toReversed() : points;
  if (!tip || !before) return;
  const alpha = brush.globalAlpha;
  if (rest.length > 0) strokePath(brush, [before, ...rest], pen);
  // Fade the end of the last segment in steps that look like a gradient.
  const length = Math.max(1, distance(before, tip));
  const solid = Math.max(0, 1 - FADE / length);
  if (solid > 0) strokePath(brush, [before, between(before, tip, solid)], pen);
  for (let step = 0; step < FADE_STEPS; step++) {
    const fraction = (part: number): Point =>
      between(before, tip, solid + ((1 - solid) * part) / FADE_STEPS);
    brush.globalAlpha = alpha * (1 - (step + 0.5) / FADE_STEPS);
    strokePath(brush, [fraction(step), fraction(step + 1)], pen);
  }
  brush.globalAlpha = alpha;
}

function paintCross(brush: Brush, { x, y }: Point, palette: Palette): void {
  const arm = 4.5;
  for (const pen of [
    { color: palette.paper, width: 5 },
    { color: palette.bad, width: 2.2 },
  ]) {
    brush.beginPath();
    for (const rise of [arm, -arm]) {
      brush.moveTo(x - arm, y - rise);
      brush.lineTo(x + arm, y + rise);
    }
    brush.strokeStyle = pen.color;
    brush.lineWidth = pen.width;
    brush.setLineDash([]);
    brush.stroke();
  }
}

/** A user's edit is drawn on a tag, to distinguish it from a random fault. */
function paintReason(brush: Brush, arrow: ArrowMark, reason: Label, palette: Palette): void {
  const { end, weight, isEdited } = arrow;
  brush.globalAlpha = weight === 'dim' ? 0.5 : 1;
  if (isEdited) {
    const { left, right, top, bottom } = labelBox(reason.text, 'words', reason);
    const tag = { left: left - 2, right: right + 2, top: top - 1, bottom: bottom + 1 };
    fillBox(brush, tag, palette.accentSoft, 4);
    strokeBox(brush, tag, { color: palette.accent, width: 1 }, 4);
    drawLabel(brush, reason, { face: 'words', color: palette.accent });
  } else {
    const color = end === 'lost' ? palette.bad : palette.unknown;
    drawLabel(brush, reason, { face: 'words', color, halo: palette.paper });
  }
  brush.globalAlpha = 1;
}

/** Returns the send events of the messages whose indices match the predicate. */
function findSends(
  { spans }: TraceIndex,
  isOfKind: (number: number) => boolean,
): readonly number[] {
  return spans.messages.filter((_one, number) => isOfKind(number)).map(({ sent }) => sent);
}
