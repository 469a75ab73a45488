/** `AsyncLocalStorage` and `AsyncResource`, on the promise tracker's context. */
import type { AsyncContext } from '../../boundary.ts';
import type { Callback } from '../errors.ts';
import { host } from '../host.ts';
import { addStubs } from '../stubs.ts';

const { promises } = host;

export function createAsyncHooks(): object {
  class AsyncResource {
    readonly #context = promises.context;

    static bind(callback: Callback): Callback {
      return new AsyncResource().bind(callback);
    }

    runInAsyncScope(callback: Callback, receiver?: unknown, ...args: unknown[]): unknown {
      return runIn(this.#context, () => callback.apply(receiver, args));
    }

    bind(callback: Callback): Callback {
      const context = this.#context;
      return function (this: unknown, ...args) {
        return runIn(context, () => callback.apply(this, args));
      };
    }

    emitDestroy(): this {
      return this;
    }
  }

  class AsyncLocalStorage {
    static bind(callback: Callback): Callback {
      return AsyncResource.bind(callback);
    }

    static snapshot(): (callback: Callback, ...args: unknown[]) => unknown {
      const { context } = promises;
      return (callback, ...args) => runIn(context, () => callback(...args));
    }

    getStore(): unknown {
      return promises.context?.get(this);
    }

    run(store: unknown, callback: Callback, ...args: unknown[]): unknown {
      return runIn(new Map(promises.context).set(this, store), () => callback(...args));
    }

    exit(callback: Callback, ...args: unknown[]): unknown {
      return this.run(undefined, callback, ...args);
    }

    enterWith(store: unknown): void {
      promises.context = new Map(promises.context).set(this, store);
    }

    disable(): void {
      this.enterWith(undefined);
    }
  }

  return addStubs('async_hooks', { AsyncLocalStorage, AsyncResource }, host.load('async_hooks'));
}

function runIn(context: AsyncContext, callback: () => unknown): unknown {
  const outer = promises.context;
  promises.context = context;
  try {
    return callback();
  } finally {
    promises.context = outer;
  }
}
