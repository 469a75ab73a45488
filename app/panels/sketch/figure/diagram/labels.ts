/**
 * The labels of a diagram's figure. Each takes its cheapest place that overlaps no other label, and
 * none is omitted. A cost is in pixels of the figure's width that it would be worth to avoid it.
 */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { getCrossingId } from '../../../../../sim-core/sketches/diagram/columns.ts';
import { between } from '../../../../model/canvas/geometry.ts';
import type { Box, Label, Point } from '../../../../model/canvas/geometry.ts';
import { anchorBox, LabelPlacer, LINE_HEIGHT } from '../../../../model/canvas/label-placer.ts';
import { textWidth } from '../../../../model/canvas/label-placer.ts';
import { NAME_SIZE } from '../scene/scene.ts';
import type { Flaw } from './flaws.ts';
import { pad, passesThrough, type Line } from './lines.ts';
import { getInnerSide, LEADING, TAG_OFFSET, type Metrics, type Tag } from './metrics.ts';
import type { Skeleton } from './sweep.ts';

export type Caption = Spot & Flaw;

export interface Captions {
  /** By event. */
  readonly tags: readonly Caption[];
  readonly cuts: readonly Caption[];
  /** By message. One without a name has none. */
  readonly messages: ReadonlyMap<number, Caption>;
}

interface Spot {
  readonly labels: readonly Label[];
  readonly boxes: readonly Box[];
  readonly cost: number;
}

/** The cost of a line through a label. */
export const FAULT = 1000;

export function placeCaptions(metrics: Metrics, { xs, lines }: Skeleton): Captions {
  const { diagram, ys, cutTop } = metrics;
  const placer = new LabelPlacer({ left: 0, top: 0, right: Infinity, bottom: Infinity });
  const site = { placer, lines };
  const cuts = diagram.cuts.map(({ name }, cut) => {
    const id = getCrossingId(diagram, cut, 0);
    const spots = listCutSpots(name || 'cut', { x: getItem(xs, id), y: cutTop });
    return place(site, spots, [id], null);
  });
  const tags = diagram.events.map(({ process }, id) => {
    const dot = { x: getItem(xs, id), y: getItem(ys, process) };
    const isOuter = process === 0 || process === ys.length - 1;
    const side = isOuter ? -getInnerSide(metrics, process) : -1;
    const spots = listTagSpots(getItem(metrics.tags, id), dot, side, isOuter);
    return place(site, spots, [id], null);
  });
  const messages = new Map<number, Caption>();
  for (const line of lines) {
    const name = line.kind === 'message' ? getItem(diagram.messages, line.index).name : '';
    if (name === '') continue;
    messages.set(line.index, place(site, listMessageSpots(name, line, ys), line.stops, line));
  }
  return { tags, cuts, messages };
}

interface Site {
  readonly placer: LabelPlacer;
  readonly lines: readonly Line[];
}

/** The room between two labels on one level, so that they do not read as one. */
const SPACE = 6;
/** A message's name that is this near to another line could be taken for that line's. */
const AMBIGUITY = { distance: 9, cost: 110 } as const;

/** @param spots the cheapest first */
function place(site: Site, spots: Iterable<Spot>, stops: readonly number[], own: Line | null) {
  const { placer, lines } = site;
  const findLine = (boxes: readonly Box[]): Line | undefined =>
    lines.find((line) => line !== own && boxes.some((box) => passesThrough(line, box)));
  let best: Caption | null = null;
  let first: Spot | null = null;
  const suspects = [...stops];
  for (const spot of spots) {
    first ??= spot;
    if (best && spot.cost >= best.cost) break;
    const { labels, boxes } = spot;
    if (!boxes.every((box) => placer.isFree(box))) continue;
    const through = findLine(boxes);
    const near = through ?? (own && findLine([pad(boxes[0]!, AMBIGUITY.distance)]));
    if (near) suspects.push(...near.stops);
    const cost = spot.cost + (through ? weighFault(boxes, findLine) : near ? AMBIGUITY.cost : 0);
    if (!best || cost < best.cost) best = { labels, boxes, cost, suspects };
  }
  best ??= { ...slideUntilFree(placer, first!), suspects };
  for (const box of best.boxes) {
    placer.block(
      own ? pad(box, SPACE) : { ...box, left: box.left - SPACE, right: box.right + SPACE },
    );
  }
  return best;
}

/** A crossed name is worse than a crossed stamp, which a question hides. */
function weighFault(boxes: readonly Box[], findLine: (boxes: readonly Box[]) => Line | undefined) {
  return findLine(boxes.slice(0, 1)) ? 1.5 * FAULT : FAULT;
}

/** The last resort, for a label whose places are all taken. */
function slideUntilFree(placer: LabelPlacer, spot: Spot): Spot {
  for (let by = SPACE; ; by += SPACE) {
    const boxes = spot.boxes.map((box) => ({ ...box, left: box.left + by, right: box.right + by }));
    if (!boxes.every((box) => placer.isFree(box))) continue;
    const labels = spot.labels.map((label) => ({ ...label, x: label.x + by }));
    return { labels, boxes, cost: 2 * FAULT };
  }
}

/** The name stays over its dot if only the stamps must give way. */
const ALIGNMENTS = [
  { align: 'center', shift: 0, cost: 0 },
  { align: 'left', shift: -5, cost: 20 },
  { align: 'right', shift: 5, cost: 20 },
  { align: 'left', shift: 7, cost: 30 },
  { align: 'right', shift: -7, cost: 30 },
] as const;

const TAG_PLACES = { outer: listTagPlaces(60), inner: listTagPlaces(3) };

/** @param otherSide the cost of the side that the lane does not prefer */
function listTagPlaces(otherSide: number) {
  const flipped = ALIGNMENTS.map((one) => ({ ...one, flip: -1, cost: one.cost + otherSide }));
  const places = [...ALIGNMENTS.map((one) => ({ ...one, flip: 1 })), ...flipped];
  return places.sort((a, b) => a.cost - b.cost);
}

function* listTagSpots({ lines }: Tag, dot: Point, side: number, isOuter: boolean): Iterable<Spot> {
  for (const { align, shift, flip, cost } of TAG_PLACES[isOuter ? 'outer' : 'inner']) {
    const labels: Label[] = [];
    const boxes: Box[] = [];
    let depth = TAG_OFFSET;
    for (const { text, size, width } of lines) {
      const y = dot.y + side * flip * (depth + (size + LEADING) / 2);
      const label = { text, size, align, x: dot.x + shift, y };
      labels.push(label);
      boxes.push(anchorBox(width, label));
      depth += size + LEADING;
    }
    yield { labels, boxes, cost };
  }
}

/** Fractions of an arrow's length. */
const FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8] as const;
const OFF_CENTRE = 40;
const ON_THE_LINE = 50;
/** Nearer to a lane, a message's name would seem to name an event. */
const LANE_CLEARANCE = 25;

/** A message's name is beside its arrow, or else on it. */
function* listMessageSpots(text: string, { path }: Line, ys: readonly number[]): Iterable<Spot> {
  // A bent arrow's middle segment is its level part. A bow has a middle point instead.
  const middle = Math.floor(path.length / 2);
  const a = path[path.length % 2 ? 0 : middle - 1]!;
  const b = path[middle]!;
  const width = textWidth(text, 'words');
  const aside = measureAside(width, a.y === b.y ? Infinity : Math.abs((b.x - a.x) / (b.y - a.y)));
  const toSpot = ({ x, y }: Point, cost: number): Spot => {
    const label = { text, x, y, align: 'center' } as const;
    return { labels: [label], boxes: [anchorBox(width, label)], cost };
  };
  for (const sides of [[1, -1], [0]]) {
    for (const fraction of FRACTIONS) {
      const { x, y } = between(a, b, fraction);
      const cost = OFF_CENTRE * Math.abs(fraction - 0.5) + (sides[0] === 0 ? ON_THE_LINE : 0);
      for (const side of sides) {
        const at = { x: x + side * aside.x, y: y + side * aside.y };
        if (ys.every((lane) => Math.abs(lane - at.y) > LANE_CLEARANCE)) yield toSpot(at, cost);
      }
    }
  }
  yield toSpot(between(a, b, 0.5), FAULT);
}

/** Returns the offset at which a label clears a line: above a flat one, and else beside it. */
function measureAside(width: number, slant: number): Point {
  const half = { x: width / 2 + 5, y: LINE_HEIGHT / 2 + 1 };
  const up = half.y + half.x / slant;
  return slant > 1.5 && up < LINE_HEIGHT + 2
    ? { x: 0, y: -up }
    : { x: half.x + half.y * slant, y: 0 };
}

/** A cut's name is above the upper end of its line. */
function* listCutSpots(text: string, { x, y }: Point): Iterable<Spot> {
  const width = textWidth(text, 'value', NAME_SIZE);
  for (const { align, shift, cost } of ALIGNMENTS) {
    const label = { text, x: x + shift, y: y - 11, align, size: NAME_SIZE };
    yield { labels: [label], boxes: [anchorBox(width, label)], cost };
  }
}
