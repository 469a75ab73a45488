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
    { ticks, sheet }: { readonly ticks: readonly Tick[]; readonly sheet: Sheet },
    palette: Palette,
  ): void {
    const { top, bottom } = sheet.plot;
    for (const { x } of ticks) {
      const pen = { color: palette.rule, width: 1 };
      strokePath(brush, line(x, top, x, sheet.axis ?? bottom), pen);
    }
  },
};
