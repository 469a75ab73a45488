/** `structuredClone`. QuickJS has none, and a run must not depend on the JavaScript engine. */
import { cloneBuiltIn } from '../program/instances.ts';

/** Set during a request with a fidelity. It returns true to keep an object's references shared. */
export const cloning = { keepsAlias: null as (() => boolean) | null };

export const clone = createClone(true);

/** By release. That of 0.2.0 turns an error or a typed array into a plain object. */
export const oldClones = { '0.2.0': createClone(false), '0.4.0': clone };

/** Like packing, a clone gives each reference to an object its own copy. */
function createClone(keepsBuiltIns: boolean): (value: unknown) => unknown {
  const copyOnce = (value: object, copy: (part: unknown) => unknown): unknown => {
    if (Array.isArray(value)) return value.map(copy);
    if (value instanceof Set) return new Set([...value].map(copy));
    const builtIn = keepsBuiltIns && cloneBuiltIn(value, copy);
    if (builtIn) return builtIn;
    if (value instanceof Map)
      return new Map([...value].map(([key, one]) => [copy(key), copy(one)]));
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, copy(one)]));
  };
  return (root) => {
    const copies = cloning.keepsAlias && new Map<object, unknown>();
    const copy = (value: unknown): unknown => {
      if (typeof value !== 'object' || value === null) return value;
      if (copies?.has(value) && cloning.keepsAlias?.()) return copies.get(value);
      const result = copyOnce(value, copy);
      copies?.set(value, result);
      return result;
    };
    return copy(root);
  };
}
