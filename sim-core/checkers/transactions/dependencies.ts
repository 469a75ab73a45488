/**
 * Explains why transactions have no serial order, with an impossible read or a cycle of
 * dependencies. `a -ww-> b`: b overwrote a's version. `a -wr-> b`: b read a's version.
 * `a -rw-> b`: b overwrote the version that a read (an antidependency).
 *
 * The graph orders versions as their commits were invoked, and matches each read with the latest
 * earlier write of its value. Any other choice would have a cycle too, because a graph without one
 * gives a serial order.
 */
import type { Fields } from '../../base/text/fields.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { isEqualJson } from '../models/model.ts';
import { sortGraph } from '../histories/sort-graph.ts';
import { getRow, listAccesses, type Access } from '../models/database.ts';

type Transaction = HistoryOperation;

export interface Dependency {
  readonly from: Transaction;
  readonly to: Transaction;
  readonly kind: 'ww' | 'wr' | 'rw';
  readonly key: string;
}

export type TransactionAnomaly =
  | { readonly cycle: readonly Dependency[] }
  | { readonly reader: Transaction; readonly read: Access; readonly isOwnWriteMissed: boolean };

interface ReadFrom {
  readonly reader: Transaction;
  readonly key: string;
  /** Null for the initial value. */
  readonly writer: Transaction | null;
}

/** @param history transactions that did not abort, and that have no serial order */
export function findAnomaly(history: readonly Transaction[], initial: Fields): TransactionAnomaly {
  const committed = new Set(history.filter(({ outcome }) => outcome === 'ok'));
  const reads: ReadFrom[] = [];
  // A transaction with an unknown outcome joins the set if one in the set reads from it.
  for (const reader of committed) {
    const accesses = listAccesses(reader);
    for (const [index, read] of accesses.entries()) {
      if (read.is === 'write') continue;
      const { key, value } = read;
      const own = findLastWrite(accesses.slice(0, index), key);
      if (own && isEqualJson(own.value, value)) continue;
      if (own) return { reader, read, isOwnWriteMissed: true };
      const writer = findWriter(history, reader, read, isEqualJson(getRow(initial, key), value));
      if (writer === undefined) return { reader, read, isOwnWriteMissed: false };
      if (writer) committed.add(writer);
      reads.push({ reader, key, writer });
    }
  }
  const vertices = history.filter((one) => committed.has(one));
  return { cycle: findCycle(vertices, listDependencies(vertices, reads)) };
}

function findLastWrite(accesses: readonly Access[], key: string): Access | undefined {
  return accesses.findLast((access) => access.is === 'write' && access.key === key);
}

/** Returns null for the initial value, and undefined if nothing supplies the value. */
function findWriter(
  history: readonly Transaction[],
  reader: Transaction,
  { key, value }: Access,
  isInitial: boolean,
): Transaction | null | undefined {
  const writers = history.filter((one) => {
    const write = findLastWrite(listAccesses(one), key);
    return one !== reader && write !== undefined && isEqualJson(write.value, value);
  });
  const known = writers.filter(({ outcome }) => outcome === 'ok');
  const earlier = known.findLast(({ begun }) => begun < reader.begun);
  return earlier ?? (isInitial ? null : (known[0] ?? writers[0]));
}

function listDependencies(all: readonly Transaction[], reads: readonly ReadFrom[]): Dependency[] {
  const versions = new Map<string, Transaction[]>();
  const edges: Dependency[] = [];
  for (const to of all) {
    const writes = listAccesses(to).filter(({ is }) => is === 'write');
    for (const key of new Set(writes.map((write) => write.key))) {
      const earlier = versions.get(key) ?? [];
      const from = earlier.at(-1);
      if (from) edges.push({ from, to, kind: 'ww', key });
      versions.set(key, [...earlier, to]);
    }
  }
  for (const { reader, key, writer } of reads) {
    const writers = versions.get(key) ?? [];
    const next = writers[writer ? writers.indexOf(writer) + 1 : 0];
    if (writer) edges.push({ from: writer, to: reader, kind: 'wr', key });
    if (next && next !== reader) edges.push({ from: reader, to: next, kind: 'rw', key });
  }
  return edges;
}

function findCycle(all: readonly Transaction[], edges: readonly Dependency[]): Dependency[] {
  const before = all.map((one) =>
    edges.filter(({ to }) => to === one).map(({ from }) => all.indexOf(from)),
  );
  const sorted = sortGraph(before);
  if (!('cycle' in sorted))
    throw new Error('transactions without a serial order must have a cycle');
  const cycle = sorted.cycle.map((index) => all[index]);
  return cycle.flatMap((one, index) => {
    const next = cycle[(index + 1) % cycle.length];
    return edges.find(({ from, to }) => from === one && to === next) ?? [];
  });
}
