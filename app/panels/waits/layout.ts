/**
 * Layout of the wait-for graph. Vertices lie on an ellipse, ordered so that the run's first cycle
 * is drawn as a loop. Positions are fixed during playback. Sizes are CSS pixels in a diagram that
 * is 342 wide.
 */
import { findEdge } from '../../model/canvas/box-edge.ts';
import { formatPoint } from '../../model/canvas/geometry.ts';
import type { Arrow, WaitVertex } from '../../model/trace-index/waits/waits-at.ts';

export const WIDTH = 342;
export const HEIGHT = 236;
/** Boxes shrink as their number grows, so that they do not overlap. */
export function getBoxSize(count: number): Box {
  if (count <= 6) return { width: 92, height: 30 };
  return count <= 9 ? { width: 74, height: 26 } : { width: 52, height: 20 };
}

export interface Box {
  readonly width: number;
  readonly height: number;
}

export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** If the run has more vertices than this, only the current ones are placed. */
const MAX_VERTICES = 14;

export function placeVertices(
  all: readonly WaitVertex[],
  now: readonly WaitVertex[],
): ReadonlyMap<string, Spot> {
  const placed = all.length > MAX_VERTICES ? now : all;
  const box = getBoxSize(placed.length);
  const radius = { x: (WIDTH - box.width) / 2 - 2, y: (HEIGHT - box.height) / 2 - 4 };
  return new Map(
    placed.map(({ id }, place) => {
      // Starts on the left, so that with two parties and two resources the parties face each other.
      const angle = Math.PI + (2 * Math.PI * place) / placed.length;
      const x = WIDTH / 2 + radius.x * Math.cos(angle);
      return [id, { x, y: HEIGHT / 2 + radius.y * Math.sin(angle) }];
    }),
  );
}

/** Returns a path from edge to edge. Opposite arrows bend away from each other. */
export function arrowPath(
  { from, to }: Arrow,
  spots: ReadonlyMap<string, Spot>,
  hasOpposite: boolean,
) {
  const a = spots.get(from);
  const b = spots.get(to);
  if (!a || !b) return '';
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const bend = hasOpposite ? 22 : 0;
  const middle = {
    x: (a.x + b.x) / 2 - (dy / length) * bend,
    y: (a.y + b.y) / 2 + (dx / length) * bend,
  };
  const box = getBoxSize(spots.size);
  const start = findEdge(a, middle, box, 1);
  const end = findEdge(b, middle, box, 5);
  return `M${formatPoint(start)} Q${formatPoint(middle)} ${formatPoint(end)}`;
}
