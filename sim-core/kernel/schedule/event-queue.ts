/**
 * The event queue. Its order is total: time, class, random tie-break, target, source, sequence
 * number, copy, name. The order does not depend on when an entry was scheduled or how the nodes
 * were listed, so unrelated code cannot change how a tie is broken.
 *
 * A scenario may ask for random tie-breaks, so that equal timeouts do not always favour the first
 * name. Entries of one link share a tie-break value and keep their order.
 *
 * A cancelled entry stays in the heap until it reaches the top.
 */
import { assert } from '../../base/assert.ts';
import { MinHeap } from '../../base/min-heap.ts';
import { compareNames } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';

export interface QueueEntry<Action> {
  at: Instant;
  readonly class: number;
  /** Index of the target node among all nodes sorted by name. */
  readonly target: number;
  /** Index of the source node or part. */
  readonly source: number;
  /** Sequence number on the link, or index of the fault in its script. */
  readonly seq: number;
  readonly copy: number;
  /** A name that contains no time, such as "A>server put 0". */
  readonly name: string;
  readonly action: Action;
  cancelled: boolean;
  /** Random tie-break value, drawn per target, source and instant if enabled. */
  tie?: number;
  /** The name that schedulers use. Cached because a search reads it before every choice. */
  cachedName?: string;
}

function compare(a: QueueEntry<unknown>, b: QueueEntry<unknown>): number {
  // Ties are rare. Handling them separately lets V8 inline this function.
  return a.at - b.at || compareSimultaneous(a, b);
}

function compareSimultaneous(a: QueueEntry<unknown>, b: QueueEntry<unknown>): number {
  return (
    a.class - b.class ||
    (a.tie !== b.tie && a.tie !== undefined && b.tie !== undefined ? a.tie - b.tie : 0) ||
    a.target - b.target ||
    a.source - b.source ||
    a.seq - b.seq ||
    a.copy - b.copy ||
    compareNames(a.name, b.name)
  );
}

export class EventQueue<Action> {
  private readonly heap = new MinHeap<QueueEntry<Action>>(compare);

  /** @param tieOf draws an entry's tie-break value; if null, node names break ties */
  constructor(private readonly tieOf: ((entry: QueueEntry<Action>) => number) | null = null) {}

  add(entry: QueueEntry<Action>): void {
    if (this.tieOf !== null) entry.tie = this.tieOf(entry);
    this.heap.add(entry);
  }

  /** Removes and returns the earliest entry, or null if the queue is empty. */
  take(): QueueEntry<Action> | null {
    for (;;) {
      const entry = this.heap.take();
      if (!entry?.cancelled) return entry ?? null;
    }
  }

  /** Returns the earliest entry, or null. */
  peek(): QueueEntry<Action> | null {
    while (this.heap.first?.cancelled) this.heap.take();
    return this.heap.first ?? null;
  }

  /** Returns the time of the earliest entry, or null. */
  earliest(): Instant | null {
    return this.peek()?.at ?? null;
  }

  /** Returns the time of the latest entry, or null. */
  latest(): Instant | null {
    const due = this.heap.all.filter((entry) => !entry.cancelled).map(({ at }) => at);
    return due.reduce<Instant | null>((last, at) => (last === null || last < at ? at : last), null);
  }

  /** Returns all pending entries, earliest first. */
  pending(): QueueEntry<Action>[] {
    return this.heap.all.filter((entry) => !entry.cancelled).sort(compare);
  }

  clear(): void {
    this.heap.clear();
  }

  /** Gives each pending entry a new time. */
  retime(getTime: (entry: QueueEntry<Action>) => Instant): void {
    const entries = this.pending();
    this.clear();
    for (const entry of entries) {
      entry.at = getTime(entry);
      this.add(entry);
    }
  }

  /** Returns the earliest entry that matches, or null. */
  first(matches: (entry: QueueEntry<Action>) => boolean): QueueEntry<Action> | null {
    let first: QueueEntry<Action> | null = null;
    for (const entry of this.heap.all) {
      if (entry.cancelled || !matches(entry)) continue;
      if (first === null || compare(entry, first) < 0) first = entry;
    }
    return first;
  }

  /**
   * Removes any entry by rebuilding the heap. Used by scheduler-driven runs, whose queues are tiny.
   */
  remove(entry: QueueEntry<Action>): void {
    const { all } = this.heap;
    const rest = all.filter((other) => other !== entry);
    assert(rest.length === all.length - 1, 'only a queued entry can be removed');
    this.heap.clear();
    for (const other of rest) this.add(other);
  }
}
