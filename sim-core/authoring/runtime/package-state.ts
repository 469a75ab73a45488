/**
 * A record of all that a protocol's packages can reach after they have loaded. The host restores it
 * after each call, because a sandbox restores its whole memory. Loading the packages again would
 * have the same effect, but is far slower.
 *
 * Comparing every object after each call would be slow too. The code therefore reports each object
 * whose field it writes (`source/package-reports.ts`). Only variables and collections are always
 * compared.
 */
import { listBuiltIns } from '../engines/scope.ts';
import { listPrivateFields } from '../program/classes.ts';
import { API_OBJECTS, getBase, hasEntries, isCollection, isInstance } from './snapshot.ts';
import { isIterator, listEntries, observe, type Collection } from './snapshot.ts';
import { isStandIn } from './stand-ins.ts';

/** A variable, or a private field. It has no `write` if no step can assign to it. */
export type Slot = readonly [read: () => unknown, write?: (value: unknown) => unknown];

interface Part {
  isSame(): boolean;
  /** True if no later call can see the change. */
  isHidden?(): boolean;
  undo(): void;
}

export class PackageState {
  private readonly parts: Part[] = [];
  /** The fields of each object, and those that the current call may have written. */
  private readonly fields = new Map<unknown, Part>();
  private readonly touched = new Set<Part>();
  /** Code that changes a built-in object runs in QuickJS (`source/differences.ts`). */
  private readonly seen = new Set(listBuiltIns());
  private isLost = false;
  /** These remove its methods from weak collections, where they keep the keys alive. */
  private readonly closers: (() => unknown)[] = [];

  constructor(slots: readonly Slot[]) {
    this.add(slots.map((slot) => this.addSlot(slot)));
  }

  touch(object: unknown): void {
    const part = this.fields.get(object);
    if (part) this.touched.add(part);
  }

  /** After `lost`, some change could not be undone, and the packages must be loaded again. */
  restore(): 'restored' | 'lost' {
    const changed = [...this.parts, ...this.touched].filter((part) => !part.isSame());
    for (const part of changed) part.undo();
    this.touched.clear();
    return this.isLost || changed.some((part) => !part.isSame()) ? 'lost' : 'restored';
  }

  /** Returns the number of variables and objects in which a later call could see a change. */
  countChanges(): number {
    const parts = [...this.parts, ...this.touched];
    return Number(this.isLost) + parts.filter((one) => !one.isSame() && !one.isHidden?.()).length;
  }

  /** Call it before the same packages get another record. */
  close(): void {
    for (const close of this.closers) close();
  }

  private add(roots: readonly unknown[]): void {
    const pending = [...roots];
    for (const value of pending) {
      if (!isObject(value) || this.seen.has(value) || isStandIn(value)) continue;
      this.seen.add(value);
      if (isRevoked(value) || API_OBJECTS.has(value) || 'getInitialSnapshot' in value) continue;
      for (const inner of this.addObject(value)) pending.push(inner);
      pending.push(Object.getPrototypeOf(value));
      for (const [, read, write] of listPrivateFields(value))
        pending.push(this.addSlot([() => read(value), (one) => write(value, one)]));
    }
  }

  /** Returns the value. A variable cannot be read if its declaration was never reached. */
  private addSlot([read, write]: Slot): unknown {
    try {
      const value = read();
      if (write)
        this.parts.push({ isSame: () => Object.is(read(), value), undo: () => write(value) });
      return value;
    } catch {
      return undefined;
    }
  }

  /** Returns the values that the object holds. */
  private addObject(object: object): readonly unknown[] {
    if (isInstance(object, WeakMap) || isInstance(object, WeakSet)) return this.addWeak(object);
    if (ArrayBuffer.isView(object)) return [object.buffer];
    if (isInstance(object, ArrayBuffer)) {
      this.parts.push(recordBytes(object));
      return [];
    }
    if (isIterator(object)) {
      observe(object, 'next', () => (this.isLost = true));
      return [];
    }
    const fields = Reflect.ownKeys(object).map((key) => readField(object, key));
    const values = fields.flatMap(([, { value, get, set }]) => [value, get, set]);
    const part = recordFields(object, fields);
    this.fields.set(object, part);
    // Built-in methods change these objects without a report.
    if (Array.isArray(object)) this.parts.push({ ...part, isSame: recordItems(object).isSame });
    if (object instanceof RegExp) this.addSlot([() => object.lastIndex, part.undo]);
    if (!isCollection(object)) return values;
    const entries = [...listEntries(object)].flat();
    this.parts.push(recordEntries(object, entries));
    return [...values, ...entries];
  }

  /** A weak collection cannot list its entries, so each is recorded when the code uses it. */
  private addWeak(weak: WeakMap<object, unknown> | WeakSet<object>): [] {
    const { has, delete: remove } = weak;
    const [get, set] = weak instanceof WeakMap ? [weak.get, weak.set] : [has, weak.add];
    const call = (method: unknown, ...args: unknown[]): unknown =>
      Reflect.apply(method as () => unknown, weak, args);
    const undos = new Map<unknown, () => unknown>();
    const remember = (key: unknown): void => {
      if (undos.has(key)) return;
      const [value, isPresent] = [call(get, key), call(has, key)];
      undos.set(key, () => (isPresent ? call(set, key, value) : call(remove, key)));
    };
    const watch = (name: string, before: (key: unknown) => void): void => {
      const method: unknown = Reflect.get(weak, name);
      const value = (...args: unknown[]): unknown => (before(args[0]), call(method, ...args));
      if (!method) return;
      Reflect.defineProperty(weak, name, { value, writable: true, configurable: true });
      this.closers.push(() => Reflect.set(weak, name, method));
    };
    for (const name of ['set', 'add', 'delete']) watch(name, remember);
    watch('get', (key) => undos.has(key) || this.add([call(get, key)]));
    const undo = (): void => {
      for (const one of undos.values()) one();
      undos.clear();
    };
    // A new key is lost after its call, unless another change has stored it.
    const isHidden = (): boolean => {
      for (const key of undos.keys()) if (!this.seen.has(Object(key))) undos.delete(key);
      return undos.size === 0;
    };
    this.parts.push({ isSame: () => undos.size === 0, isHidden, undo });
    return [];
  }
}

type Field = readonly [key: string | symbol, descriptor: PropertyDescriptor];

function readField(object: object, key: string | symbol): Field {
  return [key, Object.getOwnPropertyDescriptor(object, key) ?? {}];
}

function recordFields(object: object, fields: readonly Field[]): Part {
  const keys = fields.map(([key]) => key);
  const [isExtensible, prototype] = [Object.isExtensible(object), Object.getPrototypeOf(object)];
  // A proxy may give another value than its descriptor has.
  const values = fields.map(([key, field]) => field.get ?? Reflect.get(object, key));
  const isSame = (): boolean => {
    const current = Reflect.ownKeys(object);
    if (current.length !== keys.length || Object.isExtensible(object) !== isExtensible)
      return false;
    if (Object.getPrototypeOf(object) !== prototype) return false;
    return fields.every(([key, { get }], index) => {
      const value = get ? readField(object, key)[1].get : Reflect.get(object, key);
      return current[index] === key && Object.is(value, values[index]);
    });
  };
  const undo = (): void => {
    const current = Reflect.ownKeys(object);
    const first = current.findIndex((key, index) => key !== keys[index]);
    if (first >= 0) for (const key of current.slice(first)) Reflect.deleteProperty(object, key);
    for (const [key, descriptor] of fields) Reflect.defineProperty(object, key, descriptor);
  };
  return { isSame, undo };
}

function recordItems(items: unknown[]): Part {
  const copy = [...items];
  const isSame = (): boolean => {
    if (items.length !== copy.length) return false;
    for (let i = 0; i < copy.length; i++) if (!Object.is(items[i], copy[i])) return false;
    return true;
  };
  return { isSame, undo: () => Object.assign(items, copy) };
}

function recordBytes(buffer: ArrayBuffer): Part {
  const items = buffer.byteLength % 4 === 0 ? new Int32Array(buffer) : new Uint8Array(buffer);
  const copy = items.slice();
  const isSame = (): boolean => {
    for (let i = 0; i < copy.length; i++) if (items[i] !== copy[i]) return false;
    return items.length === copy.length;
  };
  return { isSame, undo: () => Object.assign(items, copy) };
}

/** @param entries keys and values in turn */
function recordEntries(collection: Collection, entries: unknown[]): Part {
  const undo = (): void => {
    const prototype = getBase(collection);
    const put = 'set' in prototype ? prototype.set : prototype.add;
    Reflect.apply(prototype.clear, collection, []);
    for (let i = 0; i < entries.length; i += 2)
      Reflect.apply(put, collection, entries.slice(i, i + 2));
  };
  return { isSame: () => hasEntries(collection, entries), undo };
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}

/** Any use of a revoked proxy throws, as for a finished draft of Immer. */
function isRevoked(object: object): boolean {
  try {
    Object.isExtensible(object);
    return false;
  } catch {
    return true;
  }
}
