/**
 * WebAssembly files from Go's linker: names their functions, and replaces their code. The format is
 * described at https://webassembly.github.io/spec/core/binary/.
 */

/** Lists the names by index. The imported functions come first. */
export function readFunctionNames(file: Uint8Array): string[] {
  const names = readImports(file);
  for (const [id, section] of readSections(file)) {
    if (id !== CUSTOM_SECTION || section.readText() !== 'name') continue;
    for (const [kind, part] of section.readSections())
      if (kind === FUNCTION_NAMES)
        part.readList(() => (names[part.readNumber()] = part.readText()));
  }
  return names;
}

/** @param replace returns a function's new body, or null to keep the old one */
export function replaceBodies(
  file: Uint8Array,
  replace: (index: number) => Uint8Array | null,
): Uint8Array<ArrayBuffer> {
  const first = readImports(file).length;
  const parts = readSections(file).flatMap(([id, section]) => {
    if (id !== CODE_SECTION) return [Uint8Array.of(id), ...withLength(section.bytes)];
    const bodies = section.readList(() => section.readBytes());
    const code = bodies.flatMap((body, n) => withLength(replace(first + n) ?? body));
    const count = Uint8Array.from(encodeNumber(bodies.length));
    return [Uint8Array.of(id), ...withLength(Buffer.concat([count, ...code]))];
  });
  return Buffer.concat([file.subarray(0, HEADER_BYTES), ...parts]);
}

/** Encodes a number without a sign in LEB128. */
export function encodeNumber(value: number): number[] {
  return value < 0x80 ? [value] : [0x80 | (value & 0x7f), ...encodeNumber(value >>> 7)];
}

const HEADER_BYTES = 8;
const CUSTOM_SECTION = 0;
const IMPORT_SECTION = 2;
const CODE_SECTION = 10;
const FUNCTION_NAMES = 1;

function withLength(bytes: Uint8Array): Uint8Array[] {
  return [Uint8Array.from(encodeNumber(bytes.length)), bytes];
}

function readSections(file: Uint8Array): [id: number, Reader][] {
  return [...new Reader(file.subarray(HEADER_BYTES)).readSections()];
}

function readImports(file: Uint8Array): string[] {
  const section = readSections(file).find(([id]) => id === IMPORT_SECTION)?.[1];
  return section?.readList(() => readImport(section)) ?? [];
}

/** Go imports only functions: a module's name, a name, a kind and a type. */
function readImport(section: Reader): string {
  section.readText();
  const name = section.readText();
  section.readNumber();
  section.readNumber();
  return name;
}

const DECODER = new TextDecoder();

class Reader {
  readonly bytes: Uint8Array;
  private at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  readNumber(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes[this.at++] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  readBytes(): Uint8Array {
    const length = this.readNumber();
    return this.bytes.subarray(this.at, (this.at += length));
  }

  readText(): string {
    return DECODER.decode(this.readBytes());
  }

  readList<Item>(readItem: () => Item): Item[] {
    return Array.from({ length: this.readNumber() }, readItem);
  }

  *readSections(): Generator<[number, Reader]> {
    while (this.at < this.bytes.length) yield [this.readNumber(), new Reader(this.readBytes())];
  }
}
