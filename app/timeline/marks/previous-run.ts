/**
 * Overlay of the previous run. After an edit, the overlay shows the events that no longer happen,
 * at their original rows and times, until the user dismisses it. It is only for comparison and is
 * not hit-tested.
 */
import { parseLocation } from '../../../sim-core/trace/locations.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getTraceIndex, type TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { ArrowPath } from './placement/arrow-path.ts';
import { fillPath, strokeBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import type { Drawing, PreviousRun } from '../plot/drawing.ts';
import { arrowHead, clipX, line, towards } from '../../model/canvas/geometry.ts';
import type { Box, Polyline, Point } from '../../model/canvas/geometry.ts';
import { after, before } from '../../model/axis/intervals.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Plot } from '../plot/plot.ts';
import { barBox, type Row } from '../plot/row-layout.ts';
import { findStrand } from '../../model/trace-index/strands.ts';
import { getFolding } from '../../model/figure/fold/rule.ts';

export interface PreviousRunMark {
  readonly arrows: readonly Pick<ArrowPath, 'points' | 'end'>[];
  readonly bars: readonly Box[];
  readonly dots: readonly Point[];
}

interface PreviousRunLayer {
  readonly previousRun: PreviousRunMark | null;
}

export const previousRun = {
  layOut({ previousRun, plot }: Drawing): PreviousRunMark | null {
    if (!previousRun) return null;
    const layout = new PreviousRunLayout(
      getTraceIndex(previousRun.trace, previousRun.spans),
      plot,
      previousRun,
    );
    // A figure has room only for the first differences. The other axes show them all.
    const most = plot.timeScale.axis === 'story' ? MAX_IN_FIGURE : Infinity;
    const all = layout.arrows();
    const arrows =
      all.length > most ? all.toSorted((a, b) => a.points[0]!.x - b.points[0]!.x) : all;
    const dots = layout.dots().slice(0, 2 * most);
    const mark = { arrows: arrows.slice(0, most), bars: layout.bars(), dots };
    return mark.arrows.length + mark.bars.length + mark.dots.length > 0 ? mark : null;
  },

  /** Paints outlines only, beneath the current run's marks. */
  paint(brush: Brush, { previousRun }: PreviousRunLayer, palette: Palette): void {
    if (!previousRun) return;
    const pen = { color: palette.faint, width: 1.2, dash: STYLE.dash };
    brush.globalAlpha = STYLE.alpha;
    for (const bar of previousRun.bars) strokeBox(brush, bar, pen, 5);
    for (const { points, end } of previousRun.arrows) {
      strokePath(brush, points, pen);
      const from = points.at(-2);
      const tip = points.at(-1);
      if (from && tip && end === 'head') fillPath(brush, arrowHead(from, tip, 7), palette.faint);
      else if (tip && end === 'lost') paintLoss(brush, tip, palette);
    }
    brush.strokeStyle = palette.faint;
    brush.lineWidth = 1.2;
    brush.setLineDash([]);
    for (const { x, y } of previousRun.dots) {
      brush.beginPath();
      brush.arc(x, y, 3, 0, 2 * Math.PI);
      brush.stroke();
    }
    brush.globalAlpha = 1;
  },

  legend: [
    {
      kind: 'previousRun',
      label: 'previous run',
      swatch: [{ path: 'M1 11L21 3M21 3l-4 0m4 0l-3 3', color: 'faint', dash: '2 2' }],
      isPresent: ({ previousRun }) => previousRun !== null,
    },
  ] satisfies readonly LegendEntry<PreviousRunLayer>[],
};

/** Maximum number of arrows and of bars. The longest are kept. */
const MAX_MARKS = 250;
const MAX_IN_FIGURE = 8;
/** Fraction of the path that is drawn for a lost message. */
const LOST_FRACTION = 0.82;

const MAX_DOTS = 1000;

interface RemovedEvents {
  readonly events: Uint32Array;
  readonly times: Float64Array;
}

const cache = new WeakMap<PreviousRun, RemovedEvents>();

/** Returns the events with dots that no longer happen, in order. Cached per previous run. */
function findRemovedEvents(previousRun: PreviousRun, { tracks, trace }: TraceIndex): RemovedEvents {
  return memoize(cache, previousRun, () => {
    const isRemoved = (event: number): boolean => previousRun.differs[event] === 1;
    const events = Uint32Array.from(tracks.flatMap((track) => [...track.events.filter(isRemoved)]));
    events.sort();
    return { events, times: Float64Array.from(events, (event) => trace.at(event)) };
  });
}

/** Lays out the previous run on the current run's plot. */
class PreviousRunLayout {
  private readonly rows = new Map<number, Row | null>();

  constructor(
    private readonly traceIndex: TraceIndex,
    private readonly plot: Plot,
    private readonly previousRun: PreviousRun,
  ) {}

  arrows(): PreviousRunMark['arrows'] {
    const { traceIndex, plot } = this;
    const { trace, spans } = traceIndex;
    const messages =
      plot.timeScale.axis === 'story'
        ? getFolding(traceIndex, null).intervals
        : traceIndex.messages;
    const { left, right } = plot.area;
    return messages.longest(plot.visible, MAX_MARKS).flatMap((number) => {
      const message = spans.messages[number];
      if (!message || !(this.isRemoved(message.from) || this.isRemoved(message.until))) return [];
      const { sent, until, fate: outcome } = message;
      const from = this.pointOf(sent);
      const peer = this.rowAt(trace.data.peer[sent] ?? -1);
      if (!from || !peer) return [];
      const end = { x: plot.x(until < 0 ? trace.ends : trace.at(until)), y: peer.y };
      const fraction = outcome === 'delivered' ? 1 : LOST_FRACTION;
      const tip = { x: end.x, y: from.y + (end.y - from.y) * fraction };
      const points: Polyline = clipX([towards(from, tip, 4), tip], left - 30, right + 30);
      return points.length < 2 ? [] : [{ points, end: outcome === 'delivered' ? 'head' : outcome }];
    });
  }

  bars(): readonly Box[] {
    const { traceIndex, plot } = this;
    const { trace, spans, operations, rows } = traceIndex;
    return operations.longest(plot.visible, MAX_MARKS).flatMap((number) => {
      const operation = spans.operations[number];
      if (!operation || !(this.isRemoved(operation.begun) || this.isRemoved(operation.ended)))
        return [];
      const row = this.rowAt(trace.data.place[operation.begun] ?? -1);
      if (!row || row.bars === 0) return [];
      const left = plot.x(trace.at(operation.begun));
      const right = plot.x(operation.ended < 0 ? trace.ends : trace.at(operation.ended));
      const level = Math.min(rows[number] ?? 0, row.bars - 1);
      return [{ left, right: Math.max(right, left + 2), ...barBox(plot, row, level) }];
    });
  }

  dots(): PreviousRunMark['dots'] {
    const { traceIndex, plot, previousRun } = this;
    const { from, until } = plot.visible;
    const { events, times } = findRemovedEvents(previousRun, traceIndex);
    const first = before(times, from);
    const end = after(times, until);
    const removed = events.subarray(first, Math.min(end, first + MAX_DOTS));
    return [...removed].flatMap((event) => this.pointOf(event) ?? []);
  }

  private isRemoved(event: number): boolean {
    return event >= 0 && this.previousRun.differs[event] === 1;
  }

  private pointOf(event: number) {
    const { trace } = this.traceIndex;
    const row = this.rowAt(trace.data.place[event] ?? -1);
    return row ? { x: this.plot.x(trace.at(event)), y: row.y } : null;
  }

  /**
   * Finds the row for a location (`node/part`) in the previous trace. Both runs have the same nodes
   * in the same order.
   */
  private rowAt(place: number): Row | null {
    return memoize(this.rows, place, () => this.rowOfPlace(place));
  }

  private rowOfPlace(place: number): Row | null {
    const { node, part } = parseLocation(this.traceIndex.trace.data.places[place] ?? '');
    const info = this.traceIndex.trace.nodes.find(({ name }) => name === node);
    const strand = info ? findStrand(info, part) : null;
    const rows = this.plot.rows.filter(({ name }) => name === node);
    return rows.find((row) => row.strand === strand) ?? rows[0] ?? null;
  }
}

const STYLE = { alpha: 0.6, dash: [2, 3] } as const;

function paintLoss(brush: Brush, { x, y }: Point, palette: Palette): void {
  const pen = { color: palette.faint, width: 1.4 };
  for (const rise of [3.5, -3.5]) {
    strokePath(brush, line(x - 3.5, y - rise, x + 3.5, y + rise), pen);
  }
}
