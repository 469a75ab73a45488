/**
 * The causal order for one choice of the write that each read observed. It is the transitive
 * closure of program order and of these reads-from pairs, stored as one vector clock per operation.
 */
import { getInt, getItem } from '../../base/checked.ts';
import { bisect } from '../../base/lists.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { buildClientChains } from '../search/chains.ts';
import { sortGraph, type Predecessors } from '../histories/sort-graph.ts';

/** The source of a read that observed the initial value. */
export const INITIAL = -1;

/** For each read, the write that it observed. Both are indexes of operations. */
export type Sources = ReadonlyMap<number, number>;

export type CausalAnomaly =
  | { readonly kind: 'unwritten value'; readonly read: HistoryOperation }
  /** Each operation causally precedes the next, and the last precedes the first. */
  | { readonly kind: 'cycle'; readonly cycle: readonly HistoryOperation[] }
  | {
      readonly kind: 'stale read';
      readonly read: HistoryOperation;
      /** Null for the initial value. */
      readonly source: HistoryOperation | null;
      /** A write that causally follows the source and precedes the read. */
      readonly overwrite: HistoryOperation;
      /** A causal path from the source, if any, through the overwrite. The read follows it. */
      readonly path: readonly HistoryOperation[];
    };

export class CausalOrder {
  /** The size of all vector clocks, which is also the cost of `findAnomaly` in steps. */
  readonly cells: number;
  readonly operations: readonly HistoryOperation[];
  private readonly chainOf: Int32Array;
  private readonly width: number;
  private readonly programOrder: Predecessors;
  /** The writes of each key, by chain, in ascending order. */
  private readonly writes = new Map<string, Map<number, number[]>>();

  /** @param operations in order of invocation */
  constructor(operations: readonly HistoryOperation[], writes: readonly number[]) {
    const { chainOf, first } = buildClientChains(operations);
    this.operations = operations;
    this.chainOf = chainOf;
    this.width = first.length;
    this.cells = operations.length * first.length;
    this.programOrder = listProgramPredecessors(operations);
    for (const write of writes) {
      const { key } = this.get(write);
      const chain = getInt(chainOf, write);
      const chains = this.writes.get(key) ?? new Map<number, number[]>();
      const list = chains.get(chain) ?? [];
      list.push(write);
      this.writes.set(key, chains.set(chain, list));
    }
  }

  get(index: number): HistoryOperation {
    const operation = this.operations[index];
    if (!operation) throw new Error(`operation ${index} must exist`);
    return operation;
  }

  /** Returns the edges of program order and of the reads-from pairs. */
  listEdges(sources: Sources): Predecessors {
    return this.programOrder.map((earlier, index) => {
      const source = sources.get(index) ?? INITIAL;
      return source === INITIAL ? earlier : [...earlier, source];
    });
  }

  /** Reads without a source are not checked. More sources never remove an anomaly. */
  findAnomaly(sources: Sources): CausalAnomaly | null {
    const before = this.listEdges(sources);
    const sorted = sortGraph(before);
    if ('cycle' in sorted) return { kind: 'cycle', cycle: sorted.cycle.map((at) => this.get(at)) };
    const clocks = this.computeClocks(sorted.order, before);
    for (const [index, source] of sources) {
      for (const write of this.listLastWrites(clocks, index)) {
        if (write === source) continue;
        if (source !== INITIAL && !this.isInPast(clocks, source, write)) continue;
        const read = this.get(index);
        const observed = source === INITIAL ? null : this.get(source);
        const path = [
          ...(source === INITIAL ? [] : this.findPath(clocks, before, source, write)),
          ...this.findPath(clocks, before, write, index),
        ];
        return { kind: 'stale read', read, source: observed, overwrite: this.get(write), path };
      }
    }
    return null;
  }

  /** Returns each chain's first write that replaces the value which the read returned. */
  listOverwrites(clocks: Int32Array, read: number, source: number): number[] {
    const chains = this.writes.get(this.get(read).key)?.values() ?? [];
    const follows = (write: number): boolean =>
      source === INITIAL || (write !== source && this.isInPast(clocks, source, write));
    return [...chains].flatMap((writes) => {
      return writes[bisect(writes.length, (index) => !follows(getItem(writes, index)))] ?? [];
    });
  }

  /** Returns each chain's last write to the read's key in the read's past. */
  listLastWrites(clocks: Int32Array, read: number): number[] {
    const last: number[] = [];
    for (const [chain, writes] of this.writes.get(this.get(read).key) ?? []) {
      const write = findLastUpTo(writes, getInt(clocks, read * this.width + chain));
      if (write !== undefined) last.push(write);
    }
    return last;
  }

  /** An operation is in its own past. */
  isInPast(clocks: Int32Array, earlier: number, later: number): boolean {
    return getInt(clocks, later * this.width + getInt(this.chainOf, earlier)) >= earlier;
  }

  /** An operation's clock holds the last operation of each chain in its past, or -1. */
  computeClocks(order: readonly number[], before: Predecessors): Int32Array {
    const { width } = this;
    const clocks = new Int32Array(this.cells);
    for (const index of order) {
      const row = index * width;
      let isEmpty = true;
      for (const earlier of before[index] ?? []) {
        const from = earlier * width;
        if (isEmpty) clocks.copyWithin(row, from, from + width);
        else if (!this.isInPast(clocks, earlier, index)) {
          for (let chain = 0; chain < width; chain++)
            clocks[row + chain] = Math.max(clocks[row + chain]!, clocks[from + chain]!);
        }
        isEmpty = false;
      }
      if (isEmpty) clocks.fill(-1, row, row + width);
      clocks[row + getInt(this.chainOf, index)] = index;
    }
    return clocks;
  }

  /** Returns a path without its end, and without the operations that a client passes on its way. */
  private findPath(
    clocks: Int32Array,
    before: Predecessors,
    from: number,
    to: number,
  ): HistoryOperation[] {
    const path = [this.get(to)];
    for (let at = to; at !== from;) {
      at = getItem(before, at).find((one) => this.isInPast(clocks, from, one)) ?? from;
      path.push(this.get(at));
    }
    path.reverse();
    const isHandover = (one: HistoryOperation, place: number): boolean =>
      one.node !== path[place - 1]?.node || one.node !== path[place + 1]?.node;
    return path.filter(isHandover).slice(0, -1);
  }
}

/** Returns, for each operation, the latest calls of its client that ended before it began. */
function listProgramPredecessors(operations: readonly HistoryOperation[]): number[][] {
  const recent = new Map<string, { index: number; begun: number; ended: number }[]>();
  return operations.map(({ node, begun, ended }, index) => {
    const calls = recent.get(node) ?? [];
    const lastBegun = calls.findLast((call) => call.ended < begun)?.begun ?? -1;
    const kept = calls.filter((call) => call.ended > lastBegun);
    recent.set(node, ended === Infinity ? kept : [...kept, { index, begun, ended }]);
    return kept.filter((call) => call.ended < begun).map((call) => call.index);
  });
}

function findLastUpTo(ascending: readonly number[], limit: number): number | undefined {
  return ascending[bisect(ascending.length, (index) => ascending[index]! <= limit) - 1];
}
