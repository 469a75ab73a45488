/** The modules that describe a machine: `node:os`, `node:path` and `node:url`. */
import { structuredClone } from '../bridge/clone.ts';
import { adopt, adoptMembers, callHost } from '../bridge/values.ts';
import { isObject } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { readMicrosSinceBoot } from '../loop/clock.ts';
import { addStubs, defineLazily } from '../core/stubs.ts';

const PATH_MEMBERS = `basename delimiter dirname extname format isAbsolute join normalize parse sep
  toNamespacedPath`;

const URL_MEMBERS = 'URL URLSearchParams domainToASCII domainToUnicode format parse resolve';

export function createOs(): object {
  const real = host.load('os');
  const facts = {
    platform: 'linux',
    type: 'Linux',
    arch: 'x64',
    machine: 'x86_64',
    release: '6.0.0',
    hostname: 'localhost',
    homedir: '/program',
    tmpdir: '/tmp',
    endianness: 'LE',
    availableParallelism: 1,
    totalmem: 2 ** 33,
    freemem: 2 ** 32,
    loadavg: [0, 0, 0],
    networkInterfaces: {},
    cpus: [{ model: 'virtual', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  };
  const os = {
    ...Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, toGetter(fact)])),
    uptime: () => readMicrosSinceBoot() / 1e6,
    EOL: '\n',
    devNull: '/dev/null',
  };
  defineLazily(os, 'constants', () => JSON.parse(JSON.stringify(real.constants)));
  return addStubs('os', os, real);
}

/** Node's functions convert to their results, as in `${os.hostname}`. */
function toGetter(fact: unknown): object {
  return Object.assign(() => structuredClone(fact), { [Symbol.toPrimitive]: () => fact });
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
  defineLazily(path, 'win32', () =>
    addStubs('path.win32', adoptMembers(win32, PATH_MEMBERS.split(/\s+/)), win32),
  );
  return addStubs('path', path, posix);
}

/** The host's conversions depend on its working directory and its system. */
export function createUrl(): object {
  const real = host.load('url');
  const url = Object.assign(adoptMembers(real, URL_MEMBERS.split(' ')), {
    fileURLToPath: (file: string | URL) =>
      callHost(() => real.fileURLToPath(isObject(file) ? String(file) : file, { windows: false })),
    pathToFileURL(path: string) {
      const pathname = host.load('path').posix.resolve('/program', path).replaceAll('%', '%25');
      return Object.assign(new (adopt(real.URL))('file:///'), { pathname });
    },
  });
  return addStubs('url', url, real);
}
