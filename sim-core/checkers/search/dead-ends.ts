/**
 * Lowe's memoization ("Testing for linearizability", 2017). The table stores configurations: the
 * placed operations and the resulting state. The search can backtrack when it reaches one again by
 * a different order. Configurations are compared in full, so hash collisions are harmless.
 */
import { getInt } from '../../base/checked.ts';

/** Memory limit in 32-bit words. It is fixed, so that every machine gives up at the same point. */
const MAX_WORDS = 16_000_000;

export class DeadEnds {
  private table = new Int32Array(16).fill(-1);
  private hashes = new Int32Array(8);
  private words: Int32Array;
  private count = 0;

  /** @param width words per configuration: one per chain, and one for the state */
  constructor(private readonly width: number) {
    this.words = new Int32Array(width << 3);
  }

  get isFull(): boolean {
    return (this.count + 1) * (this.width + 3) > MAX_WORDS;
  }

  /** Adds a configuration. Returns true if it is new. */
  add(heads: Int32Array, state: number, hash: number): boolean {
    const mixed = mix(hash ^ Math.imul(state + 1, 0x9e3779b1));
    let slot = mixed & (this.table.length - 1);
    for (;;) {
      const entry = this.table[slot] ?? -1;
      if (entry < 0) break;
      if (this.hashes[entry] === mixed && this.isAt(entry, heads, state)) return false;
      slot = (slot + 1) & (this.table.length - 1);
    }
    this.table[slot] = this.count;
    this.store(heads, state, mixed);
    return true;
  }

  private isAt(entry: number, heads: Int32Array, state: number): boolean {
    const from = entry * this.width;
    if (this.words[from] !== state) return false;
    for (let i = 0; i < heads.length; i++) {
      if (this.words[from + 1 + i] !== heads[i]) return false;
    }
    return true;
  }

  private store(heads: Int32Array, state: number, mixed: number): void {
    const entry = this.count++;
    if (entry === this.hashes.length) this.grow();
    this.hashes[entry] = mixed;
    this.words[entry * this.width] = state;
    this.words.set(heads, entry * this.width + 1);
    if (this.count * 2 > this.table.length) this.rehash();
  }

  private grow(): void {
    const hashes = new Int32Array(this.hashes.length * 2);
    hashes.set(this.hashes);
    this.hashes = hashes;
    const words = new Int32Array(this.words.length * 2);
    words.set(this.words);
    this.words = words;
  }

  private rehash(): void {
    const table = new Int32Array(this.table.length * 2).fill(-1);
    for (let entry = 0; entry < this.count; entry++) {
      let slot = getInt(this.hashes, entry) & (table.length - 1);
      while (getInt(table, slot) >= 0) slot = (slot + 1) & (table.length - 1);
      table[slot] = entry;
    }
    this.table = table;
  }
}

/** A 32-bit hash in which every output bit depends on every input bit. */
export function mix(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b);
  return mixed ^ (mixed >>> 16);
}
