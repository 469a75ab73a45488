/**
 * A map from pairs of integers to non-negative integers, with open addressing. A `Map` would need a
 * key above 31 bits, which JavaScript engines store and hash as a heap number.
 */
import { getInt } from '../../base/checked.ts';
export class PairTable {
  private count = 0;
  /** Each slot has three numbers: the pair, and its value plus one. */
  private slots = new Int32Array(3 * 256);

  /** Returns -1 if the pair has no value. */
  get(first: number, second: number): number {
    return (this.slots[this.findSlot(first, second) + 2] ?? 0) - 1;
  }

  /** The pair must not have a value yet. */
  add(first: number, second: number, value: number): void {
    if (6 * ++this.count > this.slots.length) this.grow();
    this.write(first, second, value + 1);
  }

  private write(first: number, second: number, stored: number): void {
    const { slots } = this;
    const slot = this.findSlot(first, second);
    slots[slot] = first;
    slots[slot + 1] = second;
    slots[slot + 2] = stored;
  }

  private findSlot(first: number, second: number): number {
    const { slots } = this;
    const mask = slots.length / 3 - 1;
    const hash = Math.imul(Math.imul(first, 0x85ebca6b) ^ second, 0x9e3779b1);
    for (let index = (hash ^ (hash >>> 15)) & mask; ; index = (index + 1) & mask) {
      const slot = 3 * index;
      if (slots[slot + 2] === 0 || (slots[slot] === first && slots[slot + 1] === second))
        return slot;
    }
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    for (let slot = 0; slot < old.length; slot += 3) {
      const stored = getInt(old, slot + 2);
      if (stored !== 0) this.write(getInt(old, slot), getInt(old, slot + 1), stored);
    }
  }
}
