/** `structuredClone`. QuickJS has none, and a run must not depend on the JavaScript engine. */
import { cloneBuiltIn } from '../../program/instances.ts';

export function clone(root: unknown): unknown {
  const copies = new Map<object, unknown>();
  const copy = (value: unknown): unknown => {
    if (typeof value === 'function' || typeof value === 'symbol' || isWeak(value)) {
      const error = new Error(`structuredClone cannot copy this ${typeof value}.`);
      throw Object.assign(error, { name: 'DataCloneError' });
    }
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    const whole = cloneBuiltIn(value, copy) ?? cloneNative(value);
    const result = whole ?? createEmpty(value);
    copies.set(value, result);
    if (whole) return whole;
    if (value instanceof Set && result instanceof Set)
      value.forEach((one) => result.add(copy(one)));
    else if (value instanceof Map && result instanceof Map)
      value.forEach((one, key) => result.set(copy(key), copy(one)));
    else {
      for (const [key, one] of Object.entries(value))
        Object.defineProperty(result, key, { ...FIELD, value: copy(one) });
    }
    return result;
  };
  return copy(root);
}

const FIELD = { writable: true, enumerable: true, configurable: true };

/** Only an imported protocol has the engine's own dates. */
function cloneNative(value: object): object | null {
  const isDate = Object.prototype.toString.call(value) === '[object Date]';
  if (isDate) return Reflect.construct(value.constructor, [value]);
  return value instanceof RegExp ? new RegExp(value) : null;
}

function isWeak(value: unknown): boolean {
  return value instanceof WeakMap || value instanceof WeakSet;
}

function createEmpty(value: object): object {
  if (Array.isArray(value)) return Object.assign([], { length: value.length });
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (value instanceof Set) return new Set();
  return value instanceof Map ? new Map() : {};
}

/** By release. That of 0.2.0 turns an error or a typed array into a plain object. */
export const oldClones = { '0.2.0': createOldClone(false), '0.4.0': createOldClone(true) };

/** Such a clone gives each reference to an object its own copy. */
function createOldClone(keepsBuiltIns: boolean): (value: unknown) => unknown {
  const copy = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(copy);
    if (value instanceof Set) return new Set([...value].map(copy));
    const builtIn = keepsBuiltIns && cloneBuiltIn(value, copy);
    if (builtIn) return builtIn;
    if (value instanceof Map)
      return new Map([...value].map(([key, one]) => [copy(key), copy(one)]));
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, copy(one)]));
  };
  return copy;
}
