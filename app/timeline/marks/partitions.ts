/** Partitions, drawn for their duration as hatched strips between the lanes that they separate. */
import { pairs } from 'd3-array';
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { asPartition } from '../../../sim-core/spec/spec.ts';
import {
  fillBox,
  fillPath,
  hatch,
  strokePath,
  drawLabel,
  type Brush,
} from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import {
  between,
  boxAround,
  contains,
  line,
  type Box,
  type Label,
  type Point,
} from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, labelBox, CHARACTER_WIDTH } from '../../model/canvas/label-placer.ts';
import { getStrips, type PartitionStrip } from '../plot/partition-strips.ts';
import { placeAlongBox } from './placement/box-labels.ts';
import { listClearSpots } from './placement/clear-spots.ts';
import { shorten } from '../../model/text/shorten.ts';
import type { Arrows } from './arrows.ts';

export interface PartitionMark extends Box {
  readonly event: number;
  /** The blocked direction. */
  readonly blocks: PartitionStrip['blocks'];
  readonly label: Label | null;
  /** Height of the arrowheads of a one-way partition. */
  readonly head: number;
  /**
   * True for the strip between a live run's sides. It is opaque, because several partitions may
   * form it.
   */
  readonly isDivider?: boolean;
}

interface PartitionLayer {
  readonly partitions: readonly PartitionMark[];
}

export const partitions = {
  /** A partition with several strips is labelled once, at the first strip with space. */
  layOut(drawing: Drawing): readonly PartitionMark[] {
    const strips = getStrips(drawing);
    if (drawing.plot.partitionCaption !== null)
      return block(drawing, layOutCaptioned(drawing, strips));
    const named = new Set<string>();
    const marks = strips.map(({ partition, blocks, left, right, top, bottom }) => {
      const box = { left, right, top, bottom };
      const mark = { ...box, event: partition.started, blocks, head: 6, label: null };
      // A random fault may repeat a partition that has not healed.
      const id = JSON.stringify([partition.wall, partition.healed]);
      if (drawing.furniture === 'bare' || named.has(id)) return mark;
      if (named.size >= MAX_LABELS && drawing.plot.timeScale.axis === 'story') return mark;
      const label = placeLabel(drawing, partition.wall, mark);
      if (label) named.add(id);
      return { ...mark, label };
    });
    return block(drawing, marks);
  },

  paint(brush: Brush, { partitions, arrows }: PartitionLayer & Arrows, palette: Palette): void {
    const pen = { color: palette.wall, width: 1.4 };
    for (const partition of partitions) {
      const { left, right, top, bottom, blocks } = partition;
      if (partition.isDivider) fillBox(brush, partition, palette.paper);
      hatch(brush, partition, pen, 6);
      const sides = blocks === 'down' ? [top] : blocks === 'up' ? [bottom] : [top, bottom];
      for (const y of sides) strokePath(brush, line(left, y, right, y), pen);
      if (blocks !== 'both') paintDirection(brush, partition, palette);
      if (arrows.length <= MAX_GAPS) paintGaps(brush, partition, { arrows }, palette);
    }
    for (const { label, top, bottom } of partitions)
      if (label && top < label.y && label.y < bottom)
        fillBox(brush, labelBox(label.text, 'words', label), palette.paper);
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
      isLabelled: ({ partitions }) => partitions.some(({ label }) => label !== null),
      findEvents: ({ spans }) => spans.partitions.map(({ started }) => started),
    },
  ] satisfies readonly LegendEntry<PartitionLayer>[],
};

/** Among more arrows, gaps would leave little of a strip. */
const MAX_GAPS = 40;
const GAP_WIDTH = 10;

/** Opens a strip for the messages that only pass it, between nodes that it does not separate. */
function paintGaps(brush: Brush, strip: Box, { arrows }: Arrows, palette: Palette): void {
  const y = (strip.top + strip.bottom) / 2;
  for (const [a, b] of arrows.flatMap(({ points, end }) => (end === 'head' ? pairs(points) : []))) {
    if ((a.y - y) * (b.y - y) >= 0) continue;
    const middle = between(a, b, (y - a.y) / (b.y - a.y));
    if (contains(strip, middle))
      fillBox(brush, boxAround(middle, GAP_WIDTH, strip.bottom - strip.top + 2), palette.paper);
  }
}

/** On the Elastic axis, further partitions leave the room to the messages' labels. */
const MAX_LABELS = 4;
/** A caption of fewer characters would say nothing. */
const MIN_CAPTION = 10;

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

function block({ placer }: Drawing, marks: PartitionMark[]): PartitionMark[] {
  for (const mark of marks) placer.block(mark);
  return marks;
}

/** The hatching on each side of a label, and how far one may outrun its strip. */
const LABEL = { inset: 24, overhang: 120 } as const;

/** Places the label on the strip, where it takes no room from the messages, or else along it. */
function placeLabel(drawing: Drawing, partition: Json, box: PartitionMark): Label | null {
  const { placer, plot } = drawing;
  const x = Math.max(box.left, plot.area.left) + LABEL.inset;
  const y = (box.top + box.bottom) / 2;
  if (plot.rows.some((row) => Math.abs(row.y - y) < row.half + 7)) return null;
  // The arrowheads of a one-way partition stay visible.
  const top = box.top - (box.blocks === 'down' ? box.head : 0);
  const bottom = box.bottom + (box.blocks === 'up' ? box.head : 0);
  const wider = { left: box.left, top, bottom, right: box.right + LABEL.overhang };
  return findFirst(
    [describePartition(partition), describePartition(partition, 'brief')],
    (text) => {
      const spots = listClearSpots(
        drawing,
        { text, x, y, align: 'left' },
        'words',
        box.right - LABEL.inset,
      );
      return (
        findFirst(spots, (spot) => placer.place(text, 'words', spot)) ??
        placeAlongBox(drawing, wider, { texts: [text], face: 'words' })
      );
    },
  );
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
