/** `AbortController` and `AbortSignal`, whose timeouts are in virtual time. */
import { checkRange, createError, createRangeError, createTypeError } from '../core/errors.ts';
import { isFunction, isObject } from '../core/errors.ts';
import { setTimeout } from '../loop/timers.ts';
import { DOMException } from './dom-exception.ts';
import { Event, EventTarget } from './event-target.ts';

const STATE = Symbol('state');

interface State {
  /** It is undefined until the signal is aborted. */
  reason?: unknown;
  handler?: unknown;
  /** The signals that `AbortSignal.any` derived from this one. */
  readonly dependants: AbortSignal[];
}

export class AbortSignal extends EventTarget {
  readonly [STATE]: State = { dependants: [] };

  constructor(key?: symbol) {
    super();
    if (key !== STATE)
      throw createError('ERR_ILLEGAL_CONSTRUCTOR', 'Illegal constructor', TypeError);
  }

  static abort(reason?: unknown): AbortSignal {
    return abort(new AbortSignal(STATE), reason);
  }

  static timeout(millis: unknown): AbortSignal {
    checkRange(millis, 'delay', 0, 2 ** 32 - 1);
    if (!Number.isInteger(millis)) throw createRangeError('delay', 'an integer', millis);
    const signal = new AbortSignal(STATE);
    const message = 'The operation was aborted due to timeout';
    setTimeout(() => abort(signal, new DOMException(message, 'TimeoutError')), millis).unref();
    return signal;
  }

  static any(given: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal(STATE);
    const sources = [...given];
    for (const source of sources) checkSignal(source ?? null);
    const aborted = sources.find((source) => source.aborted);
    if (aborted) return abort(signal, aborted.reason);
    for (const source of sources) source[STATE].dependants.push(signal);
    return signal;
  }

  get aborted(): boolean {
    return this[STATE].reason !== undefined;
  }

  get reason(): unknown {
    return this[STATE].reason;
  }

  get onabort(): unknown {
    return this[STATE].handler ?? null;
  }

  set onabort(handler: unknown) {
    this[STATE].handler = handler;
    this.addEventListener('abort', callHandler);
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

export class AbortController {
  readonly #signal = new AbortSignal(STATE);

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abort(this.#signal, reason);
  }
}

/** Node also accepts a polyfill's signal, or none. */
export function checkSignal(signal: unknown): void {
  if (signal !== undefined && !(isObject(signal) && 'aborted' in signal))
    throw createTypeError('signal', 'an instance of AbortSignal', signal);
}

/** Returns a function that removes the listener. A signal that is aborted calls it at once. */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener();
  else signal?.addEventListener('abort', listener, { once: true });
  return () => signal?.removeEventListener('abort', listener);
}

function callHandler(this: AbortSignal, event: Event): unknown {
  return isFunction(this.onabort) ? this.onabort(event) : undefined;
}

function abort(signal: AbortSignal, given: unknown): AbortSignal {
  const reason =
    given === undefined ? new DOMException('This operation was aborted', 'AbortError') : given;
  const signals = new Set(signal.aborted ? [] : [signal]);
  for (const one of signals) {
    one[STATE].reason = reason;
    for (const dependant of one[STATE].dependants) if (!dependant.aborted) signals.add(dependant);
  }
  for (const one of signals) one.dispatchEvent(new Event('abort'));
  return signal;
}
