/**
 * Value interning. Each distinct piece of a state gets a number, so a state is a row of numbers. A
 * value is either plain data, identified by its canonical text, or a pair of values.
 *
 * Numbers depend on discovery order, but hashes depend only on the value. Hashes are therefore used
 * for all ordering and for comparisons between machines.
 */
import { getItem } from '../../base/checked.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import { PairTable } from './pair-table.ts';

/** Replaces the node names in a value's text. */
export type Rename = (text: string) => string;

export class Values {
  /** The 64-bit hash of each value, in two halves, by value number. */
  readonly high: number[] = [];
  readonly low: number[] = [];
  /** Approximate memory use. */
  bytes = 0;
  private readonly contents: (string | readonly [number, number])[] = [];
  private readonly known = new Map<string, number>();
  private readonly pairs = new PairTable();

  of(data: LooseJson): number {
    return this.ofText(canonical(data));
  }

  /** @param text JSON */
  ofText(text: string): number {
    const known = this.known.get(text);
    if (known !== undefined) return known;
    this.bytes += text.length;
    const value = this.add(text, ...hash64(text));
    this.known.set(text, value);
    return value;
  }

  pair(first: number, second: number): number {
    const known = this.pairs.get(first, second);
    if (known >= 0) return known;
    const high = combineHalves(this.high, first, second);
    const low = combineHalves(this.low, first, second);
    const value = this.add([first, second], high, low);
    this.pairs.add(first, second, value);
    return value;
  }

  hash64(value: number): Hash {
    return [getItem(this.high, value), getItem(this.low, value)];
  }

  /** Returns the text of a value, or '' for a pair. */
  textOf(value: number): string {
    const content = this.contents[value];
    return typeof content === 'string' ? content : '';
  }

  /**
   * Returns the value with its node names replaced.
   * @param done cache of this renaming, by value number
   */
  renamed(value: number, rename: Rename, done: Map<number, number>): number {
    const known = done.get(value);
    if (known !== undefined) return known;
    const content = this.contents[value] ?? 'null';
    const other =
      typeof content === 'string'
        ? this.of(JSON.parse(rename(content)) as LooseJson)
        : this.pair(this.renamed(content[0], rename, done), this.renamed(content[1], rename, done));
    done.set(value, other);
    this.bytes += ENTRY_BYTES;
    return other;
  }

  private add(content: Values['contents'][number], high: number, low: number) {
    const value = this.contents.length;
    this.contents.push(content);
    this.high.push(high);
    this.low.push(low);
    this.bytes += 4 * ENTRY_BYTES;
    return value;
  }
}

function combineHalves(halves: readonly number[], first: number, second: number): number {
  return mix32(mix32(getItem(halves, first)) + getItem(halves, second));
}

/** Estimated size of one map entry. */
export const ENTRY_BYTES = 48;

export type Hash = readonly [high: number, low: number];

/** Hashes a text. Each half uses a different function. */
export function hash64(text: string): Hash {
  let high = 0x811c9dc5;
  let low = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    high = Math.imul(high ^ unit, 0x01000193);
    low = Math.imul((low ^ (low >>> 15)) + unit, 0x2c1b3c6d);
  }
  return [mix32(high), mix32(low)];
}

/** Hashes a sequence of hashes. The order matters. */
export function combineHashes(pieces: readonly Hash[]): Hash {
  let high = pieces.length;
  let low = pieces.length;
  for (const piece of pieces) {
    high = mix32(high + piece[0]);
    low = mix32(low + piece[1]);
  }
  return [high, low];
}

/** MurmurHash3's finaliser. Every bit of the result depends on every bit of the input. */
export function mix32(word: number): number {
  const once = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}

/** A map from value numbers to data. It is a dense array, because it is read very often. */
export class ValueMap<Item> {
  private readonly items: (Item | undefined)[] = [];

  has(value: number): boolean {
    return value < this.items.length && this.items[value] !== undefined;
  }

  /** Throws if the value has no entry. */
  get(value: number): Item {
    const item = this.items[value];
    if (item === undefined) throw new Error('every piece of a state must have been stored');
    return item;
  }

  set(value: number, item: Item): void {
    while (this.items.length <= value) this.items.push(undefined);
    this.items[value] = item;
  }
}
