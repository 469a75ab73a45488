/** Node's globals, and replacements for the parts of JavaScript that would not repeat. */
import { getBuffer } from './bridge/buffer.ts';
import { structuredClone } from './bridge/clone.ts';
import { createDate } from './dates.ts';
import { formatStack } from './core/ending.ts';
import { AbortController, AbortSignal } from './events/abort.ts';
import { completeDomException } from './events/dom-exception.ts';
import { CustomEvent, Event, EventTarget } from './events/event-target.ts';
import { installLocale } from './locale.ts';
import { queueMicrotask } from './loop/tasks.ts';
import { getWebCrypto } from './modules/crypto.ts';
import { readMember, require } from './modules/registry.ts';
import { TIMER_FUNCTIONS } from './modules/timers.ts';
import { random } from './core/random.ts';
import { createStub, defineLazily } from './core/stubs.ts';

/** The list is fixed, because the host's globals depend on its version and its test runner. */
const UNSUPPORTED = `Blob BroadcastChannel ByteLengthQueuingStrategy CloseEvent CompressionStream
  CountQueuingStrategy Crypto CryptoKey DecompressionStream File FormData Headers MessageChannel
  MessageEvent MessagePort Performance PerformanceEntry PerformanceMark PerformanceMeasure
  PerformanceObserver ReadableStream ReadableStreamBYOBReader ReadableStreamDefaultReader Request
  Response SubtleCrypto TextDecoderStream TextEncoderStream TransformStream URLPattern WebSocket
  WritableStream WritableStreamDefaultWriter fetch ErrorEvent Navigator PerformanceObserverEntryList
  PerformanceResourceTiming QuotaExceededError ReadableByteStreamController Storage sessionStorage
  ReadableStreamBYOBRequest ReadableStreamDefaultController TransformStreamDefaultController
  WritableStreamDefaultController`;

/** Each of these globals is a member of a module. */
const MODULE_MEMBERS = {
  url: ['URL', 'URLSearchParams'],
  util: ['TextEncoder', 'TextDecoder'],
  buffer: ['atob', 'btoa'],
  perf_hooks: ['performance'],
};

export function installGlobals(): void {
  Object.assign(globalThis, TIMER_FUNCTIONS, {
    AbortController,
    AbortSignal,
    CustomEvent,
    Event,
    EventTarget,
    global: globalThis,
    queueMicrotask,
    structuredClone,
    Date: createDate(),
    WeakRef,
    FinalizationRegistry,
    console: require('console'),
  });
  defineLazily(globalThis, 'DOMException', completeDomException);
  defineLazily(globalThis, 'navigator', createNavigator);
  defineLazily(globalThis, 'process', () => require('process'));
  defineLazily(globalThis, 'Buffer', getBuffer);
  defineLazily(globalThis, 'crypto', getWebCrypto);
  for (const [module, names] of Object.entries(MODULE_MEMBERS))
    for (const name of names) defineLazily(globalThis, name, () => readMember(module, name));
  for (const name of UNSUPPORTED.split(/\s+/))
    defineLazily(globalThis, name, () => createStub(name), false);
  Math.random = random;
  Error.prepareStackTrace = formatStack;
  Object.assign(Atomics, {
    wait: createStub('Atomics.wait'),
    waitAsync: createStub('Atomics.wait'),
  });
  if ('Temporal' in globalThis) defineLazily(globalThis, 'Temporal', () => createStub('Temporal'));
  installLocale();
  installWebAssembly();
}

function createNavigator(): object {
  return {
    hardwareConcurrency: 1,
    language: 'en-US',
    languages: ['en-US'],
    platform: 'linux',
    userAgent: 'Node.js/20',
    locks: createStub('navigator.locks'),
  };
}

/** A program must not observe the garbage collector, so this reference is strong. */
class WeakRef {
  readonly #target: object;

  constructor(target: object) {
    // It throws on a value that cannot be held weakly.
    new WeakSet([target]);
    this.#target = target;
  }

  get [Symbol.toStringTag](): string {
    return 'WeakRef';
  }

  deref(): object {
    return this.#target;
  }
}

class FinalizationRegistry {
  register(): void {}

  unregister(): boolean {
    return false;
  }
}

/** The native functions compile on another thread, and would finish after the simulation. */
function installWebAssembly(): void {
  if (typeof WebAssembly === 'undefined') return;
  const { Module, Instance } = WebAssembly;
  Object.assign(WebAssembly, {
    compile: async (bytes: BufferSource) => new Module(bytes),
    async instantiate(source: BufferSource | WebAssembly.Module, imports?: WebAssembly.Imports) {
      if (source instanceof Module) return new Instance(source, imports);
      const module = new Module(source);
      return { module, instance: new Instance(module, imports) };
    },
  });
}
