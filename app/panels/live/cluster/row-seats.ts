/**
 * Seats at the heights of the timeline's rows. The root of the servers stands furthest to the
 * right. The buttons come after their clients, unless links would pass under them there.
 *
 *      A [put]           [put] A
 *         server         [get] B   server
 *      B [get]           [cas] C
 */
import { distance, overlaps, type Box, type Point } from '../../../model/canvas/geometry.ts';
import { BUTTON_HEIGHT } from '../../topology/scene/bands.ts';
import {
  findBand,
  limit,
  measureHalfName,
  type Seat,
  type Seating,
} from '../../topology/scene/seats.ts';
import type { ClusterPlan, RowPlan } from './plan.ts';

/** What is known of a seating before any node has a seat. */
export type Frame = Required<Pick<Seating, 'room' | 'dividers' | 'sides' | 'button'>>;

const CLIENT_RADIUS = 27;
const SERVER_RADIUS = 37;
/** The width of a client's buttons, after it and before it. */
const WIDE = 204;
const NARROW = 124;
const GAP = 11;

export function seatInRows(rows: readonly RowPlan[], plan: ClusterPlan, frame: Frame): Seating {
  const { clients, commanded } = plan;
  const { width, height } = frame.room;
  const isInner = ({ y }: RowPlan): boolean =>
    rows.some((other) => other.y < y) && rows.some((other) => other.y > y);
  const isMirrored = commanded.some((lane) => isInner(rows[lane]!) || rows[lane]!.depth > 0);
  const halfNames = plan.names.map(measureHalfName);
  const edge = Math.max(44, ...halfNames.map((half) => half + 8));
  const left = Math.max(0, width / 2 - 230) + (isMirrored ? NARROW : 0) + edge;
  const reach = limit(
    width - left - (isMirrored ? edge : 150),
    40,
    isMirrored || rows.length > 3 ? 200 : 120,
  );
  const points = rows.map(({ y, depth }) => {
    const { top, bottom, left: heal } = frame.button;
    const isBesideHeal = frame.dividers.length > 0 && top - 20 < y && y < bottom + 20;
    return { x: Math.min(left + depth * reach, isBesideHeal ? heal - 30 : width), y };
  });
  const buttons = points.filter((_, lane) => !isMirrored && commanded.includes(lane));
  const radii = points.map((point) => measureRadius(point, points, buttons, frame));
  const clientRadius = Math.min(CLIENT_RADIUS, ...clients.map((lane) => radii[lane]!));
  const at = points.map((point, lane): Seat => {
    const radius = clients.includes(lane) ? clientRadius : Math.min(SERVER_RADIUS, radii[lane]!);
    if (!commanded.includes(lane)) return { ...point, radius, facing: 'right' };
    const { x, y } = point;
    const half = Math.min(BUTTON_HEIGHT / 2, radius + 1, ...listHalfGaps(point, points));
    const body = Math.max(radius, halfNames[lane]!);
    // Links cross the inner rows, so only an outer row's buttons can follow their node inwards.
    const anchor = isInner(rows[lane]!) ? left : x;
    const start = isMirrored ? Math.max(2, anchor - body - GAP - NARROW) : x + body + GAP;
    const right = Math.min(width - 10, start + (isMirrored ? NARROW : WIDE));
    const box: Box = { left: start, right, top: y - half, bottom: y + half };
    const commands = overlaps(box, frame.button) ? { ...box, right: frame.button.left - 4 } : box;
    return { x, y, radius, commands, facing: isMirrored || y > height / 2 ? 'below' : 'above' };
  });
  return { ...frame, shape: 'rows', at };
}

function listHalfGaps(point: Point, points: readonly Point[]): number[] {
  return points.filter((other) => other !== point).map(({ y }) => Math.abs(y - point.y) / 2 - 1);
}

/** @param buttons the nodes whose buttons reach across the cluster */
function measureRadius(
  point: Point,
  points: readonly Point[],
  buttons: readonly Point[],
  frame: Frame,
): number {
  const { x, y } = point;
  const { top, bottom } = findBand(frame, point);
  const toNodes = points
    .filter((other) => other !== point)
    .map((other) => distance(point, other))
    .map((gap) => Math.max(0.3 * gap, Math.min(13, gap / 2 - 1)));
  const toButtons = listHalfGaps(point, buttons).map((half) => Math.max(half, 2 * half - 22));
  const toHeal = Math.max(frame.button.left - x, frame.button.top - y, y - frame.button.bottom);
  return Math.min(y - top - 2, bottom - y - 2, toHeal - 1, ...toNodes, ...toButtons);
}
