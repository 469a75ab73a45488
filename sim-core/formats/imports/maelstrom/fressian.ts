/**
 * Fressian, the binary format of Maelstrom's journal, read as JSON. The codes are those of
 * `Codes.java` in Datomic/fressian. Keywords and symbols become strings, and bytes become lists.
 * A struct loses its tag: it becomes its only field, or the list of its fields.
 *
 * Nothing is allocated by a length that the file claims. Cached values can refer to each other, so
 * the reader limits the depth and the size that the values have when they are written out.
 */
import { MAX_DEPTH } from '../../../base/text/json-text.ts';
import type { Json } from '../../../base/json.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { convertMap } from '../edn/atoms.ts';

/** The greatest ratio of the size without caches to the size of the file. Journals have about 2. */
const MAX_EXPANSION = 100;
/** Converting a big integer to digits takes more than linear time. */
const MAX_BIG_INTEGER_BYTES = 1024;
const END_OF_LIST = 0xfd;
const FOOTER = 0xcf;
const RESET_CACHES = 0xfe;
/** A footer has a magic number, a length and a checksum. */
const FOOTER_BYTES = 12;

/**
 * Passes each top-level value to `accept`, which returns a problem or null. An error names the
 * offset of the byte. If the bytes end within a value, that value is dropped and `isCut` is true.
 */
export function readFressian(
  bytes: Uint8Array,
  accept: (value: Json) => string | null,
): Result<{ readonly isCut: boolean }> {
  const reader = new Reader(bytes);
  try {
    while (reader.hasValue()) {
      const start = reader.offset;
      const problem = accept(reader.read(0));
      if (problem) return err(`byte ${start}: ${problem}`);
    }
    return ok({ isCut: false });
  } catch (error) {
    if (error instanceof EndOfFile) return ok({ isCut: true });
    if (error instanceof Malformed) return err(`byte ${reader.offset - 1}: ${error.message}`);
    throw error;
  }
}

class EndOfFile extends Error {}
class Malformed extends Error {}

interface CachedValue {
  readonly value: Json;
  /** The value's size in bytes without caches, and its levels of nesting. */
  readonly size: number;
  readonly height: number;
}

class Reader {
  offset = 0;
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  /** A slot is null while its value is being read. */
  private cache: (CachedValue | null)[] = [];
  /** The number of fields of each struct type. */
  private structs: number[] = [];
  /** The bytes that references to the cache have stood for, and the greatest depth so far. */
  private expanded = 0;
  private deepest = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Skips footers and cache resets. Returns true if a value follows. */
  hasValue(): boolean {
    for (;;) {
      const code = this.bytes[this.offset];
      if (code !== FOOTER && code !== RESET_CACHES) return code !== undefined;
      this.skip(code === FOOTER ? FOOTER_BYTES : 1);
      this.cache = [];
      this.structs = [];
    }
  }

  read(depth: number): Json {
    const code = this.readByte();
    this.reach(depth);
    if (code < 0x80 || code === 0xff || code === 0xf8) return this.readInteger(code);
    if (code < 0xa0) return this.getCached(code - 0x80, depth);
    if (code < 0xb0) return this.readStruct(code - 0xa0, depth);
    // Arrays of longs, doubles, booleans, integers, floats and objects.
    if (code <= 0xb5) return this.readList(this.readCount(), depth);
    if (code >= 0xd0 && code <= 0xd9) return this.readChunks(code, 0xd0);
    if (code >= 0xda && code <= 0xe3) return decodeText(this.readChunks(code, 0xda));
    if (code >= 0xe4 && code <= 0xeb) return this.readList(code - 0xe4, depth);
    return code < 0xcc ? this.readExtension(code, depth) : this.readOther(code, depth);
  }

  private readOther(code: number, depth: number): Json {
    switch (code) {
      case 0xcc:
        return this.getCached(this.readCount(), depth);
      case 0xcd:
        return this.readAndCache(depth);
      case 0xec:
        return this.readList(this.readCount(), depth);
      case 0xed:
      case 0xee:
        return this.readUntilEnd(code === 0xee, depth);
      case 0xef:
        this.read(depth + 1);
        return this.readStruct(this.structs.push(this.readCount()) - 1, depth);
      case 0xf0:
        return this.readStruct(this.readCount(), depth);
      case 0xf5:
      case 0xf6:
        return code === 0xf5;
      case 0xf7:
        return null;
      case 0xf9:
        return toFinite(this.view.getFloat32(this.skip(4)));
      case 0xfa:
        return toFinite(this.view.getFloat64(this.skip(8)));
      case 0xfb:
      case 0xfc:
        return code - 0xfb;
      default:
        throw new Malformed(`0x${code.toString(16)} does not start a Fressian value`);
    }
  }

  private readExtension(code: number, depth: number): Json {
    switch (code) {
      case 0xc0: {
        const items = this.read(depth + 1);
        if (isMapContent(items)) return convertMap(items);
        throw new Malformed('a map needs pairs of a simple key and a value');
      }
      case 0xc1: // set
      case 0xc3: // UUID
      case 0xc4: // regular expression
      case 0xc5: // URI
      case 0xc8: // instant
        return this.read(depth + 1);
      case 0xc6:
        return toNumber(this.readBigInteger());
      case 0xc7: {
        const decimal = `${this.readBigInteger()}e${-Number(this.readInteger(this.readByte()))}`;
        return toFinite(Number(decimal));
      }
      case 0xc9: // symbol
      case 0xca: {
        const space = this.read(depth + 1);
        const name = this.read(depth + 1);
        if (typeof name !== 'string') throw new Malformed('a keyword or a symbol has no name');
        return typeof space === 'string' ? `${space}/${name}` : name;
      }
      default:
        throw new Malformed(`0x${code.toString(16)} does not start a Fressian value`);
    }
  }

  /** The code of a packed integer holds its sign and its highest bits. */
  private readInteger(code: number): number | string {
    if (code < 0x40) return code;
    if (code === 0xff) return -1;
    if (code === 0xf8) return toNumber(this.view.getBigInt64(this.skip(8)));
    if (code >= 0x80) throw new Malformed('an integer is missing');
    const length = code < 0x60 ? 1 : code < 0x70 ? 2 : 3 + ((code - 0x70) >> 2);
    let value = code - (code < 0x60 ? 0x50 : code < 0x70 ? 0x68 : (code & 0xfc) + 2);
    for (let i = 0; i < length; i++) value = value * 256 + this.readByte();
    return value;
  }

  private readCount(): number {
    const count = Number(this.readInteger(this.readByte()));
    if (count < 0) throw new Malformed('a length or an index is negative');
    return count;
  }

  private readBigInteger(): bigint {
    const bytes = this.readChunks(this.readByte(), 0xd0);
    if (bytes.length > MAX_BIG_INTEGER_BYTES) {
      throw new Malformed(`an integer has more than ${MAX_BIG_INTEGER_BYTES} bytes`);
    }
    const unsigned = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
    return BigInt.asIntN(8 * bytes.length, unsigned);
  }

  /** Bytes and strings each have ten codes: eight short lengths, a chunk, and a last chunk. */
  private readChunks(firstCode: number, base: number): number[] {
    const bytes: number[] = [];
    for (let form = firstCode - base; ; form = this.readByte() - base) {
      if (form < 0 || form > 9) throw new Malformed('a chunk of bytes is missing');
      const start = this.skip(form < 8 ? form : this.readCount());
      for (let i = start; i < this.offset; i++) bytes.push(this.bytes[i]!);
      if (form !== 8) return bytes;
    }
  }

  private readList(length: number, depth: number): Json[] {
    const items: Json[] = [];
    while (items.length < length) items.push(this.read(depth + 1));
    return items;
  }

  /** An open list may also end with the file. */
  private readUntilEnd(isOpen: boolean, depth: number): Json[] {
    const items: Json[] = [];
    while (this.bytes[this.offset] !== END_OF_LIST) {
      if (isOpen && this.offset === this.bytes.length) return items;
      items.push(this.read(depth + 1));
    }
    this.offset++;
    return items;
  }

  private readStruct(type: number, depth: number): Json {
    const fields = this.structs[type];
    if (fields === undefined) throw new Malformed(`struct type ${type} is not defined`);
    return fields === 1 ? this.read(depth + 1) : this.readList(fields, depth);
  }

  /** The slot is taken first, because the value may put its own parts into the cache. */
  private readAndCache(depth: number): Json {
    const slot = this.cache.push(null) - 1;
    const start = this.offset + this.expanded;
    const { deepest } = this;
    this.deepest = depth;
    const value = this.read(depth + 1);
    const size = this.offset + this.expanded - start;
    this.cache[slot] = { value, size, height: this.deepest - depth };
    this.reach(deepest);
    return value;
  }

  private getCached(slot: number, depth: number): Json {
    const cached = this.cache[slot];
    if (!cached) throw new Malformed(`cache slot ${slot} is empty`);
    this.reach(depth + cached.height);
    this.expanded += cached.size;
    if (this.expanded > MAX_EXPANSION * this.bytes.length) {
      throw new Malformed(`cached values expand the file more than ${MAX_EXPANSION} times`);
    }
    return cached.value;
  }

  private reach(depth: number): void {
    if (depth > MAX_DEPTH) throw new Malformed(`values are nested more than ${MAX_DEPTH} deep`);
    if (depth > this.deepest) this.deepest = depth;
  }

  private readByte(): number {
    return this.bytes[this.skip(1)]!;
  }

  /** Returns the offset of the skipped bytes. */
  private skip(length: number): number {
    if (length > this.bytes.length - this.offset) throw new EndOfFile();
    this.offset += length;
    return this.offset - length;
  }
}

/** A collection as a key would be escaped once per level, which doubles its length each time. */
function isMapContent(items: Json): items is readonly Json[] {
  if (!Array.isArray(items) || items.length % 2 === 1) return false;
  return items.every((item, index) => index % 2 === 1 || item === null || typeof item !== 'object');
}

/** Fressian writes each UTF-16 code unit as one to three bytes, so it is not quite UTF-8. */
function decodeText(bytes: readonly number[]): string {
  const characters: string[] = [];
  for (let i = 0; i < bytes.length;) {
    const first = bytes[i++]!;
    const following = first < 0xc0 ? 0 : first < 0xe0 ? 1 : 2;
    let unit = following === 0 ? first : first & (0x3f >> following);
    for (let n = 0; n < following; n++) unit = (unit << 6) | ((bytes[i++] ?? 0) & 0x3f);
    characters.push(String.fromCharCode(unit));
  }
  return characters.join('');
}

/** An integer that would lose digits becomes a string. */
function toNumber(integer: bigint): number | string {
  return Number.isSafeInteger(Number(integer)) ? Number(integer) : String(integer);
}

function toFinite(number: number): number | string {
  return Number.isFinite(number) ? number : String(number);
}
