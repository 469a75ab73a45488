/**
 * Standard input, standard output and standard error, as pipes. Each handles the common calls
 * itself, and becomes a full stream when the program uses any other member. A process that only
 * reads and writes lines therefore starts without loading the library of streams.
 */
import type { DuplexOptions, Readable, Writable } from 'node:stream';
import { createDecoder, encodeText, type Decoder } from '../bridge/buffer.ts';
import { write } from '../core/ending.ts';
import { createTypeError, isFunction, type Callback } from '../core/errors.ts';
import { nextTick } from '../loop/tasks.ts';
import { refuseMembers } from '../core/stubs.ts';
import { loadStreams } from './library.ts';

/** For a listener of `data` that only splits lines, the function that takes a whole line. */
export const lineReceivers = new WeakMap<object, (line: string) => void>();

/** In Node, a pipe is a `net.Socket`. */
const SOCKET_MEMBERS = `address() connect() destroySoon() resetAndDestroy() setKeepAlive()
  setNoDelay() setTimeout() setTypeOfService() getTypeOfService() bufferSize bytesRead
  bytesWritten connecting pending readyState server`;
/** These are undefined for a pipe, and programs often ask. */
const TERMINAL_MEMBERS = new Set<unknown>(['isTTY', 'columns', 'rows', 'then']);
/** A pipe emits none of these events before it is a full stream. */
const LATE_EVENTS = new Set<unknown>(['end', 'close', 'error', 'drain']);
/** Node reads at most this many bytes from a pipe at once. */
const CHUNK_BYTES = 65_536;

/** For each pipe that is not yet a full stream, the calls to repeat when it becomes one. */
const deferredCalls = new Map<object, (() => void)[]>();
/** The effect of those calls on standard input. */
const input = { isText: false, isFlowing: false, listeners: new Array<Callback>() };
let isReferenced = true;

export const stdin: Readable = createPipe({ fd: 0 }, completeInput, {
  on(name, listener) {
    if (name !== 'data' || !isFunction(listener)) return isLateListener(name, listener);
    input.listeners.push(listener);
    return (input.isFlowing = true);
  },
  setEncoding: (encoding) => isUtf8(encoding) && (input.isText = true),
  resume: () => (input.isFlowing = true),
});
export const stdout = createOutput(1);
export const stderr = createOutput(2);

const decoders: (Decoder | undefined)[] = [];

export function writeChunk(fd: 1 | 2, chunk: unknown, encoding?: BufferEncoding): void {
  if (typeof chunk === 'string' && isUtf8(encoding)) return write(fd, chunk);
  const bytes = typeof chunk === 'string' ? encodeText(chunk, encoding) : chunk;
  if (!ArrayBuffer.isView(bytes))
    throw createTypeError('data', 'of type string or an instance of Buffer', chunk);
  const { buffer, byteOffset, byteLength } = bytes;
  write(
    fd,
    (decoders[fd] ??= createDecoder()).write(new Uint8Array(buffer, byteOffset, byteLength)),
  );
}

export function receiveLine(line: string): void {
  const isPlain = deferredCalls.has(stdin);
  const listeners = isPlain ? input.listeners : getWaitingListeners();
  const listener = listeners.length === 1 ? listeners[0] : undefined;
  // Most programs use only `readline`, which would decode and split the line again.
  const receive = listener && lineReceivers.get(listener);
  if (receive && !line.includes('\n')) return receive(line);
  const text = `${line}\n`;
  // A character has at most three bytes.
  if (text.length * 3 <= CHUNK_BYTES) {
    if (isPlain && listener) listener.call(stdin, input.isText ? text : encodeText(text));
    else stdin.push(stdin.readableEncoding === 'utf8' ? text : encodeText(text), 'utf8');
    return;
  }
  const bytes = encodeText(text);
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES)
    stdin.push(bytes.subarray(start, start + CHUNK_BYTES));
}

/** True if the program reads standard input, and does so without `readline`. */
export function readsChunks(): boolean {
  const isPlain = deferredCalls.has(stdin);
  const listeners = isPlain ? input.listeners : stdin.rawListeners('data');
  return isReadingInput() && !listeners.some((listener) => lineReceivers.has(listener));
}

/** Returns the listeners that would get a new chunk at once. */
function getWaitingListeners(): readonly Callback[] {
  const isPassing = stdin.readableFlowing && stdin.readableLength === 0 && !stdin.destroyed;
  return isPassing ? stdin.rawListeners('data').filter(isFunction) : [];
}

/** True if standard input keeps the process alive. */
export function isReadingInput(): boolean {
  if (deferredCalls.has(stdin)) return input.isFlowing;
  if (stdin.destroyed || !isReferenced) return false;
  if (stdin.readableFlowing || stdin.listenerCount('readable') > 0) return true;
  return Reflect.get(stdin, '_readableState').pipes.length > 0;
}

function isUtf8(encoding: unknown = 'utf8'): boolean {
  return /^utf-?8$/i.test(String(encoding));
}

function isLateListener(name: unknown, listener: unknown): boolean {
  return LATE_EVENTS.has(name) && isFunction(listener);
}

/**
 * The pipe's prototype is a proxy, which completes the pipe when it is first asked for anything.
 *
 * @param shortcuts methods that return true if they have handled a call without a full stream
 */
function createPipe<Pipe extends object>(
  members: object,
  complete: (pipe: Pipe) => void,
  shortcuts: Record<string, (...args: unknown[]) => boolean> = {},
): Pipe {
  const load = (): Pipe => {
    const calls = deferredCalls.get(pipe);
    if (deferredCalls.delete(pipe)) complete(pipe);
    for (const repeat of calls ?? []) repeat();
    return pipe;
  };
  const methods: Record<string, Callback> = {};
  const all: typeof shortcuts = { on: isLateListener, once: isLateListener, ...shortcuts };
  for (const [name, shortcut] of Object.entries(all))
    methods[name] = (...args) => {
      const call = () => Reflect.get(Object.getPrototypeOf(load()), name).apply(pipe, args);
      const calls = deferredCalls.get(pipe);
      return calls && shortcut(...args) ? (calls.push(call), pipe) : call();
    };
  const trigger = new Proxy(methods, {
    get(_, key) {
      if (typeof key === 'string' && Object.hasOwn(methods, key)) return methods[key];
      return TERMINAL_MEMBERS.has(key) ? undefined : Reflect.get(load(), key);
    },
    set: (_, key, value, receiver) => Reflect.set(load(), key, value, receiver),
    has: (_, key) => key in load(),
    getPrototypeOf: () => Object.getPrototypeOf(load()),
  });
  const pipe: Pipe = Object.setPrototypeOf(members, trigger);
  deferredCalls.set(pipe, []);
  return pipe;
}

type Options = DuplexOptions & { readonly readable?: false; readonly writable?: false };

function becomeStream(pipe: object, name: string, options: Options): void {
  const { Duplex } = loadStreams();
  const prototype: object = Object.create(Duplex.prototype);
  refuseMembers(`process.${name}`, prototype, SOCKET_MEMBERS);
  Object.setPrototypeOf(pipe, prototype);
  Reflect.apply(Duplex, pipe, [options]);
}

function completeInput(): void {
  becomeStream(stdin, 'stdin', { read() {}, writable: false });
  Object.assign(stdin, {
    ref: () => ((isReferenced = true), stdin),
    unref: () => ((isReferenced = false), stdin),
  });
}

/** A pipe's writes are synchronous, so plain text can bypass the stream's empty buffer. */
function createOutput(fd: 1 | 2): Writable {
  const members = {
    fd,
    write(...args: unknown[]): boolean {
      const text = args[0];
      const done = args.length === 2 && isFunction(args[1]) ? args[1] : undefined;
      const isOpen = deferredCalls.has(pipe) || (pipe.writable && pipe.writableCorked === 0);
      if (typeof text !== 'string' || (args.length > 1 && !done) || !isOpen)
        return Reflect.apply(Reflect.get(loadStreams().Writable.prototype, 'write'), pipe, args);
      write(fd, text);
      if (done) nextTick(done, null);
      return true;
    },
  };
  const pipe: Writable = createPipe(members, () => {
    becomeStream(pipe, fd === 1 ? 'stdout' : 'stderr', {
      readable: false,
      decodeStrings: false,
      write(chunk: unknown, encoding, done) {
        writeChunk(fd, chunk, encoding);
        done();
      },
      // Node never closes these pipes.
      destroy(error, done) {
        done(error);
        Reflect.get(pipe, '_undestroy').call(pipe);
      },
    });
    Object.assign(pipe, { _isStdio: true, _handle: { setBlocking() {} } });
    Object.assign(pipe, { ref: () => pipe, unref: () => pipe });
  });
  return pipe;
}
