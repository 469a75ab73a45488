/** The modules that describe a machine: `node:os`, `node:path`, `node:url` and `performance`. */
import { adopt, adoptMembers } from '../bridge/values.ts';
import { host } from '../host.ts';
import { clock, readMicrosSinceBoot, readUptimeMillis } from '../loop/clock.ts';
import { addStubs, createStub, defineLazily } from '../stubs.ts';

const PATH_MEMBERS = `basename delimiter dirname extname format isAbsolute join normalize parse sep
  toNamespacedPath`;

const URL_MEMBERS = 'URL URLSearchParams domainToASCII domainToUnicode format parse resolve';

const PERFORMANCE_STUBS = `getEntries getEntriesByName getEntriesByType eventLoopUtilization
  timerify`;

export function createOs(): object {
  const real = host.load('os');
  const facts = {
    ...{ platform: 'linux', type: 'Linux', arch: 'x64', machine: 'x86_64', release: '6.0.0' },
    ...{ hostname: 'localhost', homedir: '/program', tmpdir: '/tmp', endianness: 'LE' },
    ...{ availableParallelism: 1, totalmem: 2 ** 33, freemem: 2 ** 32, loadavg: [0, 0, 0] },
    ...{ networkInterfaces: {}, cpus: [{ model: 'virtual', speed: 0, times: {} }] },
  };
  const os = {
    ...Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, () => fact])),
    uptime: () => readMicrosSinceBoot() / 1e6,
    EOL: '\n',
    devNull: '/dev/null',
  };
  defineLazily(os, 'constants', () => JSON.parse(JSON.stringify(real.constants)));
  return addStubs('os', os, real);
}

export function createPath(): object {
  const { posix, win32 } = host.load('path');
  const resolve = (...parts: string[]) =>
    adopt(Reflect.get(posix, 'resolve'))('/program', ...parts);
  const path = Object.assign(adoptMembers(posix, PATH_MEMBERS.split(/\s+/)), {
    resolve,
    relative: (from: string, to: string) => posix.relative(resolve(from), resolve(to)),
  });
  path['posix'] = path;
  defineLazily(path, 'win32', () => adoptMembers(win32, PATH_MEMBERS.split(/\s+/)));
  return addStubs('path', path, posix);
}

/** The host's conversions depend on its working directory and its system. */
export function createUrl(): object {
  const real = host.load('url');
  const url = Object.assign(adoptMembers(real, URL_MEMBERS.split(' ')), {
    fileURLToPath: (file: string) => decodeURIComponent(new (adopt(real.URL))(file).pathname),
    pathToFileURL(path: string) {
      const pathname = host.load('path').posix.resolve('/program', path).replaceAll('%', '%25');
      return Object.assign(new (adopt(real.URL))('file:///'), { pathname });
    },
  });
  return addStubs('url', url, real);
}

export function createPerformance(): object {
  const marks = new Map<unknown, number>();
  const stubs = PERFORMANCE_STUBS.split(/\s+/).map((key) => [
    key,
    createStub(`performance.${key}`),
  ]);
  return {
    ...Object.fromEntries(stubs),
    now: readUptimeMillis,
    timeOrigin: clock.startedAtMillis,
    mark(name: string) {
      marks.set(name, readUptimeMillis());
      return { name, entryType: 'mark', startTime: marks.get(name), duration: 0 };
    },
    measure(name: string, start?: string, end?: string) {
      const startTime = marks.get(start) ?? 0;
      const duration = (marks.get(end) ?? readUptimeMillis()) - startTime;
      return { name, entryType: 'measure', startTime, duration };
    },
    clearMarks: (name?: string) => void (name === undefined ? marks.clear() : marks.delete(name)),
    clearMeasures() {},
  };
}
