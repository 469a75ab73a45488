/**
 * Ring layout. Ids run clockwise from 0 at the top, and a node is at the end of its range. If two
 * nodes claim overlapping ranges, as in a split ring, the second range is drawn further in.
 */
import { arcsOverlap, ID_COUNT, type Arc } from '../../../../scenarios/shared/circle.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { arcPath, onCircle, type Circle } from '../shared/circle.ts';
import type { HiveRing, RingEntry, RingNode } from './ring.ts';

export interface DrawnRing {
  readonly ranges: readonly DrawnRange[];
  readonly nodes: readonly (LabelledPoint & { readonly node: RingNode })[];
  readonly entries: readonly DrawnEntry[];
}

interface DrawnRange {
  readonly node: RingNode;
  /** SVG path data. */
  readonly path: string;
}

export interface RingPoint {
  readonly x: number;
  readonly y: number;
}

/** A point with a label. */
export interface LabelledPoint extends RingPoint {
  /** '' for no label. */
  readonly words: string;
  readonly label: Label;
}

interface Label extends RingPoint {
  readonly anchor: 'start' | 'end';
}

interface DrawnEntry extends LabelledPoint {
  readonly entry: RingEntry;
  /** Position of the node that stores the entry, or null unless the entry is stray. */
  readonly store: RingPoint | null;
}

/** Margin for node names, in CSS pixels. */
const MARGIN = { x: 96, y: 20 } as const;
/** Limits of the radius, in CSS pixels. */
const RADII = { least: 36, most: 120 } as const;
/** Minimum radius for labels inside the ring. */
const ROOMY = 46;
/** Distance between nested ranges. */
const STEP = 7;
/** Angle between adjacent ranges. */
const GAP = 0.06;
const LINE = 13;

export function layOutRing({ nodes, entries }: HiveRing, room: Size): DrawnRing {
  const circle = fitCircle(room);
  const spots = new Map(nodes.map(({ name, id }) => [name, pointAt(circle, id)]));
  return {
    ranges: layOutRanges(nodes, circle),
    nodes: separateLabels(
      nodes.map((node) => ({ node, words: formatNode(node), ...spotAt(circle, node.id, 11) })),
    ),
    entries: separateLabels(
      entries.map((entry, place) => {
        // An entry on two nodes has one position and gets one label.
        const isFirst = entries.findIndex(({ alias }) => alias === entry.alias) === place;
        return {
          entry,
          words: isFirst && circle.radius >= ROOMY ? entry.alias : '',
          ...spotAt(circle, entry.id, -13),
          store: entry.isStray ? (spots.get(entry.node) ?? null) : null,
        };
      }),
    ),
  };
}

function formatNode({ name, state }: RingNode): string {
  return state === 'stable' ? name : `${name} ${state}`;
}

function fitCircle({ width, height }: Size): Circle {
  const radius = Math.min(width / 2 - MARGIN.x, height / 2 - MARGIN.y, RADII.most);
  return { centre: { x: width / 2, y: height / 2 }, radius: Math.max(RADII.least, radius) };
}

/** Puts each range on the first track where it overlaps no other. */
function layOutRanges(nodes: readonly RingNode[], circle: Circle): readonly DrawnRange[] {
  const tracks: Arc[][] = [];
  return nodes.flatMap((node) => {
    const { owns } = node;
    if (owns === null) return [];
    const free = tracks.findIndex((arcs) => !arcs.some((arc) => arcsOverlap(arc, owns)));
    const track = free < 0 ? tracks.length : free;
    (tracks[track] ??= []).push(owns);
    return [{ node, path: rangePath({ ...circle, radius: circle.radius - track * STEP }, owns) }];
  });
}

function rangePath(circle: Circle, { after, upto }: Arc): string {
  const length = after === upto ? ID_COUNT : (upto - after + ID_COUNT) % ID_COUNT;
  const turn = (length / ID_COUNT) * 2 * Math.PI;
  const gap = Math.min(GAP, turn / 3);
  const from = toAngle(after) + gap;
  const until = toAngle(after) + turn - gap / 3;
  return arcPath(circle, from, until);
}

function toAngle(id: number): number {
  return (id / ID_COUNT) * 2 * Math.PI;
}

function pointAt(circle: Circle, id: number): RingPoint {
  return onCircle(circle, toAngle(id));
}

/** @param off the label's distance from the circle, negative for inside */
function spotAt(circle: Circle, id: number, off: number): RingPoint & { readonly label: Label } {
  const { x, y } = pointAt({ ...circle, radius: circle.radius + off }, id);
  const isRight = x >= circle.centre.x;
  const anchor = isRight === off > 0 ? 'start' : 'end';
  return { ...pointAt(circle, id), label: { x, y: y + 4, anchor } };
}

/** Moves overlapping labels down. */
function separateLabels<S extends LabelledPoint>(spots: readonly S[]): readonly S[] {
  const placed: S[] = [];
  for (const spot of spots.toSorted((a, b) => a.label.y - b.label.y)) {
    const above = placed.filter((other) => isBeside(other, spot)).map(({ label }) => label.y);
    const y = Math.max(spot.label.y, ...above.map((line) => line + LINE));
    placed.push({ ...spot, label: { ...spot.label, y } });
  }
  return placed;
}

function isBeside(a: LabelledPoint, b: LabelledPoint): boolean {
  const left = getExtent(a);
  const right = getExtent(b);
  return left.from < right.until && right.from < left.until;
}

/** Typical character width, in CSS pixels. */
const CHAR_WIDTH = 7;

function getExtent({ label: { x, anchor }, words }: LabelledPoint) {
  const width = words.length * CHAR_WIDTH;
  return anchor === 'start' ? { from: x, until: x + width } : { from: x - width, until: x };
}
