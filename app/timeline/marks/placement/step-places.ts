/**
 * Places of the steps' discs and captions. Every disc first gets a place beside its event. Each
 * then moves to where it costs least with its caption, so that no caption displaces another disc.
 */
import {
  between,
  boxAround,
  crossesBox,
  distance,
  overlaps,
} from '../../../model/canvas/geometry.ts';
import type { Box, Label, Point } from '../../../model/canvas/geometry.ts';
import { FONT_SIZE, textWidth } from '../../../model/canvas/label-placer.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { listCrossingPaths } from './clear-spots.ts';
import { findCovered } from './lane-boxes.ts';

export const STEP_RADIUS = 10;

/** The position of a step's event. */
export interface StepTarget extends Point {
  /** Half the height of the mark that is there. */
  readonly half: number;
  /** Half the width of the step's disc. */
  readonly radius: number;
  readonly label: string | undefined;
  /** Keeps the disc above its event (-1) or below it (1). */
  readonly side?: number;
}

type Disc = Pick<StepTarget, 'x' | 'y' | 'radius'>;

export interface StepPlace {
  readonly disc: Disc;
  readonly caption: Caption | null;
}

export interface Caption extends Box {
  readonly lines: readonly Label[];
}

/** Costs of a place, in pixels of distance from the event. */
const COST = {
  below: 2,
  before: 4,
  stacked: 10,
  smaller: 14,
  secondLine: 16,
  crossing: 110,
  adjoining: 130,
  nearOtherLane: 70,
  passedLane: 250,
  max: 900,
} as const;
const COVER_COST = { nothing: 0, line: 45, box: 420 } as const;
/** A narrow plot has no room for every caption, and keeps those that cover little. */
const NARROW = { width: 400, maxCost: 320 } as const;
/** The area around an event in which its caption can be. */
const REACH = { width: 800, height: 320 } as const;
/** Space between a disc and its event or caption. */
const GAP = 5;

/** Offsets from the nearest places above and below the event, the cheapest first. */
const OFFSETS = [0, -GAP, 14, 32, 56, 84, -GAP - STEP_RADIUS]
  .flatMap((rise) =>
    [0, 14, -14, 30, -30, 54, -54, 86, -86].flatMap((shift) =>
      [-1, 1].map((side) => {
        const cost = Math.hypot(1.2 * shift, rise) + (side > 0 ? COST.below : 0);
        return { rise, shift, side, cost };
      }),
    ),
  )
  .sort((a, b) => a.cost - b.cost);

/** A caption with no free place is omitted. The last steps matter most, so they choose first. */
export function placeSteps(drawing: Drawing, targets: readonly StepTarget[]): StepPlace[] {
  const places: StepPlace[] = [];
  const listCaptions = (): Box[] => places.flatMap(({ caption }) => caption ?? []);
  const listTaken = (own: number): Box[] =>
    places.flatMap((place, index) => (index === own ? [] : listBoxes(place)));
  for (const target of targets) {
    const place = findPlace(drawing, { ...target, label: undefined }, listTaken(-1));
    places.push(place ?? { disc: target, caption: null });
  }
  for (const [index, target] of [...targets.entries()].reverse()) {
    if (target.label)
      places[index] =
        findPlace(drawing, target, listTaken(index), listCaptions()) ?? places[index]!;
  }
  for (const box of listTaken(-1)) drawing.placer.block(box);
  return places;
}

function getDiscBox(disc: Disc): Box {
  return boxAround(disc, 2 * disc.radius, 2 * STEP_RADIUS - 2);
}

function widen(box: Box, by: number): Box {
  return { left: box.left - by, right: box.right + by, top: box.top, bottom: box.bottom };
}

export function listBoxes({ disc, caption }: StepPlace): Box[] {
  const own = boxAround(disc, 2 * disc.radius + 2, 2 * STEP_RADIUS + 2);
  return caption ? [own, widen(caption, GAP)] : [own];
}

function findPlace(
  drawing: Drawing,
  target: StepTarget,
  taken: readonly Box[],
  captions: readonly Box[] = [],
): StepPlace | null {
  const { area } = drawing.plot;
  const { radius } = target;
  const nearby = listCrossingPaths(drawing, boxAround(target, REACH.width, REACH.height));
  const price = (box: Box, margin: number, most: number): number => {
    if (!drawing.placer.isFree(box)) return Infinity;
    const padded = widen(box, margin);
    for (const other of taken) if (overlaps(other, padded)) return Infinity;
    // Two captions above each other would read as one sentence.
    const tall = {
      left: box.left,
      right: box.right,
      top: box.top - margin,
      bottom: box.bottom + margin,
    };
    let cost = captions.some((other) => overlaps(other, tall)) ? COST.adjoining : 0;
    for (const path of nearby) {
      if (crossesBox(path, box)) cost += COST.crossing;
      if (cost >= most) return Infinity;
    }
    return cost + COVER_COST[findCovered(drawing, box)];
  };
  const shapes = target.label ? listShapes(target.label, drawing.fontSize) : [];
  let best: StepPlace | null = null;
  let limit: number =
    target.label && area.right - area.left < NARROW.width ? NARROW.maxCost : COST.max;
  for (const { rise, shift, side, cost } of OFFSETS) {
    if (cost >= limit) break;
    if (target.side === -side) continue;
    const x = Math.max(area.left + radius, Math.min(area.right - radius, target.x + shift));
    const disc = { radius, x, y: target.y + side * (target.half + GAP + STEP_RADIUS + rise) };
    const own = cost + price(getDiscBox(disc), 0, limit - cost);
    if (own >= limit) continue;
    const base = own + priceStem(drawing, target, disc, taken);
    if (shapes.length === 0 && base < limit) {
      best = { disc, caption: null };
      limit = base;
    }
    for (const shape of shapes) {
      if (base + shape.cost >= limit) continue;
      const box = locateCaption(disc, side, shape);
      // A caption is further from another disc than from its own.
      const total =
        base + shape.cost + price(box, 2 * GAP, limit - base - shape.cost) * shape.texts.length;
      if (total < limit) {
        best = { disc, caption: fillCaption(box, shape) };
        limit = total;
      }
    }
  }
  return best;
}

/** Beside another lane, the step would seem to happen there. Its line should cross no text. */
function priceStem(
  { plot, placer }: Drawing,
  target: StepTarget,
  disc: Disc,
  taken: readonly Box[],
): number {
  const isNearer = plot.rows.some(
    ({ y }) => Math.abs(y - disc.y) + GAP < Math.abs(target.y - disc.y),
  );
  const passed = plot.rows.filter(({ y }) => (y - disc.y) * (y - target.y) < 0).length;
  const foot = { x: target.x, y: target.y + Math.sign(disc.y - target.y) * target.half };
  const stem = disc.x < foot.x ? [disc, foot] : [foot, disc];
  const crosses =
    distance(disc, foot) > 2 * STEP_RADIUS &&
    (taken.some((box) => crossesBox(stem, box)) ||
      [0.2, 0.4, 0.6].some((part) => !placer.isFree(boxAround(between(foot, disc, part), 1, 1))));
  return (
    (isNearer ? COST.nearOtherLane : 0) + passed * COST.passedLane + (crosses ? COST.crossing : 0)
  );
}

interface CaptionShape {
  readonly texts: readonly string[];
  readonly size: number;
  readonly width: number;
  /** True for a caption above or below its disc. */
  readonly isStacked?: boolean;
  readonly align: Label['align'];
  readonly cost: number;
}

/** Returns the text on one line and on two, in each size and on each side of the disc. */
function listShapes(text: string, fontSize: number): CaptionShape[] {
  const spaces = Array.from(text.matchAll(/ /g), ({ index }) => index);
  const [middle] = spaces.sort(
    (a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length),
  );
  const wrapped = middle === undefined ? [] : [[text.slice(0, middle), text.slice(middle + 1)]];
  return [...new Set([fontSize, FONT_SIZE])].flatMap((size) =>
    [[text], ...wrapped].flatMap((texts): CaptionShape[] => {
      const width = Math.max(...texts.map((line) => textWidth(line, 'value', size)));
      const cost = (texts.length - 1) * COST.secondLine + (size < fontSize ? COST.smaller : 0);
      return [
        { texts, size, width, align: 'left', cost },
        { texts, size, width, align: 'right', cost: cost + COST.before },
        ...(['center', 'left', 'right'] as const).map((align) => {
          return { texts, size, width, align, isStacked: true, cost: cost + COST.stacked };
        }),
      ];
    }),
  );
}

/** @param side the direction away from the lane, in which a second line goes */
function locateCaption(
  { x, y, radius }: Disc,
  side: number,
  { texts, size, width, align, isStacked }: CaptionShape,
): Box {
  const height = texts.length * (size + 2);
  const direction = align === 'center' ? 0 : align === 'left' ? 1 : -1;
  if (isStacked) {
    const centre = {
      x: x + direction * (width / 2 - radius),
      y: y + side * (STEP_RADIUS + 2 + height / 2),
    };
    return boxAround(centre, width, height);
  }
  const shift = direction * (radius + GAP + width / 2);
  return boxAround({ x: x + shift, y: y + (side * (height - size - 2)) / 2 }, width, height);
}

function fillCaption(box: Box, { texts, size, align }: CaptionShape): Caption {
  const x = align === 'center' ? (box.left + box.right) / 2 : box[align];
  const lines = texts.map((text, line): Label => {
    return { text, x, y: box.top + (line + 0.5) * (size + 2) + 0.5, align, size };
  });
  return { ...box, lines };
}
