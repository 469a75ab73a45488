/**
 * Orders of writes that reads force, beyond the causal order. If a read returns one write, every
 * other write to that key in the read's past comes before that write. In a client's own order, the
 * read also comes before every write that replaces its value.
 *
 *     A  w(x)1                        C's second read puts w(x)1 before w(x)2.
 *     B  w(x)2                        Its third read puts w(x)2 before w(x)1.
 *     C  r(x)1  r(x)2  r(x)1          That is a cycle, so C has no order.
 *
 * These are the relations CF and HB of Bouajjani et al. (2017).
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { sortGraph } from '../histories/sort-graph.ts';
import { INITIAL, type CausalOrder, type Sources } from './order.ts';

export interface Precedence {
  readonly first: HistoryOperation;
  readonly second: HistoryOperation;
  /** The read whose result forces this order, or null if the causal order does. */
  readonly read: HistoryOperation | null;
}

/** Reads that force orders which contradict each other. */
export interface WriteConflict {
  readonly kind: 'conflict';
  /** The client that has no order, or null if the clients have no common order. */
  readonly client: string | null;
  /** Each precedence ends where the next one starts. */
  readonly cycle: readonly Precedence[];
}

export type Ordering = { readonly order: readonly HistoryOperation[] } | WriteConflict;

/**
 * Orders all operations so that each read returns the last write in its causal past.
 * @param sources a choice without a causal anomaly
 */
export function orderForAll(causal: CausalOrder, sources: Sources): Ordering {
  const graph = new ForcedOrder(causal, sources, null);
  graph.addForced([...sources.keys()]);
  return graph.sort([]);
}

/**
 * Orders all operations so that each of the client's reads returns the last write before it. A
 * forced order enlarges a read's past, so the rule repeats until nothing changes. Each read then
 * comes as early as it can, so that only its past precedes it.
 * @param sources a choice without a causal anomaly
 * @param client a client whose reads do not overlap
 */
export function orderForClient(causal: CausalOrder, sources: Sources, client: string): Ordering {
  const graph = new ForcedOrder(causal, sources, client);
  const reads = [...sources.keys()].filter((read) => causal.get(read).node === client);
  reads.sort((a, b) => a - b);
  while (graph.addForced(reads));
  return graph.sort(reads);
}

/**
 * Orders the writes in a read's causal past so that they explain the read, which comes last.
 * @param sources a choice without a causal anomaly
 */
export function orderForRead(
  causal: CausalOrder,
  sources: Sources,
  read: number,
): HistoryOperation[] {
  const graph = new ForcedOrder(causal, sources, null);
  graph.addForced([read]);
  const sorted = graph.sort([read]);
  assert('order' in sorted, 'one read forces no cycle unless it is stale');
  const reads = new Set([...sources.keys()].map((index) => causal.get(index)));
  const past = sorted.order.slice(0, sorted.order.indexOf(causal.get(read)));
  return [...past.filter((one) => !reads.has(one)), causal.get(read)];
}

class ForcedOrder {
  private readonly before: (readonly number[])[];
  /** The read that forces each added edge. */
  private readonly causes = new Map<string, number>();

  constructor(
    private readonly causal: CausalOrder,
    private readonly sources: Sources,
    private readonly client: string | null,
  ) {
    this.before = [...causal.listEdges(sources)];
  }

  /** Adds the edges that these reads force. Returns false if there is none, or a cycle. */
  addForced(reads: readonly number[]): boolean {
    const { causal, before, causes } = this;
    const sorted = sortGraph(before);
    if ('cycle' in sorted) return false;
    const clocks = causal.computeClocks(sorted.order, before);
    const { size } = causes;
    const add = (first: number, second: number, read: number): void => {
      if (causal.isInPast(clocks, first, second) || causes.has(`${first} ${second}`)) return;
      causes.set(`${first} ${second}`, read);
      before[second] = [...getItem(before, second), first];
    };
    for (const read of reads) {
      const source = this.sources.get(read) ?? INITIAL;
      const overwrites = this.client === null ? [] : causal.listOverwrites(clocks, read, source);
      for (const write of overwrites) add(read, write, read);
      if (source === INITIAL) continue;
      for (const write of causal.listLastWrites(clocks, read)) add(write, source, read);
    }
    return causes.size > size;
  }

  sort(early: readonly number[]): Ordering {
    const sorted = sortGraph(this.before, early);
    if ('order' in sorted) return { order: sorted.order.map((index) => this.causal.get(index)) };
    return { kind: 'conflict', client: this.client, cycle: this.explain(sorted.cycle) };
  }

  /** Returns the cycle's forced edges, with one precedence for each causal path between two. */
  private explain(cycle: readonly number[]): Precedence[] {
    const forced = cycle.flatMap((index, place) => {
      const next = getItem(cycle, (place + 1) % cycle.length);
      const read = this.causes.get(`${index} ${next}`);
      if (read === undefined) return [];
      const { causal } = this;
      return [{ first: causal.get(index), second: causal.get(next), read: causal.get(read) }];
    });
    const earliest = forced.reduce((a, b) => (b.read.begun < a.read.begun ? b : a));
    const rotated = [...forced.splice(forced.indexOf(earliest)), ...forced];
    return rotated.flatMap((edge, place): Precedence[] => {
      const { first } = getItem(rotated, (place + 1) % rotated.length);
      if (first === edge.second) return [edge];
      return [edge, { first: edge.second, second: first, read: null }];
    });
  }
}
