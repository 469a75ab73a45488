/**
 * Marks for an order of operations. Each bar gets a numbered tick, and a line joins the ticks
 * through the gaps between bars and lanes. The line ends at the step that cannot come next, if
 * there is one.
 */
import type { StuckOperation } from '../../../sim-core/checkers/claims/evidence.ts';
import { memoize } from '../../ui/page/memoize.ts';
import {
  getCornerRadius,
  strokeBox,
  strokePath,
  drawLabel,
  type Brush,
} from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import { boxAround, line } from '../../model/canvas/geometry.ts';
import type { Box, Label, Polyline, Point } from '../../model/canvas/geometry.ts';
import { getRoute, type Route, type RouteStop } from './placement/order-route.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import { toneColor, type Palette } from '../../model/canvas/palette.ts';
import {
  findFirst,
  LINE_HEIGHT,
  textWidth,
  type LabelAnchor,
} from '../../model/canvas/label-placer.ts';
import type { Tone } from '../../model/text/tone.ts';

export interface OrderMark {
  /** The line from tick to tick, drawn behind the bars. */
  readonly path: Polyline;
  readonly steps: readonly StepMark[];
  readonly stuck: StuckMark | null;
}

/** A tick across a bar. */
interface StepMark {
  readonly begun: number;
  /** Position in the order, starting at 1. */
  readonly number: number;
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  /** Line from the bar's end to the tick, if the tick lies beyond the bar. */
  readonly lead: Polyline;
  readonly label: Label | null;
}

/** The step that cannot come next: its bar's box, the path to it and a ✕. */
interface StuckMark extends Point, Box {
  readonly begun: number;
  readonly path: Polyline;
  /** The verdict's tone. If the verdict is unknown, another order may get further. */
  readonly tone: Tone;
  readonly label: Label | null;
}

export interface OrderMarks {
  readonly order: OrderMark | null;
}

export const order = {
  /** Cached per drawing, because the bars' labels must avoid the order. */
  layOut(drawing: Drawing): OrderMark | null {
    return memoize(cache, drawing, () => layOutOrder(drawing, getRoute(drawing)));
  },

  /** Paints the lines, which pass behind unrelated bars. */
  paint(brush: Brush, { order }: OrderMarks, palette: Palette): void {
    if (!order) return;
    const { path, stuck } = order;
    const pens = choosePens(order);
    brush.lineJoin = 'round';
    strokePath(brush, path, { color: palette.paper, width: pens.halo });
    strokePath(brush, path, { color: palette.ink, width: pens.line });
    if (!stuck) return;
    strokePath(brush, stuck.path, { color: palette.paper, width: NORMAL_PENS.halo });
    strokePath(brush, stuck.path, { color: toneColor(stuck.tone, palette), width: 2, dash: DASH });
  },

  /** Paints the ticks, their numbers, and the ✕ with its reason. */
  paintTicks(brush: Brush, { order }: OrderMarks, palette: Palette): void {
    if (!order) return;
    const { steps, stuck } = order;
    const { tick } = choosePens(order);
    for (const step of steps) paintStep(brush, step, tick, palette);
    for (const { label } of steps) drawLabel(brush, label, { face: 'words', color: palette.ink });
    if (stuck) paintStuck(brush, stuck, palette);
  },

  legend: [
    {
      kind: 'order',
      label: 'call order',
      swatch: [{ path: 'M1 10h12V3h12M4 7v6M22 0v6' }],
      isPresent: ({ order }) => order !== null && order.steps.length > 0,
      findEvents: (_traceIndex, { order }) => order?.steps.map(({ begun }) => begun) ?? [],
    },
    {
      kind: 'stuck',
      label: 'cannot come next',
      swatch: [
        { path: 'M1 7h12', width: 2, dash: '3 2' },
        { path: 'M17 3.5l7 7m0-7l-7 7', width: 2 },
      ],
      isPresent: ({ order }) => order !== null && order.stuck !== null,
      getTone: ({ order }) => order?.stuck?.tone ?? null,
      findEvents: (_traceIndex, { order }) => (order?.stuck ? [order.stuck.begun] : []),
    },
  ] satisfies readonly LegendEntry<OrderMarks>[],
};

/** Distance from a bar's edge to a line that runs along it. */
const AISLE = 5;
/** Label clearance on each side of a line or tick. */
const CLEARANCE = 4;
/** Distance from a bar's edge to the centre of a label above or below it. */
const LABEL_OFFSET = 9;
/** Minimum height of a bar that can hold a label. */
const MIN_LABEL_HEIGHT = 15;
/** Distance by which bars extend beyond the plot area. */
const OVERSHOOT = 10;
/** Half the width reserved for the ✕. */
const CROSS = 8;
/** Distances from a bar's end at which a reason may clear the culprit's callout. */
const CALLOUT_SHIFTS = [160, 200, 240, 280, 340, 420] as const;

const cache = new WeakMap<Drawing, OrderMark | null>();

export function layOutOrder(drawing: Drawing, route: Omit<Route, 'has'> | null): OrderMark | null {
  if (!route) return null;
  const { stops, stuck } = route;
  const path = stops.flatMap((stop, i) => connectStops(stops[i - 1], stop));
  for (const box of segmentBoxes(path)) drawing.placer.block(box);
  const end = stuck && layOutStuckStep(drawing, stops.at(-1), stuck);
  const steps = stops.map((stop) => layOutStep(drawing, stop));
  return { path, steps, stuck: end };
}

/**
 * Returns the x range that a numbered tick or ✕ occupies in a bar. The bar's label avoids that
 * range.
 */
export function getOccupiedRange(stop: RouteStop, isStuck: boolean): Pick<Box, 'left' | 'right'> {
  const half = isStuck ? CROSS : CLEARANCE;
  const tick = { left: stop.x - half, right: stop.x + half };
  const number = isStuck ? null : numberInside(stop);
  if (!number) return tick;
  const width = textWidth(number.text, 'words') + CLEARANCE;
  return number.align === 'left'
    ? { ...tick, right: number.x + width }
    : { ...tick, left: number.x - width };
}

function layOutStep(drawing: Drawing, stop: RouteStop): StepMark {
  const { begun, number, x, bar, since, inner } = stop;
  const { left, right } = drawing.plot.area;
  const isVisible = left <= x && x <= right;
  const label = isVisible ? (numberInside(stop) ?? numberBeside(drawing, stop)) : null;
  const y = inner === 'bottom' ? bar.top : bar.bottom;
  const lead =
    since === null
      ? []
      : [
          { x: since, y },
          { x, y },
        ];
  return { begun, number, x, top: bar.top, bottom: bar.bottom, lead, label };
}

/** Places the number inside the bar, after or before its tick. */
function numberInside({ number, x, bar, since }: RouteStop): Label | null {
  if (since !== null || bar.bottom - bar.top < MIN_LABEL_HEIGHT) return null;
  const text = String(number);
  const width = textWidth(text, 'words') + 2 * CLEARANCE;
  const y = (bar.top + bar.bottom) / 2;
  if (x + width <= bar.right) return { text, x: x + CLEARANCE, y, align: 'left' };
  if (x - width >= bar.left) return { text, x: x - CLEARANCE, y, align: 'right' };
  return null;
}

/** Places the number on the side away from the lane, or else beside the tick. */
function numberBeside({ placer }: Drawing, { number, x, bar, inner }: RouteStop): Label | null {
  const y = (bar.top + bar.bottom) / 2;
  const spots: LabelAnchor[] = [
    {
      x,
      y: inner === 'bottom' ? bar.top - LABEL_OFFSET : bar.bottom + LABEL_OFFSET,
      align: 'center',
    },
    { x: x + CLEARANCE + 1, y, align: 'left' },
    { x: x - CLEARANCE - 1, y, align: 'right' },
  ];
  return findFirst(spots, (spot) => placer.place(String(number), 'words', spot));
}

/** Lays out the path to the impossible step, its ✕ and, if it fits, the reason. */
function layOutStuckStep(
  drawing: Drawing,
  from: RouteStop | undefined,
  stop: RouteStop,
): StuckMark {
  const { begun, x, bar } = stop;
  const path = connectStops(from, stop);
  for (const box of segmentBoxes(path)) drawing.placer.block(box);
  const y = (bar.top + bar.bottom) / 2;
  const label = placeReason(drawing, stop, drawing.order?.stuck ?? null);
  const tone = drawing.tone ?? 'violated';
  const { area } = drawing.plot;
  // Clip the bar, because a very long dashed outline is slow to draw.
  const left = Math.max(bar.left, area.left - OVERSHOOT);
  const right = Math.min(bar.right, area.right + OVERSHOOT);
  return { begun, path, x, y, ...bar, left, right, tone, label };
}

function placeReason(
  { placer, traceIndex }: Drawing,
  { x, bar, inner }: RouteStop,
  stuck: StuckOperation | null,
): Label | null {
  if (!stuck) return null;
  const over = bar.top - LABEL_OFFSET;
  const under = bar.bottom + LABEL_OFFSET;
  const [outer, within] = inner === 'bottom' ? [over, under] : [under, over];
  const away = inner === 'bottom' ? -LINE_HEIGHT : LINE_HEIGHT;
  const spots = [outer, outer + away, within, within - away].flatMap((y): LabelAnchor[] => [
    { x: x - CROSS, y, align: 'left' },
    { x, y, align: 'center' },
    { x: x + CROSS, y, align: 'right' },
  ]);
  // In a recording, the culprit's callout is above the bar, and the next lane close below it.
  if (traceIndex.trace.data.annotations) {
    const y = over - CLEARANCE;
    spots.push({ x: bar.right + 2 * CROSS, y, align: 'left' });
    for (const shift of CALLOUT_SHIFTS) spots.push({ x: bar.right - shift, y, align: 'right' });
  }
  const texts = [`cannot come next: ${stuck.because}`, stuck.because];
  return findFirst(texts, (text) => findFirst(spots, (spot) => placer.place(text, 'words', spot)));
}

/**
 * Returns the path between two ticks. The path leaves the first bar on the side that faces the
 * second, runs horizontally, and enters the second bar at its tick.
 */
function connectStops(from: RouteStop | undefined, to: RouteStop): Point[] {
  const { top, bottom } = to.bar;
  if (!from) return [];
  const below = top > from.bar.bottom;
  const above = bottom < from.bar.top;
  const down = below || (!above && from.inner === 'bottom');
  const start = down ? from.bar.bottom : from.bar.top;
  // Two rows of bars on one lane have only a small gap.
  const gap = below || above ? Math.abs((down ? top : bottom) - start) / 2 : AISLE;
  const aisle = start + (down ? 1 : -1) * Math.min(AISLE, gap);
  const entry = below ? top : above ? bottom : start;
  const exit = { x: from.x, y: start };
  return [exit, { x: from.x, y: aisle }, { x: to.x, y: aisle }, { x: to.x, y: entry }];
}

/** Returns boxes around the path's horizontal and vertical segments, for labels to avoid. */
function segmentBoxes(path: Polyline): Box[] {
  return path.slice(1).map((b, i) => {
    const a = path[i] ?? b;
    const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    return boxAround(middle, Math.abs(b.x - a.x) + CLEARANCE, Math.abs(b.y - a.y) + CLEARANCE);
  });
}

interface Pens {
  /** Width of the halo that separates the line from the messages it crosses. */
  readonly halo: number;
  readonly line: number;
  readonly tick: number;
}

const NORMAL_PENS: Pens = { halo: 5.5, line: 1.8, tick: 3 };
/** Thinner pens for long orders, so that the marks between steps stay visible. */
const THIN_PENS: Pens = { halo: 2.6, line: 1, tick: 2 };
const MANY_STEPS = 100;
/** Distance by which a tick extends beyond its bar. */
const TICK_OVERHANG = 2;
/** Half the width of the ✕. */
const ARM = 5;
const DASH = [5, 4] as const;

function choosePens({ steps }: OrderMark): Pens {
  return steps.length > MANY_STEPS ? THIN_PENS : NORMAL_PENS;
}

function paintStep(brush: Brush, step: StepMark, width: number, palette: Palette): void {
  const { x, top, bottom, lead } = step;
  if (lead.length > 0) strokePath(brush, lead, { color: palette.unknown, width: 1, dash: [2, 3] });
  strokePath(brush, line(x, top - TICK_OVERHANG, x, bottom + TICK_OVERHANG), {
    color: palette.ink,
    width,
  });
}

function paintStuck(brush: Brush, stuck: StuckMark, palette: Palette): void {
  const { x, y, left, right, top, bottom, label } = stuck;
  const color = toneColor(stuck.tone, palette);
  // Replace the outcome's outline: the call got a response, but that response is impossible.
  if (left < right) {
    strokeBox(brush, stuck, { color: palette.paper, width: 3 }, getCornerRadius(stuck));
    strokeBox(brush, stuck, { color, width: 1.6, dash: DASH }, getCornerRadius(stuck));
  }
  strokePath(brush, line(x, top - TICK_OVERHANG, x, bottom + TICK_OVERHANG), {
    color,
    width: 2,
    dash: DASH,
  });
  for (const pen of [
    { color: palette.paper, width: 6 },
    { color, width: 2.6 },
  ]) {
    for (const rise of [ARM, -ARM]) {
      strokePath(brush, line(x - ARM, y - rise, x + ARM, y + rise), pen);
    }
  }
  drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
}
