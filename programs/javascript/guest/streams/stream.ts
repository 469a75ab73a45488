/** The base class of streams: options, destruction, and waiting for the end. */
import { createAbortError, createError, isFunction } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import { EventEmitter } from './emitter.ts';
import { onAbort, type AbortSignal } from './event-target.ts';

export type Done = (error?: unknown, data?: unknown) => void;

export interface StreamOptions {
  readonly objectMode?: boolean;
  readonly readableObjectMode?: boolean;
  readonly writableObjectMode?: boolean;
  readonly highWaterMark?: number;
  readonly encoding?: BufferEncoding;
  readonly decodeStrings?: boolean;
  readonly autoDestroy?: boolean;
  readonly emitClose?: boolean;
  readonly signal?: AbortSignal;
  readonly [method: string]: unknown;
}

/** The readable or the writable side of a stream. */
export interface Side {
  /** True once the side has emitted `end` or `finish`. */
  readonly isFinished: boolean;
}

/** An option with one of these names defines the method with an underscore. */
const METHODS = ['read', 'write', 'writev', 'final', 'destroy', 'transform', 'flush', 'construct'];

/** Its fields are only declared, so that `Readable.call(this)` can set them too. */
export class Stream extends EventEmitter {
  declare _readableState: Side | undefined;
  declare _writableState: Side | undefined;
  declare _streamOptions: StreamOptions | undefined;
  declare _isConstructing: boolean | undefined;
  declare destroyed: boolean | undefined;
  declare closed: boolean | undefined;
  declare errored: unknown;

  _construct?(done: Done): void;

  _destroy(error: unknown, done: Done): void {
    done(error);
  }

  destroy(error?: unknown): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.errored ??= error;
    this._destroy(error ?? null, (finalError) => {
      this.closed = true;
      nextTick(() => {
        if (finalError) this.emit('error', finalError);
        if (this._streamOptions?.emitClose !== false) this.emit('close');
      });
    });
    return this;
  }
}

/** The event that tells both sides that `_construct` has finished. */
export const CONSTRUCTED = Symbol('constructed');

export function configure(stream: Stream, options: StreamOptions): void {
  if (Object.hasOwn(stream, '_streamOptions')) return;
  Object.assign(stream, {
    _streamOptions: options,
    destroyed: false,
    closed: false,
    errored: null,
  });
  for (const name of METHODS)
    if (isFunction(options[name])) Reflect.set(stream, `_${name}`, options[name]);
  onAbort(options.signal, () => stream.destroy(createAbortError(options.signal?.reason)));
  if (!stream._construct) return;
  stream._isConstructing = true;
  nextTick(() =>
    stream._construct?.((error) => {
      stream._isConstructing = false;
      if (error) stream.destroy(error);
      else nextTick(() => stream.emit(CONSTRUCTED));
    }),
  );
}

export function getHighWaterMark(options: StreamOptions, isObjectMode: boolean): number {
  return options.highWaterMark ?? (isObjectMode ? 16 : 65_536);
}

export function destroyIfFinished(stream: Stream): void {
  const sides = [stream._readableState, stream._writableState];
  if (stream._streamOptions?.autoDestroy !== false && sides.every((one) => one?.isFinished ?? true))
    stream.destroy();
}

export interface Sides {
  readonly readable?: boolean;
  readonly writable?: boolean;
}

/** Calls back once, when the sides have finished or the stream has failed. */
export function whenFinished(stream: Stream, sides: Sides, callback: Done): () => void {
  let isCalled = false;
  const settle = (error?: unknown) => {
    if (!isCalled) {
      isCalled = true;
      callback(error);
    }
  };
  const isFinished = () =>
    (sides.readable === false || (stream._readableState?.isFinished ?? true)) &&
    (sides.writable === false || (stream._writableState?.isFinished ?? true));
  const onEnd = () => isFinished() && nextTick(settle);
  const onClose = () => {
    if (stream.errored || isFinished()) settle(stream.errored ?? undefined);
    else settle(createError('ERR_STREAM_PREMATURE_CLOSE', 'Premature close'));
  };
  const listeners = Object.entries({ end: onEnd, finish: onEnd, error: settle, close: onClose });
  for (const [name, listener] of listeners) stream.on(name, listener);
  if (stream.closed || isFinished()) nextTick(onClose);
  return () => listeners.forEach(([name, listener]) => stream.off(name, listener));
}
