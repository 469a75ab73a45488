/** Every public member that the host's Node has is simulated or refused, and never undefined. */
import { expect, it } from 'vitest';
import { compile, runInRealNode, runProgram, writeProgram } from './testing/run-program.ts';

const MODULES = `assert assert/strict async_hooks buffer cluster console crypto diagnostics_channel
  events fs fs/promises module os path path/posix perf_hooks process querystring readline
  readline/promises stream stream/promises string_decoder timers timers/promises tty url util
  util/types worker_threads zlib`;

const OBJECTS = `globalThis
  setTimeout(() => {})
  setImmediate(() => {})
  require('timers/promises').scheduler
  process.stdin
  process.stdout
  process.hrtime
  process.release
  process.features
  performance
  performance.mark('a')
  crypto
  crypto.subtle
  require('crypto').createHash('md5')
  require('crypto').createHmac('md5', 'a')
  Buffer
  Buffer.alloc(1)
  Date
  new (require('events'))()
  require('events').on(process, 'a')
  require('readline').createInterface(process.stdin)
  require('readline/promises').createInterface(process.stdin)
  require('stream').Readable
  require('stream').Writable
  require('stream').Duplex
  new (require('stream').PassThrough)()
  require('fs').createWriteStream('/dev/null')
  await require('fs/promises').open('/dev/null', 'w')
  require('util').inspect
  require('util').promisify
  require('path').win32
  require('diagnostics_channel').channel('a')
  require('async_hooks').AsyncLocalStorage
  new (require('async_hooks').AsyncLocalStorage)()
  new (require('async_hooks').AsyncResource)('a')
  new console.Console(process.stdout)
  new AbortController()
  AbortSignal
  AbortSignal.abort()
  Event
  new CustomEvent('a')
  new DOMException()
  new URL('http://a')
  new TextDecoder()
  require`;

const TARGETS = [
  ...MODULES.split(/\s+/).map((name) => `require('${name}')`),
  ...OBJECTS.split(/\n\s*/),
];

/** A program that prints the type of each member. Given no names, it lists the public ones. */
const SOURCE = `
  const targets = [${TARGETS.map((text) => `async () => [${text}]`).join(',\n')}];
  function list(target) {
    if (!target || target === Object.prototype || target === Function.prototype) return [];
    const symbols = ['dispose', 'asyncDispose', 'asyncIterator'].filter((n) => Symbol[n] in target);
    const names = Object.getOwnPropertyNames(target).filter((name) => !/^_|^kResource/.test(name));
    return [...names, ...symbols.map((name) => '@' + name), ...list(Object.getPrototypeOf(target))];
  }
  (async () => {
    const asked = process.argv[2] && JSON.parse(process.argv[2]);
    for (const [index, create] of targets.entries()) {
      if (asked && !asked[index]?.length) continue;
      const [target] = await create();
      for (const name of asked ? asked[index] : new Set(list(target))) {
        if (/^(?:arguments|caller|prototype|name|length)$/.test(name)) continue;
        const value = target[name[0] === '@' ? Symbol[name.slice(1)] : name];
        const kind = Object(value) === value ? 'object' : value === null ? 'null' : typeof value;
        console.log(JSON.stringify([index, name, kind]));
      }
    }
    process.stdout.write('', process.exit.bind(process, 0));
  })();`;

type Member = [target: number, name: string, kind: string];

it('simulates or refuses every member that real Node has', async () => {
  const path = writeProgram(SOURCE);
  const real = runInRealNode(path, []);
  expect(real.status, real.stderr).toBe(0);
  const members: Member[] = JSON.parse(`[${real.stdout.trim().replaceAll('\n', ',')}]`);
  const pending = members.filter(([, , kind]) => kind !== 'undefined');
  expect(pending.length).toBeGreaterThan(1500);

  const program = await compile(path);
  const wrong: string[] = [];
  while (pending.length > 0) {
    const asked = TARGETS.map((_, n) => pending.filter(([at]) => at === n).map(([, name]) => name));
    const { stdout, end } = runProgram(program, { args: [JSON.stringify(asked)] });
    for (const line of stdout) {
      const [target, name, kind]: Member = JSON.parse(line);
      const expected = pending.shift()?.[2];
      if (kind !== expected) wrong.push(`${TARGETS[target]}.${name} is ${kind}, not ${expected}`);
    }
    // Reading the next member was refused.
    if (pending.shift()) expect(end).toMatchObject({ kind: 'unsupported' });
  }
  expect(wrong).toEqual([]);
});
