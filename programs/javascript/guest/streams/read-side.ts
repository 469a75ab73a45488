/** The buffer and the flow of a readable stream, after Node's `internal/streams/readable`. */
import { createDecoder, encodeText, getBuffer, type Decoder } from '../bridge/buffer.ts';
import { createError, createTypeError } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import { destroyIfFinished, getHighWaterMark, type Stream, type StreamOptions } from './stream.ts';

type Source = Stream & { _read(size: number): void };

export class ReadSide {
  readonly objectMode: boolean;
  readonly highWaterMark: number;
  length = 0;
  flowing: boolean | null = null;
  encoding: BufferEncoding | null = null;
  /** True once the source has pushed null. */
  ended = false;
  isFinished = false;
  private readonly stream: Source;
  private chunks: unknown[] = [];
  private decoder: Decoder | null = null;
  private isReading = false;
  private isInRead = false;
  private isScheduled = false;
  private hasNews = false;

  constructor(stream: Source, options: StreamOptions) {
    this.stream = stream;
    this.objectMode = Boolean(options.objectMode || options.readableObjectMode);
    this.highWaterMark = getHighWaterMark(options, this.objectMode);
    if (options.encoding) this.setEncoding(options.encoding);
  }

  setEncoding(encoding: BufferEncoding): void {
    const decoder = (this.decoder = createDecoder(encoding));
    this.encoding = encoding.toLowerCase() === 'utf-8' ? 'utf8' : encoding;
    const chunks = this.chunks.splice(0);
    this.length = 0;
    for (const chunk of chunks)
      this.store(chunk instanceof Uint8Array ? decoder.write(chunk) : chunk);
  }

  /** True if a new chunk would go straight to the listeners of `data`. */
  isPassingThrough(): boolean {
    return this.flowing === true && this.length === 0 && !this.isInRead && !this.stream.destroyed;
  }

  push(data: unknown, encoding?: BufferEncoding): boolean {
    this.isReading = false;
    if (data === null) {
      const rest = this.ended ? '' : this.decoder?.end();
      if (rest) this.store(rest);
      this.ended = this.hasNews = true;
    } else if (this.ended) {
      this.stream.destroy(createError('ERR_STREAM_PUSH_AFTER_EOF', 'stream.push() after EOF'));
    } else if (!this.stream.destroyed) {
      const chunk = this.convert(data, encoding);
      if (this.measure(chunk) === 0) return this.length < this.highWaterMark;
      if (this.isPassingThrough() && this.stream.listenerCount('data') > 0)
        this.stream.emit('data', chunk);
      else this.store(chunk);
    }
    this.schedule();
    return !this.ended && (this.length < this.highWaterMark || this.length === 0);
  }

  unshift(data: unknown, encoding?: BufferEncoding): void {
    const chunk = this.convert(data, encoding);
    if (this.measure(chunk) === 0) return;
    this.chunks.unshift(chunk);
    this.length += this.measure(chunk);
    if (this.flowing) this.schedule();
  }

  read(size?: number): unknown {
    const isShort = () => size !== undefined && !this.objectMode && size > this.length;
    if (this.length <= this.highWaterMark || isShort()) this.fill();
    const isWaiting = this.length === 0 || size === 0 || (isShort() && !this.ended);
    const chunk = isWaiting || this.stream.destroyed ? null : this.take(size);
    if (this.ended && this.length === 0) nextTick(() => this.finish());
    if (chunk !== null) this.stream.emit('data', chunk);
    return chunk;
  }

  /** In the next tick, tells the listeners about new data and asks the source for more. */
  schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    nextTick(() => {
      this.isScheduled = false;
      const { stream, hasNews } = this;
      this.hasNews = false;
      if (hasNews && !stream.destroyed && (this.length > 0 || this.ended)) stream.emit('readable');
      while (this.flowing && this.read() !== null);
      if (this.length < this.highWaterMark) this.fill();
    });
  }

  announce(): void {
    this.hasNews = true;
    this.schedule();
  }

  private fill(): void {
    const { stream } = this;
    if (this.ended || this.isReading || this.isInRead) return;
    if (stream.destroyed || stream._isConstructing) return;
    this.isReading = this.isInRead = true;
    try {
      stream._read(this.highWaterMark);
    } catch (error) {
      stream.destroy(error);
    }
    this.isInRead = false;
  }

  private finish(): void {
    if (this.isFinished || this.length > 0 || this.stream.errored || this.stream.closed) return;
    this.isFinished = true;
    this.stream.emit('end');
    destroyIfFinished(this.stream);
  }

  private convert(data: unknown, encoding?: BufferEncoding): unknown {
    if (this.objectMode || data === undefined) return data;
    if (typeof data === 'string' && (encoding ?? 'utf8') === this.encoding) return data;
    if (typeof data !== 'string' && !(data instanceof Uint8Array))
      throw createTypeError('chunk', 'of type string or an instance of Buffer', data);
    const bytes = typeof data === 'string' ? encodeText(data, encoding) : getBuffer().from(data);
    return this.decoder ? this.decoder.write(bytes) : bytes;
  }

  private measure(chunk: unknown): number {
    if (this.objectMode) return 1;
    return typeof chunk === 'string' || chunk instanceof Uint8Array ? chunk.length : 0;
  }

  private store(chunk: unknown): void {
    this.chunks.push(chunk);
    this.length += this.measure(chunk);
    this.hasNews = true;
  }

  private take(size: number | undefined): unknown {
    const { chunks } = this;
    if (this.objectMode || (size === undefined && (this.flowing || chunks.length === 1))) {
      this.length -= this.measure(chunks[0]);
      return chunks.shift();
    }
    const bytes = chunks.filter((chunk) => chunk instanceof Uint8Array);
    const all = this.decoder ? chunks.join('') : getBuffer().concat(bytes);
    const count = Math.min(size ?? all.length, all.length);
    this.chunks = count < all.length ? [all.slice(count)] : [];
    this.length = all.length - count;
    return all.slice(0, count);
  }
}
