/**
 * Partitions, drawn for their duration as hatched strips between the lanes that they separate. A
 * message lost to a partition ends at its strip, so partitions are laid out before messages.
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { separates, type Partition } from '../../../sim-core/spec/spec.ts';
import type { PartitionSpan } from '../../../sim-core/trace/spans.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { fillPath, hatch, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { shorten } from '../../model/text/recorded-sentences.ts';
import type { Drawing } from '../plot/drawing.ts';
import { contains, line, type Box, type Label, type Point } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, CHARACTER_WIDTH } from '../../model/canvas/label-placer.ts';
import type { Plot } from '../plot/plot.ts';
import type { Row } from '../plot/row-layout.ts';

export interface PartitionMark extends Box {
  readonly event: number;
  /** The blocked direction. */
  readonly blocks: 'both' | 'down' | 'up';
  readonly label: Label | null;
  /** Height of the arrowheads of a one-way partition. */
  readonly head: number;
}

interface PartitionLayer {
  readonly partitions: readonly PartitionMark[];
}

/** A partition's strip between rows `gap` and `gap + 1`. */
export interface PartitionStrip extends Box {
  readonly partition: PartitionSpan;
  readonly gap: number;
  readonly from: number;
  readonly until: number;
  readonly blocks: PartitionMark['blocks'];
}

export const partitions = {
  /** A partition with several strips is labelled once, at the first strip with space. */
  layOut(drawing: Drawing): readonly PartitionMark[] {
    const strips = getStrips(drawing);
    for (const strip of strips) drawing.placer.block(strip);
    if (drawing.plot.partitionCaption !== null) return layOutCaptioned(drawing, strips);
    const named = new Set<number>();
    return strips.map(({ partition, blocks, left, right, top, bottom }) => {
      const box = { left, right, top, bottom };
      const mark = { ...box, event: partition.started, blocks, head: 6, label: null };
      if (drawing.furniture === 'bare' || named.has(partition.started)) return mark;
      if (named.size >= MAX_LABELS && drawing.plot.timeScale.axis === 'story') return mark;
      const label = placeLabel(drawing, partition.wall, mark);
      if (label) named.add(partition.started);
      return { ...mark, label };
    });
  },

  paint(brush: Brush, { partitions }: PartitionLayer, palette: Palette): void {
    const pen = { color: palette.wall, width: 1.4 };
    for (const partition of partitions) {
      const { left, right, top, bottom, blocks } = partition;
      hatch(brush, partition, pen, 6);
      const sides = blocks === 'down' ? [top] : blocks === 'up' ? [bottom] : [top, bottom];
      for (const y of sides) strokePath(brush, line(left, y, right, y), pen);
      if (blocks !== 'both') paintDirection(brush, partition, palette);
    }
  },

  paintWords(brush: Brush, { partitions }: PartitionLayer, palette: Palette): void {
    const style = { face: 'words', color: palette.wall, halo: palette.paper } as const;
    for (const { label } of partitions) drawLabel(brush, label, style);
  },

  eventAt({ partitions }: PartitionLayer, point: Point): number | null {
    return partitions.find((partition) => contains(partition, point))?.event ?? null;
  },

  legend: [
    {
      kind: 'wall',
      label: 'partition',
      swatch: [{ path: 'M1 2h24M1 12h24M2 12l9-10M8 12l9-10M14 12l9-10', color: 'wall' }],
      isPresent: ({ partitions }) => partitions.length > 0,
      findEvents: ({ spans }) => spans.partitions.map(({ started }) => started),
    },
  ] satisfies readonly LegendEntry<PartitionLayer>[],
};

const THICKNESS = 12;
/** On the Story axis, further partitions leave the room to the messages' labels. */
const MAX_LABELS = 2;
/** A caption of fewer characters would say nothing. */
const MIN_CAPTION = 10;

const cache = new WeakMap<Drawing, readonly PartitionStrip[]>();

/** Cached per drawing, because message paths also need the strips. */
export function getStrips(drawing: Drawing): readonly PartitionStrip[] {
  return memoize(cache, drawing, () => findStrips(drawing));
}

function findStrips({ traceIndex, plot }: Drawing): PartitionStrip[] {
  const { trace, spans } = traceIndex;
  return spans.partitions.flatMap((partition) => {
    const from = trace.at(partition.started);
    const until = partition.healed < 0 ? trace.ends : trace.at(partition.healed);
    if (until < plot.visible.from || from > plot.visible.until) return [];
    const locate = (at: number, event: number): number =>
      trace.data.isStepwise && event >= 0 ? plot.xOf(event) : plot.x(at);
    const left = locate(from, partition.started);
    const extent = { left, right: Math.max(locate(until, partition.healed), left + 2) };
    return findGaps(partition.wall, plot.rows).map(({ gap, blocks }) => ({
      partition,
      gap,
      blocks,
      from,
      until,
      ...clipExtent(plot, extent),
      ...verticalExtent(plot, gap),
    }));
  });
}

/** Returns the first strip that a message meets on its path from the sender's row. */
export function findStripBetween(
  drawing: Drawing,
  at: number,
  row: number,
  peer: number,
): PartitionStrip | null {
  const [top, bottom] = [Math.min(row, peer), Math.max(row, peer)];
  const crossed = getStrips(drawing).filter(
    ({ from, until, gap }) => from <= at && at <= until && top <= gap && gap < bottom,
  );
  crossed.sort((a, b) => Math.abs(a.gap + 0.5 - row) - Math.abs(b.gap + 0.5 - row));
  return crossed[0] ?? null;
}

/**
 * Lays out a recording's partitions, whose lanes have no room for text between them. Partitions
 * that begin together share one label in the caption line, and one strip per gap.
 */
function layOutCaptioned(drawing: Drawing, strips: readonly PartitionStrip[]): PartitionMark[] {
  const { plot, placer } = drawing;
  const starts = [...new Set(strips.map(({ from }) => from))];
  return starts.flatMap((start, i) => {
    const together = strips.filter(({ from }) => from === start);
    const x = Math.max(plot.x(start), plot.area.left) + 2;
    const end = Math.min(plot.area.right, plot.x(starts[i + 1] ?? plot.visible.until));
    const length = Math.floor((end - x - 12) / CHARACTER_WIDTH);
    const describeAll = (form: LabelForm): string => {
      const labels = together.map(({ partition }) => describePartition(partition.wall, form));
      return [...new Set(labels)].join('; ');
    };
    const whole = describeAll('whole');
    const text = whole.length > length ? shorten(describeAll('brief'), length) : whole;
    const spot = { x, y: plot.partitionCaption ?? 0, align: 'left' } as const;
    const label = length < MIN_CAPTION ? null : placer.place(text, 'words', spot);
    const marks = new Map<string, PartitionMark>();
    for (const { partition, gap, until, left, right, top, bottom, ...strip } of together) {
      const other = marks.get(`${gap} ${until}`);
      const blocks = other && other.blocks !== strip.blocks ? 'both' : strip.blocks;
      const mark = { event: partition.started, left, right, top, bottom, head: 3, label: null };
      marks.set(`${gap} ${until}`, { ...(other ?? mark), blocks });
    }
    return [...marks.values()].map((mark, number) => (number === 0 ? { ...mark, label } : mark));
  });
}

function placeLabel(
  { placer, plot }: Drawing,
  partition: Json,
  { left, right, top, bottom }: Box,
): Label | null {
  const x = Math.max(left, plot.area.left) + 2;
  const end = Math.min(right, plot.area.right) - 2;
  const spots = [bottom + 9, top - 9, (top + bottom) / 2]
    .filter((y) => plot.rows.every((row) => Math.abs(row.y - y) > row.half + 6))
    .flatMap((y) => [{ x, y, align: 'left' } as const, { x: end, y, align: 'right' } as const]);
  return findFirst([describePartition(partition), 'partition'], (text) =>
    findFirst(spots, (spot) => placer.place(text, 'words', spot)),
  );
}

function clipExtent({ area }: Plot, { left, right }: Pick<Box, 'left' | 'right'>) {
  return { left: Math.max(left, area.left - 10), right: Math.min(right, area.right + 10) };
}

/** Centres the strip in the space between the upper lane and the lower lane's bars. */
function verticalExtent(plot: Plot, gap: number): Pick<Box, 'top' | 'bottom'> {
  const upper = plot.rows[gap];
  const above = (upper?.y ?? 0) + (upper?.half ?? 0);
  const below = plot.rows[gap + 1]?.ceiling ?? plot.area.bottom;
  const half = Math.max(1.5, Math.min(THICKNESS, (below - above) * 0.3) / 2);
  const middle = (above + below) / 2;
  return { top: middle - half, bottom: middle + half };
}

interface Gap {
  readonly gap: number;
  readonly blocks: PartitionMark['blocks'];
}

/**
 * Returns the gaps between adjacent rows that the partition separates, in any lane order. The
 * partition may separate no adjacent rows (two clients of one server, for example). Each separated
 * pair then uses the gap above its lower node, and the label names the nodes. Hidden lanes and the
 * rows within one node have no gaps.
 */
function findGaps(partition: Json, rows: readonly Row[]): Gap[] {
  const gaps: Gap[] = [];
  for (let gap = 0; gap + 1 < rows.length; gap++) {
    const blocks = blockedBetween(partition, rows[gap]?.name ?? '', rows[gap + 1]?.name ?? '');
    if (blocks) gaps.push({ gap, blocks });
  }
  return gaps.length > 0 ? gaps : findDistantGaps(partition, rows);
}

function findDistantGaps(partition: Json, rows: readonly Row[]): Gap[] {
  const gaps = new Map<number, Gap>();
  rows.forEach((lower, below) => {
    for (const upper of rows.slice(0, below)) {
      const blocks = lower.first ? blockedBetween(partition, upper.name, lower.name) : null;
      if (blocks) gaps.set(below - 1, { gap: below - 1, blocks });
    }
  });
  return [...gaps.values()];
}

function blockedBetween(
  partition: Json,
  upper: NodeId,
  lower: NodeId,
): PartitionMark['blocks'] | null {
  if (upper === lower) return null;
  const down = separates(asPartition(partition), upper, lower);
  const up = separates(asPartition(partition), lower, upper);
  if (down && up) return 'both';
  return down ? 'down' : up ? 'up' : null;
}

/** A brief label omits the word "partition", because the nodes say more. */
type LabelForm = 'whole' | 'brief';

/** Returns a partition's label from its event's payload. */
function describePartition(partition: Json, form: LabelForm = 'whole'): string {
  const list = (nodes: readonly NodeId[]): string => nodes.join(form === 'brief' ? ' ' : ', ');
  const name = (noun: string, sides: string): string =>
    form === 'brief' ? sides : `${noun} ${sides}`;
  const spec = asPartition(partition);
  switch (spec.type) {
    case 'groups':
      if (spec.groups.length === 1) return `${list(spec.groups.flat())} cut off`;
      return name('partition', spec.groups.map(list).join(' | '));
    case 'oneWay':
      return name('one-way partition', `${list(spec.from)} → ${list(spec.to)}`);
    case 'isolate':
      return `${spec.node} is isolated`;
    case 'bridge':
      return name('partition', spec.sides.map(list).join(' | '));
    case 'majorityRing':
      return 'each node sees a different majority';
    default:
      return unreachable(spec);
  }
}

/** The cast is safe because the network produced this payload. */
function asPartition(partition: Json): Partition {
  return partition as unknown as Partition;
}

/** Distance between the arrowheads that show the blocked direction. */
const ARROW_SPACING = 34;

/** Paints arrowheads that point in the blocked direction and touch the blocking side. */
function paintDirection(brush: Brush, partition: PartitionMark, palette: Palette): void {
  const { left, right, top, bottom, blocks, head: size } = partition;
  const down = blocks === 'down';
  const [from, to] = down ? [top - 1 - size, top - 1] : [bottom + 1 + size, bottom + 1];
  const count = Math.max(1, Math.floor((right - left) / ARROW_SPACING));
  const spacing = (right - left) / count;
  for (let i = 0; i < count; i++) {
    const x = left + (i + 0.5) * spacing;
    const head = [
      { x: x - (size * 5) / 6, y: from },
      { x, y: to },
      { x: x + (size * 5) / 6, y: from },
    ];
    fillPath(brush, head, palette.wall);
  }
}
