/** `require` at run time. It creates each built-in module on first use. */
import { getBuffer } from '../bridge/buffer.ts';
import { adoptMembers } from '../bridge/values.ts';
import { refuse } from '../core/ending.ts';
import { createError, type Callback } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { loadStreams } from '../streams/library.ts';
import { addStubs, createStub, defineLazily, inheritStubs } from '../core/stubs.ts';
import { createAssert } from './assert.ts';
import { createAsyncHooks } from './async-context.ts';
import { createGlobalConsole } from './console.ts';
import { createCrypto } from './crypto.ts';
import { createEvents } from './events.ts';
import { createFilePromises, createFiles } from './files.ts';
import { createOs, createPath, createUrl } from './machine.ts';
import { createPerformance } from './performance.ts';
import { createProcess } from './process.ts';
import { createReadline, createReadlinePromises } from './readline.ts';
import { createTimerPromises, TIMER_FUNCTIONS } from './timers.ts';
import { createUtil } from './utilities.ts';

const FACTORIES: Readonly<Record<string, () => object>> = {
  assert: createAssert,
  'assert/strict': () => readMember('assert', 'strict'),
  async_hooks: createAsyncHooks,
  buffer: () =>
    borrow('buffer', /^(?:atob|btoa|isUtf8|isAscii|constants|kMaxLength|kStringMaxLength)$/, {
      Buffer: getBuffer(),
      INSPECT_MAX_BYTES: 50,
    }),
  cluster: () =>
    inheritStubs('cluster', {
      isPrimary: true,
      isMaster: true,
      isWorker: false,
      worker: undefined,
      SCHED_NONE: 1,
      SCHED_RR: 2,
      schedulingPolicy: 2,
    }),
  console: createGlobalConsole,
  crypto: createCrypto,
  diagnostics_channel: createDiagnostics,
  events: createEvents,
  fs: () => createFiles(require),
  'fs/promises': createFilePromises,
  module: () => inheritStubs('module', { createRequire: () => require }),
  os: createOs,
  path: createPath,
  'path/posix': () => require('path'),
  perf_hooks: () => inheritStubs('perf_hooks', { performance: createPerformance() }),
  process: () => createProcess(require),
  querystring: () => borrow('querystring', /./),
  readline: () => createReadline(require),
  'readline/promises': () => createReadlinePromises(require),
  stream: loadStreams,
  'stream/promises': () => readMember('stream', 'promises'),
  string_decoder: () => borrow('string_decoder', /./),
  timers() {
    const timers = { ...TIMER_FUNCTIONS };
    defineLazily(timers, 'promises', () => require('timers/promises'));
    return addStubs('timers', timers, host.load('timers'));
  },
  'timers/promises': createTimerPromises,
  tty: () => inheritStubs('tty', { isatty: () => false }),
  url: createUrl,
  util: createUtil,
  'util/types': () => readMember('util', 'types'),
  worker_threads: () =>
    inheritStubs('worker_threads', {
      isMainThread: true,
      isInternalThread: false,
      parentPort: null,
      workerData: null,
      threadId: 0,
      threadName: '',
      SHARE_ENV: Symbol.for('nodejs.worker_threads.SHARE_ENV'),
    }),
  zlib: () => borrow('zlib', /Sync$|^crc32$|^constants$/),
};

const modules = new Map<string, object>();

/** The main file has a `module` of its own if it is CommonJS. */
export const mainModule = { id: '.', filename: host.mainPath, exports: {} };

export function require(specifier: string): object {
  const name = specifier.replace(/^node:/, '');
  const known = modules.get(name);
  if (known) return known;
  if (host.absentPackages.includes(specifier))
    throw createError('MODULE_NOT_FOUND', `Cannot find module '${specifier}'`);
  if (name === specifier && !host.isBuiltin(name))
    refuse(`require or import with a name that is computed at run time (${specifier})`);
  const module = FACTORIES[name]?.() ?? inheritStubs(name, () => refuse(name));
  modules.set(name, module);
  return module;
}

Object.assign(require, {
  main: mainModule,
  cache: {},
  extensions: {},
  resolve: createStub('require.resolve'),
});

export function readMember(name: string, key: string): object {
  return Reflect.get(require(name), key);
}

/** Loggers such as Pino create channels when they load. A channel never has a subscriber. */
function createDiagnostics(): object {
  const traceSync = (work: Callback, _: unknown, receiver: unknown, ...args: unknown[]) =>
    work.apply(receiver, args);
  const members = { hasSubscribers: false, publish() {}, traceSync, tracePromise: traceSync };
  const channel = () => inheritStubs('diagnostics_channel', { ...members });
  return inheritStubs('diagnostics_channel', { channel, tracingChannel: channel });
}

/** Takes the host's members whose names match. They must be synchronous and deterministic. */
function borrow(
  name: 'buffer' | 'querystring' | 'string_decoder' | 'zlib',
  keys: RegExp,
  own = {},
) {
  const real = host.load(name);
  const names = Object.keys(real).filter((key) => keys.test(key));
  return addStubs(name, Object.assign(adoptMembers(real, names), own), real);
}
