/**
 * Record of how far a search got. If no order exists, it explains why: it holds the operation that
 * was due next, and the partial orders that this operation cannot follow.
 */

/** A partial order and its resulting state. */
export interface ReachedOrder {
  readonly order: readonly number[];
  readonly state: number;
}

/** Maximum number of furthest orders to keep. */
const MOST_KEPT = 4;

/** The furthest point reached, the operation due there, and the states and orders that reach it. */
export class Furthest {
  due = -1;
  private progress = -1;
  private now = -1;
  /** For each state, the value of `time` when the state was last seen at the furthest point. */
  private readonly lastSeen: number[] = [];
  private time = 0;
  private at: number[] = [];
  private readonly orders: Kept[] = [];
  private count = 0;

  get states(): readonly number[] {
    return this.at;
  }

  /** The stored orders, longest first. */
  get longest(): readonly ReachedOrder[] {
    const kept = this.orders.slice(0, this.count);
    return kept.sort((a, b) => b.order.length - a.order.length);
  }

  reach(far: number, due: number, state: number): void {
    this.now = far;
    if (far < this.progress) return;
    if (far > this.progress) {
      this.progress = far;
      this.due = due;
      this.time++;
      this.at = [];
      this.count = 0;
    }
    if (this.lastSeen[state] === this.time) return;
    this.lastSeen[state] = this.time;
    this.at.push(state);
  }

  /** Records an order that cannot be extended. */
  end(path: Int32Array, placed: number, state: number): void {
    if (this.now < this.progress) return;
    const kept = this.findSlot(placed);
    if (!kept) return;
    kept.order.length = kept.sharedPrefix;
    for (let i = kept.sharedPrefix; i < placed; i++) kept.order.push(path[i] ?? 0);
    kept.sharedPrefix = placed;
    kept.state = state;
  }

  /** Notes that the path has shrunk to this length, so stored orders share at most this prefix. */
  forget(length: number): void {
    for (const kept of this.orders) if (kept.sharedPrefix > length) kept.sharedPrefix = length;
  }

  /** Returns a free slot, or the slot of a shorter order. */
  private findSlot(length: number): Kept | null {
    if (this.count < MOST_KEPT) {
      const kept = (this.orders[this.count] ??= { order: [], state: 0, sharedPrefix: 0 });
      this.count++;
      return kept;
    }
    const shortest = this.orders.reduce((a, b) => (b.order.length < a.order.length ? b : a));
    return shortest.order.length < length ? shortest : null;
  }
}

/**
 * A stored order and the length of the prefix that it shares with the path, which is not copied.
 */
interface Kept {
  readonly order: number[];
  state: number;
  sharedPrefix: number;
}
