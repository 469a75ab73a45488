/** `structuredClone`. The host's version would return objects of the host's realm. */
import { isObject } from '../errors.ts';
import { DOMException } from '../streams/event-target.ts';

const ERROR_CLASSES = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError };
const UNCLONEABLE = [Promise, WeakMap, WeakSet];

export function structuredClone(value: unknown): unknown {
  return clone(value, new Map());
}

function clone(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw cannotClone(String(value));
  if (!isObject(value)) return value;
  const known = copies.get(value);
  if (known) return known;
  const isPlain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
  const special = isPlain ? null : cloneBuiltIn(value, copies);
  const copy = special ?? (Array.isArray(value) ? new Array(value.length) : {});
  copies.set(value, copy);
  if (special === null) {
    for (const key of Object.keys(value)) {
      const member = clone(Reflect.get(value, key), copies);
      if (key !== '__proto__') Reflect.set(copy, key, member);
      else Reflect.defineProperty(copy, key, { value: member, enumerable: true, writable: true });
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
  if (value instanceof Number || value instanceof String || value instanceof Boolean)
    return Object(value.valueOf());
  const refused = UNCLONEABLE.find((Kind) => value instanceof Kind);
  if (refused) throw cannotClone(`#<${refused.name}>`);
  return null;
}

function cannotClone(name: string): Error {
  return new DOMException(`${name} could not be cloned.`, 'DataCloneError');
}
