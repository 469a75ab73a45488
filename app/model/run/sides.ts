/**
 * The sides of the standing partitions. The cuts form sides if each node reaches all nodes of its
 * own side and no other, in both directions. A single cut link, a bridge or a one-way cut has none.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { separates, type Partition } from '../../../sim-core/spec/spec.ts';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getWindow } from '../axis/window.ts';

/** The lanes of each side, in ascending order. */
export type Sides = readonly (readonly number[])[];

/**
 * Lists two or more sides from the top, or none. The side with the most servers comes first. The
 * spares of a live run are on no side.
 */
export function listSides(trace: Trace, moment: Pick<Moment, 'partitions'>): Sides {
  if (moment.partitions.length === 0) return [];
  const { spares = [], callers = [] } = getWindow(trace) ?? {};
  const lanes = [...trace.nodes.keys()].filter((lane) => !spares.includes(lane));
  const reached = new Map(
    lanes.map((from) => [from, lanes.filter((to) => !isCut(trace, moment, from, to))]),
  );
  const sides = [...new Map([...reached.values()].map((side) => [side.join(), side])).values()];
  // Each node reaches itself, so different sets that do not overlap are equivalence classes.
  if (sides.length < 2 || sides.flat().length > lanes.length) return [];
  const isServer = (lane: number): boolean =>
    !callers.includes(lane) && trace.nodes[lane]?.group !== 'clients';
  return sides.sort((a, b) => b.filter(isServer).length - a.filter(isServer).length);
}

/** True if a standing partition blocks messages from one lane to another. */
export function isCut(
  { nodes }: Trace,
  { partitions }: Pick<Moment, 'partitions'>,
  from: number,
  to: number,
): boolean {
  const [sender, receiver] = [nodes[from]?.name ?? '', nodes[to]?.name ?? ''];
  return (
    from !== to && partitions.some(({ wall }) => separates(asPartition(wall), sender, receiver))
  );
}

/** The cast is safe because the network recorded the partition. */
export function asPartition(partition: Json): Partition {
  return partition as unknown as Partition;
}
