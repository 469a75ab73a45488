/**
 * Dependencies on a list. Each element is appended once, so a read shows the order of all earlier
 * appends, and every read is a prefix of the longest one (Kingsbury and Alvaro, "Elle: Inferring
 * Isolation Anomalies from Experimental Observations", 2020).
 *
 *     T1 append 1    T2 append 2    T3 read [1 2]    T4 read [1]
 *     T1 -ww-> T2 -wr-> T3          T1 -wr-> T4 -rw-> T2
 */
import type { Json } from '../../base/json.ts';
import { toIdentity, isEqualJson, isList } from '../models/model.ts';
import type { DependencyGraph } from './graph.ts';
import type { KeyHistory, Read, Write } from './keys.ts';
import { type Transaction } from './transaction.ts';

export class ListKey {
  /** The appends of the longest read, without the aborted ones. */
  private order: readonly Write[] = [];
  private longest: Read | null = null;
  /** By their length, the reads that came before their transaction's own appends. */
  private readonly reads: Read[][] = [];
  private isConsistent = true;
  /** By position, the append that was chosen for an element that repeats. */
  private readonly chosen: Write[] = [];
  /** The latest read in which each append occurred. */
  private readonly lastSeen = new Map<Write, Read>();

  constructor(
    private readonly history: KeyHistory,
    private readonly initial: Json,
    private readonly graph: DependencyGraph,
  ) {}

  /** Checks the reads, and returns the appends that they show. */
  checkReads(): readonly Write[] {
    for (const read of this.history.reads) {
      const appends = this.findAppends(read);
      if (appends && this.hasOwnAppends(read, appends)) this.merge(read, appends);
    }
    return this.order;
  }

  addDependencies(committed: ReadonlySet<Transaction>): void {
    const { graph, order, history } = this;
    const unseen = [...history.lastWrites.values()].filter((write) => {
      return committed.has(write.by) && !this.lastSeen.has(write);
    });
    this.reads.forEach((reads, length) => {
      const last = order[length - 1];
      const next = order[length];
      if (last) for (const read of reads) graph.add('wr', last, read, 'read');
      graph.findLostUpdate(reads, ({ by }) => history.lastWrites.get(by));
      if (this.isConsistent) graph.addMissed(reads, next ? [next] : unseen, 'read');
    });
    if (!this.isConsistent) return;
    // An edge from the last acknowledged append holds even if a transaction between has aborted.
    let last: Write | undefined;
    let acknowledged: Write | undefined;
    const follow = (write: Write, basis: 'read' | 'unseen'): void => {
      if (last) graph.add('ww', last, write, basis);
      if (acknowledged && acknowledged !== last) graph.add('ww', acknowledged, write, basis);
    };
    for (const write of order) {
      follow(write, 'read');
      last = write;
      if (write.by.outcome === 'ok') acknowledged = write;
    }
    for (const write of unseen) follow(write, 'unseen');
    if (unseen.length > 1) graph.unordered.push(unseen.map((write) => ({ write, reads: [] })));
  }

  /** Returns the append of each element that did not abort, or null if the read is unusable. */
  private findAppends(read: Read): Write[] | null {
    const { graph, lastSeen } = this;
    const list = read.step.value ?? [];
    const start = isList(this.initial) ? this.initial : [];
    if (!isList(list) || !start.every((one, index) => isEqualJson(one, list[index] ?? null))) {
      graph.report('garbage-read', { read, other: null });
      return null;
    }
    const appends: Write[] = [];
    for (let index = start.length; index < list.length; index++) {
      const element = list[index] ?? null;
      const same = this.history.writes.get(toIdentity(element));
      if (!same) return this.reject('garbage-read', read, null, element);
      const write = same.length === 1 ? same[0] : this.chooseAppend(read, same, appends.length);
      if (!write) return null;
      if (lastSeen.get(write) === read) return this.reject('duplicate-element', read, write);
      lastSeen.set(write, read);
      if (write.by.outcome === 'fail') graph.report('G1a', { read, other: write });
      else appends.push(write);
    }
    return appends;
  }

  /** All reads get the same append at one position, if their elements there are equal. */
  private chooseAppend(read: Read, same: readonly Write[], position: number): Write | undefined {
    const { graph, chosen } = this;
    const known = chosen[position];
    if (known && same.includes(known)) return known;
    const isSeen = (write: Write): boolean => this.lastSeen.get(write) === read;
    const unused = same.filter((write) => !isSeen(write));
    const possible = unused.filter(({ previous }) => !previous || isSeen(previous));
    if (possible.length === 0) return unused[0] ?? same[0];
    if (graph.sources) return (chosen[position] = graph.sources.choose(read, possible));
    graph.ambiguous ??= read;
    this.isConsistent = false;
    return undefined;
  }

  /** True if the read ends with its transaction's appends so far, and has no later one. */
  private hasOwnAppends(read: Read, appends: readonly Write[]): boolean {
    let end = appends.length;
    for (let own = read.ownWrite; own; own = own.previous) {
      if (appends[--end] !== own) return this.reject('missed-own-write', read, own) ?? false;
    }
    const future = appends.find(({ by }, index) => by === read.by && index < end);
    return future ? (this.reject('future-read', read, future) ?? false) : true;
  }

  private merge(read: Read, appends: readonly Write[]): void {
    const { graph, order } = this;
    const last = appends.at(-1);
    if (last?.next && last.by !== read.by) graph.report('G1b', { read, other: last });
    const isDifferent = appends.some((write, index) => write !== (order[index] ?? write));
    if (isDifferent) return void this.reject('incompatible-order', read, this.longest);
    if (appends.length > order.length) {
      const reordered = findReordered(appends, order.length);
      if (reordered) return void this.reject('reordered-appends', read, reordered);
      this.order = appends;
      this.longest = read;
    }
    if (!read.ownWrite) (this.reads[appends.length] ??= []).push(read);
  }

  /** After a wrong read, the order of the list is in doubt, so no edge relies on it. */
  private reject(
    type: Parameters<DependencyGraph['report']>[0],
    read: Read,
    other: Read | Write | null,
    element?: Json,
  ): null {
    this.graph.report(type, { read, other, ...(element === undefined ? {} : { element }) });
    this.isConsistent = false;
    return null;
  }
}

/** Finds an append, from an index on, that does not follow its transaction's previous append. */
function findReordered(appends: readonly Write[], start: number): Write | undefined {
  return appends.find(({ previous }, index) => {
    return index >= start && previous !== null && appends.lastIndexOf(previous, index) < 0;
  });
}
