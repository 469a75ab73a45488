/**
 * The heights of the live screen's rows and partition walls. The cluster, the timeline and the
 * state all read them here, so that a wall is one straight line through the three.
 */

export interface RowPlaces {
  /** The centre of each lane's row. */
  readonly rows: ReadonlyMap<number, number>;
  /** The centre of the wall below each side but the last. */
  readonly walls: readonly number[];
}

/** Room for the panels' titles, and for the axis. */
const [TOP, BOTTOM] = [30, 30];
/** Each side gets this many rows more, so that a single node has room in the cluster. */
const SIDE_MARGIN = 0.6;

/** @param sides the lanes of each side, from the top; a connected cluster has one side */
export function placeRows(sides: readonly (readonly number[])[], height: number): RowPlaces {
  const margin = sides.length > 1 ? SIDE_MARGIN : 0;
  const pitch = (height - TOP - BOTTOM) / (sides.flat().length + sides.length * margin);
  const rows = new Map<number, number>();
  const walls: number[] = [];
  let top = TOP;
  for (const lanes of sides) {
    const room = (lanes.length + margin) * pitch;
    for (const [index, lane] of lanes.entries())
      rows.set(lane, Math.round(top + ((index + 0.5) * room) / lanes.length));
    top += room;
    walls.push(Math.round(top));
  }
  return { rows, walls: walls.slice(0, -1) };
}
