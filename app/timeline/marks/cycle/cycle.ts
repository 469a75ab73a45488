/**
 * The open verdict's cycle of transactions: a frame and a name on each bar, and an arrow for each
 * dependency. The arrow that leaves the selected transaction is highlighted.
 */
import { bisector } from 'd3-array';
import type { CycleEdge } from '../../../../sim-core/checkers/claims/evidence.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import { drawLabel, fillBox, fillPath, strokeBox } from '../../../model/canvas/brush.ts';
import { strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { arrowHead, boxAround, contains } from '../../../model/canvas/geometry.ts';
import { distance, distanceTo, overlaps } from '../../../model/canvas/geometry.ts';
import type { Box, Label, Point, Polyline } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { DisplayState, Drawing } from '../../plot/drawing.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import { barBox, getBarLevel } from '../../plot/row-layout.ts';
import { routeArrow, type CycleNode, type Surroundings } from './route.ts';
import { shorten } from '../../../model/text/shorten.ts';

export interface CycleMark {
  readonly transactions: readonly TransactionMark[];
  readonly arrows: readonly DependencyMark[];
}

interface TransactionMark extends CycleNode {
  readonly begun: number;
  readonly name: Label;
  readonly isSelected: boolean;
}

interface DependencyMark {
  /** The `begin` of the transaction that the arrow leaves. */
  readonly begun: number;
  readonly path: Polyline;
  /** Null if the arrow has no visible place for it. */
  readonly plate: (Box & { readonly label: Label }) | null;
  readonly isSelected: boolean;
}

interface Cycle {
  readonly cycle: CycleMark | null;
}

const TEXT = { size: 14, height: 20, padding: 6, maxLength: 24 } as const;
/** Length of an arrowhead. */
const HEAD = { plain: 12, selected: 16 } as const;
const TAG_HEIGHT = 16;
/** The frame's distance from the bar, whose own outline shows the outcome. */
const FRAME = 3;
/** A bar outside the view is put this far beyond its edge, so that its arrows lead there. */
const BEYOND = 90;
/** Routing takes quadratic time, so the arrows of a longer cycle avoid nothing. */
const MAX_ROUTED = 16;
/** Places for an arrow's label, as fractions of the arrow. The best is first. */
const LABEL_PLACES = [0.5, 0.38, 0.62, 0.25, 0.75, 0.15, 0.85];
const HIT_DISTANCE = 6;

export const cycle = {
  layOut(drawing: Drawing): CycleMark | null {
    const edges = findCycle(drawing);
    if (edges.length === 0 || drawing.furniture === 'bare') return null;
    const nodes = edges.map((edge) => layOutTransaction(drawing, edge));
    const transactions = nodes.filter((node) => node !== null);
    const boxes = transactions.flatMap(({ frame, tag }) => [frame, tag]);
    for (const { tag } of transactions) drawing.placer.block(tag);
    const { area } = drawing.plot;
    const paths: Polyline[] = [];
    const around =
      edges.length > MAX_ROUTED ? { area, boxes: [], paths: [] } : { area, boxes, paths };
    const routed = edges.flatMap(({ label }, index) => {
      const from = nodes[index];
      const to = nodes[(index + 1) % nodes.length];
      if (!from || !to) return [];
      paths.push(routeArrow(from, to, around));
      return { begun: from.begun, isSelected: from.isSelected, label, path: paths.at(-1)! };
    });
    const arrows = routed.map(({ label, ...arrow }) => {
      return { ...arrow, plate: placePlate(drawing, label, arrow.path, around) };
    });
    return { transactions, arrows };
  },

  paint(brush: Brush, { cycle }: Cycle, palette: Palette): void {
    for (const { frame } of cycle?.transactions ?? []) {
      strokeBox(brush, frame, { color: palette.bad, width: 1.6 }, 6);
    }
    for (const { path, isSelected } of cycle?.arrows ?? []) {
      const shaft = path.slice(0, -1);
      const head = arrowHead(path.at(-2)!, path.at(-1)!, isSelected ? HEAD.selected : HEAD.plain);
      strokePath(brush, shaft, { color: palette.paper, width: isSelected ? 7 : 5 });
      strokePath(brush, isSelected ? [...shaft, head[2]!] : path, {
        color: palette.bad,
        width: isSelected ? 3.4 : 1.6,
      });
      fillPath(brush, head, palette.bad);
    }
  },

  paintWords(brush: Brush, { cycle }: Cycle, palette: Palette): void {
    for (const { tag, name } of cycle?.transactions ?? []) {
      fillBox(brush, tag, palette.ink, 3);
      drawLabel(brush, name, { face: 'words', color: palette.paper });
    }
    for (const { plate, isSelected } of cycle?.arrows ?? []) {
      if (!plate) continue;
      fillBox(brush, plate, isSelected ? palette.bad : palette.paper, TEXT.height / 2);
      strokeBox(brush, plate, { color: palette.bad, width: 1 }, TEXT.height / 2);
      const color = isSelected ? palette.paper : palette.bad;
      drawLabel(brush, plate.label, { face: 'words', color });
    }
  },

  /** Returns the `begin` of a tag's transaction, or of the transaction that an arrow leaves. */
  eventAt({ cycle }: Cycle, point: Point): number | null {
    const hit =
      cycle?.transactions.find(({ tag }) => contains(tag, point)) ??
      cycle?.arrows.find(({ plate }) => plate && contains(plate, point)) ??
      cycle?.arrows.find(({ path }) => distanceTo(path, point) < HIT_DISTANCE);
    return hit?.begun ?? null;
  },

  legend: [
    {
      kind: 'cycle',
      label: 'must come before',
      swatch: [
        { path: 'M1 10a18 18 0 0 1 18-4', color: 'bad', width: 1.6 },
        { path: 'M25 8l-8 1 3-6z', color: 'bad', fill: 'bad', width: 1 },
      ],
      isPresent: ({ cycle }) => cycle !== null && cycle.arrows.length > 0,
      findEvents: (_traceIndex, display) => findCycle(display).map(({ from }) => from),
    },
  ] satisfies readonly LegendEntry<Cycle>[],
};

function findCycle({ verdicts, witness }: DisplayState): readonly CycleEdge[] {
  return verdicts.find((one) => one.witness === witness)?.cycle ?? [];
}

const byBegin = bisector(({ begun }: Operation) => begun);

/** Returns null if the lane is hidden. */
function layOutTransaction(drawing: Drawing, { from, name }: CycleEdge): TransactionMark | null {
  const { traceIndex, plot, selection } = drawing;
  const { operations } = traceIndex.spans;
  const row = plot.rowOf(from);
  if (!row) return null;
  const number = byBegin.left(operations, from);
  const ended = operations[number]?.begun === from ? operations[number].ended : from;
  const start = plot.xOf(from);
  const end = Math.max(start + 2, ended < 0 ? plot.x(traceIndex.trace.ends) : plot.xOf(ended));
  const { area } = plot;
  const isVisible = end >= area.left && start <= area.right;
  const margin = isVisible ? 10 : BEYOND;
  const clamp = (x: number) => Math.max(area.left - margin, Math.min(x, area.right + margin));
  const { top, bottom } = barBox(plot, row, getBarLevel(traceIndex, row, number));
  const left = clamp(start) - FRAME;
  const right = clamp(end) + FRAME;
  const frame = { left, right, top: top - FRAME, bottom: bottom + FRAME };
  const text = shorten(name, TEXT.maxLength);
  const width = textWidth(text, 'words', TEXT.size) + 8;
  const inside = Math.max(area.left, Math.min(frame.left - 1, area.right - width));
  const middle = {
    x: (isVisible ? inside : frame.left) + width / 2,
    y: frame.top - TAG_HEIGHT / 2,
  };
  return {
    begun: from,
    frame,
    tag: boxAround(middle, width, TAG_HEIGHT),
    name: { ...middle, text, size: TEXT.size, align: 'center' },
    isSelected: selection === from || selection === ended,
  };
}

/**
 * Places a label on its arrow, or else beside it. If possible, it covers no bar, no other arrow and
 * no arrowhead.
 */
function placePlate(
  { placer, plot: { area } }: Drawing,
  label: string,
  path: Polyline,
  { boxes, paths }: Surroundings,
): DependencyMark['plate'] {
  const text = shorten(label, TEXT.maxLength);
  const width = textWidth(text, 'words', TEXT.size) + 2 * TEXT.padding;
  const places = LABEL_PLACES.map((place) => path[Math.round(place * (path.length - 1))]!);
  const visible = places.filter((point) => contains(area, point));
  const aside = width / 2 + HEAD.plain / 2;
  const plates = [0, aside, -aside].flatMap((shift) =>
    visible.map(({ x, y }) => {
      const inside = Math.max(area.left + width / 2, Math.min(x + shift, area.right - width / 2));
      const centred: Label = { x: inside, y, text, size: TEXT.size, align: 'center' };
      return { ...boxAround(centred, width, TEXT.height), label: centred };
    }),
  );
  const free = plates.filter((box) => placer.isFree(box) && !boxes.some((b) => overlaps(b, box)));
  const head = path.filter((point) => distance(point, path.at(-1)!) < HEAD.selected);
  const avoided = [...head, ...paths.filter((other) => other !== path).flat()];
  const clear = free.find((box) => !avoided.some((point) => contains(box, point)));
  const plate = clear ?? free[0] ?? plates[0] ?? null;
  if (plate) placer.block(plate);
  return plate;
}
