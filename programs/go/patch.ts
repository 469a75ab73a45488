/**
 * Patches for Go's WebAssembly. On js/wasm, Go fakes the network and subprocesses without telling
 * the host, so a program would fail as if by its own fault. These functions get bodies that call
 * the host. So does `syscall.Write`, whose way through `syscall/js` is slow.
 *
 * A new body is padded to the old one's length. Go passes arguments and results on its own stack,
 * whose pointer is global 0. The format is at https://webassembly.github.io/spec/core/binary/.
 */

/** A refused function calls the import `runtime.wasmExit` with its index here. */
export const REFUSED_FUNCTIONS = [
  {
    names: /^net\.(?:__Dialer_\.DialContext|[dD]ial(?:TCP|UDP|IP|Unix)|fakeConnect)$/,
    feature: 'a network connection',
  },
  { names: /^net\.__(?:UDP|IP)Conn_\.write(?:To|Msg)/, feature: 'a network connection' },
  { names: /^net\.Interface(?:s|Addrs|ByName)$/, feature: 'the network interfaces' },
  { names: /^(?:os_exec\.__Cmd_\.Start|os\.[sS]tartProcess)$/, feature: 'a child process' },
] as const;

/** Changes the module in place. */
export function patchModule(bytes: Uint8Array): void {
  const { imports, bodies, names } = readModule(bytes);
  const call = (name: string) => [CALL, ...encodeIndex(imports.indexOf(name))];
  for (const [index, name] of names) {
    const body = bodies[index - imports.length];
    const refused = REFUSED_FUNCTIONS.findIndex((entry) => entry.names.test(name));
    if (body && refused >= 0) replaceBody(body, [I32_CONST, refused, ...call('runtime.wasmExit')]);
    if (body && name === 'syscall.Write')
      replaceBody(body, [...GET_SP, ...call('runtime.wasmWrite'), ...RETURN_LENGTH]);
  }
}

const [UNREACHABLE, END, RETURN, CALL, I32_CONST, I32_ADD] = [0x00, 0x0b, 0x0f, 0x10, 0x41, 0x6a];
const GET_SP = [0x23, 0];
const SET_SP = [0x24, 0];
const I64_ZERO = [0x42, 0];
const load = (offset: number) => [0x29, 3, offset];
const store = (offset: number) => [0x37, 3, offset];

/** Ends `func Write(fd int, b []byte) (n int, err error)` with `return len(b), nil`. */
const RETURN_LENGTH = [
  [...GET_SP, ...GET_SP, ...load(24), ...store(40)],
  [...GET_SP, ...I64_ZERO, ...store(48)],
  [...GET_SP, ...I64_ZERO, ...store(56)],
  // Pop the return address. The result 0 means that the goroutine goes on.
  [...GET_SP, I32_CONST, 8, I32_ADD, ...SET_SP, I32_CONST, 0, RETURN],
].flat();

function replaceBody(body: Uint8Array, code: readonly number[]): void {
  const locals = 0;
  if (body.length < code.length + 2) return;
  body.fill(UNREACHABLE).set([locals, ...code]);
  body[body.length - 1] = END;
}

/** Two bytes of LEB128 are enough for an import's index. */
function encodeIndex(index: number): number[] {
  return [0x80 | (index & 0x7f), index >> 7];
}

const [CUSTOM_SECTION, IMPORT_SECTION, CODE_SECTION] = [0, 2, 10];
const FUNCTION_NAMES = 1;

function readModule(bytes: Uint8Array) {
  let imports: string[] = [];
  let bodies: Uint8Array[] = [];
  let names: (readonly [number, string])[] = [];
  for (const [id, section] of new Reader(bytes.subarray(8)).readSections()) {
    if (id === IMPORT_SECTION) imports = section.readList(() => readImport(section));
    if (id === CODE_SECTION) bodies = section.readList(() => section.readBytes());
    if (id !== CUSTOM_SECTION || section.readText() !== 'name') continue;
    for (const [kind, part] of section.readSections())
      if (kind === FUNCTION_NAMES)
        names = part.readList(() => [part.readNumber(), part.readText()]);
  }
  return { imports, bodies, names };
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
  private readonly bytes: Uint8Array;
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
