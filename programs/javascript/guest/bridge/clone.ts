/** `structuredClone`. The host's version would return objects of the host's realm. */
import { refuse } from '../core/ending.ts';
import { createMissingError, isObject } from '../core/errors.ts';
import { DOMException } from '../events/dom-exception.ts';
import { host } from '../core/host.ts';

const ERROR_CLASSES = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError };
const UNCLONEABLE = /^(?:Promise|Weak\w+|Symbol|\w*Generator|.*Iterator.*)$/;

/** Proxies that stand in for plain objects of Node. Any other proxy cannot be cloned. */
const cloneableProxies = new WeakSet<object>();
let isProxy: ((value: unknown) => boolean) | undefined;

export function structuredClone(...args: [value?: unknown, options?: { transfer?: [] }]): unknown {
  if (args.length === 0) throw createMissingError('value');
  if (args[1]?.transfer?.length) refuse('structuredClone with transfer');
  return clone(args[0], new Map());
}

export function allowCloning(proxy: object): object {
  cloneableProxies.add(proxy);
  return proxy;
}

function clone(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw cannotClone(String(value));
  if (!isObject(value)) return value;
  const known = copies.get(value);
  if (known) return known;
  isProxy ??= host.load('util').types.isProxy;
  if (isProxy(value) && !cloneableProxies.has(value)) throw cannotClone('#<Object>');
  const isPlain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  const special = isPlain ? null : cloneBuiltIn(value, copies);
  const copy = special ?? (Array.isArray(value) ? new Array(value.length) : {});
  copies.set(value, copy);
  if (special === null) {
    for (const key of Object.keys(value)) {
      const member = clone(Reflect.get(value, key), copies);
      if (key !== '__proto__') Reflect.set(copy, key, member);
      else Reflect.defineProperty(copy, key, Object.getOwnPropertyDescriptors({ member }).member);
    }
  } else if (value instanceof Map && copy instanceof Map) {
    for (const [key, member] of value) copy.set(clone(key, copies), clone(member, copies));
  } else if (value instanceof Set && copy instanceof Set) {
    for (const member of value) copy.add(clone(member, copies));
  } else if (value instanceof Error && 'cause' in value) {
    Reflect.defineProperty(copy, 'cause', { value: clone(value.cause, copies), writable: true });
  }
  return copy;
}

/** Collections are returned empty. An instance of the program's own class gives null. */
function cloneBuiltIn(value: object, copies: Map<object, object>): object | null {
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof RegExp) return new RegExp(value.source, value.flags);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) {
    const Kind = Reflect.get(globalThis, Reflect.get(value, Symbol.toStringTag));
    const length = Reflect.get(value, 'length') ?? value.byteLength;
    return new Kind(clone(value.buffer, copies), value.byteOffset, length);
  }
  if (value instanceof Error) {
    const Kind: ErrorConstructor = Reflect.get(ERROR_CLASSES, value.name) ?? Error;
    return Object.assign(new Kind(value.message), { stack: value.stack });
  }
  if ([Number, String, Boolean, BigInt].some((Kind) => value instanceof Kind))
    return Object(value.valueOf());
  const tag = String(Reflect.get(value, Symbol.toStringTag));
  if (UNCLONEABLE.test(tag)) throw cannotClone(`#<${tag}>`);
  if (tag === 'SharedArrayBuffer') return value;
  return null;
}

function cannotClone(name: string): Error {
  return new DOMException(`${name} could not be cloned.`, 'DataCloneError');
}
