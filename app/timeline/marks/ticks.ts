/** Axis ticks, each with a grid line through the lanes. */
import { ticksOf } from './axis.ts';
import { strokePath, type Brush } from '../../canvas/brush.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { line } from '../../canvas/geometry.ts';
import type { Palette } from '../../canvas/palette.ts';
import type { Tick } from '../sheet/foot.ts';
import type { Sheet } from '../sheet/sheet.ts';

export const ticks = {
  layOut(drawing: Drawing): readonly Tick[] {
    return drawing.furniture === 'whole' ? ticksOf(drawing) : [];
  },

  paint(
    brush: Brush,
    { ticks, plot }: { readonly ticks: readonly Tick[]; readonly plot: Sheet },
    palette: Palette,
  ): void {
    const { top, bottom } = plot.area;
    for (const { x } of ticks) {
      const pen = { color: palette.rule, width: 1 };
      strokePath(brush, line(x, top, x, plot.axis ?? bottom), pen);
    }
  },
};
