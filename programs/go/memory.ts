/**
 * The memory of a Go instance, and the host's values that it refers to. The encoding is that of
 * Go's `syscall/js`: a reference is a number, or else a NaN that holds a type and an index.
 */

export class GoMemory {
  view: DataView = new DataView(new ArrayBuffer(0));
  bytes: Buffer = Buffer.alloc(0);
  private readonly values: unknown[];
  private readonly freeIds: number[] = [];

  /** @param bridge the object through which Go receives events */
  constructor(global: object, bridge: object) {
    this.values = [NaN, 0, null, true, false, global, bridge];
  }

  /** Growth replaces a memory's buffer. */
  attach(buffer: ArrayBuffer): void {
    this.view = new DataView(buffer);
    this.bytes = Buffer.from(buffer);
  }

  readInteger(at: number): number {
    return this.view.getUint32(at, true) + this.view.getInt32(at + 4, true) * WORD;
  }

  writeInteger(at: number, value: number): void {
    this.view.setUint32(at, value, true);
    this.view.setInt32(at + 4, Math.floor(value / WORD), true);
  }

  /** The result shares the instance's memory. */
  readSlice(at: number): Buffer {
    const start = this.readInteger(at);
    return this.bytes.subarray(start, start + this.readInteger(at + 8));
  }

  readText(at: number): string {
    const start = this.readInteger(at);
    return this.bytes.toString('utf8', start, start + this.readInteger(at + 8));
  }

  readValue(at: number): unknown {
    const number = this.view.getFloat64(at, true);
    if (number === 0) return undefined;
    return Number.isNaN(number) ? this.values[this.view.getUint32(at, true)] : number;
  }

  readValues(at: number): unknown[] {
    const start = this.readInteger(at);
    const values = [];
    for (let n = 0, count = this.readInteger(at + 8); n < count; n++)
      values.push(this.readValue(start + 8 * n));
    return values;
  }

  /** An object gets a new index each time, because Go's library never compares two objects. */
  writeValue(at: number, value: unknown): void {
    if (value === undefined) return this.view.setFloat64(at, 0, true);
    if (typeof value === 'number' && value !== 0) return this.view.setFloat64(at, value, true);
    if (value === 0) return this.writeReference(at, 1, 0);
    if (value === null) return this.writeReference(at, 2, 0);
    if (typeof value === 'boolean') return this.writeReference(at, value ? 3 : 4, 0);
    const id = this.freeIds.pop() ?? this.values.length;
    this.values[id] = value;
    this.writeReference(at, id, typeof value === 'string' ? 2 : typeof value === 'object' ? 1 : 4);
  }

  release(id: number): void {
    this.values[id] = null;
    this.freeIds.push(id);
  }

  private writeReference(at: number, id: number, type: number): void {
    this.view.setUint32(at, id, true);
    this.view.setUint32(at + 4, NAN_HEAD | type, true);
  }
}

/** The `Uint8Array` that Go sees. Go makes one for each read, so it allocates nothing itself. */
export class ByteArray {
  readonly length: number;
  content: Uint8Array = NO_BYTES;

  constructor(length: number) {
    this.length = length;
  }
}

const WORD = 0x1_0000_0000;
const NAN_HEAD = 0x7ff80000;
const NO_BYTES = new Uint8Array(0);
