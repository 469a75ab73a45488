/**
 * Causal chain. Repeated "Why?" steps are drawn as one heavy line along lanes and messages, from
 * the earliest cause found to the original event.
 */
import { fillDisc, fillPath, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import {
  arrowHead,
  between,
  clipX,
  type Polyline,
  type Point,
} from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { isGuessedCause } from '../../../sim-core/trace/relatives.ts';
import { findEventY } from './spans/span-rows.ts';

export interface CausesMark {
  /** The path in causal order, from the earliest cause to the original event. */
  readonly points: Polyline;
  /** The chain's events, each with its distance in steps from the original event. */
  readonly events: readonly (Point & { readonly event: number; readonly depth: number })[];
  /** The segments of the path whose cause is a guess. */
  readonly guesses: readonly Polyline[];
}

interface Causes {
  readonly causes: CausesMark | null;
}

export const causes = {
  /** Skips events on hidden lanes. */
  layOut(drawing: Drawing): CausesMark | null {
    const { plot, causes, selection } = drawing;
    const { trace } = drawing.traceIndex;
    if (causes.length === 0 || selection === null) return null;
    const chain = [...causes.filter((event) => event !== selection), selection];
    const events = chain.flatMap((event, depth) => {
      const row = plot.rowOf(event);
      return row ? [{ event, depth, x: plot.xOf(event), y: findEventY(drawing, row, event) }] : [];
    });
    const causalOrder: Point[] = events.map(({ x, y }) => ({ x, y })).reverse();
    const { left, right } = plot.area;
    const points = clipX(causalOrder, left - 20, right + 20);
    const visible = events.filter(({ x }) => x >= left && x <= right);
    const guesses = events.flatMap((effect, index) => {
      const cause = events[index + 1];
      if (!cause || !isGuessedCause(trace, cause.event, effect.event)) return [];
      return [clipX([cause, effect], left - 20, right + 20)];
    });
    return points.length < 2 && visible.length === 0 ? null : { points, events: visible, guesses };
  },

  /** Paints a line heavier than any message. Each segment has an arrowhead from cause to effect. */
  paint(brush: Brush, { causes }: Causes, palette: Palette): void {
    if (!causes) return;
    const { points } = causes;
    strokePath(brush, points, { color: palette.paper, width: STYLE.rim });
    strokePath(brush, points, { color: palette.past, width: STYLE.width });
    for (const guess of causes.guesses) {
      strokePath(brush, guess, { color: palette.paper, width: STYLE.rim, dash: [4, 6] });
    }
    points.slice(1).forEach((tip, i) => {
      const from = points[i];
      if (from) fillPath(brush, arrowHead(from, between(from, tip, 0.58), 13), palette.past);
    });
  },

  /** Numbers the steps. 1 is the direct cause of the original event. Labels each guess. */
  paintNumbers(brush: Brush, { causes }: Causes, palette: Palette): void {
    for (const [from, to] of causes?.guesses ?? []) {
      if (!from || !to) continue;
      const { x, y } = between(from, to, 0.5);
      const label = { x, y: y - 2 * STYLE.disc, text: 'guess', align: 'center' } as const;
      drawLabel(brush, label, { face: 'words', color: palette.past, halo: palette.paper });
    }
    for (const { x, y, depth } of causes?.events ?? []) {
      if (depth === 0) continue;
      brush.fillStyle = palette.past;
      fillDisc(brush, x, y, STYLE.disc);
      const label = { x, y: y + 0.5, text: String(depth), align: 'center' } as const;
      drawLabel(brush, label, { face: 'words', color: palette.paper });
    }
  },

  legend: [
    {
      kind: 'causes',
      label: 'causal chain',
      swatch: [{ path: 'M2 11L10 4l6 5 8-6', color: 'past', width: 3 }],
      isPresent: ({ causes }) => causes !== null,
      findEvents: (_traceIndex, { causes, selection }) => [
        ...causes,
        ...(selection === null ? [] : [selection]),
      ],
    },
  ] satisfies readonly LegendEntry<Causes>[],
};

const STYLE = { width: 4, rim: 7, disc: 8 } as const;
