/**
 * Growable columns for recording a run. Each is a typed array that doubles in size when it is full.
 */
import { assert } from '../../base/assert.ts';
import { outOfRange } from '../../base/checked.ts';
import { createNameTable } from '../../base/names.ts';
import { encodeUtf8 } from '../../base/text/utf8.ts';
import type { NarrowArray, TextTable } from '../columns.ts';

type TypedArray = Float64Array | Int32Array | Uint32Array | Uint16Array | Uint8Array;

/** The method that gives a column's values: as a copy, or in the column's own buffer. */
export type ReadColumn = 'finish' | 'view';

export class Column<T extends TypedArray> {
  length = 0;
  private values: T;

  constructor(private readonly make: (length: number) => T) {
    this.values = make(64);
  }

  push(value: number): void {
    if (this.length === this.values.length) this.reserve(1);
    this.values[this.length++] = value;
  }

  at(index: number): number {
    return this.values[index] ?? 0;
  }

  put(index: number, value: number): void {
    this.values[index] = value;
  }

  append(values: ArrayLike<number>): void {
    this.reserve(values.length);
    for (let i = 0; i < values.length; i++) this.values[this.length++] = values[i] ?? 0;
  }

  /** Returns exactly the pushed values, in a new buffer. */
  finish(): T {
    return this.values.slice(0, this.length) as T;
  }

  /** Like `finish`, but shares the buffer. Later pushes do not change the result. */
  view(): T {
    return this.values.subarray(0, this.length) as T;
  }

  private reserve(more: number): void {
    if (this.length + more <= this.values.length) return;
    const larger = this.make(Math.max(2 * this.values.length, this.length + more));
    larger.set(this.values);
    this.values = larger;
  }
}

export function bytes(): Column<Uint8Array> {
  return new Column((length) => new Uint8Array(length));
}

export function words(): Column<Uint32Array> {
  return new Column((length) => new Uint32Array(length));
}

export function signedWords(): Column<Int32Array> {
  return new Column((length) => new Int32Array(length));
}

/** A column of non-negative integers that widens its element type when a larger value is pushed. */
export class NarrowColumn {
  length = 0;
  private values: NarrowArray = new Uint8Array(64);
  private greatest = 0xff;

  push(value: number): void {
    if (value > this.greatest) this.widen(value);
    if (this.length === this.values.length) this.become(2 * this.values.length);
    this.values[this.length++] = value;
  }

  at(index: number): number {
    return (index < this.length ? this.values[index] : undefined) ?? outOfRange(index, this.length);
  }

  finish(): NarrowArray {
    return this.values.slice(0, this.length);
  }

  view(): NarrowArray {
    return this.values.subarray(0, this.length);
  }

  private widen(value: number): void {
    assert(value <= 0xffffffff, 'a column holds numbers below 2^32');
    this.greatest = value > 0xffff ? 0xffffffff : 0xffff;
    this.become(this.values.length);
  }

  private become(length: number): void {
    const { greatest, values } = this;
    const Array = greatest > 0xffff ? Uint32Array : greatest > 0xff ? Uint16Array : Uint8Array;
    this.values = new Array(length);
    this.values.set(values);
  }
}

/** Interns names, numbering them in order of first appearance. */
export class Names {
  readonly list: string[] = [];
  private readonly known = createNameTable<number>();

  number(name: string): number {
    return (this.known[name] ??= this.list.push(name) - 1);
  }
}

/** Interns texts in one UTF-8 buffer. Number 0 is the empty string. */
export class Texts {
  private readonly bytes = bytes();
  private readonly starts = words();
  private readonly known = new Map<string, number>();

  constructor() {
    this.starts.push(0);
    this.number('');
  }

  number(text: string): number {
    const known = this.known.get(text);
    if (known !== undefined) return known;
    const number = this.known.size;
    this.known.set(text, number);
    this.appendUtf8(text);
    this.starts.push(this.bytes.length);
    return number;
  }

  /** Copies ASCII directly, because most texts have nothing else. */
  private appendUtf8(text: string): void {
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i);
      if (unit >= 0x80) return this.bytes.append(encodeUtf8(text.slice(i)));
      this.bytes.push(unit);
    }
  }

  finish(read: ReadColumn = 'finish'): TextTable {
    return { bytes: this.bytes[read](), starts: this.starts[read]() };
  }
}
