/**
 * Locally dropped messages: those dropped before sending, and those that the receiver has no use
 * for. Each is drawn beside the lane that dropped it, as a crossed-out version of a queued
 * message's tile.
 *
 *     ──●────●────●──  P
 *       │    ☒    ☒ 12 dropped: queue full
 */
import { group } from 'd3-array';
import { MAX_HISTORY } from '../../../sim-core/run/live/standing.ts';
import { fillBox, strokeBox, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, distance, line, type Label, type Point } from '../../model/canvas/geometry.ts';
import { OPACITY, type Emphasis } from '../../model/canvas/emphasis.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst } from '../../model/canvas/label-placer.ts';
import { getDrops, type Drop } from '../../model/trace-index/drops.ts';
import { getEmphasis, type Drawing } from '../plot/drawing.ts';
import { boxPath, type LegendEntry } from '../plot/legend-entry.ts';
import { nearest } from '../plot/nearest.ts';
import type { Row } from '../plot/row-layout.ts';
import { getTagSide } from './executions.ts';
import { getArrowLayout } from './placement/arrow-layout.ts';
import { isCrossed } from './placement/clear-spots.ts';

export interface DropMark extends Point {
  /** The `dropped` facts at this point, in order. */
  readonly events: readonly number[];
  /** The y of the lane edge that the tile hangs from. */
  readonly edge: number;
  /** True if a message had arrived, but matched no condition or call at the receiver. */
  readonly hadArrived: boolean;
  readonly weight: Emphasis;
  readonly label: Label | null;
}

interface Drops {
  readonly drops: readonly DropMark[];
}

export const drops = {
  layOut(drawing: Drawing): readonly DropMark[] {
    const { area } = drawing.plot;
    const groups: DropGroup[] = [];
    for (const drop of getDrops(drawing.traceIndex.trace)) {
      const x = drawing.plot.xOf(drop.event);
      const row = x < area.left || x > area.right ? null : drawing.plot.rowOf(drop.event);
      if (!row || row.folded) continue;
      const pile = groups.findLast((one) => one.row === row);
      if (pile && x - pile.x < TILE_SIZE + 2) pile.drops.push(drop);
      else groups.push({ row, x, drops: [drop] });
    }
    const marks = groups
      .slice(0, MAX_MARKS)
      .map((pile) => ({ pile, mark: layOutTile(drawing, pile) }));
    for (const { mark } of marks) drawing.placer.block(boxAround(mark, TILE_SIZE, TILE_SIZE));
    if (drawing.furniture === 'bare') return marks.map(({ mark }) => mark);
    // One label counts all of a lane's drops with one reason.
    const labels = new Map<DropMark, Label>();
    const inView = marks.flatMap((one) => one.pile.drops.map((drop) => ({ ...one, drop })));
    const kinds = group(inView, ({ pile, drop }) => `${pile.row.row} ${drop.why}`).values();
    for (const kind of [...kinds].sort((a, b) => b.length - a.length)) {
      const free = [...new Set(kind.map(({ mark }) => mark))].filter((mark) => !labels.has(mark));
      const { drop, mark } = kind[0]!;
      const texts = listTexts(drawing, drop, mark, kind.length);
      const placed = placeLabel(drawing, free, texts);
      if (placed) labels.set(...placed);
    }
    return marks.map(({ mark }) => ({ ...mark, label: labels.get(mark) ?? null }));
  },

  paint(brush: Brush, { drops }: Drops, palette: Palette): void {
    for (const { weight, edge, label, ...mark } of drops) {
      brush.globalAlpha = OPACITY[weight];
      const { left, right, top, bottom } = boxAround(mark, TILE_SIZE, TILE_SIZE);
      const near = edge < mark.y ? top : bottom;
      strokePath(brush, line(mark.x, edge, mark.x, near), { color: palette.message, width: 1.5 });
      fillBox(brush, { left, right, top, bottom }, palette.paper, 2);
      const pen = { color: palette.unknown, width: 1.6 };
      strokeBox(brush, { left, right, top, bottom }, pen, 2);
      strokePath(brush, line(left + 2, top + 2, right - 2, bottom - 2), pen);
      strokePath(brush, line(left + 2, bottom - 2, right - 2, top + 2), pen);
      drawLabel(brush, label, { face: 'words', color: palette.unknown, halo: palette.paper });
      brush.globalAlpha = 1;
    }
  },

  /** Returns the first event at the point, or the next one if one of them is already selected. */
  eventAt({ drops }: Drops, point: Point, selection: number | null): number | null {
    const { events = [] } = nearest(drops, (mark) => distance(mark, point), HIT_RADIUS) ?? {};
    const index = selection === null ? -1 : events.indexOf(selection);
    return events[(index + 1) % events.length] ?? null;
  },

  legend: [
    {
      kind: 'dropped',
      label: 'dropped at sender',
      getLabel: ({ drops }) =>
        drops.some(({ hadArrived }) => hadArrived) ? 'dropped' : 'dropped at sender',
      swatch: [{ path: `${boxPath(8, 2, [10, 10], 2)}M10 4l6 6M10 10l6-6`, color: 'unknown' }],
      isPresent: ({ drops }) => drops.length > 0,
      findEvents: ({ trace }) => getDrops(trace).map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Drops>[],
};

/** Tile size. All sizes here are in CSS pixels. */
const TILE_SIZE = 10;
/** Distance from the lane's edge to a tile's centre. */
const OFFSET = 12;
/** Hit radius. A finger is wider than a tile. */
const HIT_RADIUS = 9;
const MAX_MARKS = 120;
/** The usual width of a label. */
const LABEL_REACH = 160;

/** Drops whose tiles would overlap. */
interface DropGroup {
  readonly row: Row;
  readonly x: number;
  readonly drops: Drop[];
}

/** Places the tile opposite the execution tags, unless operations are on that side. */
function layOutTile(drawing: Drawing, { row, x, drops: groupDrops }: DropGroup): DropMark {
  const isOnTagSide = row.bars > 1 || meetsArrowHeads(drawing, row, x);
  const side = getTagSide(row, drawing.plot) * (isOnTagSide ? 1 : -1);
  const edge = row.y + side * row.half;
  const events = groupDrops.map(({ event }) => event);
  return {
    x,
    y: edge + side * OFFSET,
    edge,
    events,
    hadArrived: groupDrops.some(({ why }) => why === 'no condition' || why === 'no call'),
    weight: getEmphasis(drawing, ...events),
    label: null,
  };
}

/** Among other arrows' heads, a label would seem to be theirs. An outer lane has a free side. */
function meetsArrowHeads(drawing: Drawing, row: Row, x: number): boolean {
  const { plot } = drawing;
  if (plot.isLive || (row !== plot.rows[0] && row !== plot.rows.at(-1))) return false;
  return getArrowLayout(drawing).front.some(({ until, points }) => {
    const gap = Math.abs(points.at(-1)!.x - x);
    return until >= 0 && plot.rowOf(until) === row && TILE_SIZE < gap && gap < LABEL_REACH;
  });
}

/** Returns the label with its reason, and without it if its count cannot be misread. */
function listTexts(drawing: Drawing, first: Drop, mark: DropMark, inView: number): string[] {
  const { trace } = drawing.traceIndex;
  const own = getDrops(trace).filter(({ event }) => trace.lane(event) === trace.lane(first.event));
  const { length } = own.filter(({ why }) => why === first.why);
  // An arrow that leaves from the same point is not the dropped message.
  const isBesideArrow = getArrowLayout(drawing).front.some(({ points }) => points[0]?.x === mark.x);
  const [peer] = first.to.split('/');
  const isNamed = first.why === 'no peer' && trace.nodes.some(({ name }) => name === peer);
  const verb = mark.hadArrived ? 'dropped' : isNamed ? `not sent to ${peer}` : 'not sent';
  const single = isBesideArrow ? `another message ${verb}` : verb;
  // A live run's window forgets the older drops.
  const isOpen = drawing.plot.isLive && own.length >= MAX_HISTORY;
  const total = isOpen ? `${Math.min(length, MAX_HISTORY)} or more` : length;
  const summary =
    length === 1 ? single : `${total} dropped${inView < length && !isOpen ? ' in the run' : ''}`;
  const full = `${summary}: ${REASON_LABELS[first.why] ?? first.why}`;
  return length === own.length || length === 1 ? [full, summary] : [full];
}

/** Places a text beside a tile or, for a row of tiles, beyond it. */
function placeLabel(
  drawing: Drawing,
  marks: readonly DropMark[],
  texts: readonly string[],
): readonly [DropMark, Label] | null {
  const beside = marks
    .toReversed()
    .flatMap((mark) => [
      { mark, x: mark.x + TILE_SIZE, y: mark.y, align: 'left' } as const,
      { mark, x: mark.x - TILE_SIZE, y: mark.y, align: 'right' } as const,
    ]);
  const beyond = beside.map((spot) => {
    return { ...spot, y: spot.y + Math.sign(spot.y - spot.mark.edge) * 1.5 * TILE_SIZE };
  });
  const spots = marks.length > 1 ? [...beside, ...beyond] : beside;
  const labels = texts.flatMap((text) => spots.map((spot) => ({ ...spot, text })));
  const clear = labels.slice(0, spots.length).filter((one) => !isCrossed(drawing, one, 'words'));
  return findFirst([...clear, ...labels], ({ mark, ...spot }) => {
    const label = drawing.placer.place(spot.text, 'words', spot);
    return label && ([mark, label] as const);
  });
}

const REASON_LABELS: Readonly<Record<string, string>> = {
  full: 'queue full',
  'no peer': 'no such peer',
  'peer left': 'receiver left',
  'no condition': 'no matching condition',
  'no call': 'no matching call',
};
