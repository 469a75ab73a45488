/** Divergence flag: marks the first event that differs from the compared run. */
import { isShown } from '../../model/axis/steps.ts';
import { fillPath, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Dots } from './dots.ts';
import type { Drawing } from '../plot/drawing.ts';
import { line, type Label, type Point } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, type LabelAnchor } from '../../model/canvas/label-placer.ts';
import type { Plot } from '../plot/plot.ts';
import type { Row } from '../plot/row-layout.ts';

export interface DivergenceMark extends Point {
  readonly event: number;
  /** The y of the flagpole's tip, above or below the lane. */
  readonly tip: number;
  readonly label: Label | null;
}

interface Divergence {
  readonly divergence: DivergenceMark | null;
}

export const divergence = {
  layOut(drawing: Drawing): DivergenceMark | null {
    const { plot, placer, furniture } = drawing;
    const event = findDivergence(drawing);
    if (event < 0) return null;
    const x = plot.xOf(event);
    const { left, right } = plot.area;
    const row = plot.rowOf(event) ?? plot.rows[0];
    if (!row || x < left || x > right) return null;
    const tip = computeTipY(plot, row, plot.peerRowOf(event));
    const mark = { event, x, y: row.y, tip };
    if (furniture === 'bare') return { ...mark, label: null };
    const y = tip + 5 * Math.sign(row.y - tip);
    placer.block({ left: x - 2, right: x + 12, top: y - 5, bottom: y + 5 });
    const spots: LabelAnchor[] = [
      { x: x + 15, y, align: 'left' },
      { x: x - 6, y, align: 'right' },
    ];
    const texts = ['events diverge', 'diverge'];
    const label = findFirst(texts, (text) =>
      findFirst(spots, (spot) => placer.place(text, 'words', spot)),
    );
    return { ...mark, label };
  },

  paint(brush: Brush, { divergence }: Divergence, palette: Palette): void {
    if (!divergence) return;
    const { x, y, tip, label } = divergence;
    strokePath(brush, line(x, y, x, tip), { color: palette.accent, width: 1.6 });
    const inwards = Math.sign(y - tip);
    const flag = [
      { x, y: tip },
      { x: x + 12, y: tip + 5 * inwards },
      { x, y: tip + 10 * inwards },
    ];
    fillPath(brush, flag, palette.accent);
    drawLabel(brush, label, { face: 'words', color: palette.accent, halo: palette.paper });
  },

  legend: [
    {
      kind: 'differs',
      label: 'only in this run',
      swatch: [{ path: 'M13 1.5l5.5 5.5-5.5 5.5-5.5-5.5z', color: 'accent', fill: 'accent' }],
      isPresent: ({ divergence, dots }) =>
        divergence !== null || dots.some(({ differs }) => differs),
      findEvents: (_traceIndex, { differs }) =>
        [...(differs ?? [])].flatMap((status, event) => (status === 1 ? event : [])),
    },
  ] satisfies readonly LegendEntry<Divergence & Dots>[],
};

/** Length of the flagpole. */
const POLE_LENGTH = 24;

/**
 * Returns the first differing event, or -1. Bookkeeping events have no mark, so they are chosen
 * only if nothing else differs.
 */
function findDivergence({ differs, traceIndex }: Drawing): number {
  const isVisible = (status: number, event: number): boolean =>
    status > 0 && isShown(traceIndex.trace.kind(event), false);
  const firstVisible = differs?.findIndex(isVisible) ?? -1;
  return firstVisible < 0 ? (differs?.findIndex((status) => status > 0) ?? -1) : firstVisible;
}

/** Chooses the side of the lane that has neither operations nor the event's own message. */
function computeTipY({ rows }: Plot, { y, half, row, bars }: Row, peer: Row | null): number {
  const isLast = row > 0 && row === rows.length - 1;
  const hasBars = bars > 1;
  const above = row > 0 && !(hasBars && !isLast) && !(peer && peer.row < row);
  const below = !(hasBars && isLast) && !(peer && peer.row > row);
  return above || !below ? y - half - POLE_LENGTH : y + half + POLE_LENGTH;
}
