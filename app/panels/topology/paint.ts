/**
 * Topology painter. The scene supplies the shapes and positions, and the theme supplies the
 * colours.
 */
import { fillBox, fillPath, strokeBox, strokePath, drawLabel } from '../../model/canvas/brush.ts';
import type { Brush, Pen } from '../../model/canvas/brush.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { boxAround, line, type Point } from '../../model/canvas/geometry.ts';
import type { TrafficLabel } from './labels.ts';
import type { Layout } from './layout.ts';
import type { QueueMark } from './queues.ts';
import type {
  Ground,
  LinkMark,
  LossMark,
  MessageMark,
  TimerMark,
  Traffic,
  PartitionMark,
} from './scene.ts';
import type { LinkCurve } from './curve.ts';
import { getTerritories } from './territories.ts';

export interface PaintOptions {
  readonly palette: Palette;
  /** Arrowheads and labels are hidden during playback. */
  readonly playing: boolean;
  /** The selected event, whose message is highlighted. */
  readonly marked: number | null;
  readonly labels: readonly TrafficLabel[];
}

export function paintGround(brush: Brush, ground: Ground, palette: Palette): void {
  const { links, partitions, queues } = ground;
  paintSides(brush, ground, palette);
  for (const link of links) paintLink(brush, link, palette);
  for (const partition of partitions) paintPartition(brush, partition, palette);
  for (const queue of queues) paintQueue(brush, queue, palette);
}

const SIDE_TINTS = ['unknownSoft', 'okSoft', 'failSoft', 'lane', 'paper'] as const;

function paintSides(brush: Brush, { layout, sides }: Ground, palette: Palette): void {
  sides.forEach((side, lane) => {
    const color = palette[SIDE_TINTS[(side - 1) % SIDE_TINTS.length] ?? 'paper'];
    const area = getTerritories(layout)[lane] ?? [];
    fillPath(brush, area, color);
    // The outline covers the seam between two areas of one side.
    strokePath(brush, [...area, ...area.slice(0, 1)], { color, width: 1 });
  });
}

export function paintTraffic(
  brush: Brush,
  traffic: Traffic,
  layout: Layout,
  options: PaintOptions,
): void {
  for (const timer of traffic.timers) paintTimer(brush, timer, layout, options.palette);
  for (const loss of traffic.losses) paintLoss(brush, loss, options.palette);
  const radius = getRadius(traffic.messages.length, layout);
  for (const message of traffic.messages) paintMessage(brush, message, radius, options);
  brush.globalAlpha = 1;
  for (const { label, of } of options.labels) {
    const { palette } = options;
    const color = { message: palette.soft, held: palette.unknown, loss: palette.bad }[of];
    drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
  }
}

const LINKS: Readonly<Record<LinkMark['state'], { width: number; dash: readonly number[] }>> = {
  open: { width: 1, dash: [] },
  closed: { width: 1, dash: [2, 5] },
  clogged: { width: 2, dash: [7, 4] },
  broken: { width: 1.5, dash: [3, 7] },
};

function paintLink(brush: Brush, { curve, state }: LinkMark, palette: Palette): void {
  const colors = { open: palette.rule, closed: palette.rule, clogged: palette.wall };
  const color = state === 'broken' ? palette.bad : colors[state];
  strokeCurve(brush, curve, { color, ...LINKS[state] });
}

/** Approximates a curve with segments, because a `Brush` draws only straight lines. */
function strokeCurve(brush: Brush, { start, over, end }: LinkCurve, pen: Pen): void {
  const isStraight = Math.hypot(start.x + end.x - 2 * over.x, start.y + end.y - 2 * over.y) < 24;
  const path = isStraight
    ? [start, end]
    : Array.from({ length: 13 }, (_, i) => onCurve(start, over, end, i / 12));
  strokePath(brush, path, pen);
}

function onCurve(a: Point, b: Point, c: Point, t: number): Point {
  const [p, q, r] = [(1 - t) ** 2, 2 * t * (1 - t), t ** 2];
  return { x: p * a.x + q * b.x + r * c.x, y: p * a.y + q * b.y + r * c.y };
}

/**
 * Draws a queue with the tiles of the sockets panel: hollow before sending, and filled after
 * arrival.
 */
function paintQueue(brush: Brush, { at, stage, label }: QueueMark, palette: Palette): void {
  const color = stage === 'to be read' ? palette.message : palette.unknown;
  const box = boxAround(at, 10, 12);
  fillBox(brush, box, stage === 'to be read' ? color : palette.unknownSoft, 2);
  strokeBox(brush, box, { color, width: 1.5 }, 2);
  drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
}

/** Half the thickness of a partition, and the spacing of its hatching. */
const HALF = 5;
const HATCH = 6;

function paintPartition(brush: Brush, { from, to, blocks }: PartitionMark, palette: Palette): void {
  const whole = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  const ahead = { x: (to.x - from.x) / whole, y: (to.y - from.y) / whole };
  const on = (along: number, aside: number): Point => ({
    x: from.x + ahead.x * along - ahead.y * aside,
    y: from.y + ahead.y * along + ahead.x * aside,
  });
  const pen = { color: palette.wall, width: 1.2 };
  strokePath(brush, [on(0, -HALF), on(whole, -HALF)], { color: palette.paper, width: 4 });
  for (const side of [-HALF, HALF]) strokePath(brush, [on(0, side), on(whole, side)], pen);
  for (let along = 0; along + HATCH <= whole; along += HATCH) {
    strokePath(brush, [on(along, -HALF), on(along + HATCH, HALF)], pen);
  }
  if (blocks) paintDirection(brush, { at: on(whole / 2, 0), blocks, color: palette.wall });
}

interface Direction {
  readonly at: Point;
  readonly blocks: Point;
  readonly color: string;
}

/** Draws an arrow into a one-way partition from the blocked side. */
function paintDirection(brush: Brush, { at, blocks, color }: Direction): void {
  const tip = { x: at.x - blocks.x * (HALF + 2), y: at.y - blocks.y * (HALF + 2) };
  const tail = { x: tip.x - blocks.x * 20, y: tip.y - blocks.y * 20 };
  strokePath(brush, [tail, tip], { color, width: 2 });
  fillHead(brush, tip, Math.atan2(blocks.y, blocks.x), { color, length: 9 });
}

function fillHead(
  brush: Brush,
  { x, y }: Point,
  heading: number,
  { color, length }: { readonly color: string; readonly length: number },
): void {
  brush.beginPath();
  brush.moveTo(x, y);
  for (const turn of [Math.PI - 0.5, Math.PI + 0.5]) {
    brush.lineTo(x + Math.cos(heading + turn) * length, y + Math.sin(heading + turn) * length);
  }
  brush.closePath();
  brush.fillStyle = color;
  brush.fill();
}

/** Messages are smaller when there are many. */
function getRadius(messages: number, { size }: Layout): number {
  if (messages > 80 || size.name === 'small') return 4;
  return size.name === 'large' ? 7 : 6;
}

function paintMessage(brush: Brush, mark: MessageMark, whole: number, options: PaintOptions): void {
  const { palette, playing, marked } = options;
  const { at, shape, copy, held, event, curve, heading } = mark;
  const radius = copy ? whole * 0.7 : whole;
  const isReply = shape === 'reply';
  const color = isReply ? palette.reply : palette.message;
  if (event === marked)
    strokeCurve(brush, curve, { color, width: 1.5, dash: isReply ? [5, 4] : [] });
  if (!playing) {
    const reach = radius + 6;
    const tip = { x: at.x + Math.cos(heading) * reach, y: at.y + Math.sin(heading) * reach };
    fillHead(brush, tip, heading, { color, length: 7 });
  }
  brush.setLineDash([]);
  brush.beginPath();
  brush.arc(at.x, at.y, radius, 0, 2 * Math.PI);
  brush.fillStyle = isReply ? palette.paper : color;
  brush.fill();
  brush.lineWidth = isReply ? 2.2 : 1.5;
  brush.strokeStyle = isReply ? color : palette.paper;
  brush.stroke();
  if (held !== '') paintHold(brush, at, radius, palette);
  if (event === marked) paintRing(brush, at, radius + 4, palette.ink);
}

/** Draws a pause symbol, as in the space-time diagram. */
function paintHold(brush: Brush, { x, y }: Point, radius: number, palette: Palette): void {
  const pen = { color: palette.unknown, width: 2 };
  for (const at of [x - 2.5, x + 2.5]) {
    strokePath(brush, line(at, y - radius - 9, at, y - radius - 2), pen);
  }
}

function paintRing(brush: Brush, { x, y }: Point, radius: number, color: string): void {
  brush.setLineDash([]);
  brush.beginPath();
  brush.arc(x, y, radius, 0, 2 * Math.PI);
  brush.strokeStyle = color;
  brush.lineWidth = 1.5;
  brush.stroke();
}

const ARM = 6;

function paintLoss(brush: Brush, { at: { x, y }, ink }: LossMark, palette: Palette): void {
  brush.globalAlpha = 0.25 + 0.75 * ink;
  for (const [color, width] of [[palette.paper, 6] as const, [palette.bad, 2.6] as const]) {
    for (const rise of [ARM, -ARM]) {
      strokePath(brush, line(x - ARM, y - rise, x + ARM, y + rise), { color, width });
    }
  }
  brush.globalAlpha = 1;
}

/** Offset of the first timer ring, and the spacing between rings. */
const RING = 6;
const RINGS_APART = 5;

/** Draws an arc that shrinks until the timer fires. Each timer of a node has its own ring. */
function paintTimer(brush: Brush, mark: TimerMark, { at, size }: Layout, palette: Palette): void {
  const middle = at[mark.lane];
  if (!middle) return;
  const radius = size.radius + RING + RINGS_APART * mark.ring;
  brush.beginPath();
  const top = -Math.PI / 2;
  brush.arc(middle.x, middle.y, radius, top, top + 2 * Math.PI * Math.min(1, mark.fraction));
  brush.strokeStyle = mark.ring === 0 ? palette.accent : palette.soft;
  brush.lineWidth = mark.ring === 0 ? 3 : 2;
  brush.setLineDash(mark.ring === 0 ? [] : [3, 3]);
  brush.stroke();
  brush.setLineDash([]);
}
