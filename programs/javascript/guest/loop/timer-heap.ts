/** A binary heap of timers, by deadline and then by the order in which they were set. */

export interface HeapEntry {
  deadline: number;
  order: number;
  /** The entry's index, or -1 if it is not in the heap. */
  position: number;
}

export class TimerHeap<Entry extends HeapEntry> {
  private readonly entries: Entry[] = [];
  private count = 0;

  peek(): Entry | undefined {
    return this.entries[0];
  }

  add(entry: Entry): void {
    entry.order = this.count++;
    this.siftUp(entry, this.entries.length);
  }

  remove(entry: Entry): void {
    const { position } = entry;
    const last = this.entries.pop();
    entry.position = -1;
    if (last === undefined || last === entry) return;
    this.siftUp(last, this.sinkGap(position));
  }

  /** Moves a gap down to a leaf, and returns its index. The last entry usually belongs there. */
  private sinkGap(start: number): number {
    const { entries } = this;
    for (let gap = start; ;) {
      const left = entries[2 * gap + 1];
      if (left === undefined) return gap;
      const right = entries[2 * gap + 2];
      const child = right !== undefined && isEarlier(right, left) ? right : left;
      const next = child.position;
      entries[(child.position = gap)] = child;
      gap = next;
    }
  }

  private siftUp(entry: Entry, start: number): void {
    const { entries } = this;
    let gap = start;
    while (gap > 0) {
      const parent = entries[(gap - 1) >> 1];
      if (parent === undefined || !isEarlier(entry, parent)) break;
      entries[(parent.position = gap)] = parent;
      gap = (gap - 1) >> 1;
    }
    entries[(entry.position = gap)] = entry;
  }
}

function isEarlier(a: HeapEntry, b: HeapEntry): boolean {
  return a.deadline < b.deadline || (a.deadline === b.deadline && a.order < b.order);
}
