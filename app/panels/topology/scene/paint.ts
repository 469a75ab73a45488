/**
 * Topology painter. The scene supplies the shapes and positions, and the theme supplies the
 * colours.
 */
import { fillBox, strokeBox, strokePath, drawLabel } from '../../../model/canvas/brush.ts';
import type { Brush, Pen } from '../../../model/canvas/brush.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { boxAround, contains, line, type Point } from '../../../model/canvas/geometry.ts';
import type { TrafficLabel } from './labels.ts';
import type { Cut } from '../../../model/canvas/cuts.ts';
import type { LinkMark } from './links.ts';
import { paintDial } from './paint-dial.ts';
import { paintNode, paintNote, paintTimer } from './paint-nodes.ts';
import { MIN_RADIUS, DIVIDER, type Layout } from './seats.ts';
import type { QueueMark } from './queues.ts';
import type { Ground, LossMark, MessageMark, Traffic } from './scene.ts';
import { headingOn, pointOn, trimCurve, type LinkCurve } from './curve.ts';

export interface PaintOptions {
  readonly palette: Palette;
  /** Arrowheads are hidden during playback. */
  readonly playing: boolean;
  /** The selected event, whose message is highlighted. */
  readonly marked: number | null;
  readonly labels: readonly TrafficLabel[];
}

export function paintGround(brush: Brush, ground: Ground, palette: Palette): void {
  const { layout, links, partitions, queues, votes, nodes, notes, hours } = ground;
  for (const link of links) paintLink(brush, link, palette);
  if (layout.dial) paintDial(brush, hours, layout.dial, palette);
  for (const vote of votes) paintVote(brush, vote, palette.reply);
  for (const partition of partitions) paintPartition(brush, partition, palette);
  nodes.forEach((node, lane) => paintNode(brush, node, layout.at[lane]!, palette));
  for (const queue of queues) paintQueue(brush, queue, palette);
  for (const note of notes) paintNote(brush, note, palette);
}

function paintVote(brush: Brush, curve: LinkCurve, color: string): void {
  strokeCurve(brush, trimCurve(curve, 0.97), { color, width: 2.2 });
  fillHead(brush, curve.end, headingOn(curve, 1), { color, length: 11 });
}

export function paintTraffic(
  brush: Brush,
  traffic: Traffic,
  { layout, notes }: Ground,
  options: PaintOptions,
): void {
  for (const timer of traffic.timers)
    paintTimer(brush, timer, layout.at[timer.lane]!, options.palette);
  // A cross would strike a note out.
  const losses = traffic.losses.filter(({ at }) => !notes.some(({ box }) => contains(box, at)));
  for (const loss of losses) paintLoss(brush, loss, options.palette);
  const radius = getRadius(traffic.messages.length, layout);
  for (const message of traffic.messages) paintMessage(brush, message, radius, options);
  brush.globalAlpha = 1;
  for (const { label, of } of options.labels) {
    const { palette } = options;
    const color = {
      request: palette.message,
      reply: palette.reply,
      held: palette.unknown,
      loss: palette.bad,
    }[of];
    drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
  }
}

const LINKS: Readonly<Record<LinkMark['state'], { width: number; dash: readonly number[] }>> = {
  open: { width: 1.2, dash: [] },
  divided: { width: 1.2, dash: [] },
  closed: { width: 1.5, dash: [2, 5] },
  clogged: { width: 2, dash: [7, 4] },
  broken: { width: 1.5, dash: [3, 7] },
};

function paintLink(brush: Brush, { curve, state }: LinkMark, palette: Palette): void {
  const { edge, wall, bad } = palette;
  const color = { open: edge, divided: edge, closed: wall, clogged: wall, broken: bad }[state];
  brush.globalAlpha = state === 'open' || state === 'divided' ? 0.6 : 1;
  strokeCurve(brush, curve, { color, ...LINKS[state] });
  brush.globalAlpha = 1;
}

/** Approximates a curve with segments, because a `Brush` draws only straight lines. */
function strokeCurve(brush: Brush, curve: LinkCurve, pen: Pen): void {
  const { start, over, end } = curve;
  const isStraight = Math.hypot(start.x + end.x - 2 * over.x, start.y + end.y - 2 * over.y) < 24;
  const path = isStraight
    ? [start, end]
    : Array.from({ length: 13 }, (_, i) => pointOn(curve, i / 12));
  strokePath(brush, path, pen);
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

/** The spacing of a partition's hatching. */
const HATCH = 6;

export function paintPartition(brush: Brush, { from, to, blocks }: Cut, palette: Palette): void {
  const whole = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  const ahead = { x: (to.x - from.x) / whole, y: (to.y - from.y) / whole };
  const on = (along: number, aside: number): Point => ({
    x: from.x + ahead.x * along - ahead.y * aside,
    y: from.y + ahead.y * along + ahead.x * aside,
  });
  const pen = { color: palette.wall, width: 1.4 };
  strokePath(brush, [from, to], { color: palette.unknownSoft, width: 2 * DIVIDER });
  for (const side of [-DIVIDER, DIVIDER]) strokePath(brush, [on(0, side), on(whole, side)], pen);
  for (let along = 0; along + 2 * DIVIDER <= whole; along += HATCH) {
    strokePath(brush, [on(along, DIVIDER), on(along + 2 * DIVIDER, -DIVIDER)], pen);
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
  const tip = { x: at.x - blocks.x * (DIVIDER + 2), y: at.y - blocks.y * (DIVIDER + 2) };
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
function getRadius(messages: number, { at }: Layout): number {
  return messages > 80 || at.every(({ radius }) => radius < MIN_RADIUS) ? 4 : 6;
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
