/** `process`. It describes the same machine and the same version of Node everywhere. */
import { refuse, stop } from '../ending.ts';
import { host } from '../host.ts';
import { readMicrosSinceBoot, readUptimeMillis } from '../loop/clock.ts';
import { exit, processEvents } from '../loop/failures.ts';
import { setImmediate } from '../loop/immediates.ts';
import { nextTick } from '../loop/tasks.ts';
import { drawWord } from '../random.ts';
import { stderr, stdin, stdout } from '../streams/standard.ts';
import { defineLazily, inheritStubs } from '../stubs.ts';

const NODE_PATH = '/usr/bin/node';
const VERSION = '20.19.0';
const MEBIBYTE = 2 ** 20;

/** The list is fixed, because the host's members depend on how the host was started. */
const UNSUPPORTED = `allowedNodeEnvironmentFlags availableMemory chdir config dlopen execve
  constrainedMemory finalization getActiveResourcesInfo getegid geteuid getgid getgroups getuid
  hasUncaughtExceptionCaptureCallback initgroups loadEnvFile reallyExit ref report resourceUsage
  setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid threadCpuUsage unref`;

const pid = 1000 + (drawWord() >>> 10);

export function createProcess(require: (name: string) => unknown): object {
  const process = Object.assign(processEvents, {
    ...{ stdin, stdout, stderr, nextTick, exit, pid, ppid: 1, exitCode: undefined },
    ...{ title: 'node', platform: 'linux', arch: 'x64', release: { name: 'node' }, features: {} },
    ...{ argv0: 'node', execPath: NODE_PATH, execArgv: [], version: `v${VERSION}` },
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
  defineLazily(process, 'env', () => ({ ...host.load('process').env }));
  return inheritStubs('process', process, (key) => UNSUPPORTED.split(/\s+/).includes(key));
}

function hrtime([seconds, nanos] = [0, 0]): [number, number] {
  const elapsed = readMicrosSinceBoot() * 1000 - seconds * 1e9 - nanos;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

function memoryUsage() {
  const [rss, heapTotal, heapUsed] = [64 * MEBIBYTE, 16 * MEBIBYTE, 8 * MEBIBYTE];
  return { rss, heapTotal, heapUsed, external: 0, arrayBuffers: 0 };
}

function kill(target: number, signal: string | number = 'SIGTERM'): boolean {
  if (target !== pid) refuse('process.kill for another process');
  if (signal === 0) return true;
  const name = String(signal);
  if (name === 'SIGKILL' || processEvents.listenerCount(name) === 0)
    stop('crash', `was ended by ${typeof signal === 'number' ? `signal ${signal}` : name}`);
  setImmediate(() => processEvents.emit(name, name));
  return true;
}

function emitWarning(warning: string | Error, type?: unknown): void {
  const name = typeof type === 'string' ? type : 'Warning';
  const error = typeof warning === 'string' ? Object.assign(new Error(warning), { name }) : warning;
  nextTick(() => {
    stderr.write(`(node:${pid}) ${error.name}: ${error.message}\n`);
    processEvents.emit('warning', error);
  });
}
