/**
 * Story steps: a numbered disc beside each event, with a caption. A step at which a claim is
 * violated is a red square.
 */
import { drawLabel, fillBox, fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, distance } from '../../model/canvas/geometry.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { toneColor, type Palette } from '../../model/canvas/palette.ts';
import type { Tone } from '../../model/text/tone.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Step } from '../../model/figure/steps.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Drawing } from '../plot/drawing.ts';
import { discPath, type LegendEntry } from '../plot/legend-entry.ts';
import { nearest } from '../plot/nearest.ts';
import { computeArrowPath } from './placement/arrow-path.ts';
import { findCovered, measureLane } from './placement/lane-boxes.ts';
import { getLaneCuts } from '../plot/lane-cuts.ts';
import { getStrips, type PeriodExtent } from '../plot/partition-strips.ts';
import { placeSteps, STEP_RADIUS, type Caption } from './placement/step-places.ts';

export { STEP_RADIUS };

export interface StepMark extends Point {
  readonly step: Step;
  /** Colours the disc of a live run's finding. */
  readonly tone?: Tone | undefined;
  /** Below 1 while a live run's disc fades in or out. */
  readonly opacity?: number;
  /** The event's position. */
  readonly anchor: Point;
  /** Where the line from the disc meets the event's mark. */
  readonly foot?: Point;
  readonly caption?: Caption | null;
}

export interface CaptionMark extends Caption {
  readonly number: number;
  readonly isViolation: boolean;
  /** True if the caption lies on a lane's box, and so needs a ground of its own. */
  readonly hasGround: boolean;
}

export interface CaptionLayer {
  readonly captions: readonly CaptionMark[];
}

export interface StepLayer {
  readonly steps: readonly StepMark[];
}

const cache = new WeakMap<Drawing, readonly StepMark[]>();

export const steps = {
  /** Cached per drawing, because the captions are placed with the discs. */
  layOut(drawing: Drawing): readonly StepMark[] {
    return memoize(cache, drawing, () => layOutSteps(drawing));
  },

  /** Paints the lines from the discs to their events, which pass behind all text. */
  paintStems(brush: Brush, { steps }: StepLayer, palette: Palette): void {
    for (const { x, y, foot, step } of steps) {
      const color = step.isViolation ? palette.bad : palette.ink;
      if (foot) strokePath(brush, [{ x, y }, foot], { color, width: 1 });
    }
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
      isLabelled: ({ steps }) => steps.some(({ caption }) => caption),
      findEvents: ({ trace }) => getFigure(trace)?.steps.map(({ event }) => event) ?? [],
    },
  ] satisfies readonly LegendEntry<StepLayer>[],
};

export const captions = {
  layOut(drawing: Drawing): readonly CaptionMark[] {
    return steps.layOut(drawing).flatMap(({ caption, step: { number, isViolation } }) => {
      if (!caption) return [];
      return {
        ...caption,
        number,
        isViolation,
        hasGround: findCovered(drawing, caption) === 'box',
      };
    });
  },

  paint(brush: Brush, { captions }: CaptionLayer, palette: Palette): void {
    for (const { lines, isViolation, hasGround, ...box } of captions) {
      if (hasGround)
        fillBox(brush, { ...box, left: box.left - 3, right: box.right + 3 }, palette.paper, 3);
      const color = isViolation ? palette.bad : palette.ink;
      for (const line of lines)
        drawLabel(brush, line, { face: 'value', color, halo: palette.paper });
    }
  },
};

/** Half the height of a ✕, or of a partition's strip. */
const GLYPH_HALF = 6;

function layOutSteps(drawing: Drawing): StepMark[] {
  const { traceIndex, plot, showsSteps, causes, order } = drawing;
  // "Why?" and an order of operations have numbers of their own.
  if (!showsSteps || causes.length > 0 || order) return [];
  const targets = (getFigure(traceIndex.trace)?.steps ?? []).flatMap((step) => {
    const anchor = step.isMinor ? null : locateStep(drawing, step.event);
    if (!anchor || anchor.x < plot.area.left - 0.5 || anchor.x > plot.area.right + 0.5) return [];
    const row = plot.rowOf(step.event);
    const half = row?.y === anchor.y ? measureLane(drawing, row, anchor.x) : GLYPH_HALF;
    return {
      ...anchor,
      half,
      radius: measureDisc(step) / 2,
      label: getCaption(drawing, step),
      step,
    };
  });
  return placeSteps(drawing, targets).map(({ disc, caption }, index) => {
    const { x, y, half, step } = targets[index]!;
    const foot = { x, y: y + Math.sign(disc.y - y) * half };
    return { x: disc.x, y: disc.y, step, caption, foot, anchor: { x, y } };
  });
}

/** An overview with more captions omits those that say little. */
const MAX_CAPTIONS = 5;

/** An overview omits a generated caption that is cut off, or repeats another mark's label. */
function getCaption({ traceIndex: { trace } }: Drawing, step: Step): string | undefined {
  const { label, authored, event, isAboutClaim, isEdit } = step;
  const { frame, steps } = getFigure(trace)!;
  if (authored !== undefined || frame || isAboutClaim || isEdit) return label;
  const captioned = steps.filter((one) => {
    return one.label && !one.isLabelWeak && trace.type(one.event) !== 'drawn';
  });
  const isOnLane =
    trace.kind(event) === 'end'
      ? trace.why(event) === 'ok'
      : ['stands', 'leads', 'marked'].includes(trace.type(event));
  const isSpare = isOnLane && captioned.length > MAX_CAPTIONS && step !== captioned.at(-1);
  return captioned.includes(step) && !isSpare ? label : undefined;
}

/** A loss is at its ✕, a partition at its strip or lane, and another network event at the top. */
export function locateStep(drawing: Drawing, event: number): Point | null {
  const { plot, traceIndex } = drawing;
  const { trace, spans, spanByEvent } = traceIndex;
  const lost = trace.kind(event) === 'lose' && spans.messages[spanByEvent[event] ?? -1];
  const cross = lost && computeArrowPath(drawing, lost)?.points.at(-1);
  if (cross) return cross;
  const x = plot.xOf(event);
  const row = plot.rowOf(event);
  if (row) return { x, y: row.y };
  if (trace.lane(event) >= 0) return null;
  const at = trace.at(event);
  const isOwn = ({ first, last }: PeriodExtent): boolean =>
    trace.kind(event) === 'heal' ? last.until === at : first.from === at;
  const isPartition = ['partition', 'heal'].includes(trace.kind(event));
  const strip = isPartition && getStrips(drawing).find(isOwn);
  if (strip) return { x, y: (strip.top + strip.bottom) / 2 };
  const cut = isPartition && getLaneCuts(drawing).find(isOwn);
  const [own] = cut ? plot.rowsOf(cut.lane) : [];
  return { x, y: own?.y ?? plot.area.top + STEP_RADIUS };
}

const DIGIT_WIDTH = 9;

/** A long number widens its disc. */
function measureDisc({ number }: Step): number {
  return Math.max(2 * STEP_RADIUS, DIGIT_WIDTH * String(number).length + 4);
}

function paintStep(brush: Brush, mark: StepMark, palette: Palette): void {
  const { x, y, step, tone, opacity = 1 } = mark;
  brush.globalAlpha = opacity;
  const color = tone ? toneColor(tone, palette) : step.isViolation ? palette.bad : palette.ink;
  const box = boxAround(mark, measureDisc(step), 2 * STEP_RADIUS);
  brush.fillStyle = color;
  if (step.isViolation) fillBox(brush, box, color, 3);
  else if (step.number > 9) fillBox(brush, box, color, STEP_RADIUS);
  else fillDisc(brush, x, y, STEP_RADIUS);
  const label = { x, y: y + 0.5, text: String(step.number), align: 'center' } as const;
  drawLabel(brush, label, { face: 'value', color: palette.paper });
  brush.globalAlpha = 1;
}
