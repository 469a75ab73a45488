/**
 * The sides of the standing partitions. The cuts form sides if each node reaches all nodes of its
 * own side and no other, in both directions. A single cut link, a bridge or a one-way cut has none.
 * A client that the partitions omit is no bridge, because it relays nothing.
 */
import { asPartition, separates } from '../../../sim-core/spec/spec.ts';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getWindow } from '../axis/window.ts';

/** The lanes of each side, in ascending order. */
export type Sides = readonly (readonly number[])[];

export interface Split {
  /** Two or more, or none. The side with the most servers is usually first. A spare is on none. */
  readonly sides: Sides;
  /** The clients that reach every side, and are on none. */
  readonly shared: readonly number[];
}

const NO_SPLIT: Split = { sides: [], shared: [] };

/** @param outsiders servers that are no members, and so are no bridges either */
export function findSplit(
  trace: Trace,
  moment: Pick<Moment, 'partitions'>,
  outsiders: readonly number[] = [],
): Split {
  if (moment.partitions.length === 0) return NO_SPLIT;
  const { spares = [], callers = [], wiring = [], isLesson } = getWindow(trace) ?? {};
  const lanes = [...trace.nodes.keys()].filter((lane) => !spares.includes(lane));
  const isServer = (lane: number): boolean =>
    !callers.includes(lane) && trace.nodes[lane]?.group !== 'clients';
  const isOpen = (from: number, to: number): boolean => !isCut(trace, moment, from, to);
  const omitted = lanes
    .filter((lane) => !isServer(lane) || outsiders.includes(lane))
    .filter((lane) => lanes.every((peer) => isOpen(lane, peer) && isOpen(peer, lane)));
  const named = lanes.filter((lane) => !omitted.includes(lane));
  const groups = listClasses(named, isOpen);
  groups.sort((a, b) => b.filter(isServer).length - a.filter(isServer).length);
  if (!groups[1] || (omitted.length > 0 && !groups[1].some(isServer))) return NO_SPLIT;
  // A client with fixed links belongs to the side that has all of its servers.
  const isWiredTo = (group: readonly number[], lane: number): boolean => {
    const ends = wiring.filter((pair) => pair.includes(lane)).flat();
    return ends.length > 0 && ends.every((end) => end === lane || group.includes(end));
  };
  const sides = groups.map((group) =>
    lanes.filter((lane) => (named.includes(lane) ? group.includes(lane) : isWiredTo(group, lane))),
  );
  const shared = omitted.filter((lane) => !sides.flat().includes(lane));
  // A line that also separates clients has no free end. It can only pass through one client.
  const hasFreeEnd = sides.flat().every(isServer);
  if (!hasFreeEnd && shared.length > (sides.length === 2 ? 1 : 0)) return NO_SPLIT;
  return { sides: isLesson ? keepLaneOrder(trace, sides) : sides, shared };
}

/** A lesson's rows stay in place if its sides already lie one above the other. */
function keepLaneOrder({ data, nodes }: Trace, sides: Sides): Sides {
  const order = data.laneOrder ?? [...nodes.keys()];
  const own = order.map((lane) => sides.find((side) => side.includes(lane)));
  const runs = own.filter((side, index) => side !== own[index - 1]);
  return runs.length === sides.length && !own.includes(undefined)
    ? runs.filter((side) => side !== undefined)
    : sides;
}

/** Lists the sides for a table, in which a client that reaches every side joins the first. */
export function listSides(trace: Trace, moment: Pick<Moment, 'partitions'>): Sides {
  const { sides, shared } = findSplit(trace, moment);
  return sides.map((side, index) =>
    index > 0 ? side : [...shared, ...side].sort((a, b) => a - b),
  );
}

/** True if a standing partition blocks messages from one lane to another. */
export function isCut(
  { nodes }: Trace,
  { partitions }: Pick<Moment, 'partitions'>,
  from: number,
  to: number,
): boolean {
  const sender = nodes[from]?.name ?? '';
  const receiver = nodes[to]?.name ?? '';
  return (
    from !== to && partitions.some(({ wall }) => separates(asPartition(wall), sender, receiver))
  );
}

/** Returns the equivalence classes of a reflexive relation, or none if it is no equivalence. */
function listClasses(
  lanes: readonly number[],
  isRelated: (from: number, to: number) => boolean,
): number[][] {
  const reached = lanes.map((from) => lanes.filter((to) => isRelated(from, to)));
  const sets = [...new Map(reached.map((set) => [set.join(), set])).values()];
  return sets.flat().length > lanes.length ? [] : sets;
}
