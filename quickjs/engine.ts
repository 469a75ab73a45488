/** An instance of QuickJS with a fixed memory, a fuel meter, and snapshots of that memory. */
import { QuickJSFFI } from '@jitl/quickjs-wasmfile-release-sync/ffi';
import loadGlue from '@jitl/quickjs-wasmfile-release-sync/emscripten-module';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import type { QuickJSContext } from 'quickjs-emscripten-core';
import { callOnLargeStack } from './large-stack.ts';
import { FUEL } from './meter.ts';

export const MEMORY_BYTES = 32 * 1024 * 1024;

/** The memory holds static data, a stack of this size, and then the heap. */
const STACK_BYTES = 5 * 1024 * 1024;

/** This holds `MAX_CALL_DEPTH` calls of functions with about 80 variables each. */
const MAX_STACK_BYTES = 1024 * 1024;

/** The static data and the used parts of the heap. */
export interface Snapshot {
  readonly pieces: readonly (readonly [start: number, bytes: Uint8Array])[];
  readonly heapBytes: number;
}

export interface Engine {
  readonly context: QuickJSContext;
  fuel: number;
  /** Call it only between calls into QuickJS. */
  save(): Snapshot;
  /** Also frees every handle that is newer than the snapshot. */
  restore(snapshot: Snapshot): void;
  /** Resets the stack pointer after a trap. A `restore` must follow. */
  recover(): void;
  /** Does work whose calls of functions have more of the host's stack (`large-stack.ts`). */
  withLargeStack<Value>(work: () => Value): Value;
}

/** @param module QuickJS with a meter (`meter.ts`) */
export async function startEngine(module: WebAssembly.Module): Promise<Engine> {
  // QuickJS's own memory limit does not count the size of an allocation in this build.
  const pages = MEMORY_BYTES / 65_536;
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
  const { context, heapStart, instance } = await createContext(module, memory);
  const bytes = new Uint8Array(memory.buffer);
  const getFuel = () => instance.exports[FUEL] as WebAssembly.Global;
  return {
    context,
    get fuel(): number {
      return getFuel().value;
    },
    set fuel(value) {
      getFuel().value = value;
    },
    save() {
      const { used, end } = walkHeap(new Int32Array(memory.buffer), heapStart);
      const ranges = [[0, heapStart - STACK_BYTES] as const, ...used];
      const pieces = ranges.map(([from, to]) => [from, bytes.slice(from, to)] as const);
      return { pieces, heapBytes: end - heapStart };
    },
    restore({ pieces }) {
      for (const [start, piece] of pieces) bytes.set(piece, start);
    },
    recover: instance.replace,
    withLargeStack(work) {
      instance.needsLargeStack = true;
      try {
        return work();
      } finally {
        instance.needsLargeStack = false;
      }
    },
  };
}

/** The allocator's own fields at the start of a free chunk. */
const FREE_HEADER_BYTES = 32;

/** Copying a smaller hole costs less than another piece. */
const MIN_HOLE_BYTES = 1024;

interface Heap {
  /** The heap without its large free chunks. */
  readonly used: readonly (readonly [from: number, to: number])[];
  readonly end: number;
}

/**
 * The parser leaves half of the heap free, and restoring takes most of a call's time, so snapshots
 * omit free chunks. The allocator is dlmalloc: a chunk's second word has its size, and the bit 2 if
 * it is in use. It merges free neighbours, except its top chunk and the header that ends the heap.
 */
function walkHeap(words: Int32Array, start: number): Heap {
  const used: (readonly [number, number])[] = [];
  let from = start;
  let wasFree = false;
  for (let at = start, size = 0; ; at += size) {
    const header = words[at / 4 + 1] ?? 0;
    const isFree = (header & 2) === 0;
    size = header & ~7;
    if (size <= 0 || (isFree && wasFree)) return { used: [...used, [from, at + 8]], end: at + 8 };
    wasFree = isFree;
    if (!isFree || size < MIN_HOLE_BYTES) continue;
    used.push([from, at + FREE_HEADER_BYTES]);
    from = at + size;
  }
}

interface ReplaceableInstance {
  exports: WebAssembly.Exports;
  needsLargeStack: boolean;
  replace(): void;
}

async function createContext(module: WebAssembly.Module, wasmMemory: WebAssembly.Memory) {
  const instance: ReplaceableInstance = { exports: {}, needsLargeStack: false, replace() {} };
  let callFunction: unknown;
  const instantiateWasm = (
    imports: WebAssembly.Imports,
    onSuccess: (instance: WebAssembly.Instance) => void,
  ): WebAssembly.Exports => {
    instance.replace = () => (instance.exports = new WebAssembly.Instance(module, imports).exports);
    instance.replace();
    // Emscripten keeps these functions, so they must lead to whichever instance is current.
    const forwarders = Object.keys(instance.exports).map((name) => {
      const forward = (...args: number[]): number => {
        const target = instance.exports[name] as (...args: number[]) => number;
        const isDeep = instance.needsLargeStack && forward === callFunction;
        return isDeep ? callOnLargeStack(target, args) : target(...args);
      };
      return [name, forward];
    });
    onSuccess({ exports: Object.fromEntries(forwarders) });
    return instance.exports;
  };
  let heapStart = 0;
  const importModuleLoader = async (): Promise<typeof loadGlue> => async (options) => {
    const silent = { ...options, printErr() {} };
    const glue = await loadGlue(silent);
    // The first allocation follows the stack and one header.
    heapStart = glue._malloc(1) - 8;
    callFunction = Reflect.get(glue, '_QTS_Call');
    return glue;
  };
  const quickjs = await newQuickJSWASMModuleFromVariant(
    newVariant(
      { type: 'sync', importFFI: async () => QuickJSFFI, importModuleLoader },
      { wasmMemory, emscriptenModule: { instantiateWasm } },
    ),
  );
  const context = quickjs.newRuntime({ maxStackSizeBytes: MAX_STACK_BYTES }).newContext();
  return { context, heapStart, instance };
}
