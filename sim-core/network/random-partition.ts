/**
 * Random partitions. The members are drawn when the partition starts, as the n-th draw of a key.
 */
import { unreachable } from '../base/assert.ts';
import type { Choices } from '../base/random/choices.ts';
import { uniformBelow, majoritySize } from '../base/random/integers.ts';
import type { NodeId } from '../base/names.ts';
import { shuffleNodes } from './random-order.ts';
import type { RandomPartition, Partition } from './partitions.ts';

export function drawPartition(
  partition: RandomPartition,
  choices: Choices,
  key: string,
  n: number,
): Partition {
  const order = shuffleNodes(partition.of, choices, { domain: 'wall', key, n });
  switch (partition.shape) {
    case 'isolate':
      return { type: 'isolate', node: order[0] ?? '' };
    case 'halves':
      return { type: 'groups', groups: splitAt(order, majoritySize(order.length)) };
    case 'bridge': {
      const [node = '', ...others] = order;
      return { type: 'bridge', node, sides: splitAt(others, (others.length + 1) >> 1) };
    }
    case 'majorityRing':
      return { type: 'majorityRing', ring: order };
    case 'reaches': {
      const { node = '' } = partition;
      const others = order.filter((other) => other !== node);
      if (others.length === 0) return { type: 'oneWay', from: [node], to: [] };
      const reached = uniformBelow(others.length, choices.u32('wall', key, n));
      return { type: 'oneWay', from: [node], to: others.slice(reached) };
    }
    default:
      return unreachable(partition.shape);
  }
}

function splitAt(nodes: readonly NodeId[], first: number): [readonly NodeId[], readonly NodeId[]] {
  return [nodes.slice(0, first), nodes.slice(first)];
}
