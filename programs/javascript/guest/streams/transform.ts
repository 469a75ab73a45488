/** `stream.Duplex`, `stream.Transform` and `stream.PassThrough`. */
import { createError } from '../errors.ts';
import { Readable } from './readable.ts';
import type { Done, StreamOptions } from './stream.ts';
import { initWritable, Writable, type WriteSide } from './writable.ts';

export class Duplex extends Readable {
  declare _writableState: WriteSide;

  constructor(options?: StreamOptions) {
    super(options);
    initWritable(asWritable(this), options);
  }
}

for (const key of Object.getOwnPropertyNames(Writable.prototype)) {
  const descriptor = Object.getOwnPropertyDescriptor(Writable.prototype, key);
  if (key !== 'constructor' && descriptor) Object.defineProperty(Duplex.prototype, key, descriptor);
}

export class Transform extends Duplex {
  /** The callback of the last write, which waits until the readable side has room. */
  declare _resumeWriting: Done | undefined;

  _flush?(done: Done): void;

  _transform(_chunk: unknown, _encoding: string, _done: Done): void {
    throw createError('ERR_METHOD_NOT_IMPLEMENTED', 'The _transform() method is not implemented');
  }

  _write(chunk: unknown, encoding: string, done: Done): void {
    const side = this._readableState;
    const lengthBefore = side.length;
    this._transform(chunk, encoding, (error, data) => {
      if (error) return done(error);
      if (data !== undefined && data !== null) this.push(data);
      const hasRoom = side.length === lengthBefore || side.length < side.highWaterMark;
      if (hasRoom || this._writableState.ended) done();
      else this._resumeWriting = done;
    });
  }

  override _read(): void {
    const resume = this._resumeWriting;
    this._resumeWriting = undefined;
    resume?.();
  }

  _final(done: Done): void {
    const finish: Done = (error, data) => {
      if (error) return done(error);
      if (data !== undefined && data !== null) this.push(data);
      this.push(null);
      done();
    };
    if (this._flush) this._flush(finish);
    else finish();
  }
}

export class PassThrough extends Transform {
  override _transform(chunk: unknown, _encoding: string, done: Done): void {
    done(null, chunk);
  }
}

export function asWritable(stream: Duplex): Writable {
  // A class has one parent, so the compiler cannot see the methods that `Duplex` copies.
  return stream as unknown as Writable;
}
