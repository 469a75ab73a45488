/** Arrow painter: the line, its end, its label and the reason for a loss or delay. */
import { drawLabel, fillBox, fillPath, strokePath } from '../../model/canvas/brush.ts';
import type { Brush, Pen } from '../../model/canvas/brush.ts';
import { OPACITY } from '../../model/canvas/emphasis.ts';
import { arrowHead, between, clipX, distance, line } from '../../model/canvas/geometry.ts';
import type { Label, Point } from '../../model/canvas/geometry.ts';
import { labelBox } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { ArrowMark } from './placement/arrow-layout.ts';

/** Opacity of messages between servers, and of heartbeats. */
const QUIET_OPACITY = 0.62;
const IDLE_OPACITY = 0.45;

export function paintArrow(brush: Brush, arrow: ArrowMark, palette: Palette): void {
  const { points, shape, copy, quiet, end, delays, weight } = arrow;
  const idle = arrow.isBackground;
  const color = arrowColor(arrow, palette);
  const width = weight === 'lit' ? 2.4 : copy || quiet || idle ? 1.1 : arrow.isKey ? 2 : 1.5;
  const opacity = idle ? IDLE_OPACITY : quiet ? QUIET_OPACITY : OPACITY.plain;
  brush.globalAlpha = weight === 'plain' ? opacity : OPACITY[weight];
  paintLine(brush, arrow, { color, width, dash: shape === 'reply' ? [5, 4] : [] });
  const tip = points.at(-1);
  const before = points.at(-2);
  if (tip && before && end === 'head')
    fillPath(brush, arrowHead(before, tip, copy ? 7 : 10), color);
  if (tip && before && end === 'underway' && arrow.fades === null) {
    // An open head tells a stub from a message that has arrived.
    const [, left = tip, , right = tip] = arrowHead(before, tip, 7);
    strokePath(brush, [left, tip, right], { color, width: 1.1 });
  }
  for (const { x, y } of delays) {
    const pen = { color: palette.unknown, width: 2 };
    for (const side of [x - 2, x + 2]) strokePath(brush, line(side, y - 5, side, y + 5), pen);
  }
  if (tip && end === 'lost') paintCross(brush, tip, palette);
  brush.globalAlpha = 1;
}

export function paintArrowLabel(brush: Brush, arrow: ArrowMark, palette: Palette): void {
  brush.globalAlpha = arrow.weight === 'dim' ? 0.5 : 1;
  const color = arrowColor(arrow, palette);
  if (arrow.label) clearLine(brush, arrow, arrow.label, palette);
  drawLabel(brush, arrow.label, { face: 'words', color, halo: palette.paper });
  brush.globalAlpha = 1;
}

/** A flat arrow would show between the words of a label that lies on it. */
function clearLine(brush: Brush, { points }: ArrowMark, label: Label, palette: Palette): void {
  const { left, right, top, bottom } = labelBox(label.text, 'words', label);
  const behind = clipX(points, left, right);
  if (behind.length < 2 || behind.some(({ y }) => y < top || y > bottom)) return;
  strokePath(brush, behind, { color: palette.paper, width: 4 });
}

function arrowColor({ shape, isError, isLate }: ArrowMark, palette: Palette): string {
  if (isLate) return palette.unknown;
  if (isError) return palette.fail;
  return shape === 'reply' ? palette.reply : palette.message;
}

const FADE = 24;
const FADE_STEPS = 4;

/** Strokes the line. An end that leads to a hidden lane fades out. */
function paintLine(brush: Brush, { points, fades }: ArrowMark, pen: Pen): void {
  if (fades === null) return strokePath(brush, points, pen);
  const [tip, before, ...rest] = fades === 'to' ? points.toReversed() : points;
  if (!tip || !before) return;
  const alpha = brush.globalAlpha;
  if (rest.length > 0) strokePath(brush, [before, ...rest], pen);
  // Fade the end of the last segment in steps that look like a gradient.
  const length = Math.max(1, distance(before, tip));
  const solid = Math.max(0, 1 - FADE / length);
  if (solid > 0) strokePath(brush, [before, between(before, tip, solid)], pen);
  for (let step = 0; step < FADE_STEPS; step++) {
    const fraction = (part: number): Point =>
      between(before, tip, solid + ((1 - solid) * part) / FADE_STEPS);
    brush.globalAlpha = alpha * (1 - (step + 0.5) / FADE_STEPS);
    strokePath(brush, [fraction(step), fraction(step + 1)], pen);
  }
  brush.globalAlpha = alpha;
}

export function paintCross(brush: Brush, { x, y }: Point, palette: Palette): void {
  const arm = 4.5;
  for (const pen of [
    { color: palette.paper, width: 5 },
    { color: palette.bad, width: 2.2 },
  ]) {
    brush.beginPath();
    for (const rise of [arm, -arm]) {
      brush.moveTo(x - arm, y - rise);
      brush.lineTo(x + arm, y + rise);
    }
    brush.strokeStyle = pen.color;
    brush.lineWidth = pen.width;
    brush.setLineDash([]);
    brush.stroke();
  }
}

/** A user's edit is drawn on a solid tag, unlike a random fault and unlike the bar of a call. */
export function paintReason(brush: Brush, arrow: ArrowMark, reason: Label, palette: Palette): void {
  const { end, weight, isEdited } = arrow;
  brush.globalAlpha = weight === 'dim' ? 0.5 : 1;
  if (isEdited) {
    brush.globalAlpha *= reason.opacity ?? 1;
    const { left, right, top, bottom } = labelBox(reason.text, 'words', reason);
    const tag = { left: left - 2, right: right + 2, top: top - 1, bottom: bottom + 1 };
    fillBox(brush, tag, palette.accent, 4);
    drawLabel(brush, reason, { face: 'words', color: palette.paper });
  } else {
    const color = end === 'lost' ? palette.bad : palette.unknown;
    drawLabel(brush, reason, { face: 'words', color, halo: palette.paper });
  }
  brush.globalAlpha = 1;
}
