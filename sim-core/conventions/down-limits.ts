/** Limits on the number of nodes that are crashed at the same time. */
import type { NodeId } from '../base/names.ts';

export interface DownLimit {
  readonly nodes: readonly NodeId[];
  readonly max: number;
}

export function isExceeded({ nodes, max }: DownLimit, isDown: (node: NodeId) => boolean): boolean {
  return nodes.filter(isDown).length > max;
}

/** True if the limits of a node allow it to crash while these other nodes are down. */
export function mayGoDown(
  limits: readonly DownLimit[],
  node: NodeId,
  isDown: (node: NodeId) => boolean,
): boolean {
  return !limits.some(
    (limit) =>
      limit.nodes.includes(node) && isExceeded(limit, (one) => one === node || isDown(one)),
  );
}
