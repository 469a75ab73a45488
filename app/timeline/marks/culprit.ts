/** The culprit of the open verdict: a frame around its bar, and a callout with the verdict. */
import { drawLabel, fillBox, fillPath, strokeBox, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, type Box, type Label, type Point } from '../../model/canvas/geometry.ts';
import { textWidth } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { formatMarkLabel } from '../../model/text/claim-text.ts';
import type { Drawing } from '../plot/drawing.ts';
import { getBars } from './bars.ts';
import { shorten } from '../../model/text/shorten.ts';

export interface CulpritMark {
  readonly frame: Box;
  readonly callout: Box;
  /** The point of the frame at which the callout points. */
  readonly tip: Point;
  readonly label: Label;
}

const CALLOUT = { size: 14, height: 20, padding: 7, pointer: 5, maxLength: 60 } as const;

export const culprit = {
  layOut(drawing: Drawing): CulpritMark | null {
    const { verdicts, witness, plot, placer, furniture } = drawing;
    const verdict = verdicts.find((one) => one.witness === witness);
    const event = verdict?.culprit;
    // A cycle has a mark of its own, whose arrows need the callout's place.
    if (!verdict || verdict.cycle || event === undefined || furniture === 'bare') return null;
    const row = plot.rowOf(event);
    if (!row || row.isOffscreen) return null;
    const bar = getBars(drawing).find(({ begun }) => begun === event);
    const frame = bar ?? boxAround({ x: plot.xOf(event), y: row.y }, 22, 22);
    const { left, right } = plot.area;
    if (frame.right < left || frame.left > right) return null;
    const { size, height, padding, pointer, maxLength } = CALLOUT;
    const room = Math.floor((right - left - 2 * padding) / textWidth('x', 'words', size));
    const text = shorten(formatMarkLabel(verdict), Math.min(room, maxLength));
    const width = textWidth(text, 'words', size) + 2 * padding;
    const x = (Math.max(frame.left, left) + Math.min(frame.right, right)) / 2;
    const end = Math.min(right, Math.max(frame.right, x + height, left + width));
    const isAbove = frame.top >= pointer + height;
    const y = isAbove ? frame.top : frame.bottom;
    const middle = { x: end - width / 2, y: y + (isAbove ? -1 : 1) * (pointer + height / 2) };
    const callout = boxAround(middle, width, height);
    placer.block(callout);
    const label = { ...middle, text, size, align: 'center' } as const;
    return { frame, callout, tip: { x: Math.max(x, middle.x), y }, label };
  },

  paint(brush: Brush, scene: { readonly culprit: CulpritMark | null }, palette: Palette): void {
    if (!scene.culprit) return;
    const { frame, callout, tip, label } = scene.culprit;
    strokeBox(brush, frame, { color: palette.bad, width: 2.4 }, 4);
    fillBox(brush, callout, palette.bad, 4);
    const base = [-1, 1].map((side) => ({ x: tip.x + side * 12, y: label.y }));
    fillPath(brush, [...base, tip], palette.bad);
    drawLabel(brush, label, { face: 'words', color: palette.paper });
  },
};
