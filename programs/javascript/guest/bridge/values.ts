/**
 * The bridge to the host's synchronous functions, such as `path.join` and `URL`. It rebuilds their
 * results and errors in this realm. `instanceof` therefore works, and a program that changes a
 * built-in module affects neither the host nor a later run.
 */
import { refuse } from '../core/ending.ts';
import { isFunction, isObject, type Callback } from '../core/errors.ts';
import { DOMException } from '../events/dom-exception.ts';
import { host } from '../core/host.ts';
import { defineLazily } from '../core/stubs.ts';

/** The class behind `Buffer`, which `buffer.ts` completes. */
export class Bytes extends Uint8Array {}

export class AssertionError extends Error {
  override name = 'AssertionError';
  code = 'ERR_ASSERTION';

  constructor({ message, ...details }: { readonly message?: string | undefined } = {}) {
    super(message);
    Object.assign(this, details);
  }
}

const ERROR_CLASSES = { TypeError, RangeError, SyntaxError, URIError };
const FUNCTION_KEYS: readonly PropertyKey[] = ['prototype', 'arguments', 'caller'];

export const POOL_BYTES = 8192;
let pool: ArrayBuffer | undefined;
let poolOffset = 0;

const wrappers = new WeakMap<object, object>();
const originals = new WeakMap<object, object>();

/** Returns this realm's counterpart of a value, which has the same shape and so the same type. */
export function adopt<Value>(value: Value): Value {
  return isForeign(value) ? ((wrappers.get(value) ?? rebuild(value)) as Value) : value;
}

/** Calls the host, and adopts the result or the error. */
export function callHost<Value>(call: () => Value): Value {
  try {
    return adopt(call());
  } catch (error) {
    throw adopt(error);
  }
}

/** Adopts the named members of a host's object, each on first use. */
export function adoptMembers(source: object, names: readonly string[]): Record<string, unknown> {
  const target = {};
  for (const name of names)
    if (name in source) defineLazily(target, name, () => adopt(Reflect.get(source, name)));
  return target;
}

function mirrorProperties(source: object, target: object, skip: readonly PropertyKey[]) {
  for (const key of Reflect.ownKeys(source)) {
    const descriptor = Reflect.getOwnPropertyDescriptor(source, key);
    if (skip.includes(key) || !descriptor) continue;
    for (const part of ['value', 'get', 'set'])
      if (part in descriptor) Reflect.set(descriptor, part, adopt(Reflect.get(descriptor, part)));
    Reflect.defineProperty(target, key, descriptor);
  }
}

function isForeign(value: unknown): value is object {
  const isReference = isObject(value) || isFunction(value);
  return isReference && !(value instanceof Object);
}

function rebuild(value: object): object {
  if (isFunction(value)) return wrapFunction(value);
  if (Array.isArray(value)) return Array.from(value, adopt);
  if (ArrayBuffer.isView(value)) return adoptBytes(value);
  const { types } = host.load('util');
  if (types.isPromise(value)) refuse('an asynchronous function of a built-in module');
  if (types.isNativeError(value) || ('stack' in value && 'message' in value))
    return adoptError(value);
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype && Object.getPrototypeOf(prototype) !== null)
    return link(value, Object.create(mirrorPrototype(prototype)));
  const copy = Object.fromEntries(Object.entries(value).map(([key, one]) => [key, adopt(one)]));
  return prototype ? copy : Object.setPrototypeOf(copy, null);
}

function adoptBytes(view: ArrayBufferView): Uint8Array {
  const Kind = host.load('buffer').Buffer.isBuffer(view) ? Bytes : Uint8Array;
  const { buffer, byteOffset, byteLength } = view;
  // A view of this realm's memory, such as a slice, must still share it.
  if (!isForeign(buffer)) return Reflect.construct(Kind, [buffer, byteOffset, byteLength]);
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  if (Kind !== Bytes || byteLength === buffer.byteLength) return new Kind(bytes);
  const pooled = allocatePooled(byteLength);
  pooled.set(bytes);
  return pooled;
}

/** Node's small buffers share their memory, so a program must not ignore `byteOffset`. */
export function allocatePooled(length: number): Bytes {
  if (length === 0 || length >= POOL_BYTES / 2) return new Bytes(length);
  if (!pool || poolOffset + length > POOL_BYTES) {
    pool = new ArrayBuffer(POOL_BYTES);
    poolOffset = 0;
  }
  const bytes = new Bytes(pool, poolOffset, length);
  poolOffset += Math.ceil(length / 8) * 8;
  return bytes;
}

function adoptError(error: object): Error {
  const name = String(Reflect.get(error, 'name'));
  const message = String(Reflect.get(error, 'message'));
  if (Reflect.get(error, Symbol.toStringTag) === 'DOMException')
    return new DOMException(message, name);
  const Kind: ErrorConstructor = Reflect.get(ERROR_CLASSES, name) ?? Error;
  const copy = name === 'AssertionError' ? new AssertionError({ message }) : new Kind(message);
  if (copy.name !== name) copy.name = name;
  for (const [key, value] of Object.entries(error)) Reflect.set(copy, key, adopt(value));
  return copy;
}

function wrapFunction(original: Callback): object {
  function wrapper(this: object, ...args: unknown[]): unknown {
    try {
      for (let n = 0; n < args.length; n++) args[n] = unwrap(args[n]);
      if (new.target) return link(Reflect.construct(original, args), this);
      const result = Reflect.apply(original, unwrap(this), args);
      return typeof result === 'string' ? result : adopt(result);
    } catch (error) {
      throw adopt(error);
    }
  }
  wrappers.set(original, wrapper);
  mirrorProperties(original, wrapper, FUNCTION_KEYS);
  if (/^[A-Z]/.test(original.name) && isObject(original.prototype))
    wrapper.prototype = mirrorPrototype(original.prototype);
  return wrapper;
}

function mirrorPrototype(prototype: object): object {
  const parent: object | null = Object.getPrototypeOf(prototype);
  if (parent === null) return Object.prototype;
  const known = wrappers.get(prototype);
  if (known) return known;
  const mirror: object = Object.create(mirrorPrototype(parent));
  wrappers.set(prototype, mirror);
  mirrorProperties(prototype, mirror, []);
  return mirror;
}

function link(original: object, wrapper: object): object {
  wrappers.set(original, wrapper);
  originals.set(wrapper, original);
  for (const [key, value] of Object.entries(original))
    Reflect.defineProperty(wrapper, key, { value: adopt(value), writable: true, enumerable: true });
  return wrapper;
}

function unwrap(value: unknown): unknown {
  return isObject(value) ? (originals.get(value) ?? value) : value;
}
