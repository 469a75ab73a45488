/** Network partitions, which define the nodes that cannot reach each other. */
import { unreachable } from '../base/assert.ts';
import type { NodeId } from '../base/names.ts';

export type Wall =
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
export interface DrawnWall {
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

export function separates(wall: Wall, from: NodeId, to: NodeId): boolean {
  switch (wall.type) {
    case 'groups':
      return inTwoGroups(wall.groups, from, to);
    case 'oneWay':
      return wall.from.includes(from) && wall.to.includes(to);
    case 'isolate':
      return from !== to && (from === wall.node || to === wall.node);
    case 'bridge':
      return inTwoGroups(wall.sides, from, to);
    case 'majorityRing':
      return farApart(wall.ring, from, to);
    default:
      return unreachable(wall);
  }
}

/** Returns every node that a partition names. */
export function nodesOf(wall: Wall | DrawnWall): readonly NodeId[] {
  switch (wall.type) {
    case 'groups':
      return wall.groups.flat();
    case 'oneWay':
      return [...wall.from, ...wall.to];
    case 'isolate':
      return [wall.node];
    case 'bridge':
      return [wall.node, ...wall.sides.flat()];
    case 'majorityRing':
      return wall.ring;
    case 'drawn':
      return wall.node === undefined ? wall.of : [wall.node, ...wall.of];
    default:
      return unreachable(wall);
  }
}

function inTwoGroups(groups: readonly (readonly NodeId[])[], from: NodeId, to: NodeId): boolean {
  const groupOf = (node: NodeId) => groups.findIndex((group) => group.includes(node));
  const [a, b] = [groupOf(from), groupOf(to)];
  return a >= 0 && b >= 0 && a !== b;
}

/** True if two nodes are farther apart on the ring than the neighbours needed for a majority. */
function farApart(ring: readonly NodeId[], from: NodeId, to: NodeId): boolean {
  const [a, b] = [ring.indexOf(from), ring.indexOf(to)];
  if (a < 0 || b < 0) return false;
  const apart = a < b ? b - a : a - b;
  const others = ring.length >> 1; // a majority minus the node itself
  return Math.min(apart, ring.length - apart) > (others + 1) >> 1;
}
