/**
 * The loop of a livelock: a band over its steps, with an arrow from its end back to its start.
 *
 *               ┌── steps 7 to 18 repeat forever ──┐
 *               ▼                                  │
 *     P1  ──────┊──────────────────────────────────┊
 */
import {
  drawLabel,
  fillBox,
  fillPath,
  strokePath,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { line, type Box, type Label } from '../../../model/canvas/geometry.ts';
import { findFirst, labelBox, textWidth } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';

export interface LassoMark extends Box {
  readonly color: 'bad' | 'unknown';
  readonly label: Label | null;
}

interface LassoLayer {
  readonly lasso: LassoMark | null;
}

/** Height of the return arrow's legs. */
const LEG = 15;
/** Half the width of the arrowhead. */
const HEAD = 5;
const SHORT_LABEL = 'this loop repeats';

export const lasso = {
  layOut({ verdicts, plot, placer, traceIndex, furniture }: Drawing): LassoMark | null {
    const verdict = verdicts.find((one) => one.lasso);
    if (!verdict?.lasso || furniture === 'bare') return null;
    const { from, label: text } = verdict.lasso;
    const { area, strip: top } = plot;
    const left = plot.xOf(from);
    const right = Math.max(left + LEG, plot.xOf(traceIndex.trace.length - 1));
    if (right < area.left || left > area.right) return null;
    const start = Math.max(left, area.left);
    const end = Math.min(right, area.right);
    // A label that would hide the whole arrow goes before it.
    const label = findFirst([text, SHORT_LABEL], (words): Label | null => {
      const width = textWidth(words, 'words');
      if (width + 2 * LEG <= end - start)
        return { text: words, x: (start + end) / 2, y: top, align: 'center' };
      if (width <= start - 8 - area.left)
        return { text: words, x: start - 8, y: top, align: 'right' };
      const isLast = words !== text;
      return isLast
        ? { text: words, x: Math.max(end - 4, area.left + width), y: top, align: 'right' }
        : null;
    });
    if (label) placer.block(labelBox(label.text, 'words', label));
    placer.block({ left: left - HEAD, right: left + HEAD, top, bottom: top + LEG + 2 });
    const color = verdict.outcome === 'violated' ? 'bad' : 'unknown';
    return { left, right, top, bottom: area.bottom, color, label };
  },

  paint(brush: Brush, { lasso: mark }: LassoLayer, palette: Palette): void {
    if (!mark) return;
    const { left, right, top, bottom } = mark;
    const color = palette[mark.color];
    brush.globalAlpha = 0.07;
    fillBox(brush, mark, color);
    brush.globalAlpha = 1;
    for (const x of [left, right]) {
      strokePath(brush, line(x, top, x, bottom), { color, width: 1, dash: [3, 3] });
    }
  },

  paintWords(brush: Brush, { lasso: mark }: LassoLayer, palette: Palette): void {
    if (!mark) return;
    const { left, right, top, label } = mark;
    const color = palette[mark.color];
    const y = top + LEG;
    const path = [...line(right, y, right, top), ...line(left, top, left, y - 4)];
    strokePath(brush, path, { color, width: 2 });
    fillPath(
      brush,
      [...line(left - HEAD, y - 8, left + HEAD, y - 8), { x: left, y: y + 2 }],
      color,
    );
    if (label) fillBox(brush, labelBox(label.text, 'words', label), palette.paper, 3);
    drawLabel(brush, label, { face: 'words', color });
  },

  legend: [
    {
      kind: 'lasso',
      label: 'loop of a livelock',
      swatch: [{ path: 'M23 13V2H5v10M2 8l3 4 3-4', color: 'bad' }],
      isPresent: ({ lasso: mark }) => mark !== null,
      findEvents: (_, { verdicts }) => verdicts.flatMap((one) => one.lasso?.from ?? []),
    },
  ] satisfies readonly LegendEntry<LassoLayer>[],
};
