/** Layout of a live cluster: at the heights of its rows, around a job ring, or in plain bands. */
import { boxAround, type Box } from '../../../model/canvas/geometry.ts';
import { withMoved, type NodeArrangement } from '../../topology/scene/arrangement.ts';
import type { StageSize } from '../../topology/scene/layout.ts';
import { buildLayout, listBands, measureHalfName } from '../../topology/scene/seats.ts';
import type { Layout, Seat, Seating } from '../../topology/scene/seats.ts';
import { seatOnSides } from '../../topology/scene/side-seats.ts';
import type { ClusterPlan } from './plan.ts';
import { seatInRows, type Frame } from './row-seats.ts';

export function layOutCluster(
  plan: ClusterPlan,
  room: StageSize,
  moved: NodeArrangement['moved'],
): Layout {
  const { names, dividers, bands, hidden, rows } = plan;
  const drawn = bands.map((lanes) => lanes.filter((lane) => !hidden.includes(lane)));
  const frame = {
    room,
    dividers,
    sides: dividers.length > 0 ? drawn : [],
    button: placeButton(room, dividers[0]),
  };
  const seating = rows ? seatInRows(rows, plan, frame) : seatAll(drawn, plan, frame);
  return buildLayout(withMoved(seating, names, moved), names);
}

/** The cluster's button is on the first partition, or else in the lower right corner. */
function placeButton({ width, height }: StageSize, divider: number | undefined): Box {
  if (divider !== undefined) return boxAround({ x: width - 40, y: divider }, 62, 32);
  return boxAround({ x: width - 52, y: height - 18 }, 92, 30);
}

function seatAll(drawn: ClusterPlan['bands'], plan: ClusterPlan, frame: Frame): Seating {
  const { clients, shared, commanded, dividers, dial } = plan;
  const halfName = Math.max(
    0,
    ...plan.names.filter((_, lane) => !clients.includes(lane)).map(measureHalfName),
  );
  const rules = { ...frame, clients, shared, commanded, halfName };
  const { seats, ...parts } = seatOnSides(drawn, dividers, dial, rules);
  const corners = listBands(frame).map((box) => seatHidden(box, frame));
  const seatSpare = (lane: number): Seat => ({
    ...corners[plan.bands.findIndex((lanes) => lanes.includes(lane))]!,
    bySide: corners.map((corner, side) => (plan.reached[side]?.includes(lane) ? corner : null)),
  });
  const at = plan.names.map((_, lane) => seats.get(lane) ?? seatSpare(lane));
  return { ...frame, ...parts, at, shape: parts.dial ? 'dial' : 'ring' };
}

/** A client's message to a spare travels to the button that adds it, or to a corner of its side. */
function seatHidden({ top, right, bottom }: Box, { dividers, button }: Frame): Seat {
  const corner = { x: right - 14, y: top === 0 ? 14 : bottom - 14 };
  const place = dividers.length > 0 ? corner : { x: button.left + 12, y: button.top + 4 };
  return { ...place, radius: 0, facing: 'left' };
}
