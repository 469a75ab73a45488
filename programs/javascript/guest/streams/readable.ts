/** `stream.Readable`. */
import { createError } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import type { Listener } from './emitter.ts';
import { ReadSide } from './read-side.ts';
import { configure, CONSTRUCTED, Stream, whenFinished, type StreamOptions } from './stream.ts';
import type { Writable } from './writable.ts';

export class Readable extends Stream {
  declare _readableState: ReadSide;
  /** It maps each destination to the function that disconnects it. */
  declare _pipes: Map<Writable, () => void> | undefined;

  constructor(options?: StreamOptions) {
    super();
    initReadable(this, options);
  }

  static from(source: Iterable<unknown> | AsyncIterable<unknown>, options?: StreamOptions) {
    const isWhole = typeof source === 'string' || source instanceof Uint8Array;
    const iterator = (async function* () {
      for await (const item of isWhole ? [source] : source) yield item;
    })();
    const stream: Readable = new Readable({
      objectMode: true,
      highWaterMark: 1,
      ...options,
      read: () =>
        void iterator.next().then(
          ({ value, done }) => nextTick(() => stream.push(done ? null : value)),
          (error: unknown) => stream.destroy(error),
        ),
    });
    return stream.once('close', () => void iterator.return().catch(() => {}));
  }

  get readable(): boolean {
    return !this.destroyed && !this._readableState.isFinished;
  }

  /** Old packages assign to it. */
  set readable(_: boolean) {}

  get readableEnded(): boolean {
    return this._readableState.isFinished;
  }

  get readableFlowing(): boolean | null {
    return this._readableState.flowing;
  }

  get readableLength(): number {
    return this._readableState.length;
  }

  get readableEncoding(): string | null {
    return this._readableState.encoding;
  }

  get readableObjectMode(): boolean {
    return this._readableState.objectMode;
  }

  get readableHighWaterMark(): number {
    return this._readableState.highWaterMark;
  }

  _read(_size: number): void {
    throw createError('ERR_METHOD_NOT_IMPLEMENTED', 'The _read() method is not implemented');
  }

  push(chunk: unknown, encoding?: BufferEncoding): boolean {
    return this._readableState.push(chunk, encoding);
  }

  unshift(chunk: unknown, encoding?: BufferEncoding): void {
    this._readableState.unshift(chunk, encoding);
  }

  read(size?: number): unknown {
    return this._readableState.read(size);
  }

  setEncoding(encoding: BufferEncoding = 'utf8'): this {
    this._readableState.setEncoding(encoding);
    return this;
  }

  override on(name: string | symbol, listener: Listener): this {
    super.on(name, listener);
    const side = this._readableState;
    if (name === 'data' && side.flowing !== false) this.resume();
    if (name === 'readable') {
      side.flowing = false;
      side.announce();
    }
    return this;
  }

  override removeListener(name: string | symbol, listener: Listener): this {
    super.removeListener(name, listener);
    if (name === 'readable' && this.listenerCount(name) === 0) {
      this._readableState.flowing = null;
      if (this.listenerCount('data') > 0) this.resume();
    }
    return this;
  }

  resume(): this {
    const side = this._readableState;
    if (side.flowing) return this;
    side.flowing = this.listenerCount('readable') === 0;
    nextTick(() => this.emit('resume'));
    side.schedule();
    return this;
  }

  pause(): this {
    if (this._readableState.flowing === false) return this;
    this._readableState.flowing = false;
    this.emit('pause');
    return this;
  }

  isPaused(): boolean {
    return this._readableState.flowing === false;
  }

  pipe<Target extends Writable>(target: Target, options?: { readonly end?: boolean }): Target {
    const onData = (chunk: unknown) => target.write(chunk) === false && this.pause();
    const onDrain = () => this.resume();
    const onEnd = () => options?.end !== false && !isStandardStream(target) && target.end();
    const onClose = () => this.unpipe(target);
    target.on('drain', onDrain).on('close', onClose).on('finish', onClose);
    this.on('data', onData).once('end', onEnd);
    if (this.readableEnded) nextTick(onEnd);
    (this._pipes ??= new Map()).set(target, () => {
      target.off('drain', onDrain).off('close', onClose).off('finish', onClose);
      this.off('data', onData).off('end', onEnd);
    });
    target.emit('pipe', this);
    this.resume();
    return target;
  }

  unpipe(target?: Writable): this {
    for (const [one, disconnect] of this._pipes ?? []) {
      if (target && one !== target) continue;
      this._pipes?.delete(one);
      disconnect();
      if (this._pipes?.size === 0) this.pause();
      one.emit('unpipe', this);
    }
    return this;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    let wake = () => {};
    const outcomes: unknown[] = [];
    this.on('readable', () => wake());
    whenFinished(this, { writable: false }, (error) => (outcomes.push(error), wake()));
    try {
      for (;;) {
        const chunk = this.read();
        if (chunk !== null) yield chunk;
        else if (outcomes[0]) throw outcomes[0];
        else if (outcomes.length > 0) return;
        else await new Promise<void>((resolve) => (wake = resolve));
      }
    } finally {
      this.destroy();
    }
  }

  map(convert: (chunk: unknown) => unknown): Readable {
    return this.flatMap(async (chunk) => [await convert(chunk)]);
  }

  filter(isKept: (chunk: unknown) => unknown): Readable {
    return this.flatMap(async (chunk) => ((await isKept(chunk)) ? [chunk] : []));
  }

  flatMap(expand: (chunk: unknown) => Promise<Iterable<unknown>>): Readable {
    async function* generate(source: Readable) {
      for await (const chunk of source) for await (const item of await expand(chunk)) yield item;
    }
    return Readable.from(generate(this));
  }

  async forEach(visit: (chunk: unknown) => unknown): Promise<void> {
    for await (const chunk of this) await visit(chunk);
  }

  async toArray(): Promise<unknown[]> {
    const chunks: unknown[] = [];
    for await (const chunk of this) chunks.push(chunk);
    return chunks;
  }
}

Object.assign(Readable.prototype, {
  addListener: Reflect.get(Readable.prototype, 'on'),
  off: Reflect.get(Readable.prototype, 'removeListener'),
});

export function initReadable(stream: Readable, options: StreamOptions = {}): void {
  stream._readableState = new ReadSide(stream, options);
  configure(stream, options);
  if (stream._isConstructing) stream.once(CONSTRUCTED, () => stream._readableState.schedule());
}

/** A pipe never ends standard output or standard error. */
export function isStandardStream(stream: object): boolean {
  return '_isStdio' in stream;
}
