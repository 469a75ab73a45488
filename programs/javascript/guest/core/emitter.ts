/**
 * `EventEmitter`, with Node's fields. Listeners are the properties of an object, so `7` and `'7'`
 * name one event. Old packages inherit from it without calling its constructor.
 */
import { checkBoolean, checkFunction, checkRange, createError, isFunction } from './errors.ts';
import { host } from './host.ts';

type EventName = string | symbol;
export type Listener = (...args: never[]) => unknown;
type Registered = Listener & { listener?: Listener };
/** A list is replaced and never changed, so `emit` need not copy it. */
type Events = Record<EventName, Registered | readonly Registered[] | undefined>;

interface Options {
  readonly captureRejections?: boolean | undefined;
}

export const ERROR_MONITOR = Symbol('events.errorMonitor');
export const REJECTION_HANDLER = Symbol.for('nodejs.rejection');
const CAPTURES = Symbol('kCapture');

export const emitterDefaults = { maxListeners: 10, capturesRejections: false };

export class EventEmitter {
  declare _events: Events | undefined;
  declare _eventsCount: number;
  declare _maxListeners: number | undefined;
  declare [CAPTURES]: boolean | undefined;
  declare addListener: this['on'];
  declare off: this['removeListener'];

  constructor(options?: Options) {
    initEmitter(this, options);
  }

  on(name: EventName, listener: Listener): this {
    add(this, name, listener, false);
    return this;
  }

  prependListener(name: EventName, listener: Listener): this {
    add(this, name, listener, true);
    return this;
  }

  once(name: EventName, listener: Listener): this {
    this.on(name, wrapOnce(this, name, listener));
    return this;
  }

  prependOnceListener(name: EventName, listener: Listener): this {
    this.prependListener(name, wrapOnce(this, name, listener));
    return this;
  }

  removeListener(name: EventName, listener: Listener): this {
    checkFunction(listener, 'listener');
    const list = getListeners(this, name);
    const index = list.findLastIndex((one) => one === listener || one.listener === listener);
    if (index < 0) return this;
    setListeners(this, name, list.toSpliced(index, 1));
    if (this._events?.['removeListener'])
      this.emit('removeListener', name, list[index]?.listener ?? listener);
    return this;
  }

  /** An explicit `undefined` is the name of an event. */
  removeAllListeners(...given: EventName[]): this {
    const isLast = (name: EventName) => Number(name === 'removeListener');
    const names = given.length > 0 ? given.slice(0, 1) : this.eventNames();
    for (const name of names.sort((a, b) => isLast(a) - isLast(b))) {
      if (!this._events?.['removeListener']) setListeners(this, name, []);
      for (const one of getListeners(this, name).toReversed()) this.removeListener(name, one);
    }
    return this;
  }

  emit(name: EventName, ...args: unknown[]): boolean {
    if (name === 'error' && this._events?.[ERROR_MONITOR]) this.emit(ERROR_MONITOR, ...args);
    const found = this._events?.[name];
    if (found === undefined) {
      if (name === 'error') throw toUnhandledError(args[0]);
      return false;
    }
    if (typeof found === 'function') call(this, found, name, args);
    else for (const listener of found) call(this, listener, name, args);
    return true;
  }

  listeners(name: EventName): Listener[] {
    return getListeners(this, name).map((one) => one.listener ?? one);
  }

  rawListeners(name: EventName): Listener[] {
    return [...getListeners(this, name)];
  }

  listenerCount(name: EventName, listener?: Listener): number {
    const list = getListeners(this, name);
    if (!listener) return list.length;
    return list.filter((one) => one === listener || one.listener === listener).length;
  }

  eventNames(): EventName[] {
    return Reflect.ownKeys(this._events ?? {});
  }

  setMaxListeners(count: number): this {
    checkRange(count, 'setMaxListeners', 0);
    this._maxListeners = count;
    return this;
  }

  getMaxListeners(): number {
    return this._maxListeners ?? emitterDefaults.maxListeners;
  }
}

Object.assign(EventEmitter.prototype, {
  addListener: Reflect.get(EventEmitter.prototype, 'on'),
  off: Reflect.get(EventEmitter.prototype, 'removeListener'),
});

export function initEmitter(emitter: EventEmitter, options?: Options): void {
  // `Child.prototype = new EventEmitter()` must not share listeners between instances.
  if (!emitter._events || emitter._events === Object.getPrototypeOf(emitter)._events) {
    emitter._events = Object.create(null);
    emitter._eventsCount = 0;
  }
  emitter._maxListeners ||= undefined;
  if (options?.captureRejections) checkBoolean(options.captureRejections, 'captureRejections');
  emitter[CAPTURES] = options?.captureRejections || emitterDefaults.capturesRejections;
}

function getListeners(emitter: EventEmitter, name: EventName): readonly Registered[] {
  const found = emitter._events?.[name] ?? [];
  return typeof found === 'function' ? [found] : found;
}

function setListeners(emitter: EventEmitter, name: EventName, list: readonly Registered[]): void {
  const events: Events = (emitter._events ??= Object.create(null));
  if (events[name] === undefined) emitter._eventsCount = (emitter._eventsCount ?? 0) + 1;
  if (list.length > 0) events[name] = list.length === 1 ? list[0] : list;
  else if (--emitter._eventsCount === 0) emitter._events = Object.create(null);
  else delete events[name];
}

function add(emitter: EventEmitter, name: EventName, listener: Registered, isFirst: boolean): void {
  const original = listener?.listener ?? listener;
  checkFunction(original, 'listener');
  if (emitter._events?.['newListener']) emitter.emit('newListener', name, original);
  const list = getListeners(emitter, name);
  setListeners(emitter, name, list.toSpliced(isFirst ? 0 : list.length, 0, listener));
  const limit = emitter._maxListeners ?? emitterDefaults.maxListeners;
  if (limit > 0 && list.length === limit) warnOfLeak(emitter, name, limit + 1);
}

function warnOfLeak(emitter: EventEmitter, type: EventName, count: number): void {
  const message =
    `Possible EventEmitter memory leak detected. ${count} ${String(type)} listeners added. ` +
    'Use emitter.setMaxListeners() to increase limit';
  const name = 'MaxListenersExceededWarning';
  process.emitWarning(Object.assign(new Error(message), { name, emitter, type, count }));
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

function call(emitter: EventEmitter, listener: Listener, name: EventName, args: unknown[]): void {
  const result: Partial<PromiseLike<unknown>> | undefined = Reflect.apply(listener, emitter, args);
  if (!emitter[CAPTURES] || !isFunction(result?.then)) return;
  result.then(undefined, (error) => process.nextTick(emitRejection, emitter, error, name, ...args));
}

function emitRejection(emitter: EventEmitter, error: unknown, ...event: unknown[]): void {
  const handler: unknown = Reflect.get(emitter, REJECTION_HANDLER);
  if (isFunction(handler)) return void handler.call(emitter, error, ...event);
  emitter[CAPTURES] = false;
  try {
    emitter.emit('error', error);
  } finally {
    emitter[CAPTURES] = true;
  }
}

function toUnhandledError(value: unknown): unknown {
  if (value instanceof Error) return value;
  const message = `Unhandled error. (${host.load('util').inspect(value)})`;
  return Object.assign(createError('ERR_UNHANDLED_ERROR', message), { context: value });
}
