/**
 * The path of an order as marks: a tick in each bar with its number, a line from tick to tick in
 * the gaps between bars and lanes, and at its end the step that cannot come next.
 */
import type { Stuck } from '../../../sim-core/checkers/evidence.ts';
import { once } from '../../page/once.ts';
import { cornerOf, strokeBox, strokePath, write, type Brush } from '../../canvas/brush.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { boxAbout, line } from '../../canvas/geometry.ts';
import type { Box, Label, Polyline, Point } from '../../canvas/geometry.ts';
import { routeOf, type Stop } from './order-route.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import { toneColor, type Palette } from '../../canvas/palette.ts';
import { firstOf, LINE, widthOf, type Spot } from '../../canvas/room.ts';
import type { Tone } from '../../words/tone.ts';

export interface OrderMark {
  /** From tick to tick, behind the bars. */
  readonly path: Polyline;
  readonly steps: readonly StepMark[];
  readonly stuck: StuckMark | null;
}

/** A tick across a bar. */
interface StepMark {
  readonly begun: number;
  /** Its place in the order, from 1. */
  readonly number: number;
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  /** From the bar's end, where the tick is beyond it. */
  readonly lead: Polyline;
  readonly label: Label | null;
}

/** What cannot come next: the way there, and a ✕ on its bar, whose box this is. */
interface StuckMark extends Point, Box {
  readonly begun: number;
  readonly way: Polyline;
  /** Of the verdict: where it is not known, other orders may get farther. */
  readonly tone: Tone;
  readonly label: Label | null;
}

export interface OrderMarks {
  readonly order: OrderMark | null;
}

export const order = {
  /** Laid out once for a drawing: the words of operations keep clear of it. */
  layOut(drawing: Drawing): OrderMark | null {
    return once(known, drawing, () => markOf(drawing));
  },

  /** The lines: they pass behind bars that are not on the way. */
  paint(brush: Brush, { order }: OrderMarks, palette: Palette): void {
    if (!order) return;
    const { path, stuck } = order;
    const pens = pensFor(order);
    brush.lineJoin = 'round';
    strokePath(brush, path, { color: palette.paper, width: pens.rim });
    strokePath(brush, path, { color: palette.ink, width: pens.line });
    if (!stuck) return;
    strokePath(brush, stuck.way, { color: palette.paper, width: FEW.rim });
    strokePath(brush, stuck.way, { color: toneColor(stuck.tone, palette), width: 2, dash: DASH });
  },

  /** Ticks, numbers, the ✕ and its reason. */
  paintTicks(brush: Brush, { order }: OrderMarks, palette: Palette): void {
    if (!order) return;
    const { steps, stuck } = order;
    const { tick } = pensFor(order);
    for (const step of steps) paintStep(brush, step, tick, palette);
    for (const { label } of steps) write(brush, label, { face: 'words', color: palette.ink });
    if (stuck) paintStuck(brush, stuck, palette);
  },

  legend: [
    {
      kind: 'order',
      words: 'one order of the calls',
      swatch: [{ path: 'M1 10h12V3h12M4 7v6M22 0v6' }],
      isIn: ({ order }) => order !== null && order.steps.length > 0,
      eventsIn: (_survey, { order }) => order?.steps.map(({ begun }) => begun) ?? [],
    },
    {
      kind: 'stuck',
      words: 'cannot come next',
      swatch: [
        { path: 'M1 7h12', width: 2, dash: '3 2' },
        { path: 'M17 3.5l7 7m0-7l-7 7', width: 2 },
      ],
      isIn: ({ order }) => order !== null && order.stuck !== null,
      toneIn: ({ order }) => order?.stuck?.tone ?? null,
      eventsIn: (_survey, { order }) => (order?.stuck ? [order.stuck.begun] : []),
    },
  ] satisfies readonly LegendEntry<OrderMarks>[],
};

/** From a bar's edge to where a line runs along it. */
const AISLE = 5;
/** On either side of a line or a tick, no words. */
const CLEAR = 4;
/** From a bar's edge to the middle of a line of words over or under it. */
const LINE_OFF = 9;
/** A bar lower than this cannot hold a word. */
const LEAST_HEIGHT = 15;
/** As far as bars are drawn beyond the edge of the plot. */
const BEYOND = 10;
/** Half of what the ✕ takes. */
const CROSS = 8;

const known = new WeakMap<Drawing, OrderMark | null>();

function markOf(drawing: Drawing): OrderMark | null {
  const route = routeOf(drawing);
  if (!route) return null;
  const { stops, stuck } = route;
  const path = stops.flatMap((stop, i) => legTo(stops[i - 1], stop));
  for (const box of boxesOf(path)) drawing.room.block(box);
  const end = stuck && stuckMark(drawing, stops.at(-1), stuck);
  const steps = stops.map((stop) => stepMark(drawing, stop));
  return { path, steps, stuck: end };
}

/**
 * What a tick with its number, or the ✕, takes of its own bar: the bar's words keep clear of it.
 */
export function takenOf(stop: Stop, isStuck: boolean): Pick<Box, 'left' | 'right'> {
  const half = isStuck ? CROSS : CLEAR;
  const tick = { left: stop.x - half, right: stop.x + half };
  const number = isStuck ? null : numberInside(stop);
  if (!number) return tick;
  const width = widthOf(number.text, 'words') + CLEAR;
  return number.align === 'left'
    ? { ...tick, right: number.x + width }
    : { ...tick, left: number.x - width };
}

function stepMark(drawing: Drawing, stop: Stop): StepMark {
  const { begun, number, x, bar, since, inner } = stop;
  const { left, right } = drawing.sheet.plot;
  const inSight = left <= x && x <= right;
  const label = inSight ? (numberInside(stop) ?? numberBeside(drawing, stop)) : null;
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

/** Behind its tick, or before it, where the bar has room. */
function numberInside({ number, x, bar, since }: Stop): Label | null {
  if (since !== null || bar.bottom - bar.top < LEAST_HEIGHT) return null;
  const text = String(number);
  const width = widthOf(text, 'words') + 2 * CLEAR;
  const y = (bar.top + bar.bottom) / 2;
  if (x + width <= bar.right) return { text, x: x + CLEAR, y, align: 'left', turn: 0 };
  if (x - width >= bar.left) return { text, x: x - CLEAR, y, align: 'right', turn: 0 };
  return null;
}

/** On the far side of the lane; else beside the tick. */
function numberBeside({ room }: Drawing, { number, x, bar, inner }: Stop): Label | null {
  const y = (bar.top + bar.bottom) / 2;
  const spots: Spot[] = [
    { x, y: inner === 'bottom' ? bar.top - LINE_OFF : bar.bottom + LINE_OFF, align: 'center' },
    { x: x + CLEAR + 1, y, align: 'left' },
    { x: x - CLEAR - 1, y, align: 'right' },
  ];
  return firstOf(spots, (spot) => room.place(String(number), 'words', spot));
}

/** The way to the step that cannot be, its ✕, and why, where there is room for that. */
function stuckMark(drawing: Drawing, from: Stop | undefined, stop: Stop): StuckMark {
  const { begun, x, bar } = stop;
  const way = legTo(from, stop);
  for (const box of boxesOf(way)) drawing.room.block(box);
  const y = (bar.top + bar.bottom) / 2;
  const label = becauseOf(drawing, stop, drawing.order?.stuck ?? null);
  const tone = drawing.tone ?? 'violated';
  const { plot } = drawing.sheet;
  // A dashed outline of a bar that reaches far out would take very long.
  const left = Math.max(bar.left, plot.left - BEYOND);
  const right = Math.min(bar.right, plot.right + BEYOND);
  return { begun, way, x, y, ...bar, left, right, tone, label };
}

function becauseOf({ room }: Drawing, { x, bar, inner }: Stop, stuck: Stuck | null): Label | null {
  if (!stuck) return null;
  const [over, under] = [bar.top - LINE_OFF, bar.bottom + LINE_OFF];
  const [outer, within] = inner === 'bottom' ? [over, under] : [under, over];
  const away = inner === 'bottom' ? -LINE : LINE;
  const spots = [outer, outer + away, within, within - away].flatMap((y): Spot[] => [
    { x: x - CROSS, y, align: 'left' },
    { x, y, align: 'center' },
    { x: x + CROSS, y, align: 'right' },
  ]);
  const texts = [`cannot come next: ${stuck.because}`, stuck.because];
  return firstOf(texts, (text) => firstOf(spots, (spot) => room.place(text, 'words', spot)));
}

/**
 * From one tick into the next: out of the bar on the next one's side, along the bar, and across
 * when it is time.
 */
function legTo(from: Stop | undefined, to: Stop): Point[] {
  const { top, bottom } = to.bar;
  if (!from) return [];
  const below = top > from.bar.bottom;
  const above = bottom < from.bar.top;
  const down = below || (!above && from.inner === 'bottom');
  const start = down ? from.bar.bottom : from.bar.top;
  // Between two rows of one lane there is hardly a gap.
  const gap = below || above ? Math.abs((down ? top : bottom) - start) / 2 : AISLE;
  const aisle = start + (down ? 1 : -1) * Math.min(AISLE, gap);
  const entry = below ? top : above ? bottom : start;
  const exit = { x: from.x, y: start };
  return [exit, { x: from.x, y: aisle }, { x: to.x, y: aisle }, { x: to.x, y: entry }];
}

/** What a path keeps words from: its level and its upright pieces. */
function boxesOf(path: Polyline): Box[] {
  return path.slice(1).map((b, i) => {
    const a = path[i] ?? b;
    const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    return boxAbout(middle, Math.abs(b.x - a.x) + CLEAR, Math.abs(b.y - a.y) + CLEAR);
  });
}

interface Pens {
  /** In the paper's colour: the line is to be told from the messages that it crosses. */
  readonly rim: number;
  readonly line: number;
  readonly tick: number;
}

const FEW: Pens = { rim: 5.5, line: 1.8, tick: 3 };
/** Of very many steps, so that there is something to be seen between them. */
const MANY: Pens = { rim: 2.6, line: 1, tick: 2 };
const MANY_STEPS = 100;
/** So a tick stands out of its bar. */
const OVER = 2;
/** Half the width of the ✕. */
const ARM = 5;
const DASH = [5, 4] as const;

function pensFor({ steps }: OrderMark): Pens {
  return steps.length > MANY_STEPS ? MANY : FEW;
}

function paintStep(brush: Brush, step: StepMark, width: number, palette: Palette): void {
  const { x, top, bottom, lead } = step;
  if (lead.length > 0) strokePath(brush, lead, { color: palette.unknown, width: 1, dash: [2, 3] });
  strokePath(brush, line(x, top - OVER, x, bottom + OVER), { color: palette.ink, width });
}

function paintStuck(brush: Brush, stuck: StuckMark, palette: Palette): void {
  const { x, y, left, right, top, bottom, label } = stuck;
  const color = toneColor(stuck.tone, palette);
  // In place of its outcome's outline: answered it was, and the answer is what cannot be.
  if (left < right) {
    strokeBox(brush, stuck, { color: palette.paper, width: 3 }, cornerOf(stuck));
    strokeBox(brush, stuck, { color, width: 1.6, dash: DASH }, cornerOf(stuck));
  }
  strokePath(brush, line(x, top - OVER, x, bottom + OVER), { color, width: 2, dash: DASH });
  for (const pen of [
    { color: palette.paper, width: 6 },
    { color, width: 2.6 },
  ]) {
    for (const rise of [ARM, -ARM]) {
      strokePath(brush, line(x - ARM, y - rise, x + ARM, y + rise), pen);
    }
  }
  write(brush, label, { face: 'words', color, halo: palette.paper });
}
