/**
 * The files of a Go process, as the part of Node's `fs` that Go's `syscall` calls. There are the
 * standard streams, and logs: whatever the program writes to a file goes to standard error. Reading
 * a file is refused, so the program cannot notice that nothing was stored.
 */
import type { ByteArray } from './memory.ts';

type Callback = (error: { readonly code: string } | null, result?: unknown) => void;

export interface FileHost {
  print(descriptor: 1 | 2, bytes: Buffer): void;
  refuse(feature: string): never;
}

export class GoFiles {
  private readonly host: FileHost;
  private readonly files: OpenFile[] = [
    { path: '/dev/stdin' },
    { path: '/dev/stdout', stream: 1 },
    { path: '/dev/stderr', stream: 2 },
  ];
  private readonly input: Buffer[] = [];
  private readonly readers: { readonly target: ByteArray; readonly done: Callback }[] = [];

  constructor(host: FileHost) {
    this.host = host;
  }

  get isAwaitingInput(): boolean {
    return this.readers.length > 0;
  }

  addInput(line: string): void {
    this.input.push(Buffer.from(`${line}\n`));
    this.serveReader();
  }

  write(descriptor: number, bytes: Buffer): void {
    const stream = this.files[descriptor]?.stream;
    if (stream) this.host.print(stream, bytes);
  }

  createModule(): object {
    const refusePath = (path: string) => this.refusePath(path);
    const refuseFile = (descriptor: number) => this.refuseFile(descriptor);
    const ignore = (...args: [...unknown[], Callback]) => finish(args);
    const ignoreForLogs = (...args: [string, ...unknown[], Callback]) =>
      LOG_PATH.test(args[0]) ? finish(args) : refusePath(args[0]);
    const stat = (path: string, done: Callback) => this.stat(path, done);
    return {
      constants: FLAGS,
      ...Object.fromEntries(PATH_CALLS.map((name) => [name, refusePath])),
      close: ignore,
      fsync: ignore,
      fchmod: ignore,
      ftruncate: ignore,
      fchown: refuseFile,
      mkdir: ignoreForLogs,
      unlink: ignoreForLogs,
      stat,
      lstat: stat,
      open: (path: string, flags: number, _mode: number, done: Callback) =>
        this.open(path, flags, done),
      fstat: (descriptor: number, done: Callback) => this.statOpen(descriptor, done),
      read: (...args: [number, ByteArray, number, number, unknown, Callback]) =>
        this.read(args[0], args[1], args[5]),
      // Only a write at an offset comes this way. See `patch.ts`.
      write: refuseFile,
    };
  }

  private open(path: string, flags: number, done: Callback): void {
    const standard = this.files.slice(0, 3).find((file) => file.path === path);
    const isWritten = (flags & (FLAGS.O_WRONLY | FLAGS.O_RDWR)) !== 0;
    // An exclusive file may be a lock, which another node would notice.
    const isLog = isWritten && (!(flags & FLAGS.O_EXCL) || LOG_PATH.test(path));
    let file: OpenFile;
    if (standard) file = standard;
    else if (path === '/dev/null') file = { path, unread: Buffer.alloc(0) };
    else if (isLog) file = { path, stream: 2 };
    else if (path === '/etc/hosts') file = { path, unread: Buffer.from('127.0.0.1 localhost\n') };
    else if (NETWORK_SETTINGS.test(path)) return done(NOT_FOUND);
    else return this.refusePath(path);
    done(null, this.files.push({ ...file, isOpening: true }) - 1);
  }

  private read(descriptor: number, target: ByteArray, done: Callback): void {
    const file = this.files[descriptor];
    if (file?.path === '/dev/stdin') {
      this.readers.push({ target, done });
      return this.serveReader();
    }
    if (!file?.unread) return this.refuseFile(descriptor);
    target.content = file.unread.subarray(0, target.length);
    file.unread = file.unread.subarray(target.length);
    done(null, target.content.length);
  }

  private serveReader(): void {
    const [line] = this.input;
    const reader = line && this.readers.shift();
    if (!reader) return;
    const { target, done } = reader;
    target.content = line.length > target.length ? line.subarray(0, target.length) : line;
    if (line.length > target.length) this.input[0] = line.subarray(target.length);
    else this.input.shift();
    done(null, target.content.length);
  }

  private stat(path: string, done: Callback): void {
    if (path === '/etc/hosts' || NETWORK_SETTINGS.test(path)) return done(NOT_FOUND);
    const isFolder =
      /^(?:\.|\/|\/tmp)$/.test(path) || (LOG_PATH.test(path) && !/\.\w+$/.test(path));
    return isFolder ? done(null, describeFile(FOLDER_MODE)) : this.refusePath(path);
  }

  /** Go asks once while it opens a file. A later question about a log would be about its size. */
  private statOpen(descriptor: number, done: Callback): void {
    const file = this.files[descriptor];
    if (!file || (descriptor > 2 && !file.isOpening && !file.unread)) this.refuseFile(descriptor);
    file.isOpening = false;
    done(null, describeFile(PIPE_MODE));
  }

  private refuseFile(descriptor: number): never {
    return this.refusePath(this.files[descriptor]?.path ?? `number ${descriptor}`);
  }

  private refusePath(path: string): never {
    return this.host.refuse(`the file ${path}`);
  }
}

interface OpenFile {
  readonly path: string;
  readonly stream?: 1 | 2;
  unread?: Buffer;
  isOpening?: boolean;
}

const FLAGS = {
  O_WRONLY: 0o1,
  O_RDWR: 0o2,
  O_CREAT: 0o100,
  O_EXCL: 0o200,
  O_TRUNC: 0o1000,
  O_APPEND: 0o2000,
  O_DIRECTORY: 0o200000,
};

const PATH_CALLS =
  'chmod chown lchown link readdir readlink rename rmdir symlink truncate utimes'.split(' ');

const LOG_PATH = /(?<![a-z])log/i;

/** A listener on `localhost`, such as a profiler's, reads these files and does without them. */
const NETWORK_SETTINGS = /^\/etc\/(?:resolv\.conf|nsswitch\.conf|services|protocols|mdns\.allow)$/;

const NOT_FOUND = { code: 'ENOENT' };
const FOLDER_MODE = 0o040755;
const PIPE_MODE = 0o010600;

function finish(args: readonly unknown[]): void {
  const done = args.at(-1);
  if (typeof done === 'function') done(null);
}

function describeFile(mode: number): object {
  const numbers = 'dev ino nlink uid gid rdev size blksize blocks atimeMs mtimeMs ctimeMs';
  const zeros = Object.fromEntries(numbers.split(' ').map((name) => [name, 0]));
  return { ...zeros, mode, isDirectory: () => mode === FOLDER_MODE };
}
