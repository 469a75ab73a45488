/** `node:timers` and `node:timers/promises`. */
import { checkBoolean, checkNumber, checkOptions, createAbortError } from '../core/errors.ts';
import { checkSignal, onAbort, type AbortSignal } from '../events/abort.ts';
import { clearImmediate, setImmediate, type Immediate } from '../loop/immediates.ts';
import { clearTimeout, setInterval, setTimeout, type Timeout } from '../loop/timers.ts';
import { PROMISIFIED } from '../core/symbols.ts';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

export const TIMER_FUNCTIONS = {
  setTimeout: Object.assign(setTimeout, { [PROMISIFIED]: sleep }),
  setImmediate: Object.assign(setImmediate, { [PROMISIFIED]: yieldTurn }),
  setInterval,
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate,
};

export function createTimerPromises(): object {
  return {
    setTimeout: sleep,
    setImmediate: yieldTurn,
    setInterval: repeat,
    scheduler: {
      wait: (delay: number, options?: Options) => sleep(delay, undefined, options),
      yield: () => yieldTurn(),
    },
  };
}

function sleep(delay = 1, value?: unknown, options: Options = {}): Promise<unknown> {
  return wait(options, (resolve) => {
    checkNumber(delay, 'delay');
    return setTimeout(resolve, delay, value);
  });
}

function yieldTurn(value?: unknown, options: Options = {}): Promise<unknown> {
  return wait(options, (resolve) => setImmediate(resolve, value));
}

function wait(
  options: Options,
  start: (resolve: unknown) => Timeout | Immediate,
): Promise<unknown> {
  let stopListening: (() => void) | undefined;
  const promise = new Promise((resolve, reject) => {
    const { signal, ref } = readOptions(options);
    const timer = start(resolve);
    if (ref === false) timer.unref();
    if (!signal) return;
    stopListening = onAbort(signal, () => {
      clearTimeout(timer);
      clearImmediate(timer);
      reject(createAbortError(signal.reason));
    });
  });
  // Node wraps the promise twice, and the extra microtasks decide the order of two waits.
  return stopListening ? settleLike(promise, stopListening) : promise;
}

function settleLike(promise: Promise<unknown>, cleanUp: () => void): Promise<unknown> {
  return new Promise((resolve, reject) => {
    new Promise((pass, fail) => promise.then(pass, fail)).finally(cleanUp).then(resolve, reject);
  });
}

async function* repeat(delay = 1, value?: unknown, options: Options = {}): AsyncGenerator {
  checkNumber(delay, 'delay');
  const { signal, ref } = readOptions(options);
  let due = 0;
  let wake = () => {};
  const timer = setInterval(() => (due++, wake()), delay);
  if (ref === false) timer.unref();
  const stopListening = onAbort(signal, () => (timer.close(), wake()));
  try {
    while (!signal?.aborted) {
      if (due === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (; due > 0; due--) yield value;
    }
    throw createAbortError(signal.reason);
  } finally {
    timer.close();
    stopListening();
  }
}

/** Throws if an option is invalid, or if the signal is aborted. */
function readOptions(options: Options): Options {
  checkOptions(options);
  if (options.ref !== undefined) checkBoolean(options.ref, 'options.ref');
  checkSignal(options.signal);
  if (options.signal?.aborted) throw createAbortError(options.signal.reason);
  return options;
}
