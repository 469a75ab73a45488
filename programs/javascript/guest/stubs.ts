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

/** The stubs are in the prototype, because a bundler's copy of a module keeps only that. */
export function createStubModule(name: string): object {
  const members = new Proxy({}, { get: (target, key) => readMember(target, key, name) });
  return Object.setPrototypeOf(() => refuse(name), members);
}

/** Adds a stub for each public member of Node's own object that ours lacks. */
export function addStubs<Ours extends object>(name: string, ours: Ours, real: object): Ours {
  for (const key of Object.keys(real)) {
    if (key in ours || key.startsWith('_')) continue;
    const { value, get } = Object.getOwnPropertyDescriptor(real, key) ?? {};
    const path = `${name}.${key}`;
    if (get || Object(value) === value) defineLazily(ours, key, () => createStub(path));
    else if (value !== undefined) defineLazily(ours, key, () => refuse(path), false);
  }
  return ours;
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
