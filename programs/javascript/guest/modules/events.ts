/** `node:events`, assembled from `../events/`. */
import { checkBoolean, checkFunction, checkRange, createTypeError } from '../core/errors.ts';
import { checkSignal, onAbort, type AbortSignal } from '../events/abort.ts';
import { on, once } from '../events/awaited-events.ts';
import {
  emitterDefaults,
  ERROR_MONITOR,
  EventEmitter,
  initEmitter,
  REJECTION_HANDLER,
} from '../core/emitter.ts';
import { EventTarget, REGISTRATIONS } from '../events/event-target.ts';
import { host } from '../core/host.ts';
import { queueMicrotask } from '../loop/tasks.ts';
import { addStubs } from '../core/stubs.ts';
import { DISPOSE } from '../core/symbols.ts';

/** The limits of event targets, which cause no warning. */
const limits = new WeakMap<EventTarget, number>();

export function createEvents(): object {
  // Old code inherits with `EventEmitter.call(this)`, which a class does not allow.
  const events = new Proxy(EventEmitter, {
    apply: (_, receiver, [options]) => initEmitter(receiver, options),
  });
  EventEmitter.prototype.constructor = events;
  // Old code also mixes in the methods with `Object.assign`.
  for (const key of Object.getOwnPropertyNames(EventEmitter.prototype))
    Object.defineProperty(EventEmitter.prototype, key, { enumerable: key !== 'constructor' });
  const members = {
    EventEmitter: events,
    once,
    on,
    usingDomains: false,
    errorMonitor: ERROR_MONITOR,
    captureRejectionSymbol: REJECTION_HANDLER,
    setMaxListeners,
    getMaxListeners: (source: EventEmitter | EventTarget) =>
      source instanceof EventTarget
        ? (limits.get(source) ?? emitterDefaults.maxListeners)
        : source.getMaxListeners(),
    listenerCount: (source: EventEmitter | EventTarget, name: string) =>
      getEventListeners(source, name).length,
    getEventListeners,
    addAbortListener,
    get defaultMaxListeners() {
      return emitterDefaults.maxListeners;
    },
    set defaultMaxListeners(count: number) {
      setMaxListeners(count);
    },
    get captureRejections() {
      return emitterDefaults.capturesRejections;
    },
    set captureRejections(value: boolean) {
      checkBoolean(value, 'EventEmitter.captureRejections');
      emitterDefaults.capturesRejections = value;
    },
  };
  Object.defineProperties(events, Object.getOwnPropertyDescriptors(members));
  return addStubs('events', events, host.load('events'));
}

function setMaxListeners(count = emitterDefaults.maxListeners, ...sources: unknown[]): void {
  checkRange(count, 'setMaxListeners', 0);
  if (sources.length === 0) emitterDefaults.maxListeners = count;
  for (const source of sources) {
    if (source instanceof EventTarget) limits.set(source, count);
    else if (Object(source).setMaxListeners) Object(source).setMaxListeners(count);
    else
      throw createTypeError('eventTargets', 'an instance of EventEmitter or EventTarget', source);
  }
}

function getEventListeners(source: EventEmitter | EventTarget, name: string): unknown[] {
  if (!(source instanceof EventTarget)) return source.listeners(name);
  return Array.from(source[REGISTRATIONS].get(name) ?? [], ({ listener }) => listener);
}

function addAbortListener(signal: AbortSignal, listener: unknown): object {
  checkSignal(signal ?? null);
  checkFunction(listener, 'listener');
  if (signal.aborted) queueMicrotask(listener);
  return { [DISPOSE]: onAbort(signal.aborted ? undefined : signal, listener) };
}
