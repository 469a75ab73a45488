/**
 * Lane order. Puts nodes that talk side by side, so that few arrows pass a third lane.
 *
 * This is the minimum linear arrangement problem, which is NP-hard. A greedy search moves one node
 * or one group at a time. The nodes of a group keep their order, unless they relay along a chain.
 */
import type { NodeInfo } from '../../trace/columns.ts';

/** Two lanes whose nodes talk to each other. Each pair is listed once. */
export type Wire = readonly [number, number];

type Order = readonly number[];
type Nodes = readonly Pick<NodeInfo, 'group'>[];

/** An order replaces the declared one only if it has at most this share of the passes. */
const CLEARLY_BETTER = 2 / 3;
/** Three peers around their leader look like a chain, but the leader can change. */
const MIN_CHAIN = 4;

/** Returns the lanes from the top. */
export function orderLanes(nodes: Nodes, wires: readonly Wire[]): Order {
  const declared = [...nodes.keys()];
  const passes = countPasses(declared, wires);
  // A silent node may talk to any other in the next run.
  if (passes === 0 || new Set(wires.flat()).size < nodes.length) return declared;
  const best = findChain(nodes, wires) ?? improve(listBlocks(nodes, wires), nodes, wires);
  return countPasses(best, wires) <= CLEARLY_BETTER * passes ? best : declared;
}

/** Returns how often the wires pass a lane between their ends. */
function countPasses(order: Order, wires: readonly Wire[]): number {
  return wires.reduce((sum, [a, b]) => sum + Math.abs(order.indexOf(a) - order.indexOf(b)) - 1, 0);
}

/** Returns null unless the wires form one line or ring, in which nodes of one group talk. */
function findChain(nodes: Nodes, wires: readonly Wire[]): Order | null {
  const listPeers = (lane: number): Order =>
    wires.flatMap(([a, b]) => (a === lane ? b : b === lane ? a : []));
  const hasRelay = wires.some(([a, b]) => nodes[a]?.group === nodes[b]?.group);
  const hasBranch = nodes.some((_, lane) => listPeers(lane).length > 2);
  if (nodes.length < MIN_CHAIN || !hasRelay || hasBranch) return null;
  const chain = [wires.flat().find((lane) => listPeers(lane).length === 1) ?? 0];
  for (const lane of chain) {
    const next = listPeers(lane).find((peer) => !chain.includes(peer));
    if (next !== undefined) chain.push(next);
  }
  return chain.length === nodes.length ? chain : null;
}

/** Neighbours of one group move together, unless they are just two that never talk. */
function listBlocks(nodes: Nodes, wires: readonly Wire[]): Order[] {
  const runs: number[][] = [];
  nodes.forEach(({ group }, lane) => {
    if (group === nodes[lane - 1]?.group) runs.at(-1)?.push(lane);
    else runs.push([lane]);
  });
  return runs.flatMap((run) => {
    const talks = wires.some((wire) => wire.every((lane) => run.includes(lane)));
    return talks || run.length > 2 ? [run] : run.map((lane) => [lane]);
  });
}

/** Of equally good moves, the one that stays closest to the declared order wins. */
function improve(blocks: readonly Order[], nodes: Nodes, wires: readonly Wire[]): Order {
  const moves = blocks.flatMap((block) => {
    const others = blocks.filter((other) => other !== block);
    return blocks.map((_, place) => [...others.slice(0, place), block, ...others.slice(place)]);
  });
  const compare = (a: Order, b: Order): number =>
    countPasses(a, wires) - countPasses(b, wires) || listSwaps(a).length - listSwaps(b).length;
  const best = moves
    .filter((move) => hasOrderedGroups(move.flat(), nodes))
    .reduce((a, b) => (compare(b.flat(), a.flat()) < 0 ? b : a), blocks);
  return best === blocks ? blocks.flat() : improve(best, nodes, wires);
}

function hasOrderedGroups(order: Order, nodes: Nodes): boolean {
  return listSwaps(order).every(([a, b]) => nodes[a]?.group !== nodes[b]?.group);
}

/** Lists the pairs of lanes that are not in their declared order. */
function listSwaps(order: Order): (readonly [number, number])[] {
  return order.flatMap((lane, place) => {
    return order.slice(place).flatMap((other) => (other < lane ? [[other, lane] as const] : []));
  });
}
