/** Axis ticks, each with a grid line through the lanes. */
import { computeTicks } from './axis.ts';
import { strokePath, type Brush } from '../../../model/canvas/brush.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { line } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { Tick } from '../../plot/footer.ts';
import type { Plot } from '../../plot/plot.ts';

export const ticks = {
  layOut(drawing: Drawing): readonly Tick[] {
    return drawing.furniture === 'whole' ? computeTicks(drawing) : [];
  },

  paint(
    brush: Brush,
    { ticks, plot }: { readonly ticks: readonly Tick[]; readonly plot: Plot },
    palette: Palette,
  ): void {
    // A grid would suggest that time runs evenly.
    if (plot.timeScale.elastic?.isLinear === false) return;
    const { top, bottom } = plot.area;
    for (const { x } of ticks) {
      const pen = { color: palette.rule, width: 1 };
      strokePath(brush, line(x, top, x, plot.axis ?? bottom), pen);
    }
  },
};
