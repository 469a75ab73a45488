/**
 * Node layout: a ring with clients outside it, or columns by group. The layout depends only on the
 * nodes, their message pairs and the available space, so a run always looks the same.
 *
 *      A ──     S1           A     S1
 *            S5    S2
 *      B ──   S4  S3         B     S2
 */
import type { NodeInfo } from '../../../../sim-core/trace/columns.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import type { LanePair, Communication } from './communication.ts';

export const SHAPES = ['ring', 'columns'] as const;
export type LayoutShape = (typeof SHAPES)[number];

/** In CSS pixels. */
export interface StageSize {
  readonly width: number;
  readonly height: number;
}

/** A node's radius, and the space that its timers and captions need around its centre. */
interface NodeSize {
  readonly name: 'large' | 'middle' | 'compact' | 'small';
  readonly radius: number;
  readonly aside: number;
  readonly above: number;
  readonly below: number;
}

export interface Placement {
  readonly shape: LayoutShape;
  readonly size: NodeSize;
  readonly room: StageSize;
  /** Node centres, by lane. */
  readonly at: readonly Point[];
}

/**
 * Largest first. The last is the fallback for many nodes. `below` is the radius, a gap of 12 pixels
 * and the lines of the note.
 */
const SIZES: readonly NodeSize[] = [
  { name: 'large', radius: 30, aside: 58, above: 46, below: 86 },
  { name: 'middle', radius: 21, aside: 40, above: 33, below: 59 },
  { name: 'compact', radius: 15, aside: 27, above: 28, below: 39 },
  { name: 'small', radius: 11, aside: 14, above: 14, below: 14 },
];

export type NodeGroups = readonly Pick<NodeInfo, 'group'>[];
export type Connectivity = Pick<Communication, 'pairs' | 'callers'>;

/** Chooses a ring if peers talk to each other, and columns otherwise. */
export function chooseShape(nodes: NodeGroups, connectivity: Connectivity): LayoutShape {
  return findPeers(nodes, connectivity.pairs).length > 0 ? 'ring' : 'columns';
}

export function layOutNodes(
  nodes: NodeGroups,
  connectivity: Connectivity,
  shape: LayoutShape,
  room: StageSize,
): Placement {
  let at: readonly Point[] = [];
  for (const size of SIZES) {
    at =
      shape === 'ring'
        ? layOutOnRing(nodes, connectivity, size, room)
        : layOutInColumns(nodes, connectivity, size, room);
    if (fits(at, size, room)) return { shape, size, room, at };
  }
  return { shape, size: SIZES.at(-1)!, room, at };
}

function listGroups(nodes: NodeGroups): number[][] {
  const groups = new Map<string, number[]>();
  nodes.forEach(({ group }, lane) => groups.set(group, [...(groups.get(group) ?? []), lane]));
  return [...groups.values()];
}

/** Returns the largest group whose members talk to each other, or an empty list. */
export function findPeers(nodes: NodeGroups, pairs: readonly LanePair[]): readonly number[] {
  const rings = listGroups(nodes).filter((lanes) => {
    const within = pairs.filter((pair) => pair.lanes.every((lane) => lanes.includes(lane)));
    return lanes.length >= 3 && within.length >= lanes.length - 1;
  });
  return rings.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

function layOutOnRing(
  nodes: NodeGroups,
  { pairs }: Connectivity,
  size: NodeSize,
  room: StageSize,
): Point[] {
  const peers = findPeers(nodes, pairs);
  const inside = peers.length > 0 ? peers : nodes.map((_, lane) => lane);
  const outside = nodes.map((_, lane) => lane).filter((lane) => !inside.includes(lane));
  const isWide = room.width >= 0.8 * room.height;
  const facing = assignSides(inside, outside, pairs, isWide);
  const circle = fitCircle(size, room, isWide, facing);
  const at: Point[] = [];
  inside.forEach((lane, place) => (at[lane] = onCircle(circle, place / inside.length)));
  const [before, behind] = facing;
  for (const [lanes, side] of [[before, -1] as const, [behind, 1] as const]) {
    placeOutside(at, lanes, { circle, side, isWide, size, room });
  }
  return at;
}

interface Circle extends Point {
  readonly radius: number;
}

/** Clockwise from the top. */
function onCircle({ x, y, radius }: Circle, turn: number): Point {
  const angle = (turn - 0.25) * 2 * Math.PI;
  return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
}

type Facing = readonly [before: readonly number[], behind: readonly number[]];

/**
 * Puts each node outside the ring on the side of the ring nodes that it talks to most. The default
 * is the first side.
 */
function assignSides(
  inside: readonly number[],
  outside: readonly number[],
  pairs: readonly LanePair[],
  isWide: boolean,
): Facing {
  const unit = { x: 0, y: 0, radius: 1 };
  const leaning = outside.map((lane) => {
    const lean = { x: 0, y: 0, sent: 0 };
    for (const { lanes, messages } of pairs) {
      const place = inside.findIndex((peer) => lanes.includes(peer));
      if (!lanes.includes(lane) || place < 0) continue;
      const { x, y } = onCircle(unit, place / inside.length);
      lean.x += x * messages;
      lean.y += y * messages;
      lean.sent += messages;
    }
    const [across, along] = isWide ? [lean.x, lean.y] : [lean.y, lean.x];
    return { lane, across: across / Math.max(1, lean.sent), along };
  });
  leaning.sort((a, b) => a.along - b.along || a.lane - b.lane);
  const onSide = (isBehind: boolean) =>
    leaning.filter(({ across }) => across > 0.4 === isBehind).map(({ lane }) => lane);
  return [onSide(false), onSide(true)];
}

/**
 * Returns the largest circle that leaves room for the outer nodes, with the whole layout centred.
 */
function fitCircle(size: NodeSize, room: StageSize, isWide: boolean, facing: Facing): Circle {
  const [before, behind] = facing.map((lanes) => getDepth(lanes.length, size, room, isWide));
  const taken = (before ?? 0) + (behind ?? 0);
  const width = room.width - (isWide ? taken : 0) - 2 * size.aside;
  const height = room.height - (isWide ? 0 : taken) - size.above - size.below;
  const radius = Math.max(0, Math.min(width, height) / 2);
  const shift = ((before ?? 0) - (behind ?? 0)) / 2;
  return {
    x: room.width / 2 + (isWide ? shift : 0),
    y: (room.height + size.above - size.below) / 2 + (isWide ? 0 : shift),
    radius,
  };
}

/** Returns the space needed by the nodes outside the ring, including their links. */
function getDepth(count: number, size: NodeSize, room: StageSize, isWide: boolean): number {
  if (count === 0) return 0;
  const nodeExtent = isWide ? 2 * size.aside : size.above + size.below;
  return nodeExtent * countRanks(count, size, room, isWide) + size.radius;
}

function countRanks(count: number, size: NodeSize, room: StageSize, isWide: boolean): number {
  const nodeExtent = isWide ? size.above + size.below : 2 * size.aside;
  const perRank = Math.max(1, Math.floor((isWide ? room.height : room.width) / nodeExtent));
  return Math.ceil(count / perRank);
}

interface SidePlacement {
  readonly circle: Circle;
  readonly side: 1 | -1;
  readonly isWide: boolean;
  readonly size: NodeSize;
  readonly room: StageSize;
}

/** Maximum gap to the ring. Spare space widens the gap, so that in-flight messages are visible. */
const MAX_GAP = 150;

function placeOutside(at: Point[], lanes: readonly number[], placement: SidePlacement): void {
  const { circle, side, isWide, size, room } = placement;
  const ranks = countRanks(lanes.length, size, room, isWide);
  const perRank = Math.ceil(lanes.length / Math.max(1, ranks));
  const deep = isWide ? 2 * size.aside : size.above + size.below;
  const [reach, free] = isWide
    ? [size.aside, side < 0 ? circle.x : room.width - circle.x]
    : [side < 0 ? size.above : size.below, side < 0 ? circle.y : room.height - circle.y];
  const edge = free - circle.radius - deep / 2 - reach - deep * (ranks - 1);
  const away = circle.radius + deep / 2 + Math.max(size.radius, Math.min(edge, MAX_GAP));
  lanes.forEach((lane, place) => {
    const rank = Math.floor(place / perRank);
    const inRank = Math.min(perRank, lanes.length - rank * perRank);
    const across = side * (away + deep * rank);
    const spread = isWide ? room.height : room.width;
    const lead = isWide ? (size.above - size.below) / 2 : 0;
    const along = spread / 2 + lead + getOffset(place % perRank, inRank, { spread, size, isWide });
    at[lane] = isWide ? { x: circle.x + across, y: along } : { x: along, y: circle.y + across };
  });
}

interface Rank {
  /** Length of the row or column. */
  readonly spread: number;
  readonly size: NodeSize;
  /** True for a column. */
  readonly isWide: boolean;
}

/** Returns the offset from the middle of a row or column. */
function getOffset(place: number, count: number, { spread, size, isWide }: Rank): number {
  const nodeExtent = isWide ? size.above + size.below : 2 * size.aside;
  return (place - (count - 1) / 2) * Math.min(spread / count, nodeExtent * 1.5);
}

/** With wider spacing, a group would no longer look like a group. */
const MAX_COLUMN_WIDTH = 340;

/**
 * Puts callers on the left and servers on the right. Each group gets as many columns as it needs.
 */
function layOutInColumns(
  nodes: NodeGroups,
  { callers }: Connectivity,
  size: NodeSize,
  room: StageSize,
): Point[] {
  const isCalling = (lanes: readonly number[]) => lanes.some((lane) => callers.has(lane));
  const ordered = listGroups(nodes).toSorted((a, b) => Number(isCalling(b)) - Number(isCalling(a)));
  const columns = ordered.flatMap((lanes) => {
    const ranks = countRanks(lanes.length, size, room, true);
    const rows = Math.ceil(lanes.length / ranks);
    return Array.from({ length: ranks }, (_, rank) => lanes.slice(rank * rows, (rank + 1) * rows));
  });
  const across = Math.min(room.width / Math.max(1, columns.length), MAX_COLUMN_WIDTH);
  const at: Point[] = [];
  const rank: Rank = { spread: room.height, size, isWide: true };
  columns.forEach((lanes, column) => {
    const x = room.width / 2 + (column - (columns.length - 1) / 2) * across;
    const middle = (room.height + size.above - size.below) / 2;
    lanes.forEach((lane, row) => {
      at[lane] = { x, y: middle + getOffset(row, lanes.length, rank) };
    });
  });
  return at;
}

/** True if every node is inside the area and no two overlap. */
function fits(at: readonly Point[], size: NodeSize, room: StageSize): boolean {
  const { aside, above, below } = size;
  const isWithin = ({ x, y }: Point) =>
    x >= aside - 1 && x <= room.width - aside + 1 && y >= above - 1 && y <= room.height - below + 1;
  const isFree = (a: Point, place: number) =>
    at
      .slice(place + 1)
      .every((b) => Math.abs(a.x - b.x) >= 2 * aside || Math.abs(a.y - b.y) >= above + below);
  return at.every(isWithin) && at.every(isFree);
}
