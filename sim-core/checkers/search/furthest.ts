/**
 * Record of how far a search got. If no order exists, the record explains why. It holds the
 * operation that was due next, and the partial orders that this operation cannot follow.
 */
import { getInt } from '../../base/checked.ts';

/** A partial order and its resulting state. */
export interface ReachedOrder {
  readonly order: readonly number[];
  readonly state: number;
}

/** Maximum number of furthest orders to keep. */
const MAX_ORDERS = 4;

/** The furthest point reached, the operation due there, and the states and orders that reach it. */
export class Furthest {
  due = -1;
  private progress = -1;
  private now = -1;
  /** For each state, the value of `time` when the state was last seen at the furthest point. */
  private readonly lastSeen: number[] = [];
  private time = 0;
  private at: number[] = [];
  private readonly orders: StoredOrder[] = [];
  private count = 0;

  get states(): readonly number[] {
    return this.at;
  }

  /** The stored orders, longest first. */
  get longest(): readonly ReachedOrder[] {
    const stored = this.orders.slice(0, this.count);
    return stored.sort((a, b) => b.order.length - a.order.length);
  }

  reach(progress: number, due: number, state: number): void {
    this.now = progress;
    if (progress < this.progress) return;
    if (progress > this.progress) {
      this.progress = progress;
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
    const stored = this.findSlot(placed);
    if (!stored) return;
    stored.order.length = stored.sharedPrefix;
    for (let i = stored.sharedPrefix; i < placed; i++) stored.order.push(getInt(path, i));
    stored.sharedPrefix = placed;
    stored.state = state;
  }

  /** Notes that the path has shrunk to this length, so stored orders share at most this prefix. */
  forget(length: number): void {
    for (const stored of this.orders)
      if (stored.sharedPrefix > length) stored.sharedPrefix = length;
  }

  /** Returns a free slot, or the slot of a shorter order. */
  private findSlot(length: number): StoredOrder | null {
    if (this.count < MAX_ORDERS) {
      const stored = (this.orders[this.count] ??= { order: [], state: 0, sharedPrefix: 0 });
      this.count++;
      return stored;
    }
    const shortest = this.orders.reduce((a, b) => (b.order.length < a.order.length ? b : a));
    return shortest.order.length < length ? shortest : null;
  }
}

/** A stored order. Its first `sharedPrefix` entries match the path, so they need no copying. */
interface StoredOrder {
  readonly order: number[];
  state: number;
  sharedPrefix: number;
}
