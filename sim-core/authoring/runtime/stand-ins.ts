/**
 * Stand-ins for the values that a machine's file fails to get, such as a missing package's client.
 * While the files load, a stand-in's members and results are stand-ins. Any other use throws the
 * original failure. No trap sees a test or a comparison, so compiled code calls `checkValue`.
 */
import { blameMachine } from '../program/errors.ts';

const FAILURES = new WeakMap<object, () => never>();

export const standIns = { isLoading: false };

export function createStandIn(fail: () => never): object {
  const pass = (): object => (standIns.isLoading ? standIn : fail());
  // A bound function can be constructed, and has no fixed `prototype`.
  const standIn: object = new Proxy(function () {}.bind(null), {
    // A symbol converts or iterates, and a skipped `forEach` would leave a table empty.
    get: (_, key) => (typeof key === 'symbol' || key === 'forEach' ? fail() : pass()),
    set: () => Boolean(pass()),
    apply: pass,
    construct: pass,
    has: fail,
    ownKeys: fail,
    getOwnPropertyDescriptor: fail,
  });
  FAILURES.set(standIn, fail);
  return standIn;
}

export function isStandIn(value: unknown): boolean {
  return typeof value === 'function' && FAILURES.has(value);
}

/** Returns the value, unless it is a stand-in. */
export function checkValue<Value>(value: Value): Value {
  if (typeof value === 'function') FAILURES.get(value)?.();
  return value;
}

/** Returns the value of a top-level variable, or a stand-in if its initialiser throws. */
export function attempt(initialise: () => unknown): unknown {
  try {
    return initialise();
  } catch (error) {
    return createStandIn(() => {
      throw blameMachine(error);
    });
  }
}
