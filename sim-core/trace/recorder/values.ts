/**
 * Hash-consed storage for node state values. Each distinct value is stored once across all nodes
 * and times. A value is a scalar or is composed of other values, so values share their common
 * parts.
 *
 * A long list is a tree of short rows. Appending to a log of 1,000 entries adds one row per level,
 * and servers with the same log share all of it.
 *
 *     tree ───┬──────────┬─────────────┐
 *     list  [16 items] [16 items]    [3 items]
 *
 * A reference holds a value's position, and its kind in the two lowest bits. 0 means no value.
 */
import { canonical, type Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { hasPlainOrder } from '../../conventions/plain-order.ts';
import type { ValueTable } from '../columns.ts';
import { words, type Texts, type ReadColumn } from './growable.ts';
import { LIST, OBJECT, SCALAR, TREE, type List } from '../open-values.ts';

/** Maximum number of references in a list or tree row. */
const WIDTH = 16;

type Fields = { readonly [key: string]: Json };

interface Spread {
  readonly keys: readonly string[];
  readonly values: List;
}

const EMPTY_LIST: List = [];

/**
 * Interns values. They must be immutable, because an object that was seen before is not read again.
 */
export class Values {
  private readonly refs = words();
  private readonly starts = words();
  /** Rows by a hash of their contents. A row whose hash is taken uses the next free number. */
  private readonly rows = new Map<number, number>();
  private readonly scalars = new Map<Json, number>();
  private readonly seen = new WeakMap<object, number>();
  /** References to the leaf rows of each long list. */
  private readonly chunks = new WeakMap<object, readonly number[]>();
  /** Keys and values of each object with many fields. */
  private readonly spreads = new WeakMap<object, Spread>();

  constructor(private readonly texts: Texts) {
    this.starts.push(0);
  }

  /**
   * Returns a value's reference. The previous value is a hint that lets unchanged chunks be reused.
   */
  ref(value: Json, before: Json | undefined): number {
    if (typeof value !== 'object' || value === null) return this.scalar(value);
    const seen = this.seen.get(value);
    if (seen !== undefined) return seen;
    const ref = isList(value) ? this.list(value, listOr(before)) : this.object(value, before);
    this.seen.set(value, ref);
    return ref;
  }

  finish(read: ReadColumn = 'finish'): ValueTable {
    return { refs: this.refs[read](), starts: this.starts[read]() };
  }

  private scalar(value: Json): number {
    const known = this.scalars.get(value);
    if (known !== undefined) return known;
    const ref = 4 * this.texts.number(canonical(value)) + SCALAR;
    this.scalars.set(value, ref);
    return ref;
  }

  private list(items: List, before: List): number {
    if (items.length <= WIDTH) return this.items(items, before, 0);
    const chunks: number[] = [];
    const known = this.chunks.get(before);
    for (let from = 0; from < items.length; from += WIDTH) {
      const same = known && isSameChunk(items, before, from);
      chunks.push((same && known[from / WIDTH]) || this.items(items, before, from));
    }
    this.chunks.set(items, chunks);
    return this.tree(chunks);
  }

  /** Interns the row of up to `WIDTH` items that starts at `from`. */
  private items(items: List, before: List, from: number): number {
    const until = Math.min(from + WIDTH, items.length);
    const refs: number[] = [];
    for (let i = from; i < until; i++) refs.push(this.ref(items[i] ?? null, before[i]));
    return this.row(LIST, refs);
  }

  private tree(refs: readonly number[]): number {
    if (refs.length <= WIDTH) return this.row(TREE, refs);
    const above: number[] = [];
    for (let from = 0; from < refs.length; from += WIDTH) {
      above.push(this.row(TREE, refs.slice(from, from + WIDTH)));
    }
    return this.tree(above);
  }

  private object(fields: Fields, before: Json | undefined): number {
    const spread = toSpread(fields);
    const old = this.spreadBefore(before, spread.keys);
    if (spread.keys.length > WIDTH) this.spreads.set(fields, spread);
    const keys = this.list(spread.keys, old.keys);
    return this.row(OBJECT, [keys, this.list(spread.values, old.values)]);
  }

  private spreadBefore(before: Json | undefined, keys: readonly string[]): Spread {
    if (typeof before !== 'object' || before === null || isList(before)) return NO_FIELDS;
    const many = this.spreads.get(before);
    return many ?? { keys: [], values: keys.map((key) => before[key] ?? null) };
  }

  private row(kind: number, refs: readonly number[]): number {
    let key = kind;
    for (const one of refs) key = Math.imul(key ^ (key >>> 15) ^ one, 0x2c1b3c6d) + 1;
    for (key &= KEY_MASK; ; key = (key + 1) & KEY_MASK) {
      const known = this.rows.get(key);
      if (known === undefined) break;
      if (this.isRow(known, kind, refs)) return known;
    }
    const ref = 4 * (this.starts.length - 1) + kind;
    this.rows.set(key, ref);
    this.refs.append(refs);
    this.starts.push(this.refs.length);
    return ref;
  }

  private isRow(ref: number, kind: number, refs: readonly number[]): boolean {
    const row = ref >> 2;
    const from = this.starts.at(row);
    const until = this.starts.at(row + 1);
    if ((ref & 3) !== kind || until - from !== refs.length) return false;
    return refs.every((one, i) => this.refs.at(from + i) === one);
  }
}

/** Keeps a hash within the integers that no JavaScript engine boxes. */
const KEY_MASK = 0x3fffffff;

const NO_FIELDS: Spread = { keys: [], values: EMPTY_LIST };

/** Omits fields that are `undefined`, as canonical JSON does. */
function toSpread(fields: Fields): Spread {
  const keys = Object.keys(fields).filter((key) => fields[key] !== undefined);
  if (!hasPlainOrder(fields)) keys.sort(compareNames);
  return { keys, values: keys.map((key) => fields[key] ?? null) };
}

/** True if both lists have the same items in the row that starts at `from`. */
function isSameChunk(items: List, before: List, from: number): boolean {
  const until = Math.min(from + WIDTH, items.length);
  if (until !== Math.min(from + WIDTH, before.length)) return false;
  for (let i = from; i < until; i++) if (items[i] !== before[i]) return false;
  return true;
}

function listOr(value: Json | undefined): List {
  return typeof value === 'object' && value !== null && isList(value) ? value : EMPTY_LIST;
}

function isList(value: object): value is List {
  return Array.isArray(value);
}
