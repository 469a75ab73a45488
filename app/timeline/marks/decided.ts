/** The deciding event, marked after the user has predicted a run's outcome. */
import { fillDisc, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { line, type Label, type Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst } from '../../model/canvas/label-placer.ts';
import type { Drawing } from '../plot/drawing.ts';
import { discPath, type LegendEntry } from '../plot/legend-entry.ts';

export interface DecidedMark extends Point {
  readonly event: number;
  readonly label: Label | null;
}

interface DecidedLayer {
  readonly decided: DecidedMark | null;
}

export const decided = {
  layOut(drawing: Drawing): DecidedMark | null {
    const { plot, decided: wanted, placer } = drawing;
    const row = wanted && plot.rowOf(wanted.event);
    if (!row) return null;
    const x = plot.xOf(wanted.event);
    if (x < plot.area.left || x > plot.area.right) return null;
    const offset = RADIUS + 18;
    const spots = [offset, -offset, 2 * offset, -2 * offset].flatMap((down) => [
      { x: x - 12, y: row.y + down, align: 'right' } as const,
      { x: x + 12, y: row.y + down, align: 'left' } as const,
    ]);
    const label = findFirst(spots, (spot) => placer.place(wanted.words, 'words', spot));
    return { event: wanted.event, x, y: row.y, label };
  },

  paint(brush: Brush, { decided: mark }: DecidedLayer, palette: Palette): void {
    if (!mark) return;
    const { x, y, label } = mark;
    const pen = { color: palette.ink, width: 1 };
    if (label) strokePath(brush, line(x, y, label.align === 'left' ? x + 9 : x - 9, label.y), pen);
    brush.fillStyle = palette.accent;
    fillDisc(brush, x, y, RADIUS);
    brush.fillStyle = palette.paper;
    fillDisc(brush, x, y, RADIUS - 3);
    brush.fillStyle = palette.ink;
    fillDisc(brush, x, y, 4);
  },

  paintWords(brush: Brush, { decided: mark }: DecidedLayer, palette: Palette): void {
    const style = { face: 'words', color: palette.ink, halo: palette.paper } as const;
    drawLabel(brush, mark?.label ?? null, style);
  },

  legend: [
    {
      kind: 'decided',
      label: 'deciding event',
      swatch: [
        { path: discPath(13, 5), color: 'accent', width: 2.4 },
        { path: discPath(13, 2), color: 'ink', fill: 'ink' },
      ],
      isPresent: ({ decided: mark }) => mark !== null,
    },
  ] satisfies readonly LegendEntry<DecidedLayer>[],
};

const RADIUS = 10;
