/** `require` at run time. It creates each built-in module on first use. */
import { getBuffer } from '../bridge/buffer.ts';
import { adoptMembers } from '../bridge/values.ts';
import { refuse } from '../ending.ts';
import { createError, type Callback } from '../errors.ts';
import { host } from '../host.ts';
import { addStubs, createStub, defineLazily, inheritStubs } from '../stubs.ts';
import { createAsyncHooks } from './async-context.ts';
import { createGlobalConsole } from './console.ts';
import { createCrypto } from './crypto.ts';
import { createFilePromises, createFiles } from './files.ts';
import { createOs, createPath, createPerformance, createUrl } from './machine.ts';
import { createProcess } from './process.ts';
import { createReadline, createReadlinePromises } from './readline.ts';
import { createEvents, createStreams } from './streams.ts';
import { createTimerPromises, TIMER_FUNCTIONS } from './timers.ts';
import { createAssert, createUtil } from './utilities.ts';

const FACTORIES: Readonly<Record<string, () => object>> = {
  assert: createAssert,
  'assert/strict': () => readMember('assert', 'strict'),
  async_hooks: createAsyncHooks,
  buffer: () =>
    borrow('buffer', /^(?:atob|btoa|isUtf8|isAscii|constants|kMaxLength|kStringMaxLength)$/, {
      Buffer: getBuffer(),
    }),
  cluster: () => inheritStubs('cluster', { isPrimary: true, isMaster: true, isWorker: false }),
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
  'readline/promises': createReadlinePromises,
  stream: createStreams,
  'stream/promises': () => readMember('stream', 'promises'),
  string_decoder: () => borrow('string_decoder', /./),
  timers() {
    const timers = { ...TIMER_FUNCTIONS };
    defineLazily(timers, 'promises', () => require('timers/promises'));
    return timers;
  },
  'timers/promises': createTimerPromises,
  tty: () => inheritStubs('tty', { isatty: () => false }),
  url: createUrl,
  util: createUtil,
  'util/types': () => readMember('util', 'types'),
  worker_threads: () =>
    inheritStubs('worker_threads', { isMainThread: true, parentPort: null, threadId: 0 }),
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

Object.assign(require, { main: mainModule, cache: {}, resolve: createStub('require.resolve') });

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
