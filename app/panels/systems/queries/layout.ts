/**
 * Layout of the states panel: states as rows of boxes, and transitions as lines between their
 * edges. Sizes are CSS pixels in a diagram that is 342 wide.
 */
import type { StatesTableSpec } from '../../../../sim-core/trace/guide.ts';

export const WIDTH = 342;
export const HEIGHT = 178;
const TOP = 4;
const GAP = 20;
const BOX_HEIGHT = 54;
/** Space below the last row for its backward transitions. */
const BACK = 12;

export interface Box {
  readonly state: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type StateGraph = Pick<StatesTableSpec, 'rows' | 'moves'>;

export function layOutBoxes({ rows }: StateGraph): readonly Box[] {
  const between =
    (HEIGHT - TOP - BACK - 2 - rows.length * BOX_HEIGHT) / Math.max(1, rows.length - 1);
  return rows.flatMap((states, row) => {
    const width = (WIDTH - 2 - GAP * (states.length - 1)) / states.length;
    return states.map((state, place) => {
      const x = 1 + place * (width + GAP);
      const y = TOP + row * (BOX_HEIGHT + between);
      return { state, x, y, width, height: BOX_HEIGHT };
    });
  });
}

/** Returns one SVG path per transition. */
export function layOutLines({ rows, moves }: StateGraph): readonly string[] {
  const boxes = new Map(layOutBoxes({ rows, moves }).map((box) => [box.state, box]));
  return moves.flatMap(([from, to]) => {
    const a = boxes.get(from);
    const b = boxes.get(to);
    return a && b ? lineBetween(a, b) : [];
  });
}

function lineBetween(a: Box, b: Box): string {
  if (a.y === b.y) return a.x < b.x ? forwardPath(a, b) : backwardPath(a, b);
  const below = a.y < b.y;
  const start = getCentre(a);
  const [y1, y2] = below ? [a.y + a.height, b.y - 3] : [a.y, b.y + b.height + 3];
  // The line is vertical if the boxes are aligned.
  const isAbove = start > b.x && start < b.x + b.width;
  return `M${start} ${y1}L${isAbove ? start : getCentre(b)} ${y2}`;
}

function forwardPath(a: Box, b: Box): string {
  const y = a.y + a.height / 2;
  return `M${a.x + a.width} ${y}H${b.x - 3}`;
}

function backwardPath(a: Box, b: Box): string {
  const under = a.y + a.height;
  return `M${getCentre(a)} ${under}V${under + BACK - 2}H${getCentre(b)}V${under + 3}`;
}

function getCentre({ x, width }: Box): number {
  return Math.round(x + width / 2);
}
