/**
 * Patches for Go's WebAssembly. On js/wasm, Go fakes the network and subprocesses without telling
 * the host, so a program would fail as if by its own fault. These functions get bodies that call
 * the host. So does `syscall.Write`, whose way through `syscall/js` is slow.
 *
 * Go passes arguments and results on its own stack, whose pointer is global 0.
 */
import { encodeNumber, readFunctionNames, replaceBodies } from './wasm-file.ts';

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

/** Returns null if the file lacks a function that the patches need. */
export function patchFunctions(file: Uint8Array): Uint8Array<ArrayBuffer> | null {
  const names = readFunctionNames(file);
  let isComplete = true;
  const call = (name: string) => {
    isComplete &&= names.includes(name);
    return [CALL, ...encodeNumber(Math.max(0, names.indexOf(name)))];
  };
  const write = [...GET_SP, ...call('runtime.wasmWrite'), ...RETURN_LENGTH];
  const exit = call('runtime.wasmExit');
  // The host has no use for the export `getsp`. It becomes a fatal error, which prints the stack.
  const fail = [I32_CONST, 0, ...call('runtime.unreachableMethod'), DROP];
  const abort = [...fail, ...call('wasm_pc_f_loop')];
  if (!isComplete) return null;
  return replaceBodies(file, (index) => {
    const name = names[index] ?? '';
    if (name === 'syscall.Write') return toBody(write);
    if (name === 'wasm_export_getsp') return toBody(abort);
    const refused = REFUSED_FUNCTIONS.findIndex((entry) => entry.names.test(name));
    return refused < 0 ? null : toBody([I32_CONST, refused, ...exit]);
  });
}

const UNREACHABLE = 0x00;
const END = 0x0b;
const RETURN = 0x0f;
const CALL = 0x10;
const DROP = 0x1a;
const I32_CONST = 0x41;
const I32_ADD = 0x6a;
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

function toBody(code: readonly number[]): Uint8Array {
  const locals = 0;
  return Uint8Array.from([locals, ...code, UNREACHABLE, END]);
}
