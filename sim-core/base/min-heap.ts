/**
 * A binary min-heap. Equal items leave in an order that follows from the earlier operations.
 * Searches rely on that order, so a change to the sifting changes what they find.
 */
export class MinHeap<T> {
  private readonly items: T[] = [];

  constructor(private readonly compare: (a: T, b: T) => number) {}

  /** The smallest item, or undefined if the heap is empty. */
  get first(): T | undefined {
    return this.items[0];
  }

  /** All items, unordered. */
  get all(): readonly T[] {
    return this.items;
  }

  add(item: T): void {
    const { items, compare } = this;
    let index = items.length;
    items.push(item);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (compare(items[parent]!, item) <= 0) break;
      items[index] = items[parent]!;
      index = parent;
    }
    items[index] = item;
  }

  /** Removes and returns the smallest item. */
  take(): T | undefined {
    const first = this.items[0];
    const last = this.items.pop();
    if (last !== undefined && this.items.length > 0) this.sink(last);
    return first;
  }

  /** Replaces the smallest item, which must exist. The new item may be the old one, changed. */
  replaceFirst(item: T): void {
    this.sink(item);
  }

  clear(): void {
    this.items.length = 0;
  }

  /** Sifts an item down from the root. */
  private sink(item: T): void {
    const { items, compare } = this;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= items.length) break;
      if (child + 1 < items.length && compare(items[child + 1]!, items[child]!) < 0) child++;
      if (compare(item, items[child]!) <= 0) break;
      items[index] = items[child]!;
      index = child;
    }
    items[index] = item;
  }
}

/** Orders items by a cost, which may be infinite. */
export function compareCosts(a: { readonly cost: number }, b: { readonly cost: number }): number {
  return a.cost === b.cost ? 0 : a.cost - b.cost;
}
