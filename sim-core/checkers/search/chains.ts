/**
 * Chain decomposition of a history. Within a chain, each operation begins after the previous one
 * ends, so every valid order keeps the chain's order. The search's progress is therefore one
 * position per chain. With few clients, that is much smaller than one bit per operation.
 *
 *     A  |-a-|      |--c--|          a, c
 *     B     |---b---|     |--d--|    b, d
 */
import { getInt, getItem } from '../../base/checked.ts';
import { MinHeap } from '../../base/min-heap.ts';
import type { HistoryOperation } from '../histories/history.ts';

export interface Chains {
  /** For each operation, its chain. */
  readonly chainOf: Int32Array;
  /** For each operation, the next operation in its chain, or -1. */
  readonly after: Int32Array;
  /** For each chain, its first operation and its group. Real-time order applies within a group. */
  readonly first: Int32Array;
  readonly groupOf: Int32Array;
  readonly groups: number;
}

/**
 * Builds the fewest possible chains, which is the maximum number of concurrent operations. An
 * operation that never ends is the last of its chain. All chains are in one group.
 * @param operations in order of invocation
 * @param kinds if given, the operations of one kind that never end share a chain. They have the
 *   same effect, so an order that places some of them can place the earliest instead.
 */
export function buildRealTimeChains(
  operations: readonly HistoryOperation[],
  kinds?: Int32Array,
): Chains {
  return buildChains([operations.map((_, number) => number)], operations, kinds);
}

/**
 * Builds chains for each client separately. Program order is the real-time order of a client's own
 * calls, so its concurrent calls are unordered. Calls of different clients are unordered too.
 */
export function buildClientChains(operations: readonly HistoryOperation[]): Chains {
  const clients = new Map<string, number[]>();
  operations.forEach(({ node }, number) => {
    const clientOperations = clients.get(node);
    if (clientOperations) clientOperations.push(number);
    else clients.set(node, [number]);
  });
  return buildChains([...clients.values()], operations);
}

/** @param groups operation indexes, with each group in order of invocation */
function buildChains(
  groups: readonly (readonly number[])[],
  operations: readonly HistoryOperation[],
  kinds?: Int32Array,
): Chains {
  const chainOf = new Int32Array(operations.length);
  const groupOf: number[] = [];
  groups.forEach((group, number) => {
    const open = new MinHeap(byEnd);
    const pools = new Map<number, number>();
    for (const operation of group) {
      const { begun, ended } = getItem(operations, operation);
      const kind = ended === Infinity ? kinds?.[operation] : undefined;
      const pool = kind === undefined ? undefined : pools.get(kind);
      const isFree = pool === undefined && (open.first?.end ?? Infinity) < begun;
      const chain = (isFree ? open.take()?.chain : pool) ?? groupOf.push(number) - 1;
      chainOf[operation] = chain;
      if (ended !== Infinity) open.add({ end: ended, chain });
      else if (kind !== undefined) pools.set(kind, chain);
    }
  });
  return linkChains(chainOf, groupOf, groups.length);
}

/** A chain that can be extended once its last operation has ended. */
interface OpenChain {
  readonly end: number;
  readonly chain: number;
}

function byEnd(a: OpenChain, b: OpenChain): number {
  return a.end - b.end;
}

function linkChains(chainOf: Int32Array, groupOf: readonly number[], groups: number): Chains {
  const after = new Int32Array(chainOf.length).fill(-1);
  const first = new Int32Array(groupOf.length).fill(-1);
  for (let operation = chainOf.length - 1; operation >= 0; operation--) {
    const chain = getInt(chainOf, operation);
    after[operation] = getInt(first, chain);
    first[chain] = operation;
  }
  return { chainOf, after, first, groupOf: Int32Array.from(groupOf), groups };
}
