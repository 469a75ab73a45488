/** Layout of a live cluster: at the heights of its rows, around a job ring, or in plain bands. */
import { boxAround, type Box } from '../../../model/canvas/geometry.ts';
import { withMoved, type NodeArrangement } from '../../topology/scene/arrangement.ts';
import type { StageSize } from '../../topology/scene/layout.ts';
import { seatInBands } from '../../topology/scene/bands.ts';
import { buildLayout, listBands } from '../../topology/scene/seats.ts';
import type { Layout, Seat, Seating } from '../../topology/scene/seats.ts';
import { seatAroundDial } from '../../topology/scene/dial-seats.ts';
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
  const seating = rows ? seatInRows(rows, plan, frame) : seatOnSides(drawn, plan, frame);
  return buildLayout(withMoved(seating, names, moved), names);
}

/** The cluster's button is on the first partition, or else in the lower right corner. */
function placeButton({ width, height }: StageSize, divider: number | undefined): Box {
  if (divider !== undefined) return boxAround({ x: width - 40, y: divider }, 62, 32);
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
    const bySide = bands.map((band, side) =>
      plan.reached[side]?.includes(lane) ? seatHidden(band.box, frame) : null,
    );
    return seats.get(lane) ?? { ...seatHidden(box, frame), bySide };
  });
  return { ...frame, at, shape: ring ? 'dial' : 'ring', ...(ring && { dial: ring.dial }) };
}

/** A client's message to a spare travels to the button that adds it, or to a corner of its side. */
function seatHidden({ top, right, bottom }: Box, { dividers, button }: Frame): Seat {
  const corner = { x: right - 14, y: top === 0 ? 14 : bottom - 14 };
  const place = dividers.length > 0 ? corner : { x: button.left + 12, y: button.top + 4 };
  return { ...place, radius: 0, facing: 'left' };
}
