/** Layout of a live cluster: at the heights of its rows, around a job ring, or in plain bands. */
import { boxAround, distance, overlaps, type Box } from '../../../model/canvas/geometry.ts';
import { withMoved, type NodeArrangement } from '../../topology/arrangement.ts';
import type { StageSize } from '../../topology/layout.ts';
import { BUTTON_HEIGHT, seatInBands } from '../../topology/seats/bands.ts';
import { buildLayout, findBand, limit, listBands } from '../../topology/seats/seats.ts';
import type { Layout, Seat, Seating } from '../../topology/seats/seats.ts';
import { seatAroundDial } from './dial-seats.ts';
import type { ClusterPlan, RowPlan } from './plan.ts';

type Frame = Required<Pick<Seating, 'room' | 'walls' | 'sides' | 'button'>>;

export function layOutCluster(
  plan: ClusterPlan,
  room: StageSize,
  moved: NodeArrangement['moved'],
): Layout {
  const { names, walls, bands, hidden, rows } = plan;
  const drawn = bands.map((lanes) => lanes.filter((lane) => !hidden.includes(lane)));
  const frame = {
    room,
    walls,
    sides: walls.length > 0 ? drawn : [],
    button: placeButton(room, walls[0]),
  };
  const seating = rows ? seatInRows(rows, plan, frame) : seatOnSides(drawn, plan, frame);
  return buildLayout(withMoved(seating, names, moved), names);
}

/** The cluster's button is on the first wall, or else in the lower right corner. */
function placeButton({ width, height }: StageSize, wall: number | undefined): Box {
  if (wall !== undefined) return boxAround({ x: width - 40, y: wall }, 62, 32);
  return boxAround({ x: width - 52, y: height - 18 }, 92, 30);
}

function seatOnSides(drawn: ClusterPlan['bands'], plan: ClusterPlan, frame: Frame): Seating {
  const bands = listBands(frame).map((box, side) => ({ box, lanes: drawn[side]! }));
  const rules = { ...frame, clients: plan.clients, commanded: plan.commanded };
  const ring = plan.dial && seatAroundDial(bands, plan.dial, rules);
  const others = bands.filter((band) => band !== ring?.band);
  const seats = new Map([...(ring?.seats ?? []), ...seatInBands(others, rules)]);
  const at = plan.names.map((_, lane): Seat => {
    const { box } = bands[plan.bands.findIndex((lanes) => lanes.includes(lane))]!;
    return seats.get(lane) ?? seatHidden(box, frame);
  });
  return { ...frame, at, shape: ring ? 'dial' : 'ring', ...(ring && { dial: ring.dial }) };
}

/** A client's message to a spare travels to the button that adds it, or to a corner of its side. */
function seatHidden({ top, right, bottom }: Box, { walls, button }: Frame): Seat {
  const corner = { x: right - 14, y: top === 0 ? 14 : bottom - 14 };
  const place = walls.length > 0 ? corner : { x: button.left + 12, y: button.top + 4 };
  return { ...place, radius: 0, facing: 'left' };
}

const [CLIENT_RADIUS, SERVER_RADIUS] = [27, 37];
const MAX_COMMANDS_WIDTH = 204;

/** The clients stand on the left, and the root of the servers stands furthest to the right. */
function seatInRows(rows: readonly RowPlan[], plan: ClusterPlan, frame: Frame): Seating {
  const { room, button } = frame;
  const left = Math.max(44, room.width / 2 - 170);
  const isDeepCommanded = plan.commanded.some((lane) => rows[lane]!.depth > 0);
  const reach = limit(room.width - left - (isDeepCommanded ? 220 : 140), 40, 220);
  const points = rows.map(({ y, depth }) => ({ x: left + depth * reach, y }));
  const at = points.map((point, lane): Seat => {
    const { x, y } = point;
    const band = findBand(frame, point);
    const others = points.filter((other) => other !== point);
    const toNodes = others.map((other) =>
      Math.max(0.3 * distance(point, other), Math.min(13, distance(point, other) / 2 - 1)),
    );
    const toButtons = plan.commanded
      .filter((other) => other !== lane)
      .map((other) => Math.abs(rows[other]!.y - y))
      .map((gap) => Math.max(gap / 2, gap - BUTTON_HEIGHT / 2 - 6) - 1);
    const most = plan.clients.includes(lane) ? CLIENT_RADIUS : SERVER_RADIUS;
    const toEdge = Math.min(y - band.top, band.bottom - y) - 1;
    const radius = Math.min(most, toEdge, ...toNodes, ...toButtons);
    if (!plan.commanded.includes(lane)) return { x, y, radius, facing: 'right' };
    const half = Math.min(
      BUTTON_HEIGHT / 2,
      toEdge,
      ...others.map((other) => Math.abs(other.y - y) / 2 - 1),
    );
    const start = x + radius + 13;
    const right = Math.min(room.width - 10, start + MAX_COMMANDS_WIDTH);
    const wide = { left: start, right, top: y - half, bottom: y + half };
    const commands = overlaps(wide, button) ? { ...wide, right: button.left - 4 } : wide;
    return { x, y, radius, facing: y < room.height / 2 ? 'above' : 'below', commands };
  });
  return { ...frame, shape: 'rows', at };
}
