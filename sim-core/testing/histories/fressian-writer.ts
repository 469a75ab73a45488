/** A Fressian writer for tests. Like Maelstrom's, it caches keywords and struct types. */
import { isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';

/** Packed integers: the code for 0, the following bytes, and the value's bits in the code. */
const INTEGER_FORMS = [
  [0x50, 1, 4],
  [0x68, 2, 3],
  [0x72, 3, 1],
  [0x76, 4, 1],
  [0x7a, 5, 1],
  [0x7e, 6, 1],
] as const;
/** Much shorter than Fressian's 65,535 bytes, so that ordinary tests have chunks. */
const CHUNK_LENGTH = 24;
const SCRATCH = new DataView(new ArrayBuffer(8));

export class FressianWriter {
  readonly bytes: number[] = [];
  private readonly cache = new Map<string, number>();
  private readonly structs = new Map<string, number>();

  write(value: Json): this {
    if (typeof value === 'string') return this.writeString(value);
    if (typeof value === 'number') return this.writeNumber(value);
    if (value === null) return this.add(0xf7);
    if (typeof value === 'boolean') return this.add(value ? 0xf5 : 0xf6);
    if (isObject(value)) {
      this.add(0xc0, 0xed);
      for (const [name, field] of Object.entries(value)) this.writeKeyword(name).write(field);
      return this.add(0xfd);
    }
    if (value.length < 8) this.add(0xe4 + value.length);
    else this.add(0xec).write(value.length);
    for (const item of value) this.write(item);
    return this;
  }

  writeKeyword(name: string): this {
    const slot = this.cache.get(name);
    if (slot !== undefined) return slot < 32 ? this.add(0x80 + slot) : this.add(0xcc).write(slot);
    // The keyword takes one slot, and its name takes the next.
    this.cache.set(name, 2 * this.cache.size);
    return this.add(0xcd, 0xca, 0xf7, 0xcd).write(name);
  }

  /** Starts a struct. The caller then writes its fields. */
  writeTag(tag: string, fields: number): this {
    const type = this.structs.get(tag);
    if (type !== undefined) return type < 16 ? this.add(0xa0 + type) : this.add(0xf0).write(type);
    this.structs.set(tag, this.structs.size);
    return this.add(0xef).write(tag).write(fields);
  }

  private writeNumber(value: number): this {
    const view = SCRATCH;
    if (!Number.isSafeInteger(value) || Object.is(value, -0)) {
      view.setFloat64(0, value);
      return this.add(0xfa, ...new Uint8Array(view.buffer));
    }
    if (value >= -1 && value < 0x40) return this.add(value & 0xff);
    view.setBigInt64(0, BigInt(value));
    const bytes = [...new Uint8Array(view.buffer)];
    for (const [zero, length, bits] of INTEGER_FORMS) {
      const high = Number(BigInt(value) >> BigInt(8 * length));
      const fits = high >= -(1 << bits) && high < 1 << bits;
      if (fits) return this.add(zero + high, ...bytes.slice(8 - length));
    }
    return this.add(0xf8, ...bytes);
  }

  private writeString(text: string): this {
    const bytes = text
      .slice(0, CHUNK_LENGTH)
      .split('')
      .flatMap((character) => {
        const unit = character.charCodeAt(0);
        if (unit < 0x80) return [unit];
        const last = 0x80 | (unit & 0x3f);
        if (unit < 0x800) return [0xc0 | (unit >> 6), last];
        return [0xe0 | (unit >> 12), 0x80 | ((unit >> 6) & 0x3f), last];
      });
    const rest = text.slice(CHUNK_LENGTH);
    if (bytes.length < 8) return this.add(0xda + bytes.length, ...bytes);
    this.add(rest ? 0xe2 : 0xe3).write(bytes.length);
    return rest ? this.add(...bytes).writeString(rest) : this.add(...bytes);
  }

  private add(...bytes: number[]): this {
    this.bytes.push(...bytes);
    return this;
  }
}
