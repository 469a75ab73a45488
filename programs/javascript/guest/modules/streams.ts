/** `node:events`, `node:stream` and `node:stream/promises`, assembled from `../streams/`. */
import { createAbortError, isFunction, isObject } from '../errors.ts';
import { host } from '../host.ts';
import { on, once } from '../streams/awaited-events.ts';
import { ERROR_MONITOR, EventEmitter, REJECTION_HANDLER } from '../streams/emitter.ts';
import { onAbort, type AbortSignal } from '../streams/event-target.ts';
import { pipeline } from '../streams/pipeline.ts';
import { initReadable, isStandardStream, Readable } from '../streams/readable.ts';
import {
  Stream,
  whenFinished,
  type Done,
  type Sides,
  type StreamOptions,
} from '../streams/stream.ts';
import { asWritable, Duplex, PassThrough, Transform } from '../streams/transform.ts';
import { initWritable, Writable } from '../streams/writable.ts';
import { addStubs, createStub } from '../stubs.ts';
import { PROMISIFIED } from './timers.ts';

const READABLE_STUBS = ['compose', 'drop', 'every', 'find', 'iterator', 'reduce', 'some', 'take'];

export function createEvents(): object {
  // Old code also mixes in the methods with `Object.assign`.
  for (const key of Object.getOwnPropertyNames(EventEmitter.prototype))
    Object.defineProperty(EventEmitter.prototype, key, { enumerable: key !== 'constructor' });
  const events = makeCallable(EventEmitter, () => {});
  Object.assign(events, {
    ...{ EventEmitter: events, once, on, defaultMaxListeners: 10, usingDomains: false },
    ...{ errorMonitor: ERROR_MONITOR, captureRejectionSymbol: REJECTION_HANDLER },
    setMaxListeners() {},
    listenerCount: (emitter: EventEmitter, name: string) => emitter.listenerCount(name),
    getEventListeners: (emitter: EventEmitter, name: string) => emitter.listeners(name),
    addAbortListener: (signal: AbortSignal, listener: () => void) => ({
      [Symbol.for('nodejs.dispose')]: onAbort(signal, listener),
    }),
  });
  return addStubs('events', events, host.load('events'));
}

export function createStreams(): object {
  const initDuplex = (stream: Duplex, options?: StreamOptions) => {
    initReadable(stream, options);
    initWritable(asWritable(stream), options);
  };
  for (const name of [...READABLE_STUBS, 'wrap'])
    Reflect.set(Readable.prototype, name, createStub(`Readable.${name}`));
  for (const Kind of [Readable, Writable])
    Object.assign(Kind, { toWeb: createStub('web streams'), fromWeb: createStub('web streams') });
  Object.defineProperty(Writable, Symbol.hasInstance, { value: isWritableInstance });
  const promises = { pipeline: awaitPipeline, finished: awaitFinished };
  Object.assign(Duplex, { from: createStub('Duplex.from') });
  class LegacyStream extends Stream {
    pipe(target: Writable): Writable {
      this.on('data', (chunk: unknown) => target.write(chunk));
      if (!isStandardStream(target)) this.on('end', () => target.end());
      return target;
    }
  }
  const stream = makeCallable(LegacyStream, () => {});
  Object.defineProperty(stream, Symbol.hasInstance, { value: isStreamInstance });
  Object.assign(stream, {
    Stream: stream,
    Readable: makeCallable(Readable, initReadable),
    Writable: makeCallable(Writable, initWritable),
    Duplex: makeCallable(Duplex, initDuplex),
    Transform: makeCallable(Transform, initDuplex),
    PassThrough: makeCallable(PassThrough, initDuplex),
    pipeline: Object.assign(pipeline, { [PROMISIFIED]: awaitPipeline }),
    finished: Object.assign(finished, { [PROMISIFIED]: awaitFinished }),
    promises,
  });
  function isStreamInstance(this: object, value: unknown): boolean {
    return Function.prototype[Symbol.hasInstance].call(this === stream ? Stream : this, value);
  }
  return addStubs('stream', stream, host.load('stream'));
}

/** Old code inherits with `Parent.call(this)`, which a class does not allow. */
function makeCallable<Instance extends object, Kind extends new (options?: never) => Instance>(
  Class: Kind & (new () => Instance),
  init: (instance: Instance, options?: StreamOptions) => void,
): Kind {
  return new Proxy(Class, {
    apply: (_, receiver: unknown, [options]) =>
      receiver instanceof Class ? init(receiver, options) : Reflect.construct(Class, [options]),
  });
}

function isWritableInstance(this: { prototype: object }, value: unknown): boolean {
  if (this.prototype === Writable.prototype && value instanceof Duplex) return true;
  return Function.prototype[Symbol.hasInstance].call(this, value);
}

function finished(stream: Stream, sides: Sides | Done, done?: Done): () => void {
  if (isFunction(sides)) return whenFinished(stream, {}, sides);
  return whenFinished(stream, sides, (error) => done?.(error));
}

function awaitFinished(stream: Stream, sides: Sides = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    whenFinished(stream, sides, (error) => (error ? reject(error) : resolve()));
  });
}

function awaitPipeline(...stages: unknown[]): Promise<unknown> {
  const last = stages.at(-1);
  const hasOptions = isObject(last) && Object.getPrototypeOf(last) === Object.prototype;
  const options: StreamOptions = hasOptions ? Object(stages.pop()) : {};
  return new Promise((resolve, reject) => {
    const done: Done = (error, value) => (error ? reject(error) : resolve(value));
    const end = pipeline(...stages, done);
    onAbort(options.signal, () => {
      if (end instanceof Stream) end.destroy(createAbortError(options.signal?.reason));
    });
  });
}
