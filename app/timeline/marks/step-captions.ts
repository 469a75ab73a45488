/** Step captions: a few words on a card beside each step's number, joined to it by a line. */
import { drawLabel, fillBox, strokeBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, crossesBox, distance, overlaps, towards } from '../../model/canvas/geometry.ts';
import type { Box, Label, Point, Polyline } from '../../model/canvas/geometry.ts';
import { FONT_SIZE, measureEms } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Drawing } from '../plot/drawing.ts';
import { getArrowLayout } from './arrow-layout.ts';
import { STEP_RADIUS, steps, type StepMark } from './steps.ts';

export interface CaptionMark extends Box {
  readonly number: number;
  readonly lines: readonly Label[];
  /** The line from the step's disc to the card. */
  readonly leader: Polyline;
  readonly isViolation: boolean;
}

export interface CaptionLayer {
  readonly captions: readonly CaptionMark[];
}

export const captions = {
  /** A caption with no free place is omitted. The last steps matter most, so they choose first. */
  layOut(drawing: Drawing): readonly CaptionMark[] {
    const marks = steps.layOut(drawing).toReversed();
    return marks.flatMap((mark) => placeCaption(drawing, mark) ?? []).reverse();
  },

  paint(brush: Brush, { captions }: CaptionLayer, palette: Palette): void {
    for (const { leader, isViolation } of captions) {
      strokePath(brush, leader, { color: isViolation ? palette.bad : palette.faint, width: 1 });
    }
    for (const caption of captions) {
      const { lines, isViolation } = caption;
      const color = isViolation ? palette.bad : palette.ink;
      brush.globalAlpha = 0.93;
      fillBox(brush, caption, palette.paper, 4);
      brush.globalAlpha = 1;
      strokeBox(brush, caption, { color: isViolation ? color : palette.faint, width: 1 }, 4);
      for (const line of lines) drawLabel(brush, line, { face: 'words', color });
    }
  },
};

const PADDING = { x: 6, y: 2 } as const;
/** Costs of a position, in pixels of distance from the disc. */
const COST = { crossing: 55, keyCrossing: 85, secondLine: 9, smaller: 22, max: 520 } as const;
const FRAME_FACTOR = 4;
/** A card further than this from its disc repeats the step's number. */
const MAX_NEAR = 54;
/** Vertical distances from the disc's centre to the card's near edge. */
const RISES = [15, 24, 36, 50, 68, 90, 116, 150, 190] as const;
/** Horizontal positions of the card's centre, in card widths from the disc. */
const SHIFTS = [0, 0.25, -0.25, 0.48, -0.48, 0.62, -0.62, 0.85, -0.85] as const;

interface Card {
  readonly texts: readonly string[];
  readonly size: number;
  readonly width: number;
  readonly height: number;
  readonly cost: number;
}

function placeCaption(drawing: Drawing, mark: StepMark): CaptionMark | null {
  const { label, number, isViolation } = mark.step;
  if (label === undefined) return null;
  let best: { readonly card: Card; readonly box: Box } | null = null;
  let limit: number = COST.max;
  const near = listCards(label, drawing.fontSize);
  const others = steps.layOut(drawing).filter((one) => one !== mark);
  // A line alone does not tie a card to its step, if it is far away or as near to another.
  const distant = listCards(`${number}: ${label}`, drawing.fontSize);
  for (const card of [...near, ...distant]) {
    for (const box of listBoxes(drawing, mark, card, () => limit - card.cost)) {
      const away = measureGap(box, mark);
      const base = card.cost + away;
      if (base >= limit || !drawing.placer.isFree(box)) continue;
      const isOwn = away <= MAX_NEAR && !others.some((one) => measureGap(box, one) < away + 8);
      if (isOwn !== near.includes(card)) continue;
      const cost = base + priceObstacles(drawing, box, mark);
      if (cost < limit) [best, limit] = [{ card, box }, cost];
    }
  }
  if (!best) return null;
  const { card, box } = best;
  drawing.placer.block({ ...box, left: box.left - 3, right: box.right + 3 });
  const end = findNearestPoint(box, mark);
  const lines = card.texts.map((text, line): Label => {
    const y = box.top + PADDING.y + (line + 0.5) * (card.size + 3) + 0.5;
    return { text, x: (box.left + box.right) / 2, y, align: 'center', size: card.size };
  });
  return { ...box, number, lines, isViolation, leader: [towards(mark, end, STEP_RADIUS), end] };
}

/** Returns the text on one line and on two, at the drawing's size and at the smallest. */
function listCards(text: string, fontSize: number): Card[] {
  const spaces = Array.from(text.matchAll(/ /g), ({ index }) => index);
  const [middle] = spaces.sort(
    (a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length),
  );
  const wrapped = middle === undefined ? [] : [[text.slice(0, middle), text.slice(middle + 1)]];
  return [...new Set([fontSize, FONT_SIZE])].flatMap((size) =>
    [[text], ...wrapped].map((texts) => ({
      texts,
      size,
      width: Math.max(...texts.map((line) => measureEms(line) * size)) + 2 * PADDING.x,
      height: texts.length * (size + 3) + 2 * PADDING.y,
      cost: (texts.length - 1) * COST.secondLine + (size < fontSize ? COST.smaller : 0),
    })),
  );
}

/**
 * Yields the positions above and below the disc, nearest first, and moved inside the plot.
 * @param getMaxRise the vertical distance beyond which no position can be the best
 */
function* listBoxes(
  { plot: { area } }: Drawing,
  disc: Point,
  { width, height }: Card,
  getMaxRise: () => number,
): Iterable<Box> {
  for (const rise of RISES) {
    if (rise >= getMaxRise()) return;
    for (const shift of SHIFTS) {
      const x = Math.max(
        area.left + width / 2,
        Math.min(area.right - width / 2, disc.x + shift * width),
      );
      yield boxAround({ x, y: disc.y - rise - height / 2 }, width, height);
      yield boxAround({ x, y: disc.y + rise + height / 2 }, width, height);
    }
  }
}

/** A card must not cover a lane. It should cover no arrow, and stay beside its own lane. */
function priceObstacles(drawing: Drawing, box: Box, disc: StepMark): number {
  const { rows } = drawing.plot;
  if (
    rows.some(({ y, half }) => overlaps(box, { ...box, top: y - half - 2, bottom: y + half + 2 }))
  ) {
    return Infinity;
  }
  const passed = rows.filter(({ y }) => (y - disc.anchor.y) * (y - box.top) < 0).length;
  // A frame has the step's sentence below it, so its caption may move further away.
  const factor = getFigure(drawing.traceIndex.trace)?.frame ? FRAME_FACTOR : 1;
  return getArrowLayout(drawing).front.reduce((sum, { points, isKey }) => {
    const cost = factor * (isKey ? COST.keyCrossing : COST.crossing);
    return sum + (crossesBox(points, box) ? cost : 0);
  }, passed * COST.keyCrossing);
}

function measureGap(box: Box, point: Point): number {
  return distance(point, findNearestPoint(box, point));
}

function findNearestPoint({ left, right, top, bottom }: Box, { x, y }: Point): Point {
  return { x: Math.max(left + 4, Math.min(right - 4, x)), y: Math.max(top, Math.min(bottom, y)) };
}
