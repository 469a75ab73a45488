/**
 * `EventEmitter`. Its state is created on first use, because old packages inherit from it without
 * calling its constructor.
 */
import { checkFunction, createError } from '../errors.ts';
import { host } from '../host.ts';

type EventName = string | symbol;
export type Listener = (...args: never[]) => unknown;
type Registered = Listener & { listener?: Listener };

export const ERROR_MONITOR = Symbol('events.errorMonitor');
export const REJECTION_HANDLER = Symbol.for('nodejs.rejection');

const NO_LISTENERS: readonly Registered[] = [];

export class EventEmitter {
  /** A list is replaced and never changed, so `emit` need not copy it. */
  declare _listenersByEvent: Map<EventName, readonly Registered[]> | undefined;
  declare _maxListeners: number | undefined;
  declare _capturesRejections: boolean | undefined;
  declare addListener: this['on'];
  declare off: this['removeListener'];

  constructor(options?: { readonly captureRejections?: boolean | undefined }) {
    if (options?.captureRejections) this._capturesRejections = true;
  }

  on(name: EventName, listener: Listener): this {
    return add(this, name, listener, false);
  }

  prependListener(name: EventName, listener: Listener): this {
    return add(this, name, listener, true);
  }

  once(name: EventName, listener: Listener): this {
    return this.on(name, wrapOnce(this, name, listener));
  }

  prependOnceListener(name: EventName, listener: Listener): this {
    return this.prependListener(name, wrapOnce(this, name, listener));
  }

  removeListener(name: EventName, listener: Listener): this {
    checkFunction(listener, 'listener');
    const list = getListeners(this, name);
    const index = list.findLastIndex((one) => one === listener || one.listener === listener);
    if (index < 0) return this;
    if (list.length === 1) this._listenersByEvent?.delete(name);
    else this._listenersByEvent?.set(name, list.toSpliced(index, 1));
    if (this._listenersByEvent?.has('removeListener'))
      this.emit('removeListener', name, list[index]?.listener ?? listener);
    return this;
  }

  removeAllListeners(name?: EventName): this {
    for (const one of name === undefined ? this.eventNames() : [name])
      for (const listener of getListeners(this, one).toReversed())
        this.removeListener(one, listener);
    return this;
  }

  emit(name: EventName, ...args: unknown[]): boolean {
    if (name === 'error' && this._listenersByEvent?.has(ERROR_MONITOR))
      this.emit(ERROR_MONITOR, ...args);
    const list = this._listenersByEvent?.get(name);
    if (list === undefined) {
      if (name === 'error') throw toUnhandledError(args[0]);
      return false;
    }
    for (let n = 0; n < list.length; n++) {
      const result: unknown = Reflect.apply(list[n] ?? Boolean, this, args);
      if (this._capturesRejections && name !== 'error' && result instanceof Promise)
        result.catch((error: unknown) => emitRejection(this, error, [name, ...args]));
    }
    return true;
  }

  listeners(name: EventName): Listener[] {
    return getListeners(this, name).map((one) => one.listener ?? one);
  }

  rawListeners(name: EventName): Listener[] {
    return [...getListeners(this, name)];
  }

  listenerCount(name: EventName, listener?: Listener): number {
    if (!listener) return getListeners(this, name).length;
    return this.listeners(name).filter((one) => one === listener).length;
  }

  eventNames(): EventName[] {
    return [...(this._listenersByEvent?.keys() ?? [])];
  }

  setMaxListeners(count: number): this {
    this._maxListeners = count;
    return this;
  }

  getMaxListeners(): number {
    return this._maxListeners ?? 10;
  }
}

Object.assign(EventEmitter.prototype, {
  addListener: Reflect.get(EventEmitter.prototype, 'on'),
  off: Reflect.get(EventEmitter.prototype, 'removeListener'),
});

export function getListeners(emitter: EventEmitter, name: EventName): readonly Registered[] {
  return emitter._listenersByEvent?.get(name) ?? NO_LISTENERS;
}

function add<Emitter extends EventEmitter>(
  emitter: Emitter,
  name: EventName,
  listener: Registered,
  isFirst: boolean,
): Emitter {
  const original = listener?.listener ?? listener;
  checkFunction(original, 'listener');
  // `Child.prototype = new EventEmitter()` must not share listeners between instances.
  if (!Object.hasOwn(emitter, '_listenersByEvent')) emitter._listenersByEvent = new Map();
  if (emitter._listenersByEvent?.has('newListener')) emitter.emit('newListener', name, original);
  const list = getListeners(emitter, name);
  emitter._listenersByEvent?.set(name, isFirst ? [listener, ...list] : [...list, listener]);
  return emitter;
}

function wrapOnce(emitter: EventEmitter, name: EventName, listener: Listener): Registered {
  checkFunction(listener, 'listener');
  let hasFired = false;
  const wrapper = (...args: unknown[]) => {
    if (hasFired) return undefined;
    hasFired = true;
    emitter.removeListener(name, wrapper);
    return Reflect.apply(listener, emitter, args);
  };
  wrapper.listener = listener;
  return wrapper;
}

function toUnhandledError(value: unknown): unknown {
  if (value instanceof Error) return value;
  const message = `Unhandled error. (${host.load('util').inspect(value)})`;
  return Object.assign(createError('ERR_UNHANDLED_ERROR', message), { context: value });
}

function emitRejection(emitter: EventEmitter, error: unknown, event: unknown[]): void {
  const handler: unknown = Reflect.get(emitter, REJECTION_HANDLER);
  if (typeof handler === 'function') handler.call(emitter, error, ...event);
  else emitter.emit('error', error);
}
