/** Network partitions, which define the nodes that cannot reach each other. */
import { unreachable } from '../base/assert.ts';
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';

export type Partition =
  /** Nodes in different groups cannot reach each other. A node in no group reaches all others. */
  | { readonly type: 'groups'; readonly groups: readonly (readonly NodeId[])[] }
  /** A one-way partition that blocks messages from `from` to `to`. */
  | { readonly type: 'oneWay'; readonly from: readonly NodeId[]; readonly to: readonly NodeId[] }
  /** Isolates one node. */
  | { readonly type: 'isolate'; readonly node: NodeId }
  /** Two sides that are connected only through one node (Jepsen's *bridge*). */
  | {
      readonly type: 'bridge';
      readonly node: NodeId;
      readonly sides: readonly [readonly NodeId[], readonly NodeId[]];
    }
  /**
   * Each node reaches a different majority, made of itself and its nearest neighbours on the ring
   * (Jepsen's *majorities ring*).
   */
  | { readonly type: 'majorityRing'; readonly ring: readonly NodeId[] };

/** A partition whose members are drawn at random when it starts. */
export interface RandomPartition {
  readonly type: 'drawn';
  /**
   * The kind of partition:
   * - `isolate`: one node is cut off.
   * - `halves`: a majority and a minority.
   * - `bridge`, `majorityRing`: with the nodes in random order.
   * - `reaches`: messages from `node` reach none, some or all but one of the others.
   */
  readonly shape: 'isolate' | 'halves' | 'bridge' | 'majorityRing' | 'reaches';
  readonly of: readonly NodeId[];
  /** For `reaches`. */
  readonly node?: NodeId;
}

/** Types a partition from a trace. The cast is safe because the network recorded it. */
export function asPartition(recorded: Json): Partition {
  return recorded as unknown as Partition;
}

export function separates(partition: Partition, from: NodeId, to: NodeId): boolean {
  switch (partition.type) {
    case 'groups':
      return isInDifferentGroups(partition.groups, from, to);
    case 'oneWay':
      return partition.from.includes(from) && partition.to.includes(to);
    case 'isolate':
      return from !== to && (from === partition.node || to === partition.node);
    case 'bridge':
      return isInDifferentGroups(partition.sides, from, to);
    case 'majorityRing':
      return isOutOfReach(partition.ring, from, to);
    default:
      return unreachable(partition);
  }
}

/** Returns every node that a partition names. */
export function listPartitionNodes(partition: Partition | RandomPartition): readonly NodeId[] {
  switch (partition.type) {
    case 'groups':
      return partition.groups.flat();
    case 'oneWay':
      return [...partition.from, ...partition.to];
    case 'isolate':
      return [partition.node];
    case 'bridge':
      return [partition.node, ...partition.sides.flat()];
    case 'majorityRing':
      return partition.ring;
    case 'drawn':
      return partition.node === undefined ? partition.of : [partition.node, ...partition.of];
    default:
      return unreachable(partition);
  }
}

function isInDifferentGroups(
  groups: readonly (readonly NodeId[])[],
  from: NodeId,
  to: NodeId,
): boolean {
  const findGroup = (node: NodeId) => groups.findIndex((group) => group.includes(node));
  const a = findGroup(from);
  const b = findGroup(to);
  return a >= 0 && b >= 0 && a !== b;
}

/** True if two nodes are farther apart on the ring than the neighbours needed for a majority. */
function isOutOfReach(ring: readonly NodeId[], from: NodeId, to: NodeId): boolean {
  const a = ring.indexOf(from);
  const b = ring.indexOf(to);
  if (a < 0 || b < 0) return false;
  const distance = a < b ? b - a : a - b;
  const others = ring.length >> 1; // a majority minus the node itself
  return Math.min(distance, ring.length - distance) > (others + 1) >> 1;
}
