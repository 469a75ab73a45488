/** The past of a frame: a shade behind everything that the previous frame has shown. */
import { fillBox, type Brush } from '../../model/canvas/brush.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Drawing } from '../plot/drawing.ts';

export interface PastLayer {
  /** Null unless the diagram is a frame. The first frame's shade has no width. */
  readonly past: Box | null;
}

const SHADE_OPACITY = 0.4;

export const past = {
  layOut({ traceIndex, plot }: Drawing): Box | null {
    const frame = getFigure(traceIndex.trace)?.frame;
    if (!frame) return null;
    const { left, right, bottom } = plot.area;
    const edge = frame.past < 0 ? left : plot.xOf(frame.past);
    return { left, right: Math.max(left, Math.min(right, edge)), top: 0, bottom };
  },

  paint(brush: Brush, { past }: PastLayer, palette: Palette): void {
    if (!past) return;
    brush.globalAlpha = SHADE_OPACITY;
    fillBox(brush, past, palette.lane);
    brush.globalAlpha = 1;
  },
};
