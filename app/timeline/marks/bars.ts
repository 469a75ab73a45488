/**
 * Client operations, drawn as bars on their lanes from invocation to response, with the
 * outcome.
 */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import {
  getCornerRadius,
  fillBox,
  fillPath,
  strokeBox,
  strokePath,
} from '../../model/canvas/brush.ts';
import { drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { getIntervalEmphasis, type Drawing } from '../plot/drawing.ts';
import {
  contains,
  overlaps,
  type Box,
  type Label,
  type Polyline,
  type Point,
} from '../../model/canvas/geometry.ts';
import { OPACITY, type Emphasis } from '../../model/canvas/emphasis.ts';
import { order, getOccupiedRange } from './order.ts';
import { isCrossed, isDense, listClearSpots, listSpots } from './placement/clear-spots.ts';
import { getFocus } from '../plot/focus.ts';
import { getDotBoxes } from './dots.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getLaneBoxes, locateCallEnd, findCovered, showsDetails } from './placement/lane-boxes.ts';
import { getRoute, type Route } from './placement/order-route.ts';
import { BAR, type LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import {
  findFirst,
  fitFontSize,
  labelBox,
  LINE_HEIGHT,
  textWidth,
} from '../../model/canvas/label-placer.ts';
import type { LabelAnchor } from '../../model/canvas/label-placer.ts';
import { barBox, getBarLevel } from '../plot/row-layout.ts';
import { hasOwnElasticScale } from '../../model/axis/elastic-axis.ts';
import { getBarLabels } from '../../model/figure/bar-labels.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { findRepeatedCalls } from '../plot/repeated-calls.ts';

export interface BarMark extends Box {
  readonly operation: number;
  readonly begun: number;
  readonly ended: number;
  /** `to come` marks a call that is still pending when the run stops, `waiting` in a live run. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'to come' | 'waiting';
  readonly weight: Emphasis;
  readonly label: Label | null;
}

interface Bars {
  readonly bars: readonly BarMark[];
}

export const bars = {
  /**
   * Lays out the bars, then the linearization order through them, then the labels, which must avoid
   * that order.
   */
  layOut(drawing: Drawing): readonly BarMark[] {
    return memoize(labelledCache, drawing, () => {
      const bars = getBars(drawing);
      order.layOut(drawing);
      return addLabels(drawing, bars, getRoute(drawing));
    });
  },

  paint(brush: Brush, { bars }: Bars, palette: Palette): void {
    for (const bar of bars) paintBar(brush, bar, palette);
  },

  paintWords(brush: Brush, { bars }: Bars, palette: Palette): void {
    for (const bar of bars) {
      const { label, outcome, weight } = bar;
      const { line, fill } = OUTCOMES[outcome];
      // Arrows pass over the bars, so the text needs a halo.
      const halo = palette[label && contains(bar, label) ? fill : 'paper'];
      brush.globalAlpha = weight === 'dim' ? 0.5 : 1;
      drawLabel(brush, label, { face: 'value', color: palette[line], halo });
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
      isLabelled: ({ bars }) =>
        bars.some(({ outcome, label }) => label !== null && outcome === 'ok'),
      findEvents: ({ spans }) => findEndEvents(spans, 'ok'),
    },
    {
      kind: 'to come',
      label: 'call pending',
      swatch: [{ path: 'M25 2H1v10h24', color: 'soft', fill: 'paper' }],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'to come'),
    },
    {
      kind: 'fail',
      label: 'call failed',
      swatch: [{ path: BAR, color: 'fail', fill: 'failSoft', dash: '4 2' }],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'fail'),
      isLabelled: ({ bars }) =>
        bars.some(({ outcome, label }) => label !== null && outcome === 'fail'),
      findEvents: ({ spans }) => findEndEvents(spans, 'fail'),
    },
    {
      kind: 'unknown',
      label: 'outcome unknown',
      swatch: [
        { path: 'M24 2H1v10h23l-3-2 3-2-3-2 3-2-3-1z', color: 'unknown', fill: 'unknownSoft' },
      ],
      isPresent: ({ bars }) => bars.some(({ outcome }) => outcome === 'info'),
      isLabelled: ({ bars }) =>
        bars.some(({ outcome, label }) => label !== null && outcome === 'info'),
      findEvents: ({ spans }) =>
        spans.operations.filter(({ outcome }) => outcome === 'info').map(({ begun }) => begun),
    },
  ] satisfies readonly LegendEntry<Bars>[],
};

/**
 * Above this many visible operations, only the longest few are drawn, over the density of all. Many
 * lanes have room for more.
 */
const MAX_BARS = { least: 240, perRow: 30 } as const;
const MAX_DENSE_BARS = 120;
/** A narrower bar would only blur the density. */
const MIN_DENSE_WIDTH = 8;
/** Above this many bars, labels go only inside them. */
const MAX_LABELLED = 80;
const PADDING = 5;
/** Minimum height of a bar that can hold a label. */
const MIN_LABEL_HEIGHT = 14;
/** Distance from a bar's edge to the centre of a label above or below it. */
const LABEL_OFFSET = 12;

const labelledCache = new WeakMap<Drawing, readonly BarMark[]>();
const cache = new WeakMap<Drawing, readonly BarMark[]>();

/** Returns the bars without their labels. Spans have a mark of their own. */
export function getBars(drawing: Drawing): readonly BarMark[] {
  if (getContent(drawing.traceIndex.trace.data) === 'spans') return [];
  return memoize(cache, drawing, () => layOutBars(drawing, getRoute(drawing)));
}

export function hasTooManyBars({ traceIndex, plot }: Drawing): boolean {
  if (getContent(traceIndex.trace.data) === 'spans') return false;
  const rows = plot.rows.filter(({ bars }) => bars > 0).length;
  const limit = Math.max(MAX_BARS.least, Math.min(rows, 100) * MAX_BARS.perRow);
  return traceIndex.operations.count(plot.visible.from, plot.visible.until) > limit;
}

/** @param route the displayed order, whose bars are highlighted */
function layOutBars(drawing: Drawing, route: Route | null): readonly BarMark[] {
  const { traceIndex, plot } = drawing;
  const { from, until } = plot.visible;
  const total = traceIndex.operations.count(from, until);
  const { starts, ends, longest } = traceIndex.operations;
  const required = [...drawing.marked, drawing.order?.stuck?.begun ?? -1]
    .flatMap((event) => mapEventsToOperations(traceIndex).get(event) ?? [])
    .filter((number) => starts[number]! <= until && ends[number]! >= from);
  const isWide = (one: number): boolean =>
    plot.x(ends[one]!) - plot.x(starts[one]!) >= MIN_DENSE_WIDTH;
  const chosen = hasTooManyBars(drawing)
    ? longest(plot.visible, MAX_DENSE_BARS).filter(isWide)
    : longest(plot.visible, total);
  const found = [...new Set([...chosen, ...required])].sort((a, b) => a - b);
  const bars = found
    .map((number) => layOutBar(drawing, number, route))
    .filter((bar) => bar !== null);
  for (const bar of bars) drawing.placer.block(bar);
  drawing.omissions.note({ number: total - found.length, noun: 'operation' });
  return bars;
}

const operationsByEvent = new WeakMap<TraceIndex, ReadonlyMap<number, number>>();

/** Maps both events of each operation to its number. */
function mapEventsToOperations(traceIndex: TraceIndex): ReadonlyMap<number, number> {
  return memoize(operationsByEvent, traceIndex, () => {
    const numbers = new Map<number, number>();
    traceIndex.spans.operations.forEach(({ begun, ended }, number) => {
      numbers.set(begun, number).set(ended < 0 ? begun : ended, number);
    });
    return numbers;
  });
}

/** Adds labels that avoid the order's ticks. */
function addLabels(
  drawing: Drawing,
  bars: readonly BarMark[],
  route: Route | null,
): readonly BarMark[] {
  if (drawing.furniture !== 'whole') return bars;
  const occupied = new Map(route?.stops.map((stop) => [stop.begun, getOccupiedRange(stop, false)]));
  if (route?.stuck) occupied.set(route.stuck.begun, getOccupiedRange(route.stuck, true));
  const isHistory = hasOwnElasticScale(drawing.traceIndex.trace);
  const isCrowded =
    bars.length > MAX_LABELLED ||
    hasTooManyBars(drawing) ||
    (!drawing.traceIndex.trace.data.annotations && isDense(drawing));
  const repeated = isCrowded ? null : findRepeatedCalls(drawing, bars);
  return bars.map((bar) => {
    const label = isCrowded || repeated?.has(bar.operation) ? placeInnerLabel : placeBestLabel;
    // The final values lie on the part of a call that outlasts a counterexample.
    const end = drawing.plot.xOf(drawing.traceIndex.trace.length - 1);
    const isCovered =
      drawing.traceIndex.trace.data.isStepwise &&
      end < bar.right &&
      getLaneBoxes(drawing).values.some(({ box }) => overlaps(box, bar));
    const own = label(
      drawing,
      isCovered ? { ...bar, right: end } : bar,
      occupied.get(bar.begun) ?? EMPTY_RANGE,
    );
    const placed = own?.text ? own : (placeOverWitness(drawing, bar) ?? own);
    if (placed || !isHistory) return { ...bar, label: placed };
    // In a history, a label over the order's tick is better than none.
    return { ...bar, label: placeInnerLabel(drawing, bar, EMPTY_RANGE) };
  });
}

/** A frame labels the operations of its witness, even on bars that are too slim for their text. */
function placeOverWitness(drawing: Drawing, bar: BarMark): Label | null {
  const { traceIndex, plot } = drawing;
  const evidence = getFigure(traceIndex.trace)?.frame?.evidence ?? [];
  if (!evidence.includes(bar.begun) && !evidence.includes(bar.ended)) return null;
  const operation = traceIndex.spans.operations[bar.operation]!;
  const text = getBarLabels(traceIndex, operation).at(-1) || operation.name;
  const x = Math.min(bar.left + PADDING, plot.area.right - textWidth(text, 'value'));
  return { text, x: Math.max(x, plot.area.left + PADDING), y: centreY(bar), align: 'left' };
}

function layOutBar(drawing: Drawing, number: number, route: Route | null): BarMark | null {
  const { traceIndex, plot } = drawing;
  const operation = traceIndex.spans.operations[number];
  if (!operation) return null;
  const { begun, ended, outcome } = operation;
  const row = plot.rowOf(begun);
  if (!row || row.folded) return null;
  const left = plot.xOf(begun);
  const right = locateCallEnd(drawing, operation);
  return {
    operation: number,
    begun,
    ended,
    outcome: ended < 0 ? 'to come' : outcome,
    ...barBox(plot, row, getBarLevel(traceIndex, row, number)),
    left: Math.max(left, plot.area.left - 10),
    right: Math.min(Math.max(right, left + 2), plot.area.right + 10),
    weight: route?.has(begun)
      ? 'lit'
      : getIntervalEmphasis(drawing, begun, ended < 0 ? begun : ended),
    label: null,
  };
}

/** Places the longest label that fits inside. The shortest says little, so it comes last. */
function placeBestLabel(drawing: Drawing, bar: BarMark, occupied: OccupiedRange): Label | null {
  const labels = listLabels(drawing, bar, occupied);
  const telling = labels.length > 1 ? labels.slice(0, -1) : labels;
  // A detailed drawing has dots all along a call.
  const glyphs = showsDetails(drawing) ? [] : getDotBoxes(drawing);
  const placeClear = (text: string): Label | null => {
    const label = placeInside(drawing, text, bar, occupied);
    const isClear = label && !isCrossed(drawing, label, 'value') && !covers(label, glyphs);
    return isClear ? label : null;
  };
  return (
    findFirst(telling, placeClear) ??
    findFirst(telling.slice(-2), (text) => placeBeside(drawing, bar, text)) ??
    findFirst(labels.slice(-1), (text) => placeClear(text) ?? placeBeside(drawing, bar, text)) ??
    findFirst(labels, (text) => placeInside(drawing, text, bar, occupied)) ??
    placeBeside(drawing, bar, labels.at(-1) ?? '', true)
  );
}

/** Places the longest label that fits inside the bar, if any does. */
function placeInnerLabel(drawing: Drawing, bar: BarMark, occupied: OccupiedRange): Label | null {
  if (bar.right - bar.left < 2 * LINE_HEIGHT) return null;
  const labels = listLabels(drawing, bar, occupied);
  return findFirst(labels, (text) => placeInside(drawing, text, bar, occupied));
}

/** A figure omits a result that arrives after its edge. An earlier arrow would seem to bring it. */
function listLabels(drawing: Drawing, bar: BarMark, occupied: OccupiedRange): readonly string[] {
  const { traceIndex, plot } = drawing;
  const call = traceIndex.spans.operations[bar.operation]!;
  const isCut = bar.outcome === 'ok' && plot.xOf(call.ended) > plot.area.right + 1;
  const isPending =
    isCut && traceIndex.trace.data.guide && !plot.isLive && getFocus(drawing).isFigure;
  const shown = isPending ? { ...call, ended: -1, value: null } : call;
  return getBarLabels(traceIndex, shown, measureRoom(drawing, bar, occupied));
}

/** The occupied x range within a bar. */
type OccupiedRange = Pick<Box, 'left' | 'right'>;

const EMPTY_RANGE: OccupiedRange = { left: Infinity, right: -Infinity };

/** Returns the width for text in the visible part of a bar. */
function measureRoom({ plot }: Drawing, bar: BarMark, occupied: OccupiedRange): number {
  const left = Math.max(bar.left, plot.area.left);
  const right = Math.min(bar.right, plot.area.right);
  const before = Math.min(right, occupied.left) - left;
  const behind = right - Math.max(left, occupied.right);
  return Math.max(before, behind) - 2 * PADDING - 0.01;
}

/**
 * Places a label at the start of the bar if it fits before the occupied range, or else after it.
 */
function placeInside(
  drawing: Drawing,
  text: string,
  bar: BarMark,
  occupied: OccupiedRange,
): Label | null {
  const { plot, fontSize } = drawing;
  if (bar.bottom - bar.top < MIN_LABEL_HEIGHT) return null;
  const left = Math.max(bar.left, plot.area.left);
  const right = Math.min(bar.right, plot.area.right);
  const needed = textWidth(text, 'value') + 2 * PADDING;
  const behind = Math.max(left, occupied.right);
  const start = left + needed <= Math.min(right, occupied.left) ? left : behind;
  if (start + needed > right) return null;
  const end = start < occupied.left ? Math.min(right, occupied.left) : right;
  const maxSize = Math.min(fontSize, bar.bottom - bar.top - 8);
  const size = fitFontSize(text, 'value', end - start - 2 * PADDING, maxSize);
  const label = { text, x: start + PADDING, y: centreY(bar), align: 'left', size } as const;
  const glyphs = getDotBoxes(drawing).filter((box) => overlaps(box, bar));
  const findBare = (spots: Iterable<Label>): Label | null =>
    findFirst(spots, (spot) => (covers(spot, glyphs) ? null : spot));
  return (
    findBare(listClearSpots(drawing, label, 'value', end)) ??
    findBare(listSpots(label, 'value', end)) ??
    label
  );
}

function covers(label: Label, glyphs: readonly Box[]): boolean {
  const box = labelBox(label.text, 'value', label);
  return glyphs.some((glyph) => overlaps(glyph, box));
}

/** Tries the side without messages first, then after the bar, then before it. */
function placeBeside(drawing: Drawing, bar: BarMark, text: string, mayCross = false): Label | null {
  const { plot, placer } = drawing;
  const isLow = centreY(bar) > (plot.rows[0]?.y ?? 0);
  const off = (lines: number): number => {
    const away = LABEL_OFFSET + lines * LINE_HEIGHT;
    return isLow ? bar.bottom + away : bar.top - away;
  };
  const left = Math.max(bar.left, plot.area.left) + 1;
  const right = Math.min(bar.right, plot.area.right) - 1;
  const level = centreY(bar);
  const spots: LabelAnchor[] = [
    { x: left, y: off(0), align: 'left' },
    { x: right, y: off(0), align: 'right' },
    { x: bar.right + PADDING, y: level, align: 'left' },
    { x: bar.left - PADDING, y: level, align: 'right' },
    { x: left, y: 2 * level - off(0), align: 'left' },
    { x: right, y: 2 * level - off(0), align: 'right' },
    { x: left, y: off(1), align: 'left' },
    { x: right, y: off(1), align: 'right' },
  ];
  const clear = spots.find((spot) => {
    const box = labelBox(text, 'value', spot);
    if (!placer.isFree(box) || findCovered(drawing, box) === 'box') return false;
    return mayCross || !isCrossed(drawing, { ...spot, text }, 'value');
  });
  return clear ? placer.place(text, 'value', clear) : null;
}

function centreY({ top, bottom }: BarMark): number {
  return (top + bottom) / 2;
}

const OUTCOMES = {
  ok: { line: 'ok', fill: 'okSoft', dash: [] },
  fail: { line: 'fail', fill: 'failSoft', dash: [4, 2] },
  info: { line: 'unknown', fill: 'unknownSoft', dash: [] },
  waiting: { line: 'unknown', fill: 'paper', dash: [4, 3] },
  'to come': { line: 'soft', fill: 'paper', dash: [] },
} as const;

function paintBar(brush: Brush, bar: BarMark, palette: Palette): void {
  const { line, fill, dash } = OUTCOMES[bar.outcome];
  const radius = getCornerRadius(bar);
  // The lane must not show through a dimmed bar.
  if (bar.weight === 'dim') fillBox(brush, bar, palette.paper, radius);
  brush.globalAlpha = OPACITY[bar.weight];
  const pen = { color: palette[line], width: 1.2, dash };
  if (bar.outcome === 'info') {
    const ragged = raggedBar(bar);
    fillPath(brush, ragged, palette[fill]);
    // Leave the right side open, because the end is unknown.
    const torn = ragged.length - 2;
    strokePath(brush, [...ragged.slice(torn), ...ragged.slice(0, 2)], pen);
  } else if (bar.outcome === 'to come') {
    const { left, right, top, bottom } = bar;
    const open = [
      { x: right, y: top },
      { x: left, y: top },
      { x: left, y: bottom },
      { x: right, y: bottom },
    ];
    fillBox(brush, bar, palette[fill]);
    strokePath(brush, open, pen);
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

function findEndEvents({ operations }: Spans, outcome: BarMark['outcome']): readonly number[] {
  return operations.filter((one) => one.outcome === outcome).map(({ ended }) => ended);
}
