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
  prototype: object | undefined;
  context: AsyncContext;
  private unobserved = new Set<Promise<unknown>>();
  /** For a promise that `then` or `await` derived. Fields would be slower, with many realms. */
  private readonly parents = new WeakMap<Promise<unknown>, Promise<unknown>>();
  private readonly awaited = new WeakSet<Promise<unknown>>();
  private contexts: WeakMap<Promise<unknown>, AsyncContext> | undefined;

  takeUnobserved(): readonly Promise<unknown>[] {
    if (this.unobserved.size === 0) return NONE;
    const promises = [...this.unobserved];
    this.unobserved = new Set();
    return promises;
  }

  silence(promise: Promise<unknown>, onRejected: (reason: unknown) => void = () => {}): void {
    // `then` would call the constructor of a subclass, which is the program's code.
    Reflect.defineProperty(promise, 'constructor', { value: undefined, configurable: true });
    void Promise.prototype.then.call(promise, undefined, onRejected);
    Reflect.deleteProperty(promise, 'constructor');
  }

  isAwaited(promise: Promise<unknown>): boolean {
    return this.awaited.has(promise);
  }

  /** Installs the hooks for the duration of a call. */
  track<Value>(steps: () => Value): Value {
    const stop = promiseHooks.createHook({
      init: (promise, parent: Promise<unknown> | undefined) => {
        if (!this.isOn) return;
        if (parent) this.parents.set(promise, parent);
        else if (Object.getPrototypeOf(promise) !== this.prototype) this.watchThen(promise);
        if (this.context) (this.contexts ??= new WeakMap()).set(promise, this.context);
      },
      before: (promise) => {
        if (!this.isOn) return;
        this.context = this.contexts?.get(promise);
        const parent = this.parents.get(promise);
        if (!parent) return;
        this.parents.delete(promise);
        this.unobserved.delete(parent);
      },
      settled: (promise) => {
        if (this.isOn) this.unobserved.add(promise);
      },
    });
    try {
      return steps();
    } finally {
      this.isOn = false;
      this.prototype = undefined;
      stop();
      // An aborted step leaves its rejections behind.
      for (const promise of this.takeUnobserved()) this.silence(promise);
    }
  }

  /** V8 names no parent for the promises that a subclass derives. */
  private watchThen(promise: Promise<unknown>): void {
    Reflect.defineProperty(promise, 'then', {
      configurable: true,
      get: () => {
        this.awaited.add(promise);
        return Reflect.get(Object.getPrototypeOf(promise), 'then', promise);
      },
      set: (value) => {
        this.awaited.add(promise);
        Reflect.defineProperty(promise, 'then', { value, writable: true });
      },
    });
  }
}
