/** Label placement. A label is placed if it overlaps nothing, and is omitted otherwise. */
import {
  between,
  boxAround,
  distance,
  overlaps,
  type Box,
  type Point,
  type Label,
} from './geometry.ts';

/**
 * Font faces. `code` is the monospaced JetBrains Mono, for identifiers. `value` is the same font,
 * bold and larger, for a lesson's key values. `words` is Inter, for all other text.
 */
export type FontFace = 'code' | 'value' | 'words';

export const FONT_SIZE = 11;

/** Character widths in ems: exact for JetBrains Mono, slightly generous for Inter. */
const ADVANCE: Readonly<Record<FontFace, number>> = { code: 0.6, value: 0.655, words: 0.54 };

/** Line height of a label. */
export const LINE_HEIGHT = FONT_SIZE + 3;

export function textWidth(text: string, face: FontFace): number {
  return text.length * FONT_SIZE * ADVANCE[face];
}

/** Extra horizontal space between labels, in addition to their padding. */
const SPACE = 6;

/** Anchor position of a horizontal label. */
export type LabelAnchor = Pick<Label, 'x' | 'y' | 'align'>;

/** Returns the bounding box of a horizontal label. */
export function labelBox(text: string, face: FontFace, { x, y, align }: LabelAnchor): Box {
  const width = textWidth(text, face);
  const left = align === 'left' ? x : align === 'right' ? x - width : x - width / 2;
  return {
    left: left - 2,
    right: left + width + 2,
    top: y - LINE_HEIGHT / 2,
    bottom: y + LINE_HEIGHT / 2,
  };
}

/** Calls `find` on each item in turn and returns the first non-null result. */
export function findFirst<T, R>(items: readonly T[], find: (item: T) => R | null): R | null {
  for (const item of items) {
    const found = find(item);
    if (found !== null) return found;
  }
  return null;
}

export class LabelPlacer {
  /** Occupied boxes, indexed by the vertical stripes that they touch. */
  private readonly taken: (Box[] | undefined)[] = [];

  constructor(private readonly bounds: Box) {}

  /** Reserves a box, so that no label is placed over it. */
  block(box: Box): void {
    const last = stripeAt(box.right);
    for (let stripe = stripeAt(box.left); stripe <= last; stripe++) {
      const boxes = this.taken[stripe];
      if (boxes) boxes.push(box);
      else this.taken[stripe] = [box];
    }
  }

  /** True if a horizontal label fits at this anchor. */
  fits(text: string, face: FontFace, spot: LabelAnchor): boolean {
    const box = labelBox(text, face, spot);
    return this.isWithin(box) && !this.isTaken(box);
  }

  /**
   * Places a horizontal label, vertically centred on y, and reserves its box. Null if it does not
   * fit.
   */
  place(text: string, face: FontFace, spot: LabelAnchor): Label | null {
    const box = labelBox(text, face, spot);
    if (!this.isWithin(box) || this.isTaken(box)) return null;
    // Leave a gap, so that neighbouring labels do not read as one.
    this.block({ ...box, left: box.left - SPACE, right: box.right + SPACE });
    return { text, x: spot.x, y: spot.y, align: spot.align, turn: 0 };
  }

  /**
   * Places a label parallel to the segment from a to b, centred at `fraction` of its length. The
   * label is slightly offset and never upside down.
   */
  placeAlong(text: string, [a, b]: readonly [Point, Point], fraction: number): Label | null {
    const width = textWidth(text, 'code');
    if (distance(a, b) * Math.min(fraction, 1 - fraction) < width / 2) return null;
    const turn = upright(Math.atan2(b.y - a.y, b.x - a.x));
    const middle = between(a, b, fraction);
    // Offset towards the top of the rotated text.
    const x = middle.x + Math.sin(turn) * 8;
    const y = middle.y - Math.cos(turn) * 8;
    const pieces = Math.ceil(width / LINE_HEIGHT);
    const boxes: Box[] = [];
    for (let piece = 0; piece <= pieces; piece++) {
      const along = (piece / pieces - 0.5) * (width - LINE_HEIGHT);
      const centre = { x: x + Math.cos(turn) * along, y: y + Math.sin(turn) * along };
      const box = boxAround(centre, LINE_HEIGHT, LINE_HEIGHT);
      if (!this.isWithin(box) || this.isTaken(box)) return null;
      boxes.push(box);
    }
    for (const box of boxes) this.block(box);
    return { text, x, y, align: 'center', turn };
  }

  private isWithin(box: Box): boolean {
    const { left, right, top, bottom } = this.bounds;
    return left <= box.left && box.right <= right && top <= box.top && box.bottom <= bottom;
  }

  private isTaken(box: Box): boolean {
    const last = stripeAt(box.right);
    for (let stripe = stripeAt(box.left); stripe <= last; stripe++) {
      for (const other of this.taken[stripe] ?? []) if (overlaps(box, other)) return true;
    }
    return false;
  }
}

const STRIPE = 64;

/** Positions beyond the left edge belong to the first stripe. */
function stripeAt(x: number): number {
  return Math.max(0, Math.floor(x / STRIPE));
}

function upright(turn: number): number {
  if (turn > Math.PI / 2) return turn - Math.PI;
  return turn <= -Math.PI / 2 ? turn + Math.PI : turn;
}
