/**
 * Stubs for the parts of Node that are not simulated. A program may import a stub, test for it and
 * extend it. Calling it ends the process without a verdict.
 */
import { refuse } from './ending.ts';

/** Bundlers and `await` look for these on any object. */
const PROBED_KEYS = new Set(['then', '__esModule', 'toJSON']);

export function createStub(name: string): object {
  const use = () => refuse(name);
  return new Proxy(function () {}, {
    apply: use,
    construct: use,
    get: (target, key) =>
      key === Symbol.toPrimitive || key === Symbol.iterator || key === Symbol.asyncIterator
        ? use
        : readMember(target, key, name),
  });
}

/**
 * Puts stubs behind a module's own members, without listing them. They are in the prototype, which
 * esbuild's copy of a module keeps. `__esModule` keeps TypeScript's output from making a copy.
 *
 * @param exists tells whether Node's own module has a member
 */
export function inheritStubs(name: string, ours: object, exists = (_key: string) => true): object {
  const stubs = new Proxy(Object.create(Object.getPrototypeOf(ours)), {
    get(target: object, key, receiver) {
      if (key === '__esModule') return true;
      if (key === 'default') return ours;
      if (typeof key === 'symbol' || key in target) return Reflect.get(target, key, receiver);
      return exists(key) ? readMember(target, key, name) : undefined;
    },
  });
  return Object.setPrototypeOf(ours, stubs);
}

/** Adds a stub for each public member of Node's own object that ours lacks, or its constant. */
export function addStubs<Ours extends object>(name: string, ours: Ours, real: object): Ours {
  for (const key of Object.getOwnPropertyNames(real)) {
    if (key in ours || key.startsWith('_')) continue;
    const { value, get, enumerable } = Object.getOwnPropertyDescriptor(real, key) ?? {};
    const path = `${name}.${key}`;
    if (get || Object(value) === value) defineLazily(ours, key, () => createStub(path), enumerable);
    else Reflect.set(ours, key, value);
  }
  return ours;
}

/**
 * Refuses the members that an object lacks. A method is refused when it is called. A value is
 * refused when it is read or written, because a stub would pass for `true`.
 *
 * @param members names between spaces, such as `address() bytesRead`
 */
export function refuseMembers(name: string, target: object, members: string): void {
  for (const member of members.split(/\s+/)) {
    const key = member.replace('()', '');
    const use = () => refuse(`${name}.${key}`);
    const descriptor = key === member ? { get: use, set: use } : { value: use, writable: true };
    Object.defineProperty(target, key, { ...descriptor, configurable: true });
  }
}

/** Refuses a read of any member that Node's own object has, and that ours lacks. */
export function inheritRefusals(name: string, ours: object, getReal: () => object): object {
  const refusals = new Proxy(Object.create(Object.getPrototypeOf(ours)), {
    get: (target: object, key, receiver) =>
      key in target || !(key in getReal())
        ? Reflect.get(target, key, receiver)
        : refuse(`${name}.${String(key)}`),
  });
  return Object.setPrototypeOf(ours, refusals);
}

/** Defines a property whose value is created on first use, which keeps a process's start cheap. */
export function defineLazily(
  target: object,
  key: string,
  create: () => unknown,
  enumerable = true,
): void {
  const define = (owner: object, value: unknown) => {
    Reflect.defineProperty(owner, key, { value, enumerable, writable: true, configurable: true });
    return value;
  };
  Object.defineProperty(target, key, {
    enumerable,
    configurable: true,
    get: () => define(target, create()),
    set(this: object | undefined, value: unknown) {
      define(this ?? target, value);
    },
  });
}

function readMember(target: object, key: string | symbol, name: string): unknown {
  if (typeof key === 'symbol' || key in target || PROBED_KEYS.has(key))
    return Reflect.get(target, key);
  return createStub(`${name}.${key}`);
}
