/**
 * Partitions, drawn for their duration as hatched strips between the lanes that they separate. A
 * message lost to a partition ends at its strip, so partitions are laid out before messages.
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { separates, type Wall } from '../../../sim-core/run/spec.ts';
import type { WallSpan } from '../../../sim-core/trace/spans.ts';
import { once } from '../../page/once.ts';
import { fillPath, hatch, strokePath, write, type Brush } from '../../canvas/brush.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { contains, line, type Box, type Label, type Point } from '../../canvas/geometry.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { firstOf } from '../../canvas/room.ts';
import type { Row, Sheet } from '../sheet/sheet.ts';

export interface WallMark extends Box {
  readonly event: number;
  /** The blocked direction. */
  readonly blocks: 'both' | 'down' | 'up';
  readonly label: Label | null;
}

interface Walls {
  readonly walls: readonly WallMark[];
}

/** A partition's strip between rows `gap` and `gap + 1`. */
export interface Strip extends Box {
  readonly partition: WallSpan;
  readonly gap: number;
  readonly from: number;
  readonly until: number;
  readonly blocks: WallMark['blocks'];
}

export const walls = {
  /** A partition with several strips is labelled once, at the first strip with space. */
  layOut(drawing: Drawing): readonly WallMark[] {
    const strips = stripsOf(drawing);
    for (const strip of strips) drawing.placer.block(strip);
    const named = new Set<number>();
    return strips.map(({ partition, blocks, left, right, top, bottom }) => {
      const mark = { event: partition.started, blocks, left, right, top, bottom, label: null };
      if (drawing.furniture === 'bare' || named.has(partition.started)) return mark;
      const label = labelFor(drawing, partition.wall, mark);
      if (label) named.add(partition.started);
      return { ...mark, label };
    });
  },

  paint(brush: Brush, { walls }: Walls, palette: Palette): void {
    const pen = { color: palette.wall, width: 1.4 };
    for (const wall of walls) {
      const { left, right, top, bottom, blocks } = wall;
      hatch(brush, wall, pen, 6);
      const sides = blocks === 'down' ? [top] : blocks === 'up' ? [bottom] : [top, bottom];
      for (const y of sides) strokePath(brush, line(left, y, right, y), pen);
      if (blocks !== 'both') paintDirection(brush, wall, palette);
    }
  },

  paintWords(brush: Brush, { walls }: Walls, palette: Palette): void {
    const style = { face: 'words', color: palette.wall, halo: palette.paper } as const;
    for (const { label } of walls) write(brush, label, style);
  },

  eventAt({ walls }: Walls, point: Point): number | null {
    return walls.find((wall) => contains(wall, point))?.event ?? null;
  },

  legend: [
    {
      kind: 'wall',
      label: 'partition',
      swatch: [{ path: 'M1 2h24M1 12h24M2 12l9-10M8 12l9-10M14 12l9-10', color: 'wall' }],
      isPresent: ({ walls }) => walls.length > 0,
      findEvents: ({ spans }) => spans.partitions.map(({ started }) => started),
    },
  ] satisfies readonly LegendEntry<Walls>[],
};

const THICKNESS = 12;

const known = new WeakMap<Drawing, readonly Strip[]>();

/** Cached per drawing, because message paths also need the strips. */
function stripsOf(drawing: Drawing): readonly Strip[] {
  return once(known, drawing, () => findStrips(drawing));
}

function findStrips({ traceIndex, plot }: Drawing): Strip[] {
  const { trace, spans } = traceIndex;
  return spans.partitions.flatMap((wall) => {
    const from = trace.at(wall.started);
    const until = wall.healed < 0 ? trace.ends : trace.at(wall.healed);
    if (until < plot.visible.from || from > plot.visible.until) return [];
    const extent = { left: plot.x(from), right: Math.max(plot.x(until), plot.x(from) + 2) };
    return gapsOf(wall.wall, plot.rows).map(({ gap, blocks }) => ({
      partition: wall,
      gap,
      blocks,
      from,
      until,
      ...clipped(plot, extent),
      ...heightIn(plot, gap),
    }));
  });
}

/** Returns the first strip that a message meets on its path from the sender's row. */
export function stripBetween(
  drawing: Drawing,
  at: number,
  row: number,
  peer: number,
): Strip | null {
  const [top, bottom] = [Math.min(row, peer), Math.max(row, peer)];
  const met = stripsOf(drawing).filter(
    ({ from, until, gap }) => from <= at && at <= until && top <= gap && gap < bottom,
  );
  met.sort((a, b) => Math.abs(a.gap + 0.5 - row) - Math.abs(b.gap + 0.5 - row));
  return met[0] ?? null;
}

function labelFor({ placer, plot }: Drawing, wall: Json, { left, top, bottom }: Box): Label | null {
  const x = Math.max(left, plot.area.left) + 2;
  const spots = [bottom + 9, top - 9].map((y) => ({ x, y, align: 'left' as const }));
  return firstOf(spots, (spot) => placer.place(nameOf(wall), 'words', spot));
}

function clipped({ area }: Sheet, { left, right }: Pick<Box, 'left' | 'right'>) {
  return { left: Math.max(left, area.left - 10), right: Math.min(right, area.right + 10) };
}

/** Centres the strip in the space between the upper lane and the lower lane's bars. */
function heightIn(sheet: Sheet, gap: number): Pick<Box, 'top' | 'bottom'> {
  const upper = sheet.rows[gap];
  const above = (upper?.y ?? 0) + (upper?.half ?? 0);
  const below = sheet.rows[gap + 1]?.ceiling ?? sheet.area.bottom;
  const half = Math.max(1.5, Math.min(THICKNESS, (below - above) * 0.3) / 2);
  const middle = (above + below) / 2;
  return { top: middle - half, bottom: middle + half };
}

interface Gap {
  readonly gap: number;
  readonly blocks: WallMark['blocks'];
}

/**
 * Returns the gaps between adjacent rows that the partition separates, in any lane order. If it
 * separates no adjacent rows (two clients of one server, for example), uses the gap above the lower
 * node of each pair, and the label names the nodes. Hidden lanes and the rows within one node have
 * no gaps.
 */
function gapsOf(wall: Json, rows: readonly Row[]): Gap[] {
  const gaps: Gap[] = [];
  for (let gap = 0; gap + 1 < rows.length; gap++) {
    const blocks = blockedBetween(wall, rows[gap]?.name ?? '', rows[gap + 1]?.name ?? '');
    if (blocks) gaps.push({ gap, blocks });
  }
  return gaps.length > 0 ? gaps : distantGaps(wall, rows);
}

function distantGaps(wall: Json, rows: readonly Row[]): Gap[] {
  const gaps = new Map<number, Gap>();
  rows.forEach((lower, below) => {
    for (const upper of rows.slice(0, below)) {
      const blocks = lower.first ? blockedBetween(wall, upper.name, lower.name) : null;
      if (blocks) gaps.set(below - 1, { gap: below - 1, blocks });
    }
  });
  return [...gaps.values()];
}

function blockedBetween(wall: Json, upper: NodeId, lower: NodeId): WallMark['blocks'] | null {
  if (upper === lower) return null;
  const down = separates(wallOf(wall), upper, lower);
  const up = separates(wallOf(wall), lower, upper);
  if (down && up) return 'both';
  return down ? 'down' : up ? 'up' : null;
}

/** Returns a partition's label from its event's payload. */
function nameOf(wall: Json): string {
  const told = wallOf(wall);
  switch (told.type) {
    case 'groups':
      return `partition ${told.groups.map((group) => group.join(', ')).join(' | ')}`;
    case 'oneWay':
      return `one-way partition ${told.from.join(', ')} → ${told.to.join(', ')}`;
    case 'isolate':
      return `${told.node} is isolated`;
    case 'bridge':
      return `partition ${told.sides.map((side) => side.join(', ')).join(' | ')}`;
    case 'majorityRing':
      return 'each node sees a different majority';
    default:
      return unreachable(told);
  }
}

/** The cast is safe because the network produced this payload. */
function wallOf(wall: Json): Wall {
  return wall as unknown as Wall;
}

/** Distance between the arrowheads that show the blocked direction. */
const HEADS_APART = 34;

/** Paints arrowheads that point in the blocked direction and touch the blocking side. */
function paintDirection(brush: Brush, wall: WallMark, palette: Palette): void {
  const { left, right, top, bottom, blocks } = wall;
  const down = blocks === 'down';
  const [from, to] = down ? [top - 7, top - 1] : [bottom + 7, bottom + 1];
  const count = Math.max(1, Math.floor((right - left) / HEADS_APART));
  const apart = (right - left) / count;
  for (let i = 0; i < count; i++) {
    const x = left + (i + 0.5) * apart;
    const head = [
      { x: x - 5, y: from },
      { x, y: to },
      { x: x + 5, y: from },
    ];
    fillPath(brush, head, palette.wall);
  }
}
