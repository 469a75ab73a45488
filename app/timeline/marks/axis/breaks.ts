/** Axis breaks, drawn as a torn strip across all lanes. */
import { layOutBreaks } from './axis.ts';
import { fillPath, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Polyline } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { BreakMark } from '../../plot/footer.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Plot } from '../../plot/plot.ts';

interface Breaks {
  readonly breaks: readonly BreakMark[];
  readonly plot: Plot;
}

export const breaks = {
  /** Reserves the tear, so that no label crosses it. */
  layOut(drawing: Drawing): readonly BreakMark[] {
    const breaks = layOutBreaks(drawing);
    for (const one of breaks) {
      const middle = centreX(one);
      drawing.placer.block({ ...drawing.plot.area, left: middle - 8, right: middle + 8 });
    }
    return breaks;
  },

  paint(brush: Brush, { breaks, plot }: Breaks, palette: Palette): void {
    for (const one of breaks) paintTear(brush, centreX(one), plot, palette);
  },

  legend: [
    {
      kind: 'break',
      label: 'idle time skipped',
      swatch: [
        { path: 'M9 0l3 3.5-3 3.5 3 3.5-3 3.5M14 0l3 3.5-3 3.5 3 3.5-3 3.5', color: 'faint' },
      ],
      isPresent: ({ breaks }) => breaks.length > 0,
    },
  ] satisfies readonly LegendEntry<Breaks>[],
};

function centreX({ left, right }: BreakMark): number {
  return (left + right) / 2;
}

function paintTear(brush: Brush, middle: number, { area, axis }: Plot, palette: Palette): void {
  const steps = Math.round(((axis ?? area.bottom) - area.top) / 7);
  const edge = (x: number): Polyline =>
    Array.from({ length: steps + 1 }, (_, i) => ({ x: x + (i % 2) * 4 - 2, y: area.top + i * 7 }));
  const left = edge(middle - 4);
  const right = edge(middle + 4);
  fillPath(brush, [...left, ...right.toReversed()], palette.paper);
  for (const side of [left, right]) strokePath(brush, side, { color: palette.faint, width: 1 });
}
