/** Standard input, standard output and standard error, as pipes. */
import { createDecoder, encodeText, type Decoder } from '../bridge/buffer.ts';
import { write } from '../ending.ts';
import { nextTick } from '../loop/tasks.ts';
import { getListeners, type Listener } from './emitter.ts';
import { Readable } from './readable.ts';
import type { Done } from './stream.ts';
import { checkChunk, Writable } from './writable.ts';

/** For a listener of `data` that only splits lines, the function that takes a whole line. */
export const lineReceivers = new WeakMap<Listener, (line: string) => void>();

class StandardInput extends Readable {
  readonly fd = 0;
  isReferenced = true;

  override _read(): void {}

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }
}

/** A pipe's writes are synchronous, so they bypass the buffer. */
class StandardOutput extends Writable {
  readonly _isStdio = true;
  readonly _handle = { setBlocking() {} };
  readonly fd: 1 | 2;

  constructor(fd: 1 | 2) {
    super();
    this.fd = fd;
  }

  override write(chunk: unknown, encoding?: BufferEncoding | Done, done?: Done): boolean {
    if (typeof chunk === 'string' && encoding === undefined) write(this.fd, chunk);
    else writeChunk(this.fd, chunk, typeof encoding === 'string' ? encoding : undefined);
    const callback = typeof encoding === 'function' ? encoding : done;
    if (typeof callback === 'function') nextTick(callback, null);
    return true;
  }
}

export const stdin = new StandardInput();
export const stdout = new StandardOutput(1);
export const stderr = new StandardOutput(2);

const decoders: (Decoder | undefined)[] = [];

export function writeChunk(fd: 1 | 2, chunk: unknown, encoding?: BufferEncoding): void {
  checkChunk(chunk);
  if (typeof chunk === 'string' && /^utf-?8$/i.test(encoding ?? 'utf8')) return write(fd, chunk);
  const bytes = typeof chunk === 'string' ? encodeText(chunk, encoding) : chunk;
  write(fd, (decoders[fd] ??= createDecoder()).write(bytes));
}

export function receiveLine(line: string): void {
  const listeners = getListeners(stdin, 'data');
  // Most programs use only `readline`, which would decode and split the line again.
  const receive = listeners.length === 1 && listeners[0] && lineReceivers.get(listeners[0]);
  if (receive && stdin._readableState.isPassingThrough()) receive(line);
  else stdin.push(`${line}\n`);
}

/** True if standard input keeps the process alive. */
export function isReadingInput(): boolean {
  if (stdin.destroyed || !stdin.isReferenced) return false;
  if (stdin._readableState.flowing) return true;
  return stdin.listenerCount('readable') > 0 || (stdin._pipes?.size ?? 0) > 0;
}
