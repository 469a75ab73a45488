/** End points of arrows between boxes. */
import type { Size } from '../../ui/page/use-size.ts';
import type { Point } from './geometry.ts';

/** Returns the point just outside a box on the line from its centre to a target. */
export function findEdge(centre: Point, towards: Point, box: Size, gap: number): Point {
  const dx = towards.x - centre.x;
  const dy = towards.y - centre.y;
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const across = dx === 0 ? Infinity : box.width / 2 / Math.abs(dx);
  const down = dy === 0 ? Infinity : box.height / 2 / Math.abs(dy);
  const fraction = Math.min(1, Math.min(across, down) + gap / length);
  return { x: centre.x + dx * fraction, y: centre.y + dy * fraction };
}
