/** Story steps, drawn as numbered discs. A step at which a claim is violated is a red square. */
import { drawLabel, fillBox, fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, distance, overlaps, towards } from '../../model/canvas/geometry.ts';
import type { Box, Point, Polyline } from '../../model/canvas/geometry.ts';
import { findFirst } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Step } from '../../model/figure/steps.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Drawing } from '../plot/drawing.ts';
import { discPath, type LegendEntry } from '../plot/legend-entry.ts';
import { nearest } from '../plot/nearest.ts';
import { computeArrowPath, type ArrowPath } from './arrow-path.ts';
import { getStrips } from './partitions.ts';

export interface StepMark extends Point {
  readonly step: Step;
  /** The event's position. The disc is there, unless a fault's glyph or another disc is. */
  readonly anchor: Point;
}

export interface StepLayer {
  readonly steps: readonly StepMark[];
}

export const STEP_RADIUS = 10;
const DIGIT_WIDTH = 9;
const SPACING = 2 * STEP_RADIUS + 2;

const cache = new WeakMap<Drawing, readonly StepMark[]>();

export const steps = {
  /** Cached per drawing, because arrows stop at the discs. */
  layOut(drawing: Drawing): readonly StepMark[] {
    return memoize(cache, drawing, () => layOutSteps(drawing));
  },

  paint(brush: Brush, { steps }: StepLayer, palette: Palette): void {
    for (const mark of steps) paintStep(brush, mark, palette);
  },

  eventAt({ steps }: StepLayer, point: Point): number | null {
    return nearest(steps, (mark) => distance(mark, point), STEP_RADIUS)?.step.event ?? null;
  },

  legend: [
    {
      kind: 'step',
      label: 'story step',
      swatch: [{ path: discPath(13, 6), color: 'ink', fill: 'ink' }],
      isPresent: ({ steps }) => steps.length > 0,
      findEvents: ({ trace }) => getFigure(trace)?.steps.map(({ event }) => event) ?? [],
    },
  ] satisfies readonly LegendEntry<StepLayer>[],
};

/** Shortens a path so that its head is at the rim of a disc, and not under it. */
export function stopAtSteps(drawing: Drawing, { points, end }: ArrowPath): Polyline {
  const [before, tip] = [points.at(-2), points.at(-1)];
  if (end !== 'head' || !before || !tip) return points;
  const disc = steps.layOut(drawing).find((mark) => distance(mark, tip) < STEP_RADIUS);
  if (!disc) return points;
  const length = distance(before, disc) - STEP_RADIUS - 1;
  return [...points.slice(0, -1), towards(before, tip, Math.max(0, length))];
}

/** Returns the bounding box of each disc that overlaps this box. */
export function findDiscsIn(drawing: Drawing, box: Box): Box[] {
  const discs = steps
    .layOut(drawing)
    .map((mark) => boxAround(mark, 2 * STEP_RADIUS, 2 * STEP_RADIUS));
  return discs.filter((disc) => overlaps(disc, box));
}

/** Positions for a disc, in units of `SPACING` from its event. */
const OFF_LANE = [0, 1, -1, 2, -2]
  .flatMap((x) => [
    { x, y: -1.15 },
    { x, y: 1.15 },
  ])
  .concat([1, -1, 2, -2, 3, -3].map((x) => ({ x, y: 0 })));
const ON_LANE = [{ x: 0, y: 0 }, ...OFF_LANE];
const BESIDE_LOSS = [{ x: 1, y: 0 }, { x: 2, y: 0 }, ...OFF_LANE];

/** Events whose own glyph must stay visible. */
const HAS_GLYPH = new Set(['crash', 'restart', 'pause', 'resume', 'linkDown', 'linkUp']);

function layOutSteps(drawing: Drawing): StepMark[] {
  const { traceIndex, plot, placer, showsSteps, causes, order } = drawing;
  // "Why?" and an order of operations have numbers of their own.
  if (!showsSteps || causes.length > 0 || order) return [];
  const { trace, outages } = traceIndex;
  const { left, right, bottom } = plot.area;
  // A lasso's arrow and label are above the lanes.
  const top = drawing.verdicts.some(({ lasso }) => lasso) ? plot.strip + STEP_RADIUS : 0;
  const marks: StepMark[] = [];
  const isFree = (point: Point): boolean =>
    point.y > top + STEP_RADIUS &&
    point.y < bottom &&
    marks.every((other) => distance(point, other) >= SPACING - 0.5);
  for (const step of getFigure(trace)?.steps ?? []) {
    if (step.isMinor) continue;
    const anchor = locateStep(drawing, step.event);
    if (!anchor || anchor.x < left - 0.5 || anchor.x > right + 0.5) continue;
    const [kind, lane, at] = [trace.kind(step.event), trace.lane(step.event), trace.at(step.event)];
    const hasGlyph =
      HAS_GLYPH.has(kind) || outages.some((one) => one.lane === lane && one.from === at);
    const row = plot.rowOf(step.event);
    // Start on the side of the lane that has no bars.
    const side = row && row.ceiling < row.y ? -1 : 1;
    const spot = findFirst(kind === 'lose' ? BESIDE_LOSS : hasGlyph ? OFF_LANE : ON_LANE, (by) => {
      const x = Math.max(
        left + STEP_RADIUS,
        Math.min(right - STEP_RADIUS, anchor.x + by.x * SPACING),
      );
      const point = { x, y: anchor.y + side * by.y * SPACING };
      // On another lane, the step would seem to happen there.
      const isOnOther =
        by.y !== 0 && plot.rows.some(({ y }) => Math.abs(y - point.y) < SPACING * 0.7);
      return isFree(point) && !isOnOther ? point : null;
    });
    const mark = { ...(spot ?? anchor), anchor, step };
    placer.block(getBox(mark, SPACING));
    marks.push(mark);
  }
  return marks;
}

/** A loss is at its ✕, a partition at its strip, and another network event above the lanes. */
function locateStep(drawing: Drawing, event: number): Point | null {
  const { plot, traceIndex } = drawing;
  const { trace, spans, spanByEvent } = traceIndex;
  const lost = trace.kind(event) === 'lose' && spans.messages[spanByEvent[event] ?? -1];
  const cross = lost && computeArrowPath(drawing, lost)?.points.at(-1);
  if (cross) return cross;
  const x = plot.xOf(event);
  const row = plot.rowOf(event);
  if (row) return { x, y: row.y };
  if (trace.lane(event) >= 0) return null;
  const strip = getStrips(drawing).find(({ partition: { started, healed } }) => {
    return started === event || healed === event;
  });
  return { x, y: strip ? (strip.top + strip.bottom) / 2 : plot.area.top + STEP_RADIUS };
}

/** A long number widens its disc. */
function getBox(mark: StepMark, size = 2 * STEP_RADIUS): Box {
  return boxAround(mark, Math.max(size, DIGIT_WIDTH * String(mark.step.number).length + 4), size);
}

function paintStep(brush: Brush, mark: StepMark, palette: Palette): void {
  const { x, y, anchor, step } = mark;
  const color = step.isViolation ? palette.bad : palette.ink;
  if (y !== anchor.y) strokePath(brush, [mark, towards(anchor, mark, 6)], { color, width: 1.2 });
  brush.fillStyle = color;
  if (step.isViolation) fillBox(brush, getBox(mark), color, 3);
  else if (step.number > 9) fillBox(brush, getBox(mark), color, STEP_RADIUS);
  else fillDisc(brush, x, y, STEP_RADIUS);
  const label = { x, y: y + 0.5, text: String(step.number), align: 'center' } as const;
  drawLabel(brush, label, { face: 'value', color: palette.paper });
}
