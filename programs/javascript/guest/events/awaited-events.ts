/** `events.once` and `events.on`, which turn events into promises of this realm. */
import { refuse } from '../core/ending.ts';
import { checkOptions, createAbortError, createTypeError, isFunction } from '../core/errors.ts';
import { checkSignal, onAbort, type AbortSignal } from './abort.ts';
import type { EventEmitter } from '../core/emitter.ts';
import { EventTarget } from './event-target.ts';

type Source = EventEmitter | EventTarget;

interface Options {
  readonly signal?: AbortSignal | undefined;
  /** The events that end the iteration. */
  readonly close?: readonly string[];
}

export async function once(source: Source, name: string, options?: Options): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const stop = subscribe(source, name, options, {
      onEvent: (args) => (stop(), resolve(args)),
      onError: (error) => (stop(), reject(error)),
    });
  });
}

export function on(source: Source, name: string, options?: Options): AsyncIterable<unknown> {
  if (Object.keys(options ?? {}).some((key) => /^(?:high|low)Water/.test(key)))
    refuse('events.on with a watermark');
  return iterateEvents(source, name, options, (args) => args);
}

export function iterateEvents(
  source: Source,
  name: string,
  options: Options | undefined,
  select: (args: unknown[]) => unknown,
): AsyncIterableIterator<unknown> {
  const unread: unknown[] = [];
  const readers: { resolve(result: IteratorResult<unknown>): void; reject(e: unknown): void }[] =
    [];
  const errors: unknown[] = [];
  let isDone = false;
  const close = () => {
    isDone = true;
    for (const stop of stops) stop();
    for (const reader of readers.splice(0)) reader.resolve({ value: undefined, done: true });
    return Promise.resolve({ value: undefined, done: true } as const);
  };
  const onError = (error: unknown) => {
    const reader = readers.shift();
    if (reader) reader.reject(error);
    else errors.push(error);
    void close();
  };
  const stops = [
    subscribe(source, name, options, {
      onEvent(args) {
        const reader = readers.shift();
        if (reader) reader.resolve({ value: select(args), done: false });
        else unread.push(select(args));
      },
      onError,
    }),
    ...(options?.close ?? []).map((closing) => listen(source, closing, close)),
  ];
  const iterator: AsyncIterator<unknown> = {
    next() {
      if (unread.length > 0) return Promise.resolve({ value: unread.shift(), done: false });
      if (errors.length > 0) return Promise.reject(errors.pop());
      return isDone ? close() : new Promise((resolve, reject) => readers.push({ resolve, reject }));
    },
    return: close,
    throw: async (error) => (onError(error), close()),
  };
  return Object.setPrototypeOf(iterator, getAsyncIteratorPrototype());
}

function getAsyncIteratorPrototype(): object {
  return Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}).prototype);
}

interface Subscriber {
  onEvent(args: unknown[]): void;
  onError(error: unknown): void;
}

function subscribe(source: Source, name: string, options: Options | undefined, to: Subscriber) {
  if (options !== undefined) checkOptions(options);
  const signal = options?.signal;
  checkSignal(signal);
  if (signal?.aborted) throw createAbortError(signal.reason);
  const stops = [
    listen(source, name, (...args) => to.onEvent(args)),
    onAbort(signal, () => to.onError(createAbortError(signal?.reason))),
  ];
  if (name !== 'error' && !(source instanceof EventTarget))
    stops.push(listen(source, 'error', (error) => to.onError(error)));
  return () => stops.forEach((stop) => stop());
}

function listen(source: Source, name: string, listener: (...args: unknown[]) => unknown) {
  if (source instanceof EventTarget) {
    source.addEventListener(name, listener);
    return () => source.removeEventListener(name, listener);
  }
  if (!isFunction(Object(source).on))
    throw createTypeError('emitter', 'an instance of EventEmitter', source);
  source.on(name, listener);
  return () => void source.removeListener(name, listener);
}
