/** `process`. It describes the same machine and the same version of Node everywhere. */
import { refuse, stop } from '../ending.ts';
import { host } from '../host.ts';
import { readMicrosSinceBoot, readUptimeMillis } from '../loop/clock.ts';
import { exit, processEvents } from '../loop/failures.ts';
import { setImmediate } from '../loop/immediates.ts';
import { nextTick } from '../loop/tasks.ts';
import { drawWord } from '../random.ts';
import { stderr, stdin, stdout } from '../streams/standard.ts';
import { addStubs, defineLazily } from '../stubs.ts';

const NODE_PATH = '/usr/bin/node';
const VERSION = '20.19.0';
const MEBIBYTE = 2 ** 20;

/** These members depend on how the host was started, and a plain Node process lacks them. */
const ABSENT = ['send', 'connected', 'channel', 'disconnect', 'mainModule', 'domain', 'permission'];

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
    getBuiltinModule: (name: string) => (host.isBuiltin(name) ? require(name) : undefined),
    ...{ noDeprecation: undefined, throwDeprecation: undefined, traceDeprecation: undefined },
    ...Object.fromEntries(ABSENT.map((key) => [key, undefined])),
    [Symbol.toStringTag]: 'process',
  });
  defineLazily(process, 'env', () => ({ ...host.load('process').env }));
  return addStubs('process', process, host.load('process'));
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
