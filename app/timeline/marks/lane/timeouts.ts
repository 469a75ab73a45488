/** Timeout labels: the name of each timer that matters, beside its glyph. */
import { getExchanges } from '../../../model/figure/fold/exchanges.ts';
import { drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { getTimeouts } from '../../plot/timeouts.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { isCrossed } from '../clear-spots.ts';
import { measureLane } from '../lane-boxes.ts';
import { placeNear } from '../protocol/annotation.ts';

/** Further from its lane, a label has other text between it and its glyph. */
const MAX_OFFSET = 20;

export const timeouts = {
  /** A lane names each of its timers once, and in a run without a bug a caption is enough. */
  layOut(drawing: Drawing): readonly Label[] {
    const { traceIndex, plot, furniture, showsSteps } = drawing;
    const { trace } = traceIndex;
    if (furniture === 'bare') return [];
    const steps = showsSteps && !trace.data.isStepwise ? (getFigure(trace)?.steps ?? []) : [];
    const captioned = steps
      .filter(({ label }) => label)
      .map(({ event }) => getExchanges(traceIndex).handlings[event]);
    const hasBug = steps.some(({ isViolation }) => isViolation);
    const named = new Set<string>();
    const rows = new Set<number>();
    return [...getTimeouts(traceIndex)].flatMap(([event, text]) => {
      const row = plot.rowOf(event);
      const x = plot.xOf(event);
      if (!row || row.folded || x < plot.area.left || x > plot.area.right) return [];
      const key = `${row.row} ${text}`;
      if (named.has(key) || (!hasBug && captioned.includes(event))) return [];
      const half = measureLane(drawing, row, x);
      const label = placeNear(drawing, text, 'words', { x, y: row.y, half, side: -1 });
      if (!label) return [];
      // A label gives way if the story or an earlier label of its lane tells of timeouts too.
      const isSpare = captioned.length > 0 || rows.has(row.row);
      const isAstray = captioned.includes(event) && Math.abs(label.y - row.y) > half + MAX_OFFSET;
      if (isAstray || (isSpare && isCrossed(drawing, label, 'words'))) {
        drawing.placer.remove(label);
        return [];
      }
      named.add(key);
      rows.add(row.row);
      return label;
    });
  },

  paint(
    brush: Brush,
    { timeouts }: { readonly timeouts: readonly Label[] },
    palette: Palette,
  ): void {
    for (const label of timeouts)
      drawLabel(brush, label, { face: 'words', color: palette.unknown, halo: palette.paper });
  },
};
