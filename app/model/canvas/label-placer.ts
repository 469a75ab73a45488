/** Label placement. A label is placed if it overlaps nothing, and is omitted otherwise. */
import { overlaps, type Box, type Label } from './geometry.ts';

/** Weights of the text font. `value` is bolder, for what a lane holds and for the story's steps. */
export type FontFace = 'value' | 'words';

/** The smallest font size, and the default. */
export const FONT_SIZE = 14;

/** Line height of a label. */
export const LINE_HEIGHT = FONT_SIZE + 2;

/** The average width of a character, for cutting a text to a width. */
export const CHARACTER_WIDTH = 0.53 * FONT_SIZE;

const STRETCH: Readonly<Record<FontFace, number>> = { value: 1.04, words: 1.02 };

export function textWidth(text: string, face: FontFace, size: number = FONT_SIZE): number {
  return measureEms(text) * size * STRETCH[face];
}

/** Returns the length to which a text must be cut, with its ellipsis, to fit a width. */
export function countFitting(text: string, face: FontFace, width: number): number {
  let rest = width / (FONT_SIZE * STRETCH[face]);
  let fitting = 0;
  for (let i = 0; i < text.length; i++) {
    if (rest >= LETTER_EMS) fitting = i + 1;
    rest -= measureEms(text.charAt(i));
    if (rest < 0) return fitting;
  }
  return text.length;
}

const LETTER_EMS = 0.585;
const ASCII_EMS = Array.from({ length: 128 }, (_, code) =>
  measureLetter(String.fromCharCode(code)),
);

/** Estimates a text's width in Inter by its letters, so that layout needs no canvas. */
export function measureEms(text: string): number {
  let ems = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    ems += code < ASCII_EMS.length ? ASCII_EMS[code]! : measureSymbol(text.charAt(i));
  }
  return ems;
}

function measureSymbol(symbol: string): number {
  // East Asian characters are square.
  if ('\u2e80' <= symbol && symbol <= '\ud7ff') return 1;
  return symbol === '’' ? measureEms("'") : LETTER_EMS;
}

function measureLetter(letter: string): number {
  const narrow = /[ ijl.,:;'I]/.test(letter) ? 0.3 : /[frt1]/.test(letter) ? 0.2 : 0;
  const wide = (/[A-Z]/.test(letter) ? 0.1 : 0) + (/[mwMW]/.test(letter) ? 0.27 : 0);
  return LETTER_EMS - narrow + wide;
}

/** Returns the largest font size up to `max` at which the text fits, or else the smallest size. */
export function fitFontSize(text: string, face: FontFace, width: number, max: number): number {
  return Math.max(FONT_SIZE, Math.floor(Math.min(max, width / textWidth(text, face, 1))));
}

/** Extra horizontal space between labels, in addition to their padding. */
const SPACE = 6;

/** A label's position and size. */
export type LabelAnchor = Omit<Label, 'text'>;

/** Returns the bounding box of a label. */
export function labelBox(text: string, face: FontFace, anchor: LabelAnchor): Box {
  return anchorBox(textWidth(text, face, anchor.size), anchor);
}

/** Returns the bounding box of a label whose width is known. */
export function anchorBox(width: number, { x, y, align, size = FONT_SIZE }: LabelAnchor): Box {
  const half = (LINE_HEIGHT + size - FONT_SIZE) / 2;
  const left = align === 'left' ? x : align === 'right' ? x - width : x - width / 2;
  return { left: left - 2, right: left + width + 2, top: y - half, bottom: y + half };
}

/** Calls `find` on each item in turn and returns the first non-null result. */
export function findFirst<T, R>(items: Iterable<T>, find: (item: T) => R | null): R | null {
  for (const item of items) {
    const found = find(item);
    if (found !== null) return found;
  }
  return null;
}

export class LabelPlacer {
  /** Occupied boxes, indexed by the vertical stripes that they touch. */
  private readonly taken: (Box[] | undefined)[] = [];

  private readonly boxes = new Map<Label, Box>();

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

  /** True if the box is inside the bounds and overlaps nothing. */
  isFree(box: Box): boolean {
    const { left, right, top, bottom } = this.bounds;
    if (box.left < left || box.right > right || box.top < top || box.bottom > bottom) return false;
    const last = stripeAt(box.right);
    for (let stripe = stripeAt(box.left); stripe <= last; stripe++) {
      for (const other of this.taken[stripe] ?? []) if (overlaps(box, other)) return false;
    }
    return true;
  }

  fits(text: string, face: FontFace, spot: LabelAnchor): boolean {
    return this.isFree(labelBox(text, face, spot));
  }

  /** Places a label and reserves its box. Returns null if it does not fit. */
  place(text: string, face: FontFace, spot: LabelAnchor): Label | null {
    return this.fits(text, face, spot) ? this.restore({ ...spot, text }, face) : null;
  }

  /** Frees the box of a placed label, so that another can be tried in its place. */
  remove(label: Label): void {
    const box = this.boxes.get(label);
    if (!box) return;
    for (let stripe = stripeAt(box.left); stripe <= stripeAt(box.right); stripe++) {
      this.taken[stripe] = this.taken[stripe]?.filter((other) => other !== box);
    }
  }

  /** Reserves a label's box without checking that it is free. */
  restore(label: Label, face: FontFace): Label {
    const box = labelBox(label.text, face, label);
    // Leave a gap, so that neighbouring labels do not read as one.
    const padded = { ...box, left: box.left - SPACE, right: box.right + SPACE };
    this.boxes.set(label, padded);
    this.block(padded);
    return label;
  }
}

const STRIPE = 64;

/** Positions beyond the left edge belong to the first stripe. */
function stripeAt(x: number): number {
  return Math.max(0, Math.floor(x / STRIPE));
}
