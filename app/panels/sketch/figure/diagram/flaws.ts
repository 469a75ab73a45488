/** What makes a diagram's lines hard to follow. A cost is in pixels of the figure's width. */
import type { Point } from '../../../../model/canvas/geometry.ts';
import { measureClutter, type Line } from './lines.ts';

export interface Flaw {
  readonly cost: number;
  /** The ids of the stops that could move to remove it. */
  readonly suspects: readonly number[];
}

/** Per pixel of a line's width. */
const WIDTH_COSTS = { message: 0.08, cut: 0.3 } as const;
/** A message that crosses a cut twice seems to be in flight. */
const CROSSING_COSTS = { message: 12, cut: 50 } as const;
const BEND_COST = 60;
/** Two lines that cross at a fair angle are near each other over some height. */
const OVERLAP = { fair: 24, cost: 2.5 } as const;
/** Three lines through one point are hard to tell apart. */
const KNOT = { size: 12, cost: 20 } as const;

export function listLineFlaws(lines: readonly Line[]): Flaw[] {
  const flaws: Flaw[] = [];
  const seen: Point[] = [];
  lines.forEach((line, index) => {
    const { kind, bounds, path, stops } = line;
    const bend = kind === 'message' && path.length > 2 ? BEND_COST : 0;
    flaws.push({ cost: WIDTH_COSTS[kind] * (bounds.right - bounds.left) + bend, suspects: stops });
    for (const other of lines.slice(0, index)) {
      const clutter = measureClutter(line, other);
      if (!clutter) continue;
      let cost = OVERLAP.cost * Math.max(0, clutter.overlap - OVERLAP.fair);
      for (const point of clutter.crossings) {
        cost += CROSSING_COSTS[kind === 'cut' ? kind : other.kind];
        cost += KNOT.cost * seen.filter((one) => isNear(one, point)).length;
        seen.push(point);
      }
      if (cost > 0) flaws.push({ cost, suspects: [...stops, ...other.stops] });
    }
  });
  return flaws;
}

function isNear(a: Point, b: Point): boolean {
  return Math.abs(a.x - b.x) < KNOT.size && Math.abs(a.y - b.y) < KNOT.size;
}
