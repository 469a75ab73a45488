/**
 * Queued messages, drawn as tiles stacked below the lane for as long as each one waits:
 *
 *     ──●──●──────●──●──●──  the lane
 *       ▭▭▭▭▭▭▭▭▭▭   └──────  taken
 *          ▭▭▭▭▭▭▭▭▭▭▭▭
 *                 ▭▭▭▭▭▭▭▭  +12
 */
import { fillBox, strokeBox, drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import { getThreadActivity } from '../../../model/trace-index/thread-activity.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import type { Box, Label, Point } from '../../../model/canvas/geometry.ts';
import { OPACITY, type Emphasis } from '../../../model/canvas/emphasis.ts';
import { nearest } from '../../plot/nearest.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import type { Row } from '../../plot/row-layout.ts';
import type { Wait } from '../../../model/trace-index/waits.ts';
import { getArrowLayout } from '../placement/arrow-layout.ts';
import { measureLane, showsDetails } from '../placement/lane-boxes.ts';

export interface InboxMark {
  readonly tiles: readonly TileMark[];
  /** Labels such as `+12`, which count the queued messages that have no tile. */
  readonly surplus: readonly Label[];
}

/** A message that has been delivered but not yet handled. */
export interface TileMark extends Box {
  /** The delivery event. */
  readonly event: number;
  readonly shape: 'request' | 'reply';
  readonly weight: Emphasis;
}

interface Inbox {
  readonly inbox: InboxMark;
}

export const inbox = {
  layOut(drawing: Drawing): InboxMark {
    const { plot } = drawing;
    const visible = listVisibleWaits(drawing);
    // The lanes of a live run are close together, and leave room for only one row of tiles.
    const slots = plot.isLive ? 1 : MAX_SLOTS;
    const tiles = visible
      .filter(({ wait }) => wait.slot < slots)
      .map(({ wait, row }) => layOutTile(drawing, wait, row));
    for (const tile of tiles) drawing.placer.block(tile);
    // A live run counts its queues itself, because its window has only a part of them.
    const surplus = findOverflows(visible.filter(({ wait }) => !plot.isLive && wait.slot >= slots));
    return { tiles, surplus: surplus.flatMap((overflow) => placeOverflowLabel(drawing, overflow)) };
  },

  /** Requests are solid and replies are hollow, to match their solid and dashed arrows. */
  paint(brush: Brush, { inbox }: Inbox, palette: Palette): void {
    for (const tile of inbox.tiles) {
      const { shape, weight } = tile;
      const color = shape === 'reply' ? palette.reply : palette.message;
      brush.globalAlpha = OPACITY[weight];
      if (shape === 'request') fillBox(brush, tile, color, 1);
      else {
        fillBox(brush, tile, palette.paper, 1);
        strokeBox(brush, inset(tile), { color, width: 1 }, 1);
      }
      brush.globalAlpha = 1;
    }
  },

  paintWords(brush: Brush, { inbox }: Inbox, palette: Palette): void {
    const style = { face: 'words', color: palette.soft, halo: palette.paper } as const;
    for (const label of inbox.surplus) drawLabel(brush, label, style);
  },

  /** Tiles are thin, so the nearest one counts as a hit. */
  eventAt({ inbox }: Inbox, point: Point): number | null {
    const within = inbox.tiles.filter(({ left, right }) => left <= point.x && point.x <= right);
    const offset = ({ top, bottom }: TileMark): number => Math.abs((top + bottom) / 2 - point.y);
    return nearest(within, offset, HIT_RADIUS)?.event ?? null;
  },

  legend: [
    {
      kind: 'inbox',
      label: 'queued',
      swatch: [{ path: 'M2 3h14M6 7h14M10 11h14', color: 'message', width: 2.4 }],
      isPresent: ({ inbox }) => inbox.tiles.length > 0,
      findEvents: (traceIndex) => getThreadActivity(traceIndex).waits.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Inbox>[],
};

/** Vertical hit radius around a tile's centre. */
const HIT_RADIUS = 4;
const MAX_MARKS = 600;
/** Maximum number of stacked tiles. The rest are counted. */
const MAX_SLOTS = 5;
const TILE_HEIGHT = 4;
const PITCH = 5;
/** Distance from the lane's edge to the first tile. */
const OFFSET = 4;
/** Minimum visible width of a tile. */
const MIN_WIDTH = 5;

/** A figure omits a wait or a busy interval that is narrower than this. */
export const MIN_DELAY_WIDTH = 16;

/** True if only the delays of drawn messages are shown. Other axes show durations. */
export function selectsDelays(drawing: Drawing): boolean {
  return drawing.plot.timeScale.axis === 'story' && !showsDetails(drawing);
}

export function listVisibleWaits(drawing: Drawing): VisibleWait[] {
  const { plot, traceIndex } = drawing;
  const { waits, waitIntervals } = getThreadActivity(traceIndex);
  const found = waitIntervals.longest(plot.visible, MAX_MARKS).sort((a, b) => a - b);
  const drawn = new Set(getArrowLayout(drawing).front.map(({ until }) => until));
  const isShown = ({ event, until }: Wait): boolean =>
    !selectsDelays(drawing) ||
    (drawn.has(event) && plot.x(until) - plot.xOf(event) >= MIN_DELAY_WIDTH);
  const visible = found.flatMap((number) => {
    const wait = waits[number];
    const row = wait ? plot.rowOf(wait.event) : null;
    return wait && row && !row.folded && isShown(wait) ? [{ wait, row }] : [];
  });
  if (!selectsDelays(drawing)) return visible;
  // The waits that are not shown leave no empty slots.
  return visible.map(({ wait, row }) => {
    const below = visible.filter((one) => one.row === row && one.wait.slot < wait.slot);
    return { row, wait: { ...wait, slot: new Set(below.map((one) => one.wait.slot)).size } };
  });
}

function layOutTile(drawing: Drawing, wait: Wait, row: Row): TileMark {
  const { traceIndex } = drawing;
  const isReply = traceIndex.replies[traceIndex.spanByEvent[wait.event] ?? -1] === 1;
  return {
    ...tileBox(drawing, wait, row),
    event: wait.event,
    shape: isReply ? 'reply' : 'request',
    weight: getEmphasis(drawing, wait.event),
  };
}

function tileBox(drawing: Drawing, { event, until, slot }: Wait, row: Row): Box {
  const { plot } = drawing;
  const { area } = plot;
  const left = Math.max(plot.xOf(event), area.left - 10);
  const right = Math.min(Math.max(plot.x(until) - 1, left + MIN_WIDTH), area.right + 10);
  const half = selectsDelays(drawing)
    ? measureLane(drawing, row, left, right - 2)
    : measureLane(drawing, row, area.left, area.right);
  const offset = half + OFFSET + slot * PITCH;
  return hasBarsBelow(row, plot.rows.length)
    ? { left, right, top: row.y - offset - TILE_HEIGHT, bottom: row.y - offset }
    : { left, right, top: row.y + offset, bottom: row.y + offset + TILE_HEIGHT };
}

/** The last row has its bars below it, so its tiles go above. */
function hasBarsBelow({ row, bars }: Row, rows: number): boolean {
  return row > 0 && row === rows - 1 && bars > 1;
}

export interface VisibleWait {
  readonly wait: Wait;
  readonly row: Row;
}

/** A period in which a row has more queued messages than tiles. `count` is the largest excess. */
interface Overflow extends VisibleWait {
  readonly count: number;
  readonly until: number;
}

function findOverflows(visible: readonly VisibleWait[]): Overflow[] {
  const overflows: Overflow[] = [];
  const open = new Map<Row, number>();
  for (const { wait, row } of visible) {
    const index = open.get(row) ?? -1;
    const overflow = overflows[index];
    const excess = wait.slot + 1 - MAX_SLOTS;
    if (overflow && wait.from <= overflow.until) {
      const until = Math.max(overflow.until, wait.until);
      overflows[index] = { ...overflow, until, count: Math.max(overflow.count, excess) };
      continue;
    }
    open.set(row, overflows.length);
    overflows.push({ wait, row, count: excess, until: wait.until });
  }
  return overflows;
}

/**
 * Places the count where the next tile would be, or else before the tiles. The count stands for
 * undrawn tiles, so it is drawn even if it overlaps other marks.
 */
function placeOverflowLabel(drawing: Drawing, { wait, row, count }: Overflow): Label[] {
  const { left, top, bottom } = tileBox(drawing, { ...wait, slot: MAX_SLOTS }, row);
  if (drawing.furniture === 'bare' || left < drawing.plot.area.left) return [];
  const spot = { x: left, y: top < row.y ? top - 5 : bottom + 5, align: 'left' } as const;
  const text = `+${count}`;
  const beside = { x: left - 4, y: top < row.y ? bottom : top, align: 'right' } as const;
  const free = [spot, beside].find((one) => drawing.placer.fits(text, 'words', one)) ?? spot;
  drawing.placer.block(labelBox(text, 'words', free));
  return [{ text, ...free }];
}

function inset({ left, right, top, bottom }: TileMark): Box {
  return { left: left + 0.5, right: right - 0.5, top: top + 0.5, bottom: bottom - 0.5 };
}
