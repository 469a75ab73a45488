/** `node:timers` and `node:timers/promises`. */
import { createAbortError } from '../errors.ts';
import { clearImmediate, setImmediate } from '../loop/immediates.ts';
import { clearTimeout, setInterval, setTimeout } from '../loop/timers.ts';
import { onAbort, type AbortSignal } from '../streams/event-target.ts';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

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

function sleep(delay?: number, value?: unknown, options?: Options): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => (stopListening(), resolve(value)), delay);
    if (options?.ref === false) timer.unref();
    const stopListening = onAbort(options?.signal, () => {
      timer.close();
      reject(createAbortError(options?.signal?.reason));
    });
  });
}

function yieldTurn(value?: unknown, options?: Options): Promise<unknown> {
  return new Promise((resolve, reject) => {
    setImmediate(() => (stopListening(), resolve(value)));
    const stopListening = onAbort(options?.signal, () =>
      reject(createAbortError(options?.signal?.reason)),
    );
  });
}

async function* repeat(delay?: number, value?: unknown, options?: Options): AsyncGenerator {
  let due = 0;
  let wake = () => {};
  const timer = setInterval(() => (due++, wake()), delay);
  if (options?.ref === false) timer.unref();
  const stopListening = onAbort(options?.signal, () => (timer.close(), wake()));
  try {
    while (!options?.signal?.aborted) {
      if (due === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (; due > 0; due--) yield value;
    }
    throw createAbortError(options.signal.reason);
  } finally {
    timer.close();
    stopListening();
  }
}
