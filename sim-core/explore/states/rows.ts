/**
 * Set of visited states. States are stored in discovery order, so the set is also the search queue.
 * Rows are compared in full, and the hash only selects a slot. Rows lie back to back in blocks of
 * integers, and a state is identified by its offset:
 *
 *     length and move | parent | the row that is compared | the row to expand, if different
 */
import { getInt, outOfRange } from '../../base/checked.ts';
import { mix32, type Hash } from './values.ts';

/** A state, as the value numbers of its pieces. */
export interface Row {
  readonly values: Int32Array;
  length: number;
}

const MAX_ROW_LENGTH = 2000;

export function newRow(): Row {
  return { values: new Int32Array(MAX_ROW_LENGTH), length: 0 };
}

/**
 * A checked read. Rows are reused, so the values beyond the length are those of an earlier state.
 * A row that has overflowed has length -1, and all its positions are filled.
 */
export function getValue({ values, length }: Row, position: number): number {
  if (position >= length && length >= 0) outOfRange(position, length);
  return values[position] ?? outOfRange(position, length);
}

/** The parent of the initial state. */
export const NO_PARENT = -1;

const SHIFT = 16;
const BLOCK = 1 << SHIFT;
const HEADER_WORDS = 2;

/** A flag beside the length: the row to expand follows the row that is compared. */
const HAS_COPY = BLOCK >> 1;

export class StateSet {
  count = 0;
  maxLength = 0;
  private block = new Int32Array(BLOCK);
  private readonly blocks = [this.block];
  private used = 0;
  /**
   * Hash table with open addressing. Each slot has two numbers: the state's offset plus one, and
   * its hash.
   */
  private table = new Int32Array(BLOCK);

  get bytes(): number {
    return 4 * (this.blocks.length * BLOCK + this.table.length);
  }

  /**
   * Makes room for a few thousand more states. Returns false if the total would exceed the memory
   * limit.
   */
  makeRoom(maxBytes: number): boolean {
    const isFull = 4 * this.count > this.table.length;
    if (this.bytes + (isFull ? 2 * this.table.byteLength : 0) > maxBytes) return false;
    if (isFull) this.grow();
    return true;
  }

  /**
   * Adds a state and returns its offset, or -1 if it was already visited.
   * @param move index of the parent's move that leads to the state
   */
  add(key: Row, row: Row, parent: number, move: number): number {
    const hash = hashRow(key);
    const slot = this.findSlot(key, hash);
    if (this.table[slot] !== 0) return -1;
    const { length } = key;
    const hasCopy = key !== row;
    // A block ends with a zero, and no state starts with one.
    if (this.used + HEADER_WORDS + (hasCopy ? 2 : 1) * length >= BLOCK) {
      this.blocks.push((this.block = new Int32Array(BLOCK)));
      this.used = 0;
    }
    const { block } = this;
    const state = ((this.blocks.length - 1) << SHIFT) | this.used;
    let at = this.used;
    block[at++] = length | (hasCopy ? HAS_COPY : 0) | (move << SHIFT);
    block[at++] = parent;
    for (let i = 0; i < length; i++) block[at++] = key.values[i] ?? 0;
    if (hasCopy) for (let i = 0; i < length; i++) block[at++] = row.values[i] ?? 0;
    this.used = at;
    this.table[slot] = state + 1;
    this.table[slot + 1] = hash;
    this.count++;
    if (length > this.maxLength) this.maxLength = length;
    return state;
  }

  /** Returns the offset of the state with this row, or -1. */
  find(key: Row): number {
    return getInt(this.table, this.findSlot(key, hashRow(key))) - 1;
  }

  /** Reads the row to expand. */
  read(state: number, into: Row): void {
    const block = this.getBlock(state);
    const header = this.word(state);
    const length = (into.length = header & (HAS_COPY - 1));
    const from = (state & (BLOCK - 1)) + HEADER_WORDS + (header & HAS_COPY ? length : 0);
    for (let i = 0; i < length; i++) into.values[i] = block[from + i] ?? 0;
  }

  /**
   * Returns the next state in discovery order, which must exist. The first state is at offset 0.
   */
  after(state: number): number {
    const header = this.word(state);
    const next = state + HEADER_WORDS + (header & HAS_COPY ? 2 : 1) * (header & (HAS_COPY - 1));
    return this.word(next) === 0 ? ((state >> SHIFT) + 1) << SHIFT : next;
  }

  /** Visits every state's row in discovery order. */
  forEach(visit: (row: Row, n: number) => void): void {
    const row = newRow();
    for (let n = 0, state = 0; n < this.count; n++) {
      if (n > 0) state = this.after(state);
      this.read(state, row);
      visit(row, n);
    }
  }

  /** Returns the moves that lead from the initial state to this state. */
  movesTo(state: number): number[] {
    const moves: number[] = [];
    for (let at = state; this.word(at + 1) !== NO_PARENT; at = this.word(at + 1)) {
      moves.push(this.word(at) >>> SHIFT);
    }
    return moves.reverse();
  }

  private findSlot({ values, length }: Row, hash: number): number {
    const { table } = this;
    const mask = table.length - 2;
    for (let slot = (hash << 1) & mask; ; slot = (slot + 2) & mask) {
      const state = (table[slot] ?? 0) - 1;
      if (state < 0) return slot;
      if (table[slot + 1] !== hash || (this.word(state) & (HAS_COPY - 1)) !== length) continue;
      const block = this.getBlock(state);
      const from = (state & (BLOCK - 1)) + HEADER_WORDS;
      let same = 0;
      while (same < length && block[from + same] === values[same]) same++;
      if (same === length) return slot;
    }
  }

  private grow(): void {
    const old = this.table;
    const table = (this.table = new Int32Array(2 * old.length));
    const mask = table.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from] === 0) continue;
      const hash = getInt(old, from + 1);
      let slot = (hash << 1) & mask;
      while (table[slot] !== 0) slot = (slot + 2) & mask;
      table[slot] = getInt(old, from);
      table[slot + 1] = hash;
    }
  }

  private getBlock(at: number): Int32Array {
    return this.blocks[at >> SHIFT] ?? this.block;
  }

  private word(at: number): number {
    return this.getBlock(at)[at & (BLOCK - 1)] ?? 0;
  }
}

/** A set of states identified only by hash, for counting states that cannot be compared. */
export class HashSet {
  private readonly rows = new StateSet();
  private readonly row: Row = { values: new Int32Array(2), length: 2 };

  get count(): number {
    return this.rows.count;
  }

  /** Returns false if the memory limit leaves no room for the hash. */
  add(hash: Hash, maxBytes = Infinity): boolean {
    if (!this.rows.makeRoom(maxBytes)) return false;
    this.row.values.set(hash);
    this.rows.add(this.row, this.row, NO_PARENT, 0);
    return true;
  }

  has(hash: Hash): boolean {
    this.row.values.set(hash);
    return this.rows.find(this.row) >= 0;
  }
}

function hashRow({ values, length }: Row): number {
  let hash = length;
  for (let i = 0; i < length; i++) {
    hash = Math.imul((hash ^ (hash >>> 15)) + (values[i] ?? 0), 0x9e3779b1);
  }
  return mix32(hash);
}

export function copyRow({ values, length }: Row, into: Row): void {
  into.values.set(values.subarray(0, length));
  into.length = length;
}
