/**
 * Queued messages, drawn as tiles stacked below the lane for as long as each one waits:
 *
 *     ──●──●──────●──●──●──  the lane
 *       ▭▭▭▭▭▭▭▭▭▭   └──────  taken
 *          ▭▭▭▭▭▭▭▭▭▭▭▭
 *                 ▭▭▭▭▭▭▭▭  +12
 */
import { fillBox, strokeBox, write, type Brush } from '../../canvas/brush.ts';
import { doingsOf } from '../../survey/doings.ts';
import { weightOf, type Drawing } from '../sheet/drawing.ts';
import type { Box, Label, Point } from '../../canvas/geometry.ts';
import { INK, type Weight } from '../../canvas/ink.ts';
import { nearest } from '../sheet/nearest.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { levelBox } from '../../canvas/room.ts';
import type { Row } from '../sheet/sheet.ts';
import type { Wait } from '../../survey/waits.ts';

export interface InboxMark {
  readonly tiles: readonly TileMark[];
  /** Labels that count the queued messages without a tile. */
  readonly surplus: readonly Label[];
}

/** A message that has been delivered but not yet handled. */
export interface TileMark extends Box {
  /** The delivery event. */
  readonly event: number;
  readonly shape: 'request' | 'reply';
  readonly weight: Weight;
}

interface Inbox {
  readonly inbox: InboxMark;
}

export const inbox = {
  layOut(drawing: Drawing): InboxMark {
    const { plot, traceIndex } = drawing;
    const { waits, waitIntervals } = doingsOf(traceIndex);
    const found = waitIntervals.longest(plot.visible, MOST).sort((a, b) => a - b);
    const seen = found.flatMap((number) => {
      const wait = waits[number];
      const row = wait ? plot.rowOf(wait.event) : null;
      return wait && row && !row.folded ? [{ wait, row }] : [];
    });
    const tiles = seen
      .filter(({ wait }) => wait.slot < SLOTS)
      .map(({ wait, row }) => tileOf(drawing, wait, row));
    for (const tile of tiles) drawing.placer.block(tile);
    const surplus = crowdsIn(seen.filter(({ wait }) => wait.slot >= SLOTS));
    return { tiles, surplus: surplus.flatMap((crowd) => surplusOf(drawing, crowd)) };
  },

  /** Requests are solid and replies are hollow, to match their solid and dashed arrows. */
  paint(brush: Brush, { inbox }: Inbox, palette: Palette): void {
    for (const tile of inbox.tiles) {
      const { shape, weight } = tile;
      const color = shape === 'reply' ? palette.reply : palette.message;
      brush.globalAlpha = INK[weight];
      if (shape === 'request') fillBox(brush, tile, color, 1);
      else {
        fillBox(brush, tile, palette.paper, 1);
        strokeBox(brush, inset(tile), { color, width: 1 }, 1);
      }
      brush.globalAlpha = 1;
    }
  },

  paintWords(brush: Brush, { inbox }: Inbox, palette: Palette): void {
    const style = { face: 'code', color: palette.soft, halo: palette.paper } as const;
    for (const label of inbox.surplus) write(brush, label, style);
  },

  /** Tiles are thin, so the nearest one counts as a hit. */
  eventAt({ inbox }: Inbox, point: Point): number | null {
    const within = inbox.tiles.filter(({ left, right }) => left <= point.x && point.x <= right);
    const away = ({ top, bottom }: TileMark): number => Math.abs((top + bottom) / 2 - point.y);
    return nearest(within, away, REACH)?.event ?? null;
  },

  legend: [
    {
      kind: 'inbox',
      label: 'queued',
      swatch: [{ path: 'M2 3h14M6 7h14M10 11h14', color: 'message', width: 2.4 }],
      isPresent: ({ inbox }) => inbox.tiles.length > 0,
      findEvents: (survey) => doingsOf(survey).waits.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Inbox>[],
};

/** Vertical hit radius around a tile's centre. */
const REACH = 4;
const MOST = 600;
/** Maximum number of stacked tiles. The rest are counted. */
const SLOTS = 5;
const TALL = 4;
const PITCH = 5;
/** Distance from the lane's edge to the first tile. */
const OFF = 3;
/** Minimum visible width of a tile. */
const LEAST = 5;

function tileOf(drawing: Drawing, wait: Wait, row: Row): TileMark {
  const { traceIndex } = drawing;
  const isReply = traceIndex.replies[traceIndex.spanByEvent[wait.event] ?? -1] === 1;
  return {
    ...boxOf(drawing, wait, row),
    event: wait.event,
    shape: isReply ? 'reply' : 'request',
    weight: weightOf(drawing, wait.event),
  };
}

function boxOf({ plot }: Drawing, { event, until, slot }: Wait, row: Row): Box {
  const { area } = plot;
  const left = Math.max(plot.xOf(event), area.left - 10);
  const right = Math.min(Math.max(plot.x(until) - 1, left + LEAST), area.right + 10);
  const away = row.half + OFF + slot * PITCH;
  return isUnderneath(row, plot.rows.length)
    ? { left, right, top: row.y - away - TALL, bottom: row.y - away }
    : { left, right, top: row.y + away, bottom: row.y + away + TALL };
}

/** The last row has its bars below it, so its tiles go above. */
function isUnderneath({ row, bars }: Row, rows: number): boolean {
  return row > 0 && row === rows - 1 && bars > 0;
}

interface Seen {
  readonly wait: Wait;
  readonly row: Row;
}

/** A period in which a row's queue overflows, with the largest overflow. */
interface Crowd extends Seen {
  readonly count: number;
  readonly until: number;
}

function crowdsIn(seen: readonly Seen[]): Crowd[] {
  const crowds: Crowd[] = [];
  const open = new Map<Row, number>();
  for (const { wait, row } of seen) {
    const place = open.get(row) ?? -1;
    const crowd = crowds[place];
    const most = wait.slot + 1 - SLOTS;
    if (crowd && wait.from <= crowd.until) {
      const until = Math.max(crowd.until, wait.until);
      crowds[place] = { ...crowd, until, count: Math.max(crowd.count, most) };
      continue;
    }
    open.set(row, crowds.length);
    crowds.push({ wait, row, count: most, until: wait.until });
  }
  return crowds;
}

/**
 * Places the count where the next tile would be. It stands for undrawn tiles, so it is never
 * omitted.
 */
function surplusOf(drawing: Drawing, { wait, row, count }: Crowd): Label[] {
  const { left, top, bottom } = boxOf(drawing, { ...wait, slot: SLOTS }, row);
  if (drawing.furniture === 'bare' || left < drawing.plot.area.left) return [];
  const spot = { x: left, y: top < row.y ? top - 5 : bottom + 5, align: 'left' } as const;
  const text = `+${count}`;
  drawing.placer.block(levelBox(text, 'code', spot));
  return [{ text, ...spot, turn: 0 }];
}

function inset({ left, right, top, bottom }: TileMark): Box {
  return { left: left + 0.5, right: right - 0.5, top: top + 0.5, bottom: bottom - 0.5 };
}
