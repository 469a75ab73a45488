/**
 * `node:fs`, with the standard streams and no disk. Whatever a program writes to a file goes to
 * standard error, because it is usually a log. A call is refused if its result could depend on what
 * a node has written, so a program that stores data in files gets no verdict.
 */
import { getBuffer } from '../bridge/buffer.ts';
import { adopt } from '../bridge/values.ts';
import { refuse } from '../core/ending.ts';
import { checkFunction, createError, isFunction, isObject, type Callback } from '../core/errors.ts';
import { EventEmitter } from '../core/emitter.ts';
import { host } from '../core/host.ts';
import { clock } from '../loop/clock.ts';
import { setImmediate } from '../loop/immediates.ts';
import { loadStreams } from '../streams/library.ts';
import { stdin, writeChunk } from '../streams/standard.ts';
import { addStubs, defineLazily, refuseMembers } from '../core/stubs.ts';
import { ASYNC_DISPOSE, PROMISIFIED } from '../core/symbols.ts';

const LOG_DESCRIPTOR = 17;
const STANDARD_INPUT = /^(?:0|\/dev\/stdin|\/dev\/fd\/0|\/proc\/self\/fd\/0)$/;
const STANDARD_OUTPUT = /^(?:1|\/dev\/stdout|\/dev\/fd\/1|\/proc\/self\/fd\/1)$/;
/** A program often creates its log or the log's folder if it does not exist. */
const LOG_PATH = /(?:\.log|(?:^|\/)logs?\/?)$/;

const HANDLE_MEMBERS = `chmod() chown() getAsyncId() pull() pullSync() readableWebStream() readv()
  truncate() utimes() writer() writev()`;

/** The paths that this process has created. */
const created = new Set<string>();

/** Each has a synchronous form, a form with a callback, and a form with a promise. */
const OPERATIONS: Record<string, (...args: never[]) => unknown> = {
  write: writeSync,
  writeFile,
  appendFile: writeFile,
  open,
  close: ignore,
  fsync: ignore,
  fdatasync: ignore,
  truncate: ignore,
  mkdir(path: unknown, options?: { recursive?: boolean }) {
    if (!options?.recursive && exists(path)) throw createFileError('EEXIST', path);
    created.add(String(path));
  },
  unlink: remove,
  rm: (path: unknown, options?: { force?: boolean }) =>
    options?.force ? void created.delete(String(path)) : remove(path),
  read: refuseRead,
  readFile: refuseRead,
  readdir: refuseRead,
  stat(path: unknown, options?: { throwIfNoEntry?: boolean }) {
    if (exists(path)) refuseRead(path);
    if (options?.throwIfNoEntry !== false) throw createFileError('ENOENT', path);
  },
  access(path: unknown) {
    if (!exists(path)) throw createFileError('ENOENT', path);
  },
};

export function createFiles(require: (name: string) => unknown): object {
  const real = host.load('fs');
  const fs = {
    createWriteStream,
    createReadStream: (path: unknown, options?: { fd?: number }) =>
      STANDARD_INPUT.test(String(options?.fd ?? path)) ? withOptions(options) : refuseRead(path),
    existsSync: exists,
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
  Reflect.set(Reflect.get(fs, 'write'), PROMISIFIED, toPromised(writeAndCount));
  defineLazily(fs, 'constants', () => adopt({ ...real.constants }));
  defineLazily(fs, 'promises', () => require('fs/promises'));
  return addStubs('fs', fs, real);
}

export function createFilePromises(): object {
  const real = host.load('fs/promises');
  const entries = Object.entries(OPERATIONS).filter(([name]) => name in real);
  const promises = Object.fromEntries(entries.map(([name, work]) => [name, toPromised(work)]));
  promises['open'] = toPromised((path: unknown, flags: unknown) => createHandle(open(path, flags)));
  defineLazily(promises, 'constants', () => adopt({ ...host.load('fs').constants }));
  return addStubs('fs.promises', promises, real);
}

/** Node works on another thread, so the promise settles in a later turn of the loop. */
function toPromised(work: (...args: never[]) => unknown): Callback {
  return async (...args) => {
    await new Promise((resolve) => setImmediate(resolve));
    return Reflect.apply(work, undefined, args);
  };
}

function ignore(): void {}

function refuseRead(file: unknown): never {
  const name = String(file).replace(/^(?:file:\/\/)?\/program\//, '');
  return refuse(STANDARD_INPUT.test(name) ? 'fs to read standard input' : `the file ${name}`);
}

/** A restarted node finds its log, so a program that recovers from it goes on to a refused read. */
function exists(path: unknown): boolean {
  if (created.has(String(path))) return true;
  return LOG_PATH.test(String(path)) ? clock.startedAt > 0 : refuseRead(path);
}

function createFileError(code: 'ENOENT' | 'EEXIST', path: unknown): Error {
  const reason = code === 'ENOENT' ? 'no such file or directory' : 'file already exists';
  return Object.assign(createError(code, `${code}: ${reason}, '${String(path)}'`), { path });
}

function remove(path: unknown): void {
  if (!exists(path)) throw createFileError('ENOENT', path);
  created.delete(String(path));
}

function open(path: unknown, flags: unknown = 'r'): number {
  if (STANDARD_INPUT.test(String(path))) return 0;
  // Nodes can use exclusive creation as a lock.
  const { O_EXCL } = host.load('fs').constants;
  const reads = typeof flags === 'string' ? /[rx]/.test(flags) : Number(flags) % 4 === 0;
  if (reads || (Number(flags) & O_EXCL) !== 0) refuseRead(path);
  created.add(String(path));
  return STANDARD_OUTPUT.test(String(path)) ? 1 : LOG_DESCRIPTOR;
}

function writeFile(file: unknown, data: unknown, options?: { flag?: string }): void {
  open(file, options?.flag ?? 'w');
  writeSync(file, data);
}

function writeAndCount(file: unknown, buffer: unknown, offset?: unknown, length?: unknown): object {
  return { bytesWritten: writeSync(file, buffer, offset, length), buffer };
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

function createWriteStream(path: unknown, options?: { fd?: number; flags?: string }): object {
  if (options?.fd === undefined) open(path, options?.flags ?? 'w');
  const stream = new (loadStreams().Writable)({
    decodeStrings: false,
    write(chunk: unknown, _encoding, done) {
      file.bytesWritten += writeSync(options?.fd ?? path, chunk);
      done();
    },
  });
  const close = (done?: unknown) => void (isFunction(done) ? stream.end(done) : stream.end());
  const members = { path, fd: options?.fd ?? null, bytesWritten: 0, pending: true };
  const file = Object.assign(stream, members, { close, destroySoon: close });
  refuseMembers('fs.WriteStream', file, 'open() autoClose flags flush mode');
  setImmediate(() => {
    file.pending = false;
    file.fd ??= LOG_DESCRIPTOR;
    file.emit('open', LOG_DESCRIPTOR);
    file.emit('ready');
  });
  return file;
}

function createHandle(fd: number): object {
  const refuseHandle = () => refuseRead(fd === 0 ? 0 : 'that it opened');
  const append = toPromised((data: unknown) => void writeSync(fd, data));
  const done = toPromised(ignore);
  const handle = {
    fd,
    write: toPromised(writeAndCount.bind(undefined, fd)),
    writeFile: append,
    appendFile: append,
    close: done,
    [ASYNC_DISPOSE]: done,
    sync: done,
    datasync: done,
    read: refuseHandle,
    readFile: refuseHandle,
    readLines: refuseHandle,
    stat: refuseHandle,
    createReadStream: (options: unknown) => (fd === 0 ? withOptions(options) : refuseHandle()),
    createWriteStream: () => createWriteStream(undefined, { fd }),
  };
  refuseMembers('FileHandle', handle, HANDLE_MEMBERS);
  return Object.setPrototypeOf(handle, new EventEmitter());
}
