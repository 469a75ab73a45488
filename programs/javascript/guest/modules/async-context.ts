/** `AsyncLocalStorage` and `AsyncResource`, on the promise tracker's context. */
import type { AsyncContext } from '../../boundary.ts';
import {
  checkFunction,
  checkOptions,
  createTypeError,
  toText,
  type Callback,
} from '../core/errors.ts';
import { host } from '../core/host.ts';
import { addStubs, refuseMembers } from '../core/stubs.ts';

const { promises } = host;

export function createAsyncHooks(): object {
  refuseMembers('AsyncResource', AsyncResource.prototype, 'asyncId() triggerAsyncId()');
  refuseMembers('AsyncLocalStorage', AsyncLocalStorage.prototype, 'withScope() enabled');
  return addStubs('async_hooks', { AsyncLocalStorage, AsyncResource }, host.load('async_hooks'));
}

class AsyncResource {
  readonly #context = promises.context;

  constructor(type: unknown) {
    if (typeof type !== 'string') throw createTypeError('type', 'of type string', type);
  }

  static bind(callback: Callback, type = 'bound', receiver?: unknown): Callback {
    return new AsyncResource(type).bind(callback, receiver);
  }

  runInAsyncScope(callback: Callback, receiver?: unknown, ...args: unknown[]): unknown {
    return runIn(this.#context, () => callback.apply(receiver, args));
  }

  bind(callback: Callback, receiver?: unknown): Callback {
    checkFunction(callback, 'fn');
    const context = this.#context;
    function bound(this: unknown, ...args: unknown[]): unknown {
      return runIn(context, () => callback.apply(receiver === undefined ? this : receiver, args));
    }
    return Object.defineProperty(bound, 'length', { value: callback.length });
  }

  emitDestroy(): this {
    return this;
  }
}

class AsyncLocalStorage {
  readonly #defaultValue: unknown;
  readonly #name: string;

  constructor(options: { readonly defaultValue?: unknown; readonly name?: unknown } = {}) {
    checkOptions(options);
    this.#defaultValue = options.defaultValue;
    this.#name = options.name === undefined ? '' : toText(options.name);
  }

  static bind(callback: Callback): Callback {
    return AsyncResource.bind(callback);
  }

  static snapshot(): (callback: Callback, ...args: unknown[]) => unknown {
    const { context } = promises;
    return (callback, ...args) => runIn(context, () => callback(...args));
  }

  get name(): string {
    return this.#name;
  }

  getStore(): unknown {
    return promises.context?.has(this) ? promises.context.get(this) : this.#defaultValue;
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
    this.enterWith(this.#defaultValue);
  }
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
