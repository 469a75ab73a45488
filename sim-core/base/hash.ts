/**
 * A 64-bit rolling hash in two 32-bit halves, for fingerprints and keys. It is not cryptographic.
 * It uses only 32-bit multiply, rotate and xor, so every JavaScript engine gives the same result.
 */
import { createNameTable } from './names.ts';

export class Hash64 {
  private low = 0x9e3779b9 | 0;
  private high = 0x85ebca6b | 0;

  /** Hashes the low 32 bits of a value. */
  word(value: number): void {
    ONE_WORD[0] = value;
    this.words(ONE_WORD);
  }

  /** Hashes each word in turn. This is faster than one call per word. */
  words(values: Int32Array): void {
    let { low, high } = this;
    for (let i = 0; i < values.length; i++) {
      const value = values[i] ?? 0;
      const mixed = Math.imul(value ^ (value >>> 15), 0x2c1b3c6d);
      low = (Math.imul(rotate(low ^ mixed, 13), 0xcc9e2d51) + 0x52dce729) | 0;
      high = (Math.imul(rotate(high ^ (mixed + low), 17), 0x1b873593) + 0x38495ab5) | 0;
      low ^= rotate(high, 9);
    }
    this.low = low;
    this.high = high;
  }

  /** Hashes an integer up to 2^53, such as a time. */
  number(value: number): void {
    this.word(value | 0);
    this.word(Math.floor(value / 4294967296));
  }

  /** Hashes a string's UTF-16 code units and its length. */
  text(value: string): void {
    this.word(hashText(value));
    this.word(value.length);
  }

  /** Returns 16 hexadecimal digits. */
  digest(): string {
    return hex(finish(this.high ^ rotate(this.low, 5))) + hex(finish(this.low));
  }
}

const ONE_WORD = new Int32Array(1);

/** Returns a 32-bit hash of a string (FNV-1a over its code units, then a final mix). */
export function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return finish(hash);
}

/** Bounds the cache of `hashName` to about 1 MB. A full cache is emptied. */
const MAX_CACHED_NAMES = 4096;
const MAX_CACHED_LENGTH = 100;

const EMPTY_HASH = hashText('') | 0;

let nameHashes = createNameTable<number>();
let cachedNames = 0;

/** Returns the bits of `hashText` as a signed integer, for a short string that recurs. */
export function hashName(name: string): number {
  if (name.length === 0) return EMPTY_HASH;
  return nameHashes[name] ?? hashNewName(name);
}

function hashNewName(name: string): number {
  const hash = hashText(name) | 0;
  if (name.length > MAX_CACHED_LENGTH) return hash;
  if (++cachedNames > MAX_CACHED_NAMES) {
    nameHashes = createNameTable();
    cachedNames = 1;
  }
  nameHashes[name] = hash;
  return hash;
}

function finish(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

function rotate(value: number, by: number): number {
  return (value << by) | (value >>> (32 - by));
}

export function hex(value: number): string {
  return (value >>> 0).toString(16).padStart(8, '0');
}
