/** Drawing of one part of an image at an offset. */
import type { Brush } from '../../../model/canvas/brush.ts';

export function withOffset(brush: Brush, x: number, y: number, draw: () => void): void {
  brush.save();
  brush.translate(x, y);
  draw();
  brush.restore();
}
