/** Partitions, drawn as hatched strips for as long as they separate the lanes above and below. */
import { groups } from 'd3-array';
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { formatRoundedTime } from '../../../sim-core/base/time.ts';
import { asPartition } from '../../../sim-core/spec/spec.ts';
import { fillBox, hatch, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import { contains, line, type Box, type Label, type Point } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, labelBox, CHARACTER_WIDTH } from '../../model/canvas/label-placer.ts';
import { getStrips, type PartitionStrip } from '../plot/partition-strips.ts';
import { placeAlongBox } from './placement/box-labels.ts';
import { listClearSpots } from './placement/clear-spots.ts';
import { shorten } from '../../model/text/shorten.ts';
import type { CutMark } from './cuts.ts';

export interface PartitionMark extends Box, Pick<CutMark, 'from' | 'until' | 'isHealed'> {
  readonly event: number;
  /** Who cannot reach whom. */
  readonly sentence: string;
  readonly label: Label | null;
}

interface PartitionLayer {
  readonly partitions: readonly PartitionMark[];
}

export const partitions = {
  /** A partition with several strips is labelled once, at the first strip with space. */
  layOut(drawing: Drawing): readonly PartitionMark[] {
    const { plot, furniture, placer } = drawing;
    const hasLabels = furniture === 'whole' && plot.partitionCaption === null && !plot.isLive;
    const named = new Set<number>();
    const marks = getStrips(drawing).map((strip) => {
      const mark = toMark(drawing, strip);
      if (!hasLabels || named.has(mark.event)) return mark;
      if (named.size >= MAX_LABELS && plot.timeScale.axis === 'story') return mark;
      const label = placeLabel(drawing, strip);
      if (label) named.add(mark.event);
      return { ...mark, label };
    });
    for (const mark of marks) placer.block(mark);
    return marks;
  },

  paint(brush: Brush, { partitions }: PartitionLayer, palette: Palette): void {
    const pen = { color: palette.wall, width: 1.4 };
    for (const partition of partitions) {
      const { left, right, top, bottom, label } = partition;
      hatch(brush, partition, pen, 6);
      for (const y of [top, bottom]) strokePath(brush, line(left, y, right, y), pen);
      if (label && top < label.y && label.y < bottom)
        fillBox(brush, labelBox(label.text, 'words', label), palette.paper);
    }
  },

  paintWords(brush: Brush, { partitions }: PartitionLayer, palette: Palette): void {
    for (const { label } of partitions) paintLabel(brush, label, palette);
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

/**
 * The caption line of a recording, whose lanes have no room for text between them. Partitions that
 * begin together share one label.
 */
export const partitionCaptions = {
  layOut({ plot, placer, traceIndex: { trace, spans } }: Drawing): readonly Label[] {
    const { partitionCaption: y, visible, area } = plot;
    if (y === null) return [];
    const inView = spans.partitions.filter(({ started, healed }) => {
      return trace.at(started) <= visible.until && (healed < 0 || trace.at(healed) >= visible.from);
    });
    const starts = groups(inView, ({ started }) => trace.at(started));
    return starts.flatMap(([start, together], index) => {
      const x = Math.max(plot.x(start), area.left) + 2;
      const end = Math.min(area.right, plot.x(starts[index + 1]?.[0] ?? visible.until));
      const length = Math.floor((end - x - 12) / CHARACTER_WIDTH);
      if (length < MIN_CAPTION) return [];
      const whole = describePartitions(together, 'whole');
      const text =
        whole.length > length ? shorten(describePartitions(together, 'brief'), length) : whole;
      return placer.place(text, 'words', { x, y, align: 'left' }) ?? [];
    });
  },

  paint(brush: Brush, scene: { partitionCaptions: readonly Label[] }, palette: Palette): void {
    for (const label of scene.partitionCaptions) paintLabel(brush, label, palette);
  },
};

/** Tells a screen reader the latest strips and cut links in view. Each sentence follows a space. */
export function describeCuts(scene: PartitionLayer & { cuts: readonly CutMark[] }): string {
  return [...scene.partitions, ...scene.cuts]
    .sort((a, b) => a.from - b.from)
    .slice(-MAX_LABELS)
    .map(({ sentence, from, until, isHealed }) => {
      const end = isHealed ? `to ${formatRoundedTime(until, from)}` : 'on';
      return ` From ${formatRoundedTime(from, until)} ${end}, ${sentence}.`;
    })
    .join('');
}

/** On the Elastic axis, further partitions leave the room to the messages' labels. */
const MAX_LABELS = 4;
/** A caption of fewer characters would say nothing. */
const MIN_CAPTION = 10;

function toMark({ plot, traceIndex }: Drawing, strip: PartitionStrip): PartitionMark {
  const { first, last, gap, left, right, top, bottom } = strip;
  const [above, below] = [plot.rows.slice(0, gap + 1), plot.rows.slice(gap + 1)].map((rows) => {
    const lanes = new Set(rows.flatMap(({ members }) => members));
    return [...lanes].map((lane) => traceIndex.trace.nodes[lane]?.name).join(', ');
  });
  return {
    left,
    right,
    top,
    bottom,
    event: first.standing.at(-1)!.started,
    from: first.from,
    until: last.until,
    isHealed: last.ended >= 0,
    sentence: `a partition separates ${above} from ${below}`,
    label: null,
  };
}

function paintLabel(brush: Brush, label: Label | null, { wall, paper }: Palette): void {
  drawLabel(brush, label, { face: 'words', color: wall, halo: paper });
}

/** The hatching on each side of a label, and how far one may outrun its strip. */
const LABEL = { inset: 24, overhang: 120 } as const;

/** Places the label on the strip, where it takes no room from the messages, or else along it. */
function placeLabel(drawing: Drawing, strip: PartitionStrip): Label | null {
  const { placer, plot } = drawing;
  const x = Math.max(strip.left, plot.area.left) + LABEL.inset;
  const y = (strip.top + strip.bottom) / 2;
  if (plot.rows.some((row) => Math.abs(row.y - y) < row.half + 7)) return null;
  const wider = { ...strip, right: strip.right + LABEL.overhang };
  const { standing } = strip.first;
  const whole = describePartitions(standing, 'whole');
  // Several partitions may form one strip together.
  const own = whole.includes(';') ? [] : [whole, describePartitions(standing, 'brief')];
  return findFirst([...own, 'partition'], (text) => {
    const label = { text, x, y, align: 'left' } as const;
    const spots = listClearSpots(drawing, label, 'words', strip.right - LABEL.inset);
    return (
      findFirst(spots, (spot) => placer.place(text, 'words', spot)) ??
      placeAlongBox(drawing, wider, { texts: [text], face: 'words' })
    );
  });
}

/** A brief label omits the word "partition", because the nodes say more. */
type LabelForm = 'whole' | 'brief';

function describePartitions(spans: readonly { readonly wall: Json }[], form: LabelForm): string {
  return [...new Set(spans.map(({ wall }) => describePartition(wall, form)))].join('; ');
}

/** Returns a partition's label from its event's payload. */
function describePartition(partition: Json, form: LabelForm): string {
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
