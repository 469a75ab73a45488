/** `process`. It describes the same machine and the same version of Node everywhere. */
import { allowCloning } from '../bridge/clone.ts';
import { refuse, stop } from '../core/ending.ts';
import {
  checkNumber,
  createRangeError,
  createTypeError,
  isObject,
  toText,
} from '../core/errors.ts';
import { host } from '../core/host.ts';
import { readMicrosSinceBoot, readUptimeMillis } from '../loop/clock.ts';
import { exit, processEvents } from '../loop/failures.ts';
import { setImmediate } from '../loop/immediates.ts';
import { nextTick } from '../loop/tasks.ts';
import { drawWord } from '../core/random.ts';
import { stderr, stdin, stdout } from '../streams/standard.ts';
import { defineLazily, inheritRefusals, inheritStubs } from '../core/stubs.ts';

const NODE_PATH = '/usr/bin/node';
const VERSION = '20.19.0';
const SIGNALS: Record<number, string> = { 1: 'SIGHUP', 2: 'SIGINT', 9: 'SIGKILL', 15: 'SIGTERM' };
const MEBIBYTE = 2 ** 20;

/** The list is fixed, because the host's members depend on how the host was started. */
const UNSUPPORTED = `allowedNodeEnvironmentFlags availableMemory chdir config dlopen execve
  constrainedMemory finalization getActiveResourcesInfo getegid geteuid getgid getgroups getuid
  hasUncaughtExceptionCaptureCallback initgroups loadEnvFile reallyExit ref report resourceUsage
  setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid threadCpuUsage unref
  addUncaughtExceptionCaptureCallback assert moduleLoadList`;

const pid = 1000 + (drawWord() >>> 10);

export function createProcess(require: (name: string) => unknown): object {
  const process = Object.assign(processEvents, {
    stdin,
    stdout,
    stderr,
    nextTick,
    exit,
    pid,
    ppid: 1,
    title: 'node',
    platform: 'linux',
    arch: 'x64',
    release: { name: 'node', lts: 'Iron', sourceUrl: '', headersUrl: '' },
    debugPort: 9229,
    domain: null,
    sourceMapsEnabled: false,
    argv0: 'node',
    execPath: NODE_PATH,
    execArgv: [],
    version: `v${VERSION}`,
    argv: [NODE_PATH, host.mainPath, ...host.args],
    versions: { node: VERSION, v8: '11.3.244.8' },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(readMicrosSinceBoot()) * 1000n }),
    uptime: () => readUptimeMillis() / 1000,
    cwd: () => '/program',
    openStdin: () => stdin.resume(),
    abort: () => stop('crash', 'was ended by SIGABRT'),
    kill,
    emitWarning,
    memoryUsage: Object.assign(memoryUsage, { rss: () => memoryUsage().rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    umask: () => 0o22,
    setSourceMapsEnabled() {},
    // Lodash takes its type checks from here.
    binding: (name: string) =>
      name === 'util' ? require('util/types') : refuse('process.binding'),
    getBuiltinModule: (name: string) => (host.isBuiltin(name) ? require(name) : undefined),
    [Symbol.toStringTag]: 'process',
  });
  defineLazily(process, 'features', () =>
    inheritRefusals('process.features', {}, () => host.load('process').features),
  );
  defineExitCode(process);
  defineLazily(process, 'env', createEnvironment);
  if (!host.isModule) defineLazily(process, 'mainModule', () => Reflect.get(require, 'main'));
  return inheritStubs('process', process, (key) => UNSUPPORTED.split(/\s+/).includes(key));
}

function defineExitCode(process: object): void {
  let exitCode: unknown;
  Object.defineProperty(process, 'exitCode', {
    enumerable: true,
    get: () => exitCode,
    set(code: unknown) {
      const isNumeric = typeof code === 'string' && code !== '' && Number.isInteger(Number(code));
      if (code !== undefined && code !== null && !isNumeric) checkNumber(code, 'code');
      exitCode = code;
    },
  });
}

/** Node converts each value to text. */
function createEnvironment(): object {
  const variables: Record<PropertyKey, unknown> = { ...host.load('process').env };
  const assign = (key: PropertyKey, value: unknown) =>
    Reflect.set(variables, toText(key), toText(value));
  const environment = new Proxy(variables, {
    set: (_, key, value) => assign(key, value),
    defineProperty: (_, key, { value }) => assign(key, value),
  });
  return allowCloning(environment);
}

function hrtime(since: [number, number] = [0, 0]): [number, number] {
  if (!Array.isArray(since)) throw createTypeError('time', 'an instance of Array', since);
  if (since.length !== 2) throw createRangeError('time', '2', since.length);
  const [seconds, nanos] = since;
  const elapsed = readMicrosSinceBoot() * 1000 - seconds * 1e9 - nanos;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

function memoryUsage() {
  const heap = { heapTotal: 16 * MEBIBYTE, heapUsed: 8 * MEBIBYTE };
  return { rss: 64 * MEBIBYTE, ...heap, external: 0, arrayBuffers: 0 };
}

function kill(target: number, signal: string | number = 'SIGTERM'): boolean {
  if (target !== pid) refuse('process.kill for another process');
  if (signal === 0) return true;
  const name = typeof signal === 'number' ? (SIGNALS[signal] ?? `signal ${signal}`) : signal;
  if (name === 'SIGKILL' || processEvents.listenerCount(name) === 0)
    stop('crash', `was ended by ${name}`);
  setImmediate(() => processEvents.emit(name, name));
  return true;
}

function emitWarning(warning: unknown, second?: unknown, third?: unknown): void {
  const options = isObject(second) ? second : { type: second, code: third };
  const { type, code, detail }: Record<string, unknown> = { ...options };
  const error = typeof warning === 'string' ? new Error(warning) : warning;
  if (!(error instanceof Error)) throw createTypeError('warning', 'a string or an Error', warning);
  if (error !== warning) {
    error.name = typeof type === 'string' && type !== '' ? type : 'Warning';
    if (typeof code === 'string') Object.assign(error, { code });
    if (typeof detail === 'string') Object.assign(error, { detail });
  }
  nextTick(() => {
    stderr.write(`(node:${pid}) ${error.name}: ${error.message}\n`);
    processEvents.emit('warning', error);
  });
}
