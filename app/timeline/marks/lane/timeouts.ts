/** Timeout labels: the name of each timer that matters, beside its glyph. */
import { getExchanges, getList } from '../../../model/figure/fold/exchanges.ts';
import { drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { getTimeouts } from '../../plot/timeouts.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { isCrossed } from '../placement/clear-spots.ts';
import { measureLane } from '../placement/lane-boxes.ts';
import { placeNear } from '../protocol/annotation.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';

/** Further from its lane, a label has other text between it and its glyph. */
const MAX_OFFSET = 20;
/** A label may stand beside a step's disc. */
const SHIFTS = [0, -14, 14];
/** An author's caption with these words already names its timeout. */
const TIMEOUT_WORDS = /time(s |d )?out|expire/i;

export const timeouts = {
  /** A lane names each of its timers once, and in a run without a bug any caption is enough. */
  layOut(drawing: Drawing): readonly Label[] {
    const { traceIndex, plot, furniture, showsSteps } = drawing;
    const { trace } = traceIndex;
    if (furniture === 'bare') return [];
    const steps = showsSteps && !trace.data.isStepwise ? (getFigure(trace)?.steps ?? []) : [];
    const hasBug = steps.some(({ isViolation }) => isViolation);
    const told = steps
      .filter(({ label }) => label && (!hasBug || TIMEOUT_WORDS.test(label)))
      .map(({ event }) => getExchanges(traceIndex).handlings[event]);
    const namesByRow = new Map<number, string[]>();
    return [...getTimeouts(traceIndex)].flatMap(([event, text]) => {
      const row = plot.rowOf(event);
      const x = plot.xOf(event);
      if (!row || row.folded || x < plot.area.left || x > plot.area.right) return [];
      const names = getList(namesByRow, row.row);
      if (names.includes(text) || told.includes(event)) return [];
      const at = { x, y: row.y, half: measureLane(drawing, row, x), side: -1 };
      // A label gives way to the arrows if a story or an earlier label tells of timeouts too.
      const isNeeded = steps.length === 0 && names.length === 0;
      const label =
        findFirst(text.includes('timeout') ? [text, 'timeout'] : [text], (one) =>
          placeClear(drawing, one, at),
        ) ?? (isNeeded ? placeNear(drawing, text, 'words', at) : null);
      if (label) names.push(text);
      return label ?? [];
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

function placeClear(
  drawing: Drawing,
  text: string,
  at: Parameters<typeof placeNear>[3],
): Label | null {
  return findFirst(SHIFTS, (shift) => {
    const label = placeNear(drawing, text, 'words', { ...at, x: at.x + shift });
    if (!label) return null;
    const isNear = Math.abs(label.y - at.y) <= at.half + MAX_OFFSET;
    if (isNear && !isCrossed(drawing, label, 'words')) return label;
    drawing.placer.remove(label);
    return null;
  });
}
