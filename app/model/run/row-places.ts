/**
 * The heights of the live screen's rows and partition walls. The cluster, the timeline and the
 * state all read them here, so that a wall is one straight line through the three.
 */
import { sum } from 'd3-array';
import { getWindow } from '../axis/window.ts';
import type { OpenRecording } from './open-run.ts';
import { listSides, type Sides } from './sides.ts';

export interface RowPlaces {
  /** The centre of each lane's row, from the top. A spare or folded lane has none. */
  readonly rows: ReadonlyMap<number, number>;
  /** The centre of the wall below each side but the last. */
  readonly walls: readonly number[];
}

/** Room for the panels' titles, and for the axis. */
const [TOP, BOTTOM] = [30, 30];
/** Each side gets this many rows more, so that a single node has room in the cluster. */
const SIDE_MARGIN = 0.6;

/** Places the rows of a live run's present in a cell of this height. */
export function placeLiveRows(run: OpenRecording, height: number): RowPlaces {
  return placeRows(orderRows(run), height);
}

/** @param sides the lanes of each side, from the top; a connected cluster has one side */
export function placeRows(sides: Sides, height: number): RowPlaces {
  const margin = sides.length > 1 ? SIDE_MARGIN : 0;
  const measure = (lanes: readonly number[]): number => Math.max(1, lanes.length) + margin;
  const pitch = (height - TOP - BOTTOM) / sum(sides, measure);
  const rows = new Map<number, number>();
  const walls: number[] = [];
  let top = TOP;
  for (const lanes of sides) {
    const room = measure(lanes) * pitch;
    for (const [index, lane] of lanes.entries())
      rows.set(lane, Math.round(top + ((index + 0.5) * room) / lanes.length));
    top += room;
    walls.push(Math.round(top));
  }
  return { rows, walls: walls.slice(0, -1) };
}

/** Rows follow the wiring. Clients that can call any server are outermost, away from a wall. */
function orderRows({ trace, momentAt }: OpenRecording): Sides {
  const { spares = [], callers = [], wiring = [] } = getWindow(trace) ?? {};
  const lanes = (trace.data.laneOrder ?? [...trace.nodes.keys()]).filter(
    (lane) => !spares.includes(lane),
  );
  const found = listSides(trace, momentAt(trace.length - 1));
  const sides = found.length > 0 ? found : [lanes];
  return sides.map((side, index) => {
    const own = lanes.filter((lane) => side.includes(lane));
    if (wiring.length > 0) return own;
    const clients = own.filter((lane) => callers.includes(lane));
    const servers = own.filter((lane) => !callers.includes(lane));
    if (index > 0) return [...servers, ...clients];
    const above = sides.length > 1 && servers.length > 1 ? Infinity : Math.ceil(clients.length / 2);
    return [...clients.slice(0, above), ...servers, ...clients.slice(above)];
  });
}
