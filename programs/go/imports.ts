/**
 * The functions that Go's WebAssembly imports, in place of Go's `wasm_exec.js`. They have been the
 * same since Go 1.18. Each takes Go's stack pointer, above which lie its arguments and results.
 * None of them calls back into Go, so the stack does not move.
 */
import { EPOCH_MILLIS } from '../process/runtime.ts';
import type { ProcessClock } from './clock.ts';
import { ByteArray, type GoMemory } from './memory.ts';
import { REFUSED_FUNCTIONS } from './patch.ts';
import type { RandomStream } from './random.ts';

export interface GoHost {
  readonly memory: GoMemory;
  readonly clock: ProcessClock;
  readonly random: RandomStream;
  write(descriptor: number, bytes: Buffer): void;
  setTimer(delayMillis: number): number;
  clearTimer(id: number): void;
  attachMemory(): void;
  exit(code: number): never;
  refuse(feature: string): never;
}

export function createImports(host: GoHost): WebAssembly.Imports {
  const functions = { ...createRuntimeImports(host), ...createValueImports(host) };
  // Go 1.21 renamed the module.
  return { gojs: functions, go: functions };
}

type Imports = Record<string, (pointer: number) => void>;

const NANOS_PER_SECOND = 1_000_000_000;

/** Go takes 0 on the monotonic clock for a missing time. */
const UPTIME_NANOS = 1000 * NANOS_PER_SECOND;

function createRuntimeImports(host: GoHost): Imports {
  const { memory, clock } = host;
  return {
    debug: () => {},
    'runtime.wasmExit': (sp) => {
      const refused = REFUSED_FUNCTIONS[sp];
      if (refused) host.refuse(refused.feature);
      host.exit(memory.view.getInt32((sp >>> 0) + 8, true));
    },
    'runtime.wasmWrite': (sp) => {
      const at = sp >>> 0;
      const start = memory.readInteger(at + 16);
      const end = start + memory.view.getInt32(at + 24, true);
      host.write(memory.readInteger(at + 8), memory.bytes.subarray(start, end));
    },
    'runtime.resetMemoryDataView': () => host.attachMemory(),
    'runtime.nanotime1': (sp) =>
      memory.writeInteger((sp >>> 0) + 8, UPTIME_NANOS + clock.readSteady()),
    'runtime.walltime': (sp) => {
      const nanos = clock.readWall();
      const seconds = Math.floor(nanos / NANOS_PER_SECOND);
      memory.writeInteger((sp >>> 0) + 8, EPOCH_MILLIS / 1000 + seconds);
      memory.view.setInt32((sp >>> 0) + 16, nanos - seconds * NANOS_PER_SECOND, true);
    },
    'runtime.scheduleTimeoutEvent': (sp) => {
      const id = host.setTimer(memory.readInteger((sp >>> 0) + 8));
      memory.view.setInt32((sp >>> 0) + 16, id, true);
    },
    'runtime.clearTimeoutEvent': (sp) =>
      host.clearTimer(memory.view.getInt32((sp >>> 0) + 8, true)),
    'runtime.getRandomData': (sp) => host.random.fill(memory.readSlice((sp >>> 0) + 8)),
  };
}

function createValueImports(host: GoHost): Imports {
  const { memory } = host;
  const readObject = (at: number): object => Object(memory.readValue(at));
  const readFunction = (value: unknown, name: string) =>
    typeof value === 'function' ? value : host.refuse(name);
  const succeed = (at: number, value: unknown) => {
    memory.writeValue(at, value);
    memory.view.setUint8(at + 8, 1);
  };
  const copied = (at: number, count: number) => {
    memory.writeInteger(at + 40, count);
    memory.view.setUint8(at + 48, 1);
  };
  const refuse = () => host.refuse('syscall/js');
  const imports: Imports = {
    finalizeRef: (at) => memory.release(memory.view.getUint32(at + 8, true)),
    stringVal: (at) => memory.writeValue(at + 24, memory.readText(at + 8)),
    valueGet: (at) =>
      memory.writeValue(at + 32, Reflect.get(readObject(at + 8), memory.readText(at + 16))),
    valueSet: (at) =>
      Reflect.set(readObject(at + 8), memory.readText(at + 16), memory.readValue(at + 32)),
    valueIndex: (at) =>
      memory.writeValue(at + 24, Reflect.get(readObject(at + 8), memory.readInteger(at + 16))),
    valueLength: (at) => memory.writeInteger(at + 16, Reflect.get(readObject(at + 8), 'length')),
    valueCall: (at) => {
      const target = readObject(at + 8);
      const name = memory.readText(at + 16);
      const method = readFunction(Reflect.get(target, name), `the system call ${name}`);
      succeed(at + 56, Reflect.apply(method, target, memory.readValues(at + 32)));
    },
    valueNew: (at) => {
      const type = readFunction(memory.readValue(at + 8), 'syscall/js');
      succeed(at + 40, Reflect.construct(type, memory.readValues(at + 16)));
    },
    valuePrepareString: (at) => {
      const bytes = Buffer.from(String(memory.readValue(at + 8)));
      memory.writeValue(at + 16, bytes);
      memory.writeInteger(at + 24, bytes.length);
    },
    valueLoadString: (at) => {
      const bytes = memory.readValue(at + 8);
      if (bytes instanceof Uint8Array) memory.readSlice(at + 16).set(bytes);
    },
    copyBytesToGo: (at) => {
      const source = memory.readValue(at + 32);
      if (!(source instanceof ByteArray)) return refuse();
      const target = memory.readSlice(at + 8);
      target.set(source.content.subarray(0, target.length));
      copied(at, Math.min(source.length, target.length));
    },
    copyBytesToJS: (at) => {
      const target = memory.readValue(at + 8);
      if (!(target instanceof ByteArray)) return refuse();
      target.content = Buffer.from(memory.readSlice(at + 16).subarray(0, target.length));
      copied(at, target.content.length);
    },
    valueDelete: refuse,
    valueSetIndex: refuse,
    valueInvoke: refuse,
    valueInstanceOf: refuse,
  };
  return Object.fromEntries(
    Object.entries(imports).map(([name, run]) => [`syscall/js.${name}`, (sp) => run(sp >>> 0)]),
  );
}
