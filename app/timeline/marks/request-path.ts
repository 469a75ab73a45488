/**
 * Path of the selected request. On each lane, a ribbon runs from the request's first event to its
 * last. Between lanes, the ribbon follows the request's messages.
 *
 *     A   ──●═══════●═══════●──     sends, retries, gets the reply
 *            ╲╲      ╲╲    ╱╱
 *     S1  ────●═══════●═══●────     executes, sends the cached reply
 */
import { strokePath, type Brush } from '../../model/canvas/brush.ts';
import { findHighlightedRequest, type Drawing } from '../plot/drawing.ts';
import { line, type Polyline } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Row } from '../plot/row-layout.ts';
import { measureLane } from './placement/lane-boxes.ts';
import { arrows } from './arrows.ts';

export interface RequestPathMark {
  /** Lines along both edges of each lane, which leave the middle free for labels. */
  readonly lanes: readonly Polyline[];
  readonly messages: readonly Polyline[];
}

interface RequestPath {
  readonly requestPath: RequestPathMark;
}

export const requestPath = {
  layOut(drawing: Drawing): RequestPathMark {
    const { traceIndex, plot, request } = drawing;
    if (request.size === 0) return { lanes: [], messages: [] };
    const spans = new Map<Row, { left: number; right: number }>();
    for (const event of request) {
      const row = traceIndex.trace.kind(event) === 'lose' ? null : plot.rowOf(event);
      if (!row) continue;
      const x = plot.xOf(event);
      const existing = spans.get(row);
      const [left, right] = existing
        ? [Math.min(existing.left, x), Math.max(existing.right, x)]
        : [x, x];
      spans.set(row, { left, right });
    }
    const { area } = plot;
    const lanes = [...spans].flatMap(([row, { left, right }]) => {
      const from = Math.max(left, area.left - 10);
      const until = Math.min(right, area.right + 10);
      const half = measureLane(drawing, row, from, until);
      const edges = [row.y - half, row.y + half];
      return until > from ? edges.map((y) => line(from, y, until, y)) : [];
    });
    const requestArrows = arrows.layOut(drawing).filter(({ sent }) => request.has(sent));
    return { lanes, messages: requestArrows.map(({ points }) => points) };
  },

  /** Painted over the bands, and under messages and events. */
  paint(brush: Brush, { requestPath }: RequestPath, palette: Palette): void {
    const { lanes, messages } = requestPath;
    brush.globalAlpha = 0.5;
    for (const path of lanes) strokePath(brush, path, { color: palette.accent, width: EDGE_WIDTH });
    brush.globalAlpha = 0.28;
    for (const path of messages) strokePath(brush, path, { color: palette.accent, width: 10 });
    brush.globalAlpha = 1;
  },

  legend: [
    {
      kind: 'requestPath',
      label: 'request path',
      swatch: [{ path: 'M1 3h9l6 8h9', color: 'accent' }],
      isPresent: ({ requestPath }) => requestPath.lanes.length + requestPath.messages.length > 0,
      findEvents: ({ trace }, display) => findHighlightedRequest(trace, display),
    },
  ] satisfies readonly LegendEntry<RequestPath>[],
};

/** In CSS pixels. */
const EDGE_WIDTH = 2.5;
