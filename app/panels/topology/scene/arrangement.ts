/** The user's arrangement of nodes. It is kept per variant while the page is open. */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { hasSpec, type OpenRecording } from '../../../model/run/open-run.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import { getCommunication } from './communication.ts';
import { findSplit, type Sides, type Split } from '../../../model/run/sides.ts';
import { chooseShape, findPeers, layOutNodes, type StageSize, type LayoutShape } from './layout.ts';
import { findJobRing, planDial, type DialPlan } from './dial-plan.ts';
import { seatOnSides } from './side-seats.ts';
import { buildLayout, findBand, HALO, limit, moveSeat } from './seats.ts';
import type { Layout, Seat, Seating } from './seats.ts';
import { listOutsiders } from './voters.ts';
import { createStore } from '../../../ui/page/state.ts';

export interface NodeArrangement {
  /** Null selects the default shape for the run. */
  readonly shape: LayoutShape | null;
  /** Positions by sides and node, as fractions of the area, so that they survive a resize. */
  readonly moved: Readonly<Record<string, Point>>;
}

const DEFAULT_ARRANGEMENT: NodeArrangement = { shape: null, moved: {} };

export const arrangements = createStore<Readonly<Record<string, NodeArrangement>>>(() => ({}));

/** Returns one key per variant, because all runs of a variant have the same nodes. */
export function getArrangementKey(run: OpenRecording): string {
  return hasSpec(run) ? `${run.spec.scenario}?${run.spec.variant}` : run.title;
}

export function getArrangement(
  all: Readonly<Record<string, NodeArrangement>>,
  key: string,
): NodeArrangement {
  return all[key] ?? DEFAULT_ARRANGEMENT;
}

/** Changing the shape discards the moved positions. */
export function setShape(key: string, shape: LayoutShape | null): void {
  arrangements.setState({ [key]: { shape, moved: {} } });
}

export function moveNode(
  key: string,
  node: string,
  to: Point,
  { room, sides }: Pick<Layout, 'room' | 'sides'>,
): void {
  const { width, height } = room;
  const toFraction = (value: number, whole: number) => Math.max(0, Math.min(1, value / whole));
  arrangements.setState((all) => {
    const { shape, moved } = getArrangement(all, key);
    const at = { x: toFraction(to.x, width), y: toFraction(to.y, height) };
    return { [key]: { shape, moved: { ...moved, [getSeatKey(sides, node)]: at } } };
  });
}

/** What the layout of a whole run takes from one moment. */
export interface NodePlan extends Split {
  readonly dial: DialPlan | null;
}

export function planNodes(trace: Trace, moment: Moment): NodePlan {
  const ring = findJobRing(trace, moment);
  const outsiders = moment.partitions.length > 0 ? listOutsiders(trace, moment) : [];
  return { ...findSplit(trace, moment, outsiders), dial: ring && planDial(trace, ring) };
}

/** Lays a whole run's nodes out in the user's shape, around a job ring, or on their sides. */
export function arrangeNodes(
  run: Pick<OpenRecording, 'trace' | 'spans'>,
  { shape, moved }: NodeArrangement,
  room: StageSize,
  { sides, shared, dial }: NodePlan,
): Layout {
  const { nodes } = run.trace;
  const talk = getCommunication(run.trace, run.spans);
  const chosen = shape ?? chooseShape(nodes, talk);
  const names = nodes.map(({ name }) => name);
  const peers = findPeers(nodes, talk.pairs);
  const clients = [...talk.callers].filter((lane) => !peers.includes(lane));
  // A side's height grows with its nodes, and has room for one more.
  const unit = room.height / (nodes.length - shared.length + sides.length);
  const dividers = sides.slice(1).map((_, index) => {
    return Math.round(unit * (sides.slice(0, index + 1).flat().length + index + 1));
  });
  const { seats, ...parts } = seatOnSides(
    sides.length > 0 ? sides : [[...nodes.keys()]],
    dividers,
    shape === 'columns' ? null : dial,
    { room, clients, shared, commanded: [] },
  );
  const form = { ...parts, shape: parts.dial ? 'dial' : chosen } as const;
  const complete = (at: readonly Seat[]): Layout =>
    buildLayout(withMoved({ ...form, room, at, sides, dividers }, names, moved), names);
  if (!parts.dial && sides.length === 0) {
    const { at, size } = layOutNodes(nodes, talk, chosen, room);
    const top = chosen === 'ring' ? Math.min(...at.map(({ y }) => y)) : null;
    return complete(
      at.map(({ x, y }) => ({ x, y, radius: size.radius, facing: y === top ? 'right' : 'below' })),
    );
  }
  return complete(names.map((_, lane) => seats.get(lane)!));
}

/** Applies the user's positions. A node stays fully visible, and on its side of the partitions. */
export function withMoved(
  seating: Seating,
  names: readonly string[],
  moved: NodeArrangement['moved'],
): Seating {
  const { room, sides } = seating;
  const at = seating.at.map((seat, lane) => {
    const put = moved[getSeatKey(sides, names[lane] ?? '')];
    if (!put || seat.radius === 0) return seat;
    const { left, right, top, bottom } = findBand(seating, seat);
    const { x, y, commands } = seat;
    const reach = (extent: number): number => Math.max(seat.radius + HALO, extent);
    const before = reach(x - (commands?.left ?? x));
    const behind = reach((commands?.right ?? x) - x);
    return moveSeat(seat, {
      x: limit(put.x * room.width, left + before, right - behind),
      y: limit(put.y * room.height, top + reach(0), bottom - reach((commands?.bottom ?? y) - y)),
    });
  });
  return { ...seating, at };
}

/** A position holds only for the sides under which the user chose it. */
function getSeatKey(sides: Sides, node: string): string {
  return `${sides.join('|')} ${node}`;
}
