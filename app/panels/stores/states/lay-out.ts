/**
 * Layout of the states panel: states as rows of boxes, and transitions as lines between their
 * edges. Sizes are CSS pixels in a diagram that is 342 wide.
 */
import type { StatesKept } from '../../../../sim-core/trace/guide.ts';

export const WIDE = 342;
export const TALL = 178;
const TOP = 4;
const GAP = 20;
const HIGH = 54;
/** Space below the last row for its backward transitions. */
const BACK = 12;

export interface Box {
  readonly state: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type Drawn = Pick<StatesKept, 'rows' | 'moves'>;

export function boxesOf({ rows }: Drawn): readonly Box[] {
  const between = (TALL - TOP - BACK - 2 - rows.length * HIGH) / Math.max(1, rows.length - 1);
  return rows.flatMap((states, row) => {
    const width = (WIDE - 2 - GAP * (states.length - 1)) / states.length;
    return states.map((state, place) => {
      const [x, y] = [1 + place * (width + GAP), TOP + row * (HIGH + between)];
      return { state, x, y, width, height: HIGH };
    });
  });
}

/** Returns one SVG path per transition. */
export function linesOf({ rows, moves }: Drawn): readonly string[] {
  const boxes = new Map(boxesOf({ rows, moves }).map((box) => [box.state, box]));
  return moves.flatMap(([from, to]) => {
    const [a, b] = [boxes.get(from), boxes.get(to)];
    return a && b ? lineBetween(a, b) : [];
  });
}

function lineBetween(a: Box, b: Box): string {
  if (a.y === b.y) return a.x < b.x ? onwards(a, b) : backwards(a, b);
  const [below, start] = [a.y < b.y, middleOf(a)];
  const [y1, y2] = below ? [a.y + a.height, b.y - 3] : [a.y, b.y + b.height + 3];
  // The line is vertical if the boxes are aligned.
  const isAbove = start > b.x && start < b.x + b.width;
  return `M${start} ${y1}L${isAbove ? start : middleOf(b)} ${y2}`;
}

function onwards(a: Box, b: Box): string {
  const y = a.y + a.height / 2;
  return `M${a.x + a.width} ${y}H${b.x - 3}`;
}

function backwards(a: Box, b: Box): string {
  const under = a.y + a.height;
  return `M${middleOf(a)} ${under}V${under + BACK - 2}H${middleOf(b)}V${under + 3}`;
}

function middleOf({ x, width }: Box): number {
  return Math.round(x + width / 2);
}
