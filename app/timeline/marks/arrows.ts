/**
 * Messages, drawn as arrows with their true latency. The shape shows the delivery outcome. A
 * delivered message has a head, a lost one ends in a cross, and a delayed one has a kink. A message
 * may also still be in flight when the run ends.
 */
import type { Journey } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import { headAt, pathOf, type ArrowPath } from './arrow-path.ts';
import { nameArrow } from './arrow-words.ts';
import { fillBox, fillPath, strokeBox, strokePath } from '../../canvas/brush.ts';
import { write, type Brush, type Pen } from '../../canvas/brush.ts';
import type { Dots } from './dots.ts';
import { weightOf, type Drawing } from '../sheet/drawing.ts';
import { between, boxAbout, distance, distanceTo } from '../../canvas/geometry.ts';
import { line, longestPiece, type Label, type Point } from '../../canvas/geometry.ts';
import { INK, type Weight } from '../../canvas/ink.ts';
import { nearest } from '../sheet/nearest.ts';
import { boxPath, discPath, type LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { levelBox } from '../../canvas/room.ts';
import { backgroundOf } from '../../survey/background.ts';
import type { Survey } from '../../survey/survey.ts';
import { delayWords, lossWords } from '../../words/wording.ts';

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
  readonly weight: Weight;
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
    return once(known, drawing, () => arrowsIn(drawing));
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
      const style = { face: 'code', color: colorOf(arrow, palette), halo: palette.paper } as const;
      write(brush, arrow.label, style);
    }
    brush.globalAlpha = 1;
  },

  /** Returns the event at the nearer end of the arrow. */
  eventAt({ arrows }: Arrows, point: Point): number | null {
    const arrow = nearest(arrows, ({ points }) => distanceTo(points, point), REACH.line);
    const [first, last] = [arrow?.points[0], arrow?.points.at(-1)];
    if (!arrow || !first || !last) return null;
    const early = distance(first, point) < distance(last, point);
    return early || arrow.until < 0 ? arrow.sent : arrow.until;
  },

  /** A click on the ✕ selects the loss, not the send. */
  lossAt({ arrows }: Arrows, point: Point): number | null {
    const lost = arrows.filter(({ end }) => end === 'lost');
    const away = ({ points }: ArrowMark): number => distance(points.at(-1) ?? point, point);
    return nearest(lost, away, REACH.loss)?.until ?? null;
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
      findEvents: (survey) => sentOf(survey, (number) => survey.replies[number] !== 1),
    },
    {
      kind: 'reply',
      label: 'reply',
      swatch: [
        { path: 'M1 7h18', color: 'reply', dash: '5 3' },
        { path: 'M18 4l6 3-6 3z', color: 'reply', fill: 'reply' },
      ],
      isPresent: ({ arrows }) => arrows.some(({ shape }) => shape === 'reply'),
      findEvents: (survey) => sentOf(survey, (number) => survey.replies[number] === 1),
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
        spans.messages.filter(({ fate }) => fate === 'lost').map(({ until }) => until),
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
      findEvents: (survey) => sentOf(survey, (number) => survey.idle.messages[number] === 1),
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
const ROOM = { whole: { idle: 200, loud: 400 }, bare: { idle: 40, loud: 40 } } as const;
/** Maximum number of arrows. The longest are kept. */
const MOST = 400;
/** Above this many messages, where events are no longer dots, only the longest few are drawn. */
const CROWD = 2500;
const LONGEST = 120;

/** Above this many arrows, labels would be unreadable. */
const MOST_LABELLED = 160;

/** Hit radii. A finger is wider than a line, and so is a ✕. */
const REACH = { line: 6, loss: 9 } as const;

const known = new WeakMap<Drawing, readonly ArrowMark[]>();

function arrowsIn(drawing: Drawing): readonly ArrowMark[] {
  const { traceIndex, plot } = drawing;
  const { from, until } = plot.visible;
  const all = traceIndex.messages.count(from, until);
  const { idle, loud } = ROOM[drawing.furniture];
  const telling = backgroundOf(traceIndex, drawing.picture)?.significant ?? traceIndex.significant;
  const shown = all > idle ? telling : traceIndex.messages;
  const total = shown.count(from, until);
  const found = shown.longest(plot.visible, total > CROWD ? LONGEST : MOST);
  const numbers = [...new Set([...found, ...markedJourneys(drawing)])].sort((a, b) => a - b);
  const quiet = total > loud && total <= CROWD;
  const arrows: ArrowMark[] = [];
  for (const number of numbers) {
    const arrow = arrowOf(drawing, number, quiet);
    if (arrow) arrows.push(arrow);
  }
  const named = arrows.length <= MOST_LABELLED && total <= MOST && drawing.furniture === 'whole';
  // Background traffic is not reported as omitted, because "Show all" reveals it and zooming may
  // not.
  const others = traceIndex.significant.count(from, until);
  drawing.omissions.note(
    { number: total - found.length, noun: 'message' },
    { number: all - Math.max(total, others), noun: 'heartbeat' },
  );
  return named ? withWords(drawing, arrows) : arrows;
}

function markedJourneys({ traceIndex, marked, request }: Drawing): number[] {
  return [...marked, ...request]
    .map((event) => traceIndex.spanByEvent[event] ?? -1)
    .filter((number) => number >= 0);
}

/** @param quiet true to draw the arrow fainter */
function arrowOf(drawing: Drawing, number: number, quiet: boolean): ArrowMark | null {
  const { traceIndex } = drawing;
  const journey = traceIndex.spans.messages[number];
  const path = journey && pathOf(drawing, journey);
  if (!path) return null;
  const weight = weightOf(drawing, journey.sent, journey.until);
  const byViewer = isByViewer(traceIndex.trace, journey);
  const isBehind = backgroundOf(traceIndex, drawing.picture)?.messages[number] === 1;
  return {
    message: number,
    sent: journey.sent,
    until: journey.until,
    points: path.points,
    shape: traceIndex.replies[number] === 1 ? 'reply' : 'request',
    copy: journey.copy > 0,
    quiet: quiet || traceIndex.quiet[number] === 1,
    idle: traceIndex.idle.messages[number] === 1,
    end: path.end,
    fades: path.fades,
    delays: path.delays,
    isBackground: isBehind && weight !== 'lit' && !byViewer,
    weight,
    isEdited: byViewer,
    label: null,
    reason: null,
  };
}

/** True if one of the message's events was caused by the user. */
function isByViewer(trace: Trace, { sent, from, delays, why }: Journey): boolean {
  if (why === 'you' || (from !== sent && trace.why(from) === 'you')) return true;
  return delays.some((event) => trace.why(event) === 'you');
}

/** Places loss and delay reasons first, then labels for highlighted arrows, then for long ones. */
function withWords(drawing: Drawing, arrows: readonly ArrowMark[]): ArrowMark[] {
  const { trace } = drawing.traceIndex;
  const transport = new Set(trace.data.guide?.transport);
  const polls = trace.data.guide?.polls !== undefined;
  const reasons = arrows.map((arrow) => (arrow.isBackground ? null : reasonFor(drawing, arrow)));
  const labels = new Map<ArrowMark, Label | null>();
  const named = new Set<string>();
  for (const arrow of [...arrows].sort((a, b) => urgency(b) - urgency(a))) {
    if (arrow.copy || arrow.fades !== null || arrow.isBackground) continue;
    const standsBack = transport.has(trace.type(arrow.sent)) || (polls && arrow.idle);
    if (standsBack && arrow.weight !== 'lit') continue;
    // A broadcast gets at most one label beside its arrows. Labels along the arrows are not
    // limited.
    const step = `${trace.cause(arrow.sent)} ${trace.type(arrow.sent)}`;
    const beside = !named.has(step) && !arrow.idle;
    const label = nameArrow(drawing, { sent: arrow.sent, points: arrow.points, beside }, arrows);
    if (label) named.add(step);
    labels.set(arrow, label);
  }
  return arrows.map((arrow, i) => ({
    ...arrow,
    label: labels.get(arrow) ?? null,
    reason: reasons[i] ?? null,
  }));
}

function urgency({ weight, points, shape, idle }: ArrowMark): number {
  const piece = longestPiece(points);
  const length = piece ? distance(...piece) : 0;
  return (
    length +
    (weight === 'lit' ? 10_000 : 0) -
    (idle ? 5000 : 0) -
    (weight === 'dim' ? 10_000 : 0) -
    (shape === 'reply' ? 40 : 0)
  );
}

/** Places the reason beside the ✕ or the kink: on the right if it fits, otherwise on the left. */
function reasonFor({ traceIndex, placer, plot }: Drawing, arrow: ArrowMark): Label | null {
  const { end, delays, until } = arrow;
  const spot = end === 'lost' ? arrow.points.at(-1) : (delays[0] ?? doubledAt(arrow));
  if (!spot || spot.x < plot.area.left || spot.x > plot.area.right) return null;
  placer.block(boxAbout(spot, 12, 12));
  const delay = traceIndex.spans.messages[arrow.message]?.delays[0] ?? -1;
  const event = end === 'lost' ? until : delay;
  const why = event < 0 ? '' : traceIndex.trace.why(event);
  const delayed = delays.length > 0 ? delayWords(why) : 'duplicated by you';
  const text = end === 'lost' ? lossWords(why) : delayed;
  return (
    placer.place(text, 'words', { x: spot.x + 10, y: spot.y, align: 'left' }) ??
    placer.place(text, 'words', { x: spot.x - 10, y: spot.y, align: 'right' })
  );
}

/** Returns the label position for a duplicate that the user created, early on its path. */
function doubledAt({ points, copy, isEdited }: ArrowMark): Point | undefined {
  const piece = copy && isEdited ? longestPiece(points) : null;
  return piece ? between(...piece, 0.3) : undefined;
}

/** Opacity of messages between servers, and of heartbeats. */
const QUIET = 0.5;
const IDLE = 0.28;

function paintArrow(brush: Brush, arrow: ArrowMark, palette: Palette): void {
  const { points, shape, copy, quiet, end, delays, weight } = arrow;
  const idle = arrow.idle || arrow.isBackground;
  const color = colorOf(arrow, palette);
  const width = weight === 'lit' ? 2.4 : copy || quiet || idle ? 1 : 1.5;
  const ink = idle ? IDLE : quiet ? QUIET : INK.plain;
  brush.globalAlpha = weight === 'plain' ? ink : INK[weight];
  paintLine(brush, arrow, { color, width, dash: shape === 'reply' ? [5, 4] : [] });
  const tip = points.at(-1);
  const before = points.at(-2);
  if (tip && before && end === 'head') fillPath(brush, headAt(before, tip, copy ? 6 : 8), color);
  for (const { x, y } of delays) {
    const pen = { color: palette.unknown, width: 2 };
    for (const side of [x - 2, x + 2]) strokePath(brush, line(side, y - 5, side, y + 5), pen);
  }
  if (tip && end === 'lost') paintCross(brush, tip, palette);
  brush.globalAlpha = 1;
}

function colorOf({ shape }: ArrowMark, palette: Palette): string {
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
    const share = (part: number): Point =>
      between(before, tip, solid + ((1 - solid) * part) / FADE_STEPS);
    brush.globalAlpha = alpha * (1 - (step + 0.5) / FADE_STEPS);
    strokePath(brush, [share(step), share(step + 1)], pen);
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
    const { left, right, top, bottom } = levelBox(reason.text, 'words', reason);
    const tag = { left: left - 2, right: right + 2, top: top - 1, bottom: bottom + 1 };
    fillBox(brush, tag, palette.accentSoft, 4);
    strokeBox(brush, tag, { color: palette.accent, width: 1 }, 4);
    write(brush, reason, { face: 'words', color: palette.accent });
  } else {
    const color = end === 'lost' ? palette.bad : palette.unknown;
    write(brush, reason, { face: 'words', color, halo: palette.paper });
  }
  brush.globalAlpha = 1;
}

/** Returns the send events of the messages whose indices match the predicate. */
function sentOf({ spans }: Survey, isOfKind: (number: number) => boolean): readonly number[] {
  return spans.messages.filter((_one, number) => isOfKind(number)).map(({ sent }) => sent);
}
