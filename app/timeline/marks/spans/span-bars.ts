/** The spans of a distributed trace, drawn as nested bars. They replace the operations' bars. */
import {
  drawLabel,
  fillBox,
  fillPath,
  strokeBox,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { OPACITY, type Emphasis } from '../../../model/canvas/emphasis.ts';
import { contains, type Label, type Point } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getSpanTree, hasFailed } from '../../../model/trace-index/spans/span-tree.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { getIntervalEmphasis, type Drawing } from '../../plot/drawing.ts';
import { COLUMN_WIDTH } from '../../plot/footer.ts';
import { boxPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { labelSpans } from './span-labels.ts';
import { getSpanRows, type SpanBox, type SpanDensity } from './span-rows.ts';

export interface SpanBar extends SpanBox {
  readonly begun: number;
  readonly style: keyof typeof STYLES;
  /** The direction in which the correction of clock skew moved the span, or 0. */
  readonly moved: number;
  readonly notes: readonly { readonly event: number; readonly x: number }[];
  readonly weight: Emphasis;
  readonly label: Label | null;
}

export interface SpanMarks {
  readonly bars: readonly SpanBar[];
  readonly densities: readonly SpanDensity[];
}

interface Spans {
  readonly spanBars: SpanMarks | null;
}

const SWATCH = boxPath(1, 2, [24, 10], 2);

export const spanBars = {
  layOut(drawing: Drawing): SpanMarks | null {
    const found = getSpanRows(drawing);
    if (!found) return null;
    const rows = [...found.values()];
    const densities = rows.flatMap(({ density }) => density ?? []);
    for (const box of [...rows.flatMap(({ boxes }) => boxes), ...densities]) {
      drawing.placer.block(box);
    }
    const omitted = rows.reduce((sum, row) => sum + row.omitted, 0);
    drawing.omissions.noteProfiled(omitted, 'span');
    const bars = rows.flatMap(({ boxes }) => {
      const labels = labelSpans(drawing, drawing.furniture === 'whole' ? boxes : []);
      return boxes.map((box) => createBar(drawing, box, labels.get(box) ?? null));
    });
    return { bars, densities };
  },

  paint(brush: Brush, { spanBars: marks }: Spans, palette: Palette): void {
    if (!marks) return;
    for (const density of marks.densities) paintDensity(brush, density, palette);
    // A failed span must stay visible where narrow bars share a pixel.
    for (const bar of marks.bars) if (bar.style !== 'failed') paintBar(brush, bar, palette);
    for (const bar of marks.bars) if (bar.style === 'failed') paintBar(brush, bar, palette);
    brush.globalAlpha = 1;
  },

  paintWords(brush: Brush, { spanBars: marks }: Spans, palette: Palette): void {
    if (!marks) return;
    for (const bar of marks.bars) {
      const { label, style, weight } = bar;
      const { text, fill } = STYLES[style];
      const halo = palette[label && contains(bar, label) ? fill : 'paper'];
      brush.globalAlpha = weight === 'dim' ? 0.6 : 1;
      drawLabel(brush, label, { face: 'words', color: palette[text], halo });
    }
    brush.globalAlpha = 1;
  },

  /** Returns a span event if the point is on its tick, or else the span's `begin`. */
  eventAt({ spanBars: marks }: Spans, point: Point): number | null {
    const isNear = (bar: SpanBar) =>
      contains({ ...bar, left: bar.left - HIT_SLACK, right: bar.right + HIT_SLACK }, point);
    const bar = marks?.bars.find((one) => contains(one, point)) ?? marks?.bars.find(isNear);
    if (!bar) return null;
    const isLow = point.y > bar.bottom - TICK - HIT_SLACK;
    const note = bar.notes.find(({ x }) => isLow && Math.abs(x - point.x) <= HIT_SLACK);
    return note?.event ?? bar.begun;
  },

  legend: [
    {
      kind: 'failedSpan',
      label: 'failed span',
      swatch: [
        { path: SWATCH, color: 'fail', fill: 'failSoft', dash: '4 2' },
        { path: 'M19 2h6v6z', color: 'fail', fill: 'fail' },
      ],
      isPresent: (scene) =>
        hasBar(scene, ({ style }) => style === 'failed') ||
        Boolean(scene.spanBars?.densities.some(({ failures }) => failures.includes(true))),
      findEvents: (traceIndex) => findBegins(traceIndex, (_, span) => hasFailed(traceIndex, span)),
    },
    {
      kind: 'movedSpan',
      label: 'moved to correct clock skew',
      swatch: [{ path: 'M10 2.5l6 4.5-6 4.5z', color: 'unknown', fill: 'unknown' }],
      isPresent: (scene) => hasBar(scene, ({ moved }) => moved !== 0),
      findEvents: (traceIndex) =>
        findBegins(traceIndex, (begun) => Boolean(traceIndex.trace.data.annotations?.moved[begun])),
    },
    {
      kind: 'span',
      label: 'span',
      swatch: [{ path: SWATCH, color: 'ok', fill: 'okSoft' }],
      isPresent: (scene) => hasBar(scene, ({ style }) => style === 'plain'),
    },
    {
      kind: 'foldedSpans',
      label: 'internal spans folded: select to unfold',
      swatch: [{ path: 'M1 2h24v7H1zM3 12h20', color: 'ok' }],
      isPresent: (scene) => hasBar(scene, ({ folded }) => folded > 0),
    },
    {
      kind: 'spanEvent',
      label: 'span event',
      swatch: [{ path: 'M4 11h18M13 11V5', color: 'ink' }],
      isPresent: (scene) => hasBar(scene, ({ notes }) => notes.length > 0),
      findEvents: (traceIndex) => [...(getSpanTree(traceIndex)?.notes.values() ?? [])].flat(),
    },
    {
      kind: 'spanDensity',
      label: 'many spans',
      swatch: [{ path: 'M3 2v4M6 2v7M9 2v5M12 2v10M15 2v8M18 2v4M21 2v6', color: 'ok' }],
      isPresent: ({ spanBars: marks }) => Boolean(marks?.densities.length),
    },
  ] satisfies readonly LegendEntry<Spans>[],
};

const STYLES = {
  plain: { line: 'ok', fill: 'okSoft', text: 'ink', dash: [] },
  failed: { line: 'fail', fill: 'failSoft', text: 'fail', dash: [4, 2] },
  endless: { line: 'unknown', fill: 'unknownSoft', text: 'unknown', dash: [] },
} as const;

const HIT_SLACK = 3;
/** Height of a span event's tick, and the most ticks on one bar. */
const TICK = 3;
const MAX_TICKS = 200;
/** Size of the corner that marks a failed span. */
const CORNER = 6;
/** A narrower or lower bar is solid, because an outline would fill it anyway. */
const MIN_OUTLINED = 4;

function createBar(drawing: Drawing, box: SpanBox, label: Label | null): SpanBar {
  const { traceIndex, plot } = drawing;
  const { begun, ended, outcome } = traceIndex.spans.operations[box.span]!;
  const events = getSpanTree(traceIndex)?.notes.get(box.span) ?? [];
  const visible = events
    .map((event) => ({ event, x: plot.xOf(event) }))
    .filter(({ x }) => x >= box.left && x <= box.right);
  const stride = Math.ceil(visible.length / MAX_TICKS);
  // A frame has up to 1,200 bars, and spreading is slow.
  const { span, folded, left, right, top, bottom } = box;
  return {
    span,
    folded,
    left,
    right,
    top,
    bottom,
    begun,
    style: hasFailed(traceIndex, box.span) ? 'failed' : outcome === 'info' ? 'endless' : 'plain',
    moved: Math.sign(traceIndex.trace.data.annotations?.moved[begun] ?? 0),
    notes: visible.filter((_, index) => index % stride === 0),
    weight: getIntervalEmphasis(drawing, begun, ended),
    label,
  };
}

function paintBar(brush: Brush, bar: SpanBar, palette: Palette): void {
  const { left, right, top, bottom, moved, weight } = bar;
  const { line, fill, dash } = STYLES[bar.style];
  const color = palette[line];
  brush.globalAlpha = OPACITY[weight];
  const isSolid = Math.min(right - left, bottom - top) < MIN_OUTLINED;
  fillBox(brush, bar, isSolid ? color : palette[fill]);
  if (!isSolid) strokeBox(brush, bar, { color, width: weight === 'lit' ? 2 : 1, dash });
  const fillTriangle = (paint: string, ...corners: (readonly [number, number])[]): void =>
    fillPath(
      brush,
      corners.map(([x, y]) => ({ x, y })),
      paint,
    );
  if (bar.style === 'failed') {
    fillTriangle(color, [right - CORNER, top], [right, top], [right, top + CORNER]);
  }
  if (moved !== 0) {
    const x = left + 4.5;
    const y = (top + bottom) / 2;
    const half = Math.min(4.5, (bottom - top) / 2);
    const base = x - 3 * moved;
    const tip = x + 3 * moved;
    fillTriangle(palette.unknown, [base, y - half], [tip, y], [base, y + half]);
  }
  if (bar.folded > 0) fillBox(brush, { left, right, top: bottom + 1, bottom: bottom + 2 }, color);
  for (const { x } of isSolid ? [] : bar.notes) {
    fillBox(brush, { left: x - 0.5, right: x + 0.5, top: bottom - TICK, bottom }, palette.ink);
  }
}

/** The columns hang down like the bars. A failure is a mark at the top that sticks out. */
function paintDensity(brush: Brush, density: SpanDensity, palette: Palette): void {
  const { left, top, bottom, heights, failures } = density;
  const paintColumns = (color: string, from: number, lengths: readonly number[]): void => {
    brush.beginPath();
    lengths.forEach((length, column) => {
      if (length === 0) return;
      const x = Math.floor(left) + column * COLUMN_WIDTH + 0.5;
      brush.moveTo(x, from);
      brush.lineTo(x, from + length);
    });
    brush.strokeStyle = color;
    brush.lineWidth = 1;
    brush.setLineDash([]);
    brush.stroke();
  };
  const base = top + CORNER;
  const scale = (height: number): number => height && Math.max(3, height * (bottom - base));
  paintColumns(palette.ok, base, heights.map(scale));
  paintColumns(
    palette.fail,
    top,
    failures.map((isFailed) => (isFailed ? CORNER - 1 : 0)),
  );
}

function hasBar({ spanBars: marks }: Spans, matches: (bar: SpanBar) => boolean): boolean {
  return marks?.bars.some(matches) ?? false;
}

function findBegins(
  { spans }: TraceIndex,
  matches: (begun: number, span: number) => boolean,
): number[] {
  return spans.operations.map(({ begun }) => begun).filter(matches);
}
