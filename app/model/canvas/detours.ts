/** Detours. An arrow that passes through the end of another would seem to start or end there. */
import { distance, type Point, type Polyline } from './geometry.ts';

/** In pixels: an end this near is in the way, and the arrow then passes it at that distance. */
const CLEARANCE = { least: 5, detour: 10 } as const;
/** Nearer to an arrow's own ends, a bend would be sharp. */
const MIN_LEG = 40;

/** Bends a straight path around the first of these points that is in its way. */
export function avoidEnds(path: Polyline, ends: readonly Point[]): Polyline {
  const [a, b, bend] = path;
  if (!a || !b || bend) return path;
  const length = distance(a, b);
  const dx = (b.x - a.x) / length;
  const dy = (b.y - a.y) / length;
  for (const { x, y } of ends) {
    const along = (x - a.x) * dx + (y - a.y) * dy;
    const aside = (x - a.x) * dy - (y - a.y) * dx;
    if (Math.abs(aside) >= CLEARANCE.least || Math.min(along, length - along) < MIN_LEG) continue;
    const shift = aside > 0 ? -CLEARANCE.detour : CLEARANCE.detour;
    const via = { x: x + shift * dy, y: y - shift * dx };
    // No part of an arrow may go back in time.
    if (a.x <= via.x && via.x <= b.x) return [a, via, b];
  }
  return path;
}
