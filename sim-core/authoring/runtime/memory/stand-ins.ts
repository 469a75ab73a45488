/**
 * Stand-ins for the values that a machine's file fails to get, such as a missing package's client.
 * While the files load, a stand-in's members and results are stand-ins, and `ignore` must allow
 * each call. Any other use throws the original failure. No trap sees a test or a comparison, so
 * compiled code calls `checkValue`.
 */
import { blameMachine, describeError } from '../../program/errors.ts';
import { noteSubstitute } from '../../program/substitutes.ts';

const FAILURES = new WeakMap<object, () => never>();

export const standIns = { isLoading: false };

/** @param name its name for `ignore`, unless a call of it cannot affect a machine */
export function createStandIn(fail: () => never, name?: string): object {
  const pass = (): object => (standIns.isLoading ? standIn : fail());
  const call = (): object => {
    if (name !== undefined && standIns.isLoading) noteSkipped(name, fail);
    return pass();
  };
  // A bound function can be constructed, and has no fixed `prototype`.
  const standIn: object = new Proxy(function () {}.bind(null), {
    // A symbol converts or iterates, and a skipped `forEach` would leave a table empty.
    get: (_, key) => (typeof key === 'symbol' || key === 'forEach' ? fail() : pass()),
    set: () => Boolean(pass()),
    apply: call,
    construct: call,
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

/**
 * Returns the value of a top-level variable, or a stand-in if its initialiser throws.
 * @param hasCall true if the initialiser calls a function, whose other effects are then missing
 */
export function attempt(initialise: () => unknown, name: string, hasCall: boolean): unknown {
  try {
    return initialise();
  } catch (error) {
    const fail = (): never => {
      throw blameMachine(error);
    };
    if (hasCall) noteSkipped(name, fail);
    return createStandIn(fail, name);
  }
}

export function noteSkipped(name: string, fail: () => never): void {
  const describe = (): string => {
    try {
      return fail();
    } catch (error) {
      return `The code of “${name}” does not run here. ${describeError(error, '').error}`;
    }
  };
  noteSubstitute(name, describe, true);
}
