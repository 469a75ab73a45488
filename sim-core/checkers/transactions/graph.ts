/** The dependency graph of a history, with what else its reads show. */
import { getItem } from '../../base/checked.ts';
import type { SourceChoices } from './sources.ts';
import { READ_LEVELS } from './transaction.ts';
import type { Access, Anomaly, Basis, Dependency, ReadAnomaly } from './transaction.ts';
import type { Transaction } from './transaction.ts';

/**
 * An edge between transactions, by their ids. Higher vertices are hubs: n readers that miss m
 * writes need only n + m edges through a hub. Those edges lack the step at the hub's end.
 */
export interface Edge {
  readonly source: number;
  readonly target: number;
  /** The steps of a `process` edge only stand for their transactions. */
  readonly kind: Dependency['kind'] | 'process';
  readonly from: Access | null;
  readonly to: Access | null;
  readonly basis: Basis;
}

/** A transaction's last write of a key, and the reads of it by other transactions. */
export interface Version {
  readonly write: Access;
  readonly reads: readonly Access[];
}

export class DependencyGraph {
  readonly edges: Edge[] = [];
  /** For each key, the versions whose order the reads leave open. */
  readonly unordered: (readonly Version[])[] = [];
  /** The first example of each kind. */
  readonly anomalies = new Map<Anomaly['type'], Anomaly>();
  /** The first read that several writes could explain, and that the graph leaves out. */
  ambiguous: Access | null = null;

  /**
   * @param size the number of vertices. It starts as the number of transactions.
   * @param sources if given, it chooses among the writes that could explain a read
   */
  constructor(
    public size: number,
    readonly sources: SourceChoices | null,
  ) {}

  add(kind: Edge['kind'], from: Access, to: Access, basis: Basis): void {
    if (from.by === to.by) return;
    this.edges.push({ source: from.by.id, target: to.by.id, kind, from, to, basis });
  }

  /** Adds that a transaction follows the last one that its process committed. */
  addProcessOrder(transactions: readonly Transaction[], processes: readonly string[]): void {
    const latest = new Map<string, Access>();
    for (const by of transactions) {
      const [step] = by.steps;
      if (!step || by.outcome === 'fail') continue;
      const process = getItem(processes, by.id);
      const previous = latest.get(process);
      if (previous) this.add('process', previous, { by, step }, 'read');
      if (by.outcome === 'ok') latest.set(process, { by, step });
    }
  }

  /** Adds that each read missed each write. */
  addMissed(reads: readonly Access[], writes: readonly Access[], basis: Basis): void {
    const addEach = (some: readonly Access[], missed: readonly Access[]): void => {
      for (const read of some) for (const write of missed) this.add('rw', read, write, basis);
    };
    if (reads.length <= FEW || writes.length <= FEW) return addEach(reads, writes);
    // Through a hub, a reader that also writes would precede itself. Two of those are a lost
    // update, so the edges between the first few show that.
    const writers = new Set(writes.map(({ by }) => by));
    const updaters = reads.filter(({ by }) => writers.has(by));
    const firstOfEach = [...new Map(updaters.map((read) => [read.by, read])).values()];
    addEach(firstOfEach.slice(0, FEW), writes);
    const hub = this.size++;
    for (const from of reads.filter(({ by }) => !writers.has(by))) {
      this.edges.push({ source: from.by.id, target: hub, kind: 'rw', from, to: null, basis });
    }
    for (const to of writes) {
      this.edges.push({ source: hub, target: to.by.id, kind: 'rw', from: null, to, basis });
    }
  }

  report(type: ReadAnomaly['type'], facts: Omit<ReadAnomaly, 'type' | 'level'>): void {
    if (!this.anomalies.has(type)) {
      this.anomalies.set(type, { type, level: READ_LEVELS[type], ...facts });
    }
  }

  /** Reports a lost update if two of the transactions that read one version then wrote its key. */
  findLostUpdate(reads: readonly Access[], getWrite: (read: Access) => Access | undefined): void {
    if (reads.length < 2 || this.anomalies.has('lost-update')) return;
    const first = reads.find((read) => getWrite(read));
    const second = reads.find((read) => read.by !== first?.by && getWrite(read));
    if (!first || !second) return;
    const miss = (from: Access, other: Access): Dependency => {
      return { kind: 'rw', from, to: getWrite(other)!, basis: 'read-first' };
    };
    const cycle = [miss(first, second), miss(second, first)];
    this.anomalies.set('lost-update', { type: 'lost-update', level: 'snapshot-isolation', cycle });
  }
}

/** With at most this many reads or writes, a hub saves little. */
const FEW = 4;
