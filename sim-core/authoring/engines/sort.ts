/**
 * Sorts as QuickJS does. The standard leaves the order to the engine if a comparator contradicts
 * itself, as `a < b ? -1 : 1` does for a tie. QuickJS uses quicksort, with insertion sort for short
 * ranges and heapsort for deep ones, and breaks ties by position.
 */

export type Comparator = (a: unknown, b: unknown) => number;

const MAX_SHORT_RANGE = 6;
const MAX_DEPTH = 50;

/** @param skipsSame true if a value counts as equal to itself, without a call of the comparator */
export function sortValues(values: unknown[], compare: Comparator, skipsSame: boolean): unknown[] {
  const sorter = new Sorter(values, compare, skipsSame);
  sorter.sort(0, values.length, 0);
  return sorter.order.map((position) => values[position]);
}

class Sorter {
  /** The original position of the value at each index. */
  readonly order: number[];
  private readonly values: readonly unknown[];
  private readonly compare: Comparator;
  private readonly skipsSame: boolean;

  constructor(values: readonly unknown[], compare: Comparator, skipsSame: boolean) {
    this.order = values.map((_, position) => position);
    this.values = values;
    this.compare = compare;
    this.skipsSame = skipsSame;
  }

  sort(start: number, end: number, depth: number): void {
    if (end - start <= MAX_SHORT_RANGE) return this.sortByInsertion(start, end);
    if (depth === MAX_DEPTH) return this.sortByHeap(start, end - start);
    const pivot = this.partition(start, end);
    const isLeftFirst = pivot - start < end - pivot;
    if (isLeftFirst) this.sort(start, pivot, depth + 1);
    this.sort(pivot + 1, end, depth + 1);
    if (!isLeftFirst) this.sort(start, pivot, depth + 1);
  }

  /** Returns the pivot's final index. */
  private partition(start: number, end: number): number {
    const quarter = (end - start) >> 2;
    this.swap(start, this.findMedian(start + quarter, start + 2 * quarter, start + 3 * quarter));
    let low = start + 1;
    let high = end;
    for (;;) {
      while (low < high && this.isAfter(start, low)) low++;
      while (low < --high && !this.isAfter(start, high));
      if (low >= high) break;
      this.swap(low++, high);
    }
    this.swap(start, low - 1);
    return low - 1;
  }

  private findMedian(a: number, b: number, c: number): number {
    if (this.isAfter(a, b)) return this.isAfter(b, c) ? b : this.isAfter(a, c) ? c : a;
    return this.isAfter(b, c) ? (this.isAfter(a, c) ? a : c) : b;
  }

  private sortByInsertion(start: number, end: number): void {
    for (let next = start + 1; next < end; next++) {
      for (let at = next; at > start && this.isAfter(at - 1, at); at--) this.swap(at - 1, at);
    }
  }

  private sortByHeap(start: number, size: number): void {
    for (let root = (size >> 1) - 1; root >= 0; root--) this.siftDown(start, root, size);
    for (let last = size - 1; last > 0; last--) {
      this.swap(start, start + last);
      this.siftDown(start, 0, last);
    }
  }

  private siftDown(start: number, root: number, size: number): void {
    let child = 2 * root + 1;
    if (child >= size) return;
    if (child + 1 < size && !this.isAfter(start + child, start + child + 1)) child++;
    if (this.isAfter(start + root, start + child)) return;
    this.swap(start + root, start + child);
    this.siftDown(start, child, size);
  }

  private isAfter(first: number, second: number): boolean {
    const { order, values, compare } = this;
    const a = order[first] ?? 0;
    const b = order[second] ?? 0;
    const sign =
      this.skipsSame && Object.is(values[a], values[b]) ? 0 : +compare(values[a], values[b]);
    return sign ? sign > 0 : a > b;
  }

  private swap(first: number, second: number): void {
    const { order } = this;
    const position = order[first] ?? 0;
    order[first] = order[second] ?? 0;
    order[second] = position;
  }
}
