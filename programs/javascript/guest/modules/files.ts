/**
 * `node:fs`, with the standard streams and no disk. Whatever a program writes to a file goes to
 * standard error, because it is usually a log. Reading a file is refused.
 */
import { getBuffer } from '../bridge/buffer.ts';
import { adopt } from '../bridge/values.ts';
import { refuse } from '../ending.ts';
import { checkFunction, createError, isFunction, isObject } from '../errors.ts';
import { host } from '../host.ts';
import { setImmediate } from '../loop/immediates.ts';
import { stdin, writeChunk } from '../streams/standard.ts';
import type { Done } from '../streams/stream.ts';
import { Writable } from '../streams/writable.ts';
import { addStubs, defineLazily } from '../stubs.ts';

const LOG_DESCRIPTOR = 17;
const STANDARD_INPUT = /^(?:0|\/dev\/stdin|\/dev\/fd\/0|\/proc\/self\/fd\/0)$/;
const STANDARD_OUTPUT = /^(?:1|\/dev\/stdout|\/dev\/fd\/1|\/proc\/self\/fd\/1)$/;
/** A program often creates its log or the log's folder if it does not exist. */
const LOG_PATH = /(?:\.log|(?:^|\/)logs?\/?)$/;

/** Each has a synchronous form, a form with a callback, and a form with a promise. */
const OPERATIONS: Record<string, (...args: never[]) => unknown> = {
  write: writeSync,
  writeFile: (file: unknown, data: unknown) => void writeSync(file, data),
  appendFile: (file: unknown, data: unknown) => void writeSync(file, data),
  open,
  ...{ close: ignore, fsync: ignore, fdatasync: ignore, mkdir: ignore, truncate: ignore },
  ...{ unlink: ignore, rm: ignore },
  ...{ read: refuseRead, readFile: refuseRead, readdir: refuseRead },
  ...{ stat: findNoLog, access: findNoLog },
};

export function createFiles(require: (name: string) => unknown): object {
  const real = host.load('fs');
  const fs = {
    createWriteStream,
    createReadStream: (path: unknown, options?: { fd?: number }) =>
      STANDARD_INPUT.test(String(options?.fd ?? path)) ? withOptions(options) : refuseRead(path),
    existsSync: (path: unknown) => (LOG_PATH.test(String(path)) ? false : refuseRead(path)),
  };
  for (const [name, operation] of Object.entries(OPERATIONS)) {
    Reflect.set(fs, `${name}Sync`, operation);
    Reflect.set(fs, name, (...args: unknown[]) => {
      const done = args.pop();
      checkFunction(done, 'cb');
      try {
        setImmediate(done, null, Reflect.apply(operation, undefined, args));
      } catch (error) {
        setImmediate(done, error);
      }
    });
  }
  defineLazily(fs, 'constants', () => adopt({ ...real.constants }));
  defineLazily(fs, 'promises', () => require('fs/promises'));
  return addStubs('fs', fs, real);
}

export function createFilePromises(): object {
  const real = host.load('fs/promises');
  const entries = Object.entries(OPERATIONS).filter(([name]) => name in real);
  const promises = Object.fromEntries(
    entries.map(([name, operation]) => [
      name,
      async (...args: unknown[]) => Reflect.apply(operation, undefined, args),
    ]),
  );
  promises['open'] = async (path, flags) => createHandle(open(path, flags));
  return addStubs('fs.promises', promises, real);
}

function ignore(): void {}

function refuseRead(file: unknown): never {
  const name = String(file).replace(/^(?:file:\/\/)?\/program\//, '');
  return refuse(STANDARD_INPUT.test(name) ? 'fs to read standard input' : `the file ${name}`);
}

function findNoLog(path: unknown): never {
  if (!LOG_PATH.test(String(path))) refuseRead(path);
  throw createError('ENOENT', `ENOENT: no such file or directory, stat '${String(path)}'`);
}

function open(path: unknown, flags: unknown = 'r'): number {
  if (STANDARD_INPUT.test(String(path))) return 0;
  if (typeof flags === 'string' ? flags.startsWith('r') : Number(flags) % 4 === 0) refuseRead(path);
  return STANDARD_OUTPUT.test(String(path)) ? 1 : LOG_DESCRIPTOR;
}

function writeSync(file: unknown, data: unknown, offset?: unknown, length?: unknown): number {
  const start = typeof offset === 'number' ? offset : 0;
  const end = typeof length === 'number' ? start + length : undefined;
  const chunk = data instanceof Uint8Array ? data.subarray(start, end) : data;
  if (file !== '/dev/null') writeChunk(STANDARD_OUTPUT.test(String(file)) ? 1 : 2, chunk);
  return chunk instanceof Uint8Array ? chunk.length : getBuffer().byteLength(String(chunk));
}

function withOptions(options: unknown): object {
  const encoding = isObject(options) ? Reflect.get(options, 'encoding') : options;
  return encoding ? stdin.setEncoding(encoding) : stdin;
}

function createWriteStream(path: unknown, options?: { fd?: number }): object {
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: unknown, _encoding: string, done: Done) {
      writeSync(options?.fd ?? path, chunk);
      done();
    },
  });
  setImmediate(() => (stream.emit('open', LOG_DESCRIPTOR), stream.emit('ready')));
  const close = (done?: unknown) => void (isFunction(done) ? stream.end(done) : stream.end());
  return Object.assign(stream, { path, close });
}

function createHandle(fd: number): object {
  const write = async (data: unknown) => ({ bytesWritten: writeSync(fd, data), buffer: data });
  const refuseHandle = () => refuseRead(fd === 0 ? 0 : 'that it opened');
  const done = async () => {};
  return {
    ...{ fd, write, writeFile: write, appendFile: write, close: done, sync: done, datasync: done },
    ...{ read: refuseHandle, readFile: refuseHandle, readLines: refuseHandle, stat: refuseHandle },
    createReadStream: (options: unknown) => (fd === 0 ? withOptions(options) : refuseHandle()),
    createWriteStream: () => createWriteStream(fd),
  };
}
