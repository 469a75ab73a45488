/** Gives code in the host the globals of QuickJS, and a `globalThis` of its own. */
import { power } from './power.ts';

/** The globals that QuickJS and every host have, except those that `globals.ts` replaces. */
export const STANDARD_GLOBALS: readonly string[] = `Object Function Array Number Boolean String
  Symbol BigInt RegExp JSON Reflect Proxy Map Set WeakMap WeakSet WeakRef FinalizationRegistry Error
  AggregateError EvalError RangeError ReferenceError SyntaxError TypeError URIError ArrayBuffer
  DataView Int8Array Uint8Array Uint8ClampedArray Int16Array Uint16Array Int32Array Uint32Array
  BigInt64Array BigUint64Array Float32Array Float64Array parseInt parseFloat isNaN isFinite escape
  unescape decodeURI decodeURIComponent encodeURI encodeURIComponent Infinity NaN undefined`.split(
  /\s+/,
);

export function isHostGlobal(name: string): boolean {
  const isShared = STANDARD_GLOBALS.includes(name) || name === 'eval' || name in Object.prototype;
  return name in globalThis && !isShared;
}

/** What the host's form of compiled code calls (`source/host-code.ts`). */
export interface HostScope {
  /** Has a property for each global of the host, which throws like an undeclared variable. */
  readonly hidden: object;
  readonly global: object;
  readonly power: typeof power;
  /** Evaluates `typeof name`, which does not throw for an undeclared variable. */
  typeOf(read: () => string): string;
}

export function createScope(hiddenNames: readonly string[]): HostScope {
  const hidden = Object.create(null);
  const global = {};
  for (const name of hiddenNames) {
    const refuse = (): never => {
      throw new ReferenceError(`'${name}' is not defined`);
    };
    Object.defineProperty(hidden, name, { get: refuse, set: refuse });
  }
  const standard = STANDARD_GLOBALS.map((name) => [name, Reflect.get(globalThis, name)] as const);
  for (const [name, value] of [...standard, ['globalThis', global] as const]) {
    Object.defineProperty(global, name, { value, writable: true, configurable: true });
  }
  return { hidden, global, power, typeOf };
}

function typeOf(read: () => string): string {
  try {
    return read();
  } catch {
    return 'undefined';
  }
}

let builtIns: ReadonlySet<unknown> | undefined;

/** Lists the host's global object, and the objects that its standard globals lead to. */
export function listBuiltIns(): ReadonlySet<unknown> {
  if (builtIns) return builtIns;
  const found = new Set<unknown>([Math, Object.getPrototypeOf([].values())]);
  for (const name of STANDARD_GLOBALS) found.add(Reflect.get(globalThis, name));
  for (const value of found) {
    if (Object(value) !== value) continue;
    found.add(Object.getPrototypeOf(value));
    const fields = Object.values(Object.getOwnPropertyDescriptors(value));
    for (const field of fields) found.add(field.value);
  }
  return (builtIns = found.add(globalThis));
}
