/**
 * Client operations, drawn as bars beside their lanes from invocation to response, with the
 * outcome.
 */
import type { Spans } from '../../../sim-core/trace/spans.ts';
import { cornerOf, fillBox, fillPath, strokeBox, strokePath } from '../../canvas/brush.ts';
import { write, type Brush } from '../../canvas/brush.ts';
import { stretchWeight, type Drawing } from '../sheet/drawing.ts';
import {
  contains,
  type Box,
  type Label,
  type Polyline,
  type Point,
} from '../../canvas/geometry.ts';
import { INK, type Weight } from '../../canvas/ink.ts';
import { order, takenOf } from './order.ts';
import { routeOf, type Route } from './order-route.ts';
import { BAR, type LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { firstOf, LINE, widthOf, type Spot } from '../../canvas/room.ts';
import { barBox } from '../sheet/sheet.ts';
import { operationWords } from '../../words/wording.ts';

export interface BarMark extends Box {
  readonly operation: number;
  readonly begun: number;
  readonly ended: number;
  /** `to come` marks a call that is still pending when the run stops. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'to come';
  readonly weight: Weight;
  readonly label: Label | null;
}

interface Bars {
  readonly bars: readonly BarMark[];
}

export const bars = {
  /**
   * Lays out the bars, then the order through them, then the labels, which must avoid the order.
   */
  layOut(drawing: Drawing): readonly BarMark[] {
    const route = routeOf(drawing);
    const bars = withoutWords(drawing, route);
    order.layOut(drawing);
    return withWords(drawing, bars, route);
  },

  paint(brush: Brush, { bars }: Bars, palette: Palette): void {
    for (const bar of bars) paintBar(brush, bar, palette);
  },

  paintWords(brush: Brush, { bars }: Bars, palette: Palette): void {
    for (const { label, outcome, weight } of bars) {
      brush.globalAlpha = weight === 'dim' ? 0.5 : 1;
      write(brush, label, { face: 'code', color: palette[OUTCOMES[outcome].line] });
    }
    brush.globalAlpha = 1;
  },

  /** Returns the event at the nearer end of the operation. */
  eventAt({ bars }: Bars, point: Point): number | null {
    const bar = bars.find((mark) => contains(mark, point));
    if (!bar) return null;
    const early = point.x < (bar.left + bar.right) / 2;
    return early || bar.ended < 0 ? bar.begun : bar.ended;
  },

  legend: [
    {
      kind: 'ok',
      label: 'call succeeded',
      swatch: [{ path: BAR, color: 'ok', fill: 'okSoft' }],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'ok'),
      findEvents: ({ spans }) => endsOf(spans, 'ok'),
    },
    {
      kind: 'to come',
      label: 'call pending',
      swatch: [{ path: 'M25 2H1v10h24', color: 'ok', fill: 'okSoft' }],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'to come'),
    },
    {
      kind: 'fail',
      label: 'call failed',
      swatch: [{ path: BAR, color: 'fail', fill: 'failSoft', dash: '4 2' }],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'fail'),
      findEvents: ({ spans }) => endsOf(spans, 'fail'),
    },
    {
      kind: 'unknown',
      label: 'outcome unknown',
      swatch: [
        { path: 'M24 2H1v10h23l-3-2 3-2-3-2 3-2-3-1z', color: 'unknown', fill: 'unknownSoft' },
      ],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'info'),
      findEvents: ({ spans }) =>
        spans.operations.filter(({ outcome }) => outcome === 'info').map(({ begun }) => begun),
    },
  ] satisfies readonly LegendEntry<Bars>[],
};

/** Above this many visible operations, only the longest few are drawn. */
const MOST = 240;
const LONGEST = 120;
/** Above this many bars, labels go only inside them. */
const MOST_NAMED = 80;
const PADDING = 5;
/** Minimum height of a bar that can hold a label. */
const LEAST_HEIGHT = 15;
/** Distance from a bar's edge to the centre of a label above or below it. */
const LINE_OFF = 9;

/** @param route the displayed order, whose bars are highlighted */
function withoutWords(drawing: Drawing, route: Route | null): readonly BarMark[] {
  const { traceIndex, plot } = drawing;
  const { from, until } = plot.visible;
  const total = traceIndex.operations.count(from, until);
  const found = traceIndex.operations
    .longest(plot.visible, total > MOST ? LONGEST : MOST)
    .sort((a, b) => a - b);
  const bars = found.map((number) => barOf(drawing, number, route)).filter((bar) => bar !== null);
  for (const bar of bars) drawing.placer.block(bar);
  drawing.omissions.note({ number: total - found.length, noun: 'operation' });
  return bars;
}

/** Adds labels that avoid the order's ticks. */
function withWords(
  drawing: Drawing,
  bars: readonly BarMark[],
  route: Route | null,
): readonly BarMark[] {
  if (drawing.furniture !== 'whole') return bars;
  const taken = new Map(route?.stops.map((stop) => [stop.begun, takenOf(stop, false)]));
  if (route?.stuck) taken.set(route.stuck.begun, takenOf(route.stuck, true));
  const label = bars.length > MOST_NAMED ? labelInside : labelFor;
  return bars.map((bar) => ({ ...bar, label: label(drawing, bar, taken.get(bar.begun)) }));
}

function barOf(drawing: Drawing, number: number, route: Route | null): BarMark | null {
  const { traceIndex, plot } = drawing;
  const operation = traceIndex.spans.operations[number];
  if (!operation) return null;
  const { trace } = traceIndex;
  const { begun, ended, outcome } = operation;
  const row = plot.rowOf(begun);
  if (!row || row.folded) return null;
  const left = plot.xOf(begun);
  const right = ended < 0 ? plot.x(trace.ends) : plot.xOf(ended);
  return {
    operation: number,
    begun,
    ended,
    outcome: ended < 0 ? 'to come' : outcome,
    ...barBox(plot, row, traceIndex.rows[number] ?? 0),
    left: Math.max(left, plot.area.left - 10),
    right: Math.min(Math.max(right, left + 2), plot.area.right + 10),
    weight: route?.has(begun) ? 'lit' : stretchWeight(drawing, begun, ended < 0 ? begun : ended),
    label: null,
  };
}

/**
 * Places the longest label that fits inside the bar. A full label beside the bar is preferred to
 * one inside that omits the written value or the error.
 */
function labelFor(drawing: Drawing, bar: BarMark, taken: Taken = NOWHERE): Label | null {
  const operation = drawing.traceIndex.spans.operations[bar.operation];
  if (!operation) return null;
  const words = drawing.traceIndex.trace.data.guide?.words;
  const [whole = '', ...shorter] = operationWords(operation, words);
  return (
    inside(drawing, whole, bar, taken) ??
    firstOf(shorter, (text) => inside(drawing, text, bar, taken) ?? beside(drawing, bar, text))
  );
}

/** Places the longest label that fits inside the bar, if any does. */
function labelInside(drawing: Drawing, bar: BarMark, taken: Taken = NOWHERE): Label | null {
  const operation = drawing.traceIndex.spans.operations[bar.operation];
  if (!operation || bar.right - bar.left < 2 * LINE) return null;
  const labels = operationWords(operation, drawing.traceIndex.trace.data.guide?.words);
  return firstOf(labels, (text) => inside(drawing, text, bar, taken));
}

/** The occupied x range within a bar. */
type Taken = Pick<Box, 'left' | 'right'>;

const NOWHERE: Taken = { left: Infinity, right: -Infinity };

/**
 * Places a label at the start of the bar if it fits before the occupied range, or else after it.
 */
function inside({ plot }: Drawing, text: string, bar: BarMark, taken: Taken): Label | null {
  if (bar.bottom - bar.top < LEAST_HEIGHT) return null;
  const left = Math.max(bar.left, plot.area.left);
  const right = Math.min(bar.right, plot.area.right);
  const needed = widthOf(text, 'code') + 2 * PADDING;
  const behind = Math.max(left, taken.right);
  const start = left + needed <= Math.min(right, taken.left) ? left : behind;
  if (start + needed > right) return null;
  return { text, x: start + PADDING, y: middleOf(bar), align: 'left', turn: 0 };
}

/** Tries the side without messages first, then after the bar, then before it. */
function beside({ plot, placer }: Drawing, bar: BarMark, text: string): Label | null {
  const isLow = middleOf(bar) > (plot.rows[0]?.y ?? 0);
  const off = (lines: number): number => {
    const away = LINE_OFF + lines * LINE;
    return isLow ? bar.bottom + away : bar.top - away;
  };
  const left = Math.max(bar.left, plot.area.left) + 1;
  const right = Math.min(bar.right, plot.area.right) - 1;
  const level = middleOf(bar);
  const spots: Spot[] = [
    { x: left, y: off(0), align: 'left' },
    { x: right, y: off(0), align: 'right' },
    { x: bar.right + PADDING, y: level, align: 'left' },
    { x: bar.left - PADDING, y: level, align: 'right' },
    { x: left, y: off(1), align: 'left' },
    { x: right, y: off(1), align: 'right' },
  ];
  return firstOf(spots, (spot) => placer.place(text, 'code', spot));
}

function middleOf({ top, bottom }: BarMark): number {
  return (top + bottom) / 2;
}

const OUTCOMES = {
  ok: { line: 'ok', fill: 'okSoft', dash: [] },
  fail: { line: 'fail', fill: 'failSoft', dash: [4, 2] },
  info: { line: 'unknown', fill: 'unknownSoft', dash: [] },
  'to come': { line: 'ok', fill: 'okSoft', dash: [] },
} as const;

function paintBar(brush: Brush, bar: BarMark, palette: Palette): void {
  const { line, fill, dash } = OUTCOMES[bar.outcome];
  const radius = cornerOf(bar);
  brush.globalAlpha = INK[bar.weight];
  const pen = { color: palette[line], width: 1.2, dash };
  if (bar.outcome === 'info') {
    const ragged = raggedBar(bar);
    fillPath(brush, ragged, palette[fill]);
    // Leave the right side open, because the end is unknown.
    const torn = ragged.length - 2;
    strokePath(brush, [...ragged.slice(torn), ...ragged.slice(0, 2)], pen);
  } else {
    fillBox(brush, bar, palette[fill], radius);
    strokeBox(brush, bar, pen, radius);
  }
  brush.globalAlpha = 1;
}

/** Returns the outline: the top side, a torn right edge, then the bottom side. */
function raggedBar({ left, right, top, bottom }: BarMark): Polyline {
  const teeth = 6;
  const depth = Math.min(4, (right - left) / 3);
  const edge = Array.from({ length: teeth + 1 }, (_, i) => ({
    x: right - (i % 2) * depth,
    y: top + ((bottom - top) * i) / teeth,
  }));
  return [{ x: left, y: top }, ...edge, { x: left, y: bottom }];
}

function endsOf({ operations }: Spans, outcome: BarMark['outcome']): readonly number[] {
  return operations.filter((one) => one.outcome === outcome).map(({ ended }) => ended);
}
