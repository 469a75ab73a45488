/** `stream.Writable`, after Node's `internal/streams/writable`. */
import { encodeText } from '../bridge/buffer.ts';
import { createError, createTypeError, isFunction } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import {
  configure,
  CONSTRUCTED,
  destroyIfFinished,
  getHighWaterMark,
  Stream,
  whenFinished,
  type Done,
  type StreamOptions,
} from './stream.ts';

export class Writable extends Stream {
  declare _writableState: WriteSide;

  constructor(options?: StreamOptions) {
    super();
    initWritable(this, options);
  }

  _final?(done: Done): void;
  _writev?(chunks: readonly { chunk: unknown; encoding: string }[], done: Done): void;

  get writable(): boolean {
    return !this.destroyed && !this._writableState.ended;
  }

  /** Old packages assign to it. */
  set writable(_: boolean) {}

  get writableEnded(): boolean {
    return this._writableState.ended;
  }

  get writableFinished(): boolean {
    return this._writableState.isFinished;
  }

  get writableLength(): number {
    return this._writableState.length;
  }

  get writableNeedDrain(): boolean {
    return this._writableState.needDrain;
  }

  get writableObjectMode(): boolean {
    return this._writableState.objectMode;
  }

  get writableHighWaterMark(): number {
    return this._writableState.highWaterMark;
  }

  _write(chunk: unknown, encoding: string, done: Done): void {
    if (this._writev) return this._writev([{ chunk, encoding }], done);
    throw createError('ERR_METHOD_NOT_IMPLEMENTED', 'The _write() method is not implemented');
  }

  write(chunk: unknown, encoding?: BufferEncoding | Done, done?: Done): boolean {
    const side = this._writableState;
    return isFunction(encoding)
      ? side.write(chunk, undefined, encoding)
      : side.write(chunk, encoding, done);
  }

  end(...args: unknown[]): this {
    const done = args.find(isFunction);
    const [chunk, encoding] = args.filter((one) => one !== done);
    // The encoding is the program's input, and the host's `Buffer` checks it.
    if (chunk !== undefined && chunk !== null) this.write(chunk, encoding as BufferEncoding);
    if (done) whenFinished(this, { readable: false }, done);
    this._writableState.end();
    return this;
  }

  cork(): void {
    this._writableState.corked++;
  }

  uncork(): void {
    const side = this._writableState;
    if (side.corked > 0) side.corked--;
    side.flush();
  }

  setDefaultEncoding(encoding: BufferEncoding): this {
    this._writableState.defaultEncoding = encoding;
    return this;
  }
}

export function initWritable(stream: Writable, options: StreamOptions = {}): void {
  stream._writableState = new WriteSide(stream, options);
  configure(stream, options);
  if (stream._isConstructing) stream.once(CONSTRUCTED, () => stream._writableState.flush());
}

export function checkChunk(chunk: unknown): asserts chunk is string | Uint8Array {
  if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
    throw createTypeError('chunk', 'of type string or an instance of Buffer or Uint8Array', chunk);
}

interface PendingWrite {
  readonly chunk: unknown;
  readonly encoding: string;
  readonly size: number;
  readonly done: Done | undefined;
}

export class WriteSide {
  readonly objectMode: boolean;
  readonly highWaterMark: number;
  defaultEncoding: BufferEncoding = 'utf8';
  length = 0;
  corked = 0;
  needDrain = false;
  ended = false;
  isFinished = false;
  private readonly stream: Writable;
  private readonly decodesStrings: boolean;
  private readonly queue: PendingWrite[] = [];
  private isWriting = false;
  private isFinishing = false;

  constructor(stream: Writable, options: StreamOptions) {
    this.stream = stream;
    this.objectMode = Boolean(options.objectMode || options.writableObjectMode);
    this.highWaterMark = getHighWaterMark(options, this.objectMode);
    this.decodesStrings = options.decodeStrings !== false && !this.objectMode;
  }

  write(data: unknown, given: BufferEncoding | undefined, done: Done | undefined): boolean {
    if (!this.objectMode) checkChunk(data);
    if (this.ended || this.stream.destroyed) {
      const error = this.ended
        ? createError('ERR_STREAM_WRITE_AFTER_END', 'write after end')
        : createError('ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed');
      if (done) nextTick(done, error);
      this.stream.destroy(error);
      return false;
    }
    const encoding = given ?? this.defaultEncoding;
    const chunk =
      this.decodesStrings && typeof data === 'string' ? encodeText(data, encoding) : data;
    const isBytes = chunk instanceof Uint8Array;
    const size = !this.objectMode && (isBytes || typeof chunk === 'string') ? chunk.length : 1;
    this.length += size;
    this.queue.push({ chunk, encoding: isBytes ? 'buffer' : encoding, size, done });
    this.flush();
    const hasRoom = this.length < this.highWaterMark || this.length === 0;
    if (!hasRoom) this.needDrain = true;
    return hasRoom;
  }

  end(): void {
    this.ended = true;
    this.corked = 0;
    this.flush();
  }

  flush(): void {
    const { stream } = this;
    while (!this.isWriting && this.corked === 0 && !stream.destroyed && !stream._isConstructing) {
      const next = this.queue.shift();
      if (!next) return this.ended ? this.finish() : undefined;
      let isSynchronous = true;
      this.isWriting = true;
      stream._write(next.chunk, next.encoding, (error) => {
        this.isWriting = false;
        this.length -= next.size;
        if (!isSynchronous) {
          if (!error) this.flush();
          this.afterWrite(next, error);
        } else if (error || next.done || this.needDrain)
          nextTick(() => this.afterWrite(next, error));
      });
      isSynchronous = false;
    }
  }

  private afterWrite({ done }: PendingWrite, error: unknown): void {
    if (!error && this.needDrain && this.length === 0 && !this.ended) {
      this.needDrain = false;
      this.stream.emit('drain');
    }
    done?.(error ?? null);
    if (error) this.stream.destroy(error);
  }

  private finish(): void {
    if (this.isFinishing) return;
    this.isFinishing = true;
    const { stream } = this;
    const done: Done = (error) =>
      nextTick(() => {
        if (error) stream.destroy(error);
        if (stream.destroyed) return;
        this.isFinished = true;
        stream.emit('finish');
        destroyIfFinished(stream);
      });
    if (stream._final) stream._final(done);
    else done();
  }
}
