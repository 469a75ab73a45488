/** Lane arrangement edits: merge, move and show. Each returns a new arrangement. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { plainLane, type ArrangedLane, type Arrangement } from '../../model/run/arrangement.ts';
import { describeGroup } from '../plot/lane-names.ts';

/** An action that folds a group's lanes into one row, or unfolds them. */
export interface GroupEdit {
  readonly group: string;
  readonly label: string;
  readonly next: Arrangement;
}

/** Returns an action for each group of a recording that has several visible lanes. */
export function listGroupEdits({ lanes }: Arrangement, { nodes, data }: Trace): GroupEdit[] {
  if (!data.annotations) return [];
  return [...new Set(nodes.map(({ group }) => group))].flatMap((group) => {
    const isMember = ({ lane }: ArrangedLane): boolean => nodes[lane]?.group === group;
    const members = lanes.filter((one) => isMember(one) && !one.hidden);
    if (members.length < 2) return [];
    const folded = members.filter((one) => one.merged).length;
    const merged = folded < 2;
    const label = merged
      ? `Fold ${describeGroup(group, members.length)} into one lane`
      : `Unfold ${describeGroup(group, folded)}`;
    const next = { lanes: lanes.map((one) => (isMember(one) ? { ...one, merged } : one)) };
    return [{ group, label, next }];
  });
}

/**
 * Moves a lane up or down among the visible lanes, or returns null at the end. Pinned lanes stay on
 * top.
 */
export function moveLane(arrangement: Arrangement, lane: number, by: -1 | 1): Arrangement | null {
  const peers = findPeers(arrangement, lane);
  const index = peers.indexOf(lane);
  // Merged lanes share a row, so a lane passes them in one move.
  const isInner = (i: number): boolean =>
    [i, i + by].every((one) => findLane(arrangement, peers[one] ?? -1).merged);
  let target = index + by;
  while (isInner(target)) target += by;
  const other = peers[target];
  if (other === undefined) return null;
  return by === 1
    ? moveLaneBefore(arrangement, other, lane)
    : moveLaneBefore(arrangement, lane, other);
}

/** Moves a lane before another one, or to the end if `before` is null. */
export function moveLaneBefore(
  { lanes }: Arrangement,
  lane: number,
  before: number | null,
): Arrangement {
  const moved = lanes.filter((one) => one.lane === lane);
  const others = lanes.filter((one) => one.lane !== lane);
  const found = others.findIndex((one) => one.lane === before);
  const index = found < 0 ? others.length : found;
  return { lanes: [...others.slice(0, index), ...moved, ...others.slice(index)] };
}

/** Unhides all lanes. */
export function showAllLanes({ lanes }: Arrangement): Arrangement {
  return { lanes: lanes.map((one) => ({ ...one, hidden: false })) };
}

/** Returns the lanes among which this lane can move, in display order. */
function findPeers(arrangement: Arrangement, lane: number): readonly number[] {
  const { pinned } = findLane(arrangement, lane);
  const peers = arrangement.lanes.filter((one) => !one.hidden && one.pinned === pinned);
  return peers.map((one) => one.lane);
}

export function findLane({ lanes }: Arrangement, lane: number): ArrangedLane {
  return lanes.find((one) => one.lane === lane) ?? plainLane(lane);
}
