/** The neighbours that `broadcast` suggests to each node, in the same order as in Maelstrom. */
import { getItem } from '../../sim-core/base/checked.ts';
import type { Fields } from '../../sim-core/base/text/fields.ts';
import type { WorkloadSettings } from './workload.ts';

type Shape = WorkloadSettings['topology'];

const BRANCHES = { tree: 2, tree2: 2, tree3: 3, tree4: 4 };

export function buildTopology(shape: Shape, nodes: readonly string[]): Fields {
  const listNames = (index: number): string[] =>
    listNeighbours(shape, index, nodes.length)
      .filter((other) => other >= 0 && other < nodes.length && other !== index)
      .map((other) => getItem(nodes, other));
  return Object.fromEntries(nodes.map((node, index) => [node, listNames(index)]));
}

/** The result may include the node itself, and indices of no node. */
function listNeighbours(shape: Shape, index: number, count: number): number[] {
  if (shape === 'line') return [index - 1, index + 1];
  if (shape === 'total') return Array.from({ length: count }, (_, other) => other);
  if (shape === 'grid') {
    const side = Math.ceil(Math.sqrt(count));
    const right = (index + 1) % side > 0;
    const left = index % side > 0;
    return [index + side, index - side, right ? index + 1 : -1, left ? index - 1 : -1];
  }
  const branches = BRANCHES[shape];
  const children = Array.from({ length: branches }, (_, child) => index * branches + child + 1);
  return [Math.floor((index - 1) / branches), ...children];
}
