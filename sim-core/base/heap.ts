/** A binary min-heap over a total order. */
export class Heap<T> {
  private readonly items: T[] = [];

  /** @param compare must not return 0 for two items in the heap, or their order is undefined */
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
