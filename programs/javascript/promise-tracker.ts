/**
 * Promise tracking, which finds an unhandled rejection in the step that caused it. Node would
 * report it only after the simulation, and to the host. V8's hooks do not tell whether a promise
 * has a handler. However, a step drains all microtasks, so a rejected promise is handled exactly if
 * a reaction to it has run. The same hooks carry the context of `AsyncLocalStorage`.
 */
import { promiseHooks } from 'node:v8';
import type { AsyncContext, PromiseTracker } from './boundary.ts';

const NONE: readonly Promise<unknown>[] = [];

export class HookedPromiseTracker implements PromiseTracker {
  isOn = false;
  context: AsyncContext;
  private unobserved = new Set<Promise<unknown>>();

  takeUnobserved(): readonly Promise<unknown>[] {
    if (this.unobserved.size === 0) return NONE;
    const promises = [...this.unobserved];
    this.unobserved = new Set();
    return promises;
  }

  silence(promise: Promise<unknown>): void {
    // `then` would call the constructor of a subclass, which is the program's code.
    Reflect.defineProperty(promise, 'constructor', { value: undefined, configurable: true });
    void Promise.prototype.then.call(promise, undefined, () => {});
    Reflect.deleteProperty(promise, 'constructor');
  }

  /** Installs the hooks for the duration of a call. */
  track<Value>(steps: () => Value): Value {
    const stop = promiseHooks.createHook({
      init: (promise, parent: Promise<unknown> | undefined) => {
        if (this.isOn && (parent || this.context)) new Reaction(promise, parent, this.context);
      },
      before: (promise) => {
        if (!this.isOn) return;
        this.context = Reaction.getContext(promise);
        const parent = Reaction.takeParent(promise);
        if (parent) this.unobserved.delete(parent);
      },
      settled: (promise) => {
        if (this.isOn) this.unobserved.add(promise);
      },
    });
    try {
      return steps();
    } finally {
      this.isOn = false;
      stop();
      // An aborted step leaves its rejections behind.
      for (const promise of this.takeUnobserved()) this.silence(promise);
    }
  }
}

/** Its constructor returns its argument, so a subclass adds private fields to any object. */
class Stamp {
  constructor(target: object) {
    return target;
  }
}

/** Hidden fields of a promise that `then` or `await` derived. */
class Reaction extends Stamp {
  #parent: Promise<unknown> | undefined;
  readonly #context: AsyncContext;

  constructor(promise: object, parent: Promise<unknown> | undefined, context: AsyncContext) {
    super(promise);
    this.#parent = parent;
    this.#context = context;
  }

  static getContext(promise: object): AsyncContext {
    return #context in promise ? promise.#context : undefined;
  }

  static takeParent(promise: object): Promise<unknown> | undefined {
    if (!(#parent in promise)) return undefined;
    const parent = promise.#parent;
    promise.#parent = undefined;
    return parent;
  }
}
