/** Demands: what code needs of a value. `a.b.c()` needs to call the path `b`, `c` of `a`. */
import type { AnyNode } from 'acorn';

export interface Demand {
  readonly path: readonly string[];
  /**
   * What happens at the path's end. `exists` reads no member, as in a test for null. `whole` hands
   * the value to code that can do anything with it. `write` assigns to the last key.
   */
  readonly mode: 'exists' | 'whole' | 'call' | 'new' | 'write';
  /** The `this` of a call: null for none, and absent until the object of the last key is found. */
  readonly receiver?: AnyNode | null;
  /** The keys that `whole` does without. */
  readonly except?: readonly string[];
}

export const EXISTS: Demand = { path: [], mode: 'exists' };
export const WHOLE: Demand = { path: [], mode: 'whole' };

/** The key that stands for all keys. */
export const ANY = '*';

/** The key that `Object.freeze` writes, and that every other write depends on. */
export const FROZEN = '[[Frozen]]';

/** The functions of the language that change their first argument. */
export const WRITERS =
  /^(?:Object|Reflect)\.(?:assign|define|set|delete|freeze|seal|prevent|apply)/;

export const WRITE_ANY: Demand = { path: [ANY], mode: 'write' };

/** True if the demand reads nothing of the value. */
export function isIdle({ path, mode }: Demand): boolean {
  return path.length === 0 && mode === 'exists';
}

export function prefix(keys: readonly string[], demand: Demand): Demand {
  return keys.length === 0 ? demand : { ...demand, path: [...keys, ...demand.path] };
}

/** Returns the demand on the member of this object that the path starts with. */
export function descend(demand: Demand, object: AnyNode): Demand {
  const path = demand.path.slice(1);
  if (path.length > 0) return { ...demand, path };
  return demand.mode === 'write' ? EXISTS : { ...withReceiver(demand, object), path };
}

export function withReceiver(demand: Demand, object: AnyNode): Demand {
  const isMethod = demand.mode === 'call' && demand.path.length === 1;
  return isMethod && demand.receiver === undefined ? { ...demand, receiver: object } : demand;
}

/** The methods by which the language's own objects and XState's actors change. */
const MUTATORS = new RegExp(
  '^(?:push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin|add|append|delete|clear|next|' +
    'return|throw|exec|test|resize|transfer|set\\w*|getOrInsert\\w*|__define\\w+|' +
    'start|stop|send|subscribe|\\*)$',
);

/** True if the demand may change a value whose own code is not known. */
export function isMutation({ mode, path }: Demand): boolean {
  return mode === 'write' || (mode === 'call' && isMutator(path.at(-1) ?? ''));
}

export function isMutator(method: string): boolean {
  return MUTATORS.test(method);
}
