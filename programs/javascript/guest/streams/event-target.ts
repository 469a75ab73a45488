/** `EventTarget` and `AbortSignal`. The host's versions would use the host's timers and ticks. */
import { isFunction, isObject } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import { setTimeout } from '../loop/timers.ts';

const EXCEPTION_CODES = { AbortError: 20, TimeoutError: 23, DataCloneError: 25 };

export class DOMException extends Error {
  constructor(message = '', name = 'Error') {
    super(message);
    Object.defineProperty(this, 'name', { value: name, writable: true, configurable: true });
  }

  get code(): number {
    return Reflect.get(EXCEPTION_CODES, this.name) ?? 0;
  }
}

interface EventOptions {
  readonly bubbles?: boolean;
  readonly cancelable?: boolean;
  readonly detail?: unknown;
}

const stoppedEvents = new WeakSet<Event>();

export class Event {
  readonly type: string;
  readonly bubbles: boolean;
  readonly cancelable: boolean;
  defaultPrevented = false;
  target: EventTarget | null = null;
  currentTarget: EventTarget | null = null;

  constructor(type: unknown, options?: EventOptions) {
    this.type = String(type);
    this.bubbles = Boolean(options?.bubbles);
    this.cancelable = Boolean(options?.cancelable);
  }

  preventDefault(): void {
    this.defaultPrevented = this.cancelable;
  }

  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    stoppedEvents.add(this);
  }
}

export class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: unknown, options?: EventOptions) {
    super(type, options);
    this.detail = options?.detail ?? null;
  }
}

interface ListenerOptions {
  readonly once?: boolean;
  readonly signal?: AbortSignal;
}

export class EventTarget {
  /** For each type, it maps a listener to whether it runs only once. */
  readonly #listeners = new Map<string, Map<unknown, boolean>>();

  addEventListener(type: string, listener: unknown, options?: ListenerOptions): void {
    if (!listener || options?.signal?.aborted) return;
    const listeners = this.#listeners.get(type) ?? new Map<unknown, boolean>();
    this.#listeners.set(type, listeners);
    if (!listeners.has(listener)) listeners.set(listener, Boolean(options?.once));
    options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener));
  }

  removeEventListener(type: string, listener: unknown): void {
    const listeners = this.#listeners.get(type);
    if (listeners?.delete(listener) && listeners.size === 0) this.#listeners.delete(type);
  }

  dispatchEvent(event: Event): boolean {
    event.target = event.currentTarget = this;
    const listeners = this.#listeners.get(event.type);
    for (const [listener, isOnce] of [...(listeners ?? [])]) {
      if (stoppedEvents.has(event) || !listeners?.has(listener)) continue;
      if (isOnce) this.removeEventListener(event.type, listener);
      callListener(listener, this, event);
    }
    event.currentTarget = null;
    return !event.defaultPrevented;
  }
}

export class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown;
  onabort: unknown = null;

  static abort(reason?: unknown): AbortSignal {
    return abort(new AbortSignal(), reason);
  }

  static timeout(millis: number): AbortSignal {
    const signal = new AbortSignal();
    const message = 'The operation was aborted due to timeout';
    setTimeout(() => abort(signal, new DOMException(message, 'TimeoutError')), millis).unref();
    return signal;
  }

  static any(sources: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const source of sources) {
      if (source.aborted) return abort(signal, source.reason);
      source.addEventListener('abort', () => abort(signal, source.reason), { signal });
    }
    return signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    abort(this.signal, reason);
  }
}

/** Returns a function that removes the listener. A signal that is aborted calls it at once. */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener();
  else signal?.addEventListener('abort', listener, { once: true });
  return () => signal?.removeEventListener('abort', listener);
}

function abort(signal: AbortSignal, reason: unknown): AbortSignal {
  if (signal.aborted) return signal;
  signal.aborted = true;
  signal.reason =
    reason === undefined ? new DOMException('This operation was aborted', 'AbortError') : reason;
  if (signal.onabort) signal.addEventListener('abort', signal.onabort);
  signal.dispatchEvent(new Event('abort'));
  return signal;
}

function callListener(listener: unknown, target: EventTarget, event: Event): void {
  try {
    if (isFunction(listener)) listener.call(target, event);
    else if (isObject(listener) && 'handleEvent' in listener && isFunction(listener.handleEvent))
      listener.handleEvent(event);
  } catch (error) {
    nextTick(() => {
      throw error;
    });
  }
}
