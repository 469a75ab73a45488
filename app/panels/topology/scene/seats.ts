/**
 * Seats: the place and size of each node, and of its buttons. Every arrangement produces seats, and
 * `buildLayout` completes them. A node with a long name grows sideways as far as there is room.
 */
import { boxAround, type Box, type Point } from '../../../model/canvas/geometry.ts';
import { FONT_SIZE, textWidth } from '../../../model/canvas/label-placer.ts';
import type { Sides } from '../../../model/run/sides.ts';
import type { Circle } from '../../systems/shared/circle.ts';
import type { LayoutShape, StageSize } from './layout.ts';

export type Direction = 'above' | 'below' | 'left' | 'right';

export interface Seat extends Point {
  /** 0 for a spare that is not drawn. Messages can still travel to its place. */
  readonly radius: number;
  /** The best place for the node's note. */
  readonly facing: Direction;
  /** The room for a client's buttons. */
  readonly commands?: Box;
  /** True for a client that reaches every side. No partition stops its links. */
  readonly isShared?: boolean;
  /** A hidden spare's place on each side that reaches it. */
  readonly bySide?: readonly (Point | null)[];
}

export interface Body extends Seat {
  /** Half the length of the straight part between the node's round ends. */
  readonly stretch: number;
}

export interface Seating {
  readonly shape: LayoutShape | 'rows' | 'dial';
  readonly room: StageSize;
  /** By lane. */
  readonly at: readonly Seat[];
  readonly sides: Sides;
  /** The height of the partition below each side but the last. */
  readonly dividers: readonly number[];
  /** The width that the partitions leave open on the left, for clients that reach every side. */
  readonly opening?: number;
  /** The room for the live cluster's own button, such as Heal. */
  readonly button?: Box;
  /** The band of a job ring. */
  readonly dial?: Circle & { readonly width: number; readonly hasJobs: boolean };
}

export interface Layout extends Seating {
  readonly at: readonly Body[];
  /** True while the nodes are on their way to these seats. */
  readonly isSliding?: boolean;
}

type Division = Pick<Seating, 'room' | 'dividers' | 'opening'>;
type Place = Pick<Seat, 'x' | 'y' | 'isShared'>;

/** Half the thickness of a partition. */
export const DIVIDER = 5;
/** The room around a node for its timer. */
export const HALO = 7;
/** A smaller node has no timer, and smaller letters. */
export const MIN_RADIUS = 12;
const MAX_HALF_WIDTH = 58;

export function buildLayout(seating: Seating, names: readonly string[]): Layout {
  const controls = listControls(seating);
  const at = seating.at.map((seat, lane): Body => {
    const wanted = measureHalfName(names[lane] ?? '');
    if (seat.radius === 0 || wanted <= seat.radius) return { ...seat, stretch: 0 };
    const half = Math.min(wanted, measureHalfWidth(seat, seating, controls));
    return { ...seat, stretch: Math.max(0, half - seat.radius) };
  });
  return { ...seating, at };
}

/** Returns half the width of a node that has room for its name. */
export function measureHalfName(name: string): number {
  return Math.min(MAX_HALF_WIDTH, textWidth(name, 'value', FONT_SIZE) / 2 + 6);
}

export function getBodyBox(body: Body, margin = 0): Box {
  const half = body.radius + margin;
  return boxAround(body, 2 * (half + body.stretch), 2 * half);
}

export function listControls({ at, button }: Seating): Box[] {
  return [...at.map(({ commands }) => commands), button].filter((box) => box !== undefined);
}

/** Returns the area of each side, from the top. Without a partition, there is one. */
export function listBands({ room, dividers, opening = 0 }: Division): Box[] {
  return [...dividers, room.height + DIVIDER].map((divider, index) => ({
    left: opening,
    right: room.width,
    top: (dividers[index - 1] ?? -DIVIDER) + DIVIDER,
    bottom: divider - DIVIDER,
  }));
}

export function listDividerBoxes({ room, dividers, opening = 0 }: Division): Box[] {
  return dividers.map((y) => ({
    left: opening,
    right: room.width,
    top: y - DIVIDER,
    bottom: y + DIVIDER,
  }));
}

/** Returns the area of the side that has this place, or the opening beside all sides. */
export function findBand(seating: Division, { y, isShared }: Place): Box {
  const { room, opening } = seating;
  if (isShared) return { left: 0, right: opening || room.width, top: 0, bottom: room.height };
  return listBands(seating)[seating.dividers.filter((divider) => divider < y).length]!;
}

/** Returns the bodies at the ends of a link. A hidden spare is on its peer's side if it can be. */
export function findEnds({ at, dividers }: Layout, a: number, b: number): [Body, Body] {
  const face = (body: Body, peer: Body): Body => {
    const place = body.bySide?.[dividers.filter((divider) => divider < peer.y).length];
    return place ? { ...body, ...place } : body;
  };
  return [face(at[a]!, at[b]!), face(at[b]!, at[a]!)];
}

/** Returns the first partition on the way between two points. */
export function findDivider({ dividers }: Seating, from: Place, to: Place): number | undefined {
  if (from.isShared || to.isShared) return undefined;
  return dividers
    .filter((divider) => from.y < divider !== to.y < divider)
    .at(from.y < to.y ? 0 : -1);
}

/** Moves a seat together with its buttons. */
export function moveSeat<Moved extends Seat>(seat: Moved, { x, y }: Point): Moved {
  if (!seat.commands) return { ...seat, x, y };
  const { left, right, top, bottom } = seat.commands;
  const dx = x - seat.x;
  const dy = y - seat.y;
  const commands = { left: left + dx, right: right + dx, top: top + dy, bottom: bottom + dy };
  return { ...seat, x, y, commands };
}

export function limit(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

/** Two neighbours share the gap between them. */
function measureHalfWidth(seat: Seat, { at, room }: Seating, controls: readonly Box[]): number {
  const { x, y, radius } = seat;
  const toNodes = at
    .filter((other) => other !== seat && other.radius > 0)
    .filter((other) => Math.abs(other.y - y) < other.radius + radius)
    .map((other) => (Math.abs(other.x - x) + radius - other.radius) / 2);
  const toControls = controls
    .filter(({ top, bottom }) => top < y + radius && y - radius < bottom)
    .map(({ left, right }) => Math.max(left - x, x - right));
  return Math.min(x, room.width - x, ...toNodes, ...toControls) - 2;
}
