/** Drawing primitives, and the subset of the canvas context that they use. */
import type { Box, Polyline, Label } from './geometry.ts';
import { FONT_SIZE, type FontFace } from './label-placer.ts';

export type Brush = Pick<
  CanvasRenderingContext2D,
  | 'fillStyle'
  | 'strokeStyle'
  | 'lineWidth'
  | 'globalAlpha'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
  | 'lineJoin'
  | 'lineCap'
  | 'save'
  | 'restore'
  | 'beginPath'
  | 'moveTo'
  | 'lineTo'
  | 'arc'
  | 'rect'
  | 'roundRect'
  | 'closePath'
  | 'clip'
  | 'fill'
  | 'stroke'
  | 'fillText'
  | 'strokeText'
  | 'setLineDash'
  | 'translate'
  | 'rotate'
>;

export interface Pen {
  readonly color: string;
  readonly width: number;
  readonly dash?: readonly number[];
}

function getFont(face: FontFace, size: number): string {
  return `${face === 'value' ? 600 : 500} ${size}px "Inter Variable", sans-serif`;
}

function tracePath(brush: Brush, path: Polyline): void {
  brush.beginPath();
  path.forEach(({ x, y }, i) => (i === 0 ? brush.moveTo(x, y) : brush.lineTo(x, y)));
}

export function strokePath(brush: Brush, path: Polyline, { color, width, dash = [] }: Pen): void {
  tracePath(brush, path);
  brush.strokeStyle = color;
  brush.lineWidth = width;
  brush.setLineDash([...dash]);
  brush.stroke();
}

export function fillPath(brush: Brush, path: Polyline, color: string): void {
  tracePath(brush, path);
  brush.closePath();
  brush.fillStyle = color;
  brush.fill();
}

export function fillBox(brush: Brush, box: Box, color: string, radius = 0): void {
  traceBox(brush, box, radius);
  brush.fillStyle = color;
  brush.fill();
}

export function strokeBox(
  brush: Brush,
  box: Box,
  { color, width, dash = [] }: Pen,
  radius = 0,
): void {
  traceBox(brush, box, radius);
  brush.strokeStyle = color;
  brush.lineWidth = width;
  brush.setLineDash([...dash]);
  brush.stroke();
}

/**
 * Returns the corner radius of a box on a lane. Narrow boxes are square, to avoid a pill shape.
 */
export function getCornerRadius({ left, right, top, bottom }: Box): number {
  return right - left < 12 ? 0 : Math.min(4, (bottom - top) / 4, (right - left) / 4);
}

export function fillDisc(brush: Brush, x: number, y: number, radius: number): void {
  brush.beginPath();
  brush.arc(x, y, radius, 0, 2 * Math.PI);
  brush.fill();
}

/**
 * Fills a box with diagonal hatching. The lines are clipped here, because clipping the canvas is
 * several times slower.
 */
export function hatch(brush: Brush, box: Box, pen: Pen, spacing: number): void {
  const { left, right, top, bottom } = box;
  const height = bottom - top;
  brush.beginPath();
  // Align to the plot's grid, not the box's, so that the hatching does not move during a pan.
  const first = Math.floor((left - height) / spacing) * spacing;
  for (let x = first; x < right; x += spacing) {
    const from = Math.max(0, left - x);
    const until = Math.min(height, right - x);
    if (from >= until) continue;
    brush.moveTo(x + from, bottom - from);
    brush.lineTo(x + until, bottom - until);
  }
  brush.strokeStyle = pen.color;
  brush.lineWidth = pen.width;
  brush.setLineDash([]);
  brush.stroke();
}

interface TextStyle {
  readonly face: FontFace;
  readonly color: string;
  /** Colour of an outline around the text, for labels that lie over lines. */
  readonly halo?: string;
}

/** Does nothing if the label is null. */
export function drawLabel(brush: Brush, label: Label | null, style: TextStyle): void {
  if (!label) return;
  const { text, x, y, align, size = FONT_SIZE, opacity = 1 } = label;
  const alpha = brush.globalAlpha;
  brush.globalAlpha = alpha * opacity;
  const font = getFont(style.face, size);
  // Setting the font costs more than drawing the text.
  if (brush.font !== font) brush.font = font;
  brush.textAlign = align;
  brush.textBaseline = 'middle';
  if (style.halo) {
    brush.strokeStyle = style.halo;
    brush.lineWidth = 4;
    brush.lineJoin = 'round';
    brush.setLineDash([]);
    brush.strokeText(text, x, y);
    brush.lineJoin = 'miter';
  }
  brush.fillStyle = style.color;
  brush.fillText(text, x, y);
  brush.globalAlpha = alpha;
}

function traceBox(brush: Brush, { left, right, top, bottom }: Box, radius: number): void {
  brush.beginPath();
  if (radius === 0) brush.rect(left, top, right - left, bottom - top);
  else brush.roundRect(left, top, right - left, bottom - top, radius);
}
