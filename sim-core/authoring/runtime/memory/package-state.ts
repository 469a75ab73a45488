/**
 * A record of all that a protocol's packages can reach after they have loaded. The host restores it
 * after each call, because a sandbox restores its whole memory. Loading the packages again would
 * have the same effect, but is far slower.
 *
 * Comparing every object after each call would be slow too. The code therefore reports each object
 * whose field it writes (`source/package-reports.ts`). Only variables and collections are always
 * compared.
 */
import { listBuiltIns } from '../../engines/scope.ts';
import { listPrivateFields } from '../../program/classes.ts';
import { API_OBJECTS, getBase, hasEntries, isCollection, isInstance } from './snapshot.ts';
import { isIterator, listEntries, observe, type Collection } from './snapshot.ts';
import { isStandIn } from './stand-ins.ts';

/** A variable, or a private field. It has no `write` if no step can assign to it. */
export type Slot = readonly [read: () => unknown, write?: (value: unknown) => unknown];

interface Part {
  isSame(): boolean;
  undo(): void;
}

type Weak = WeakMap<object, unknown> | WeakSet<object>;

export class PackageState {
  /** The variables and collections, by slot or object. */
  private readonly parts = new Map<object, Part>();
  /** The fields of each object that a call has been about to write. */
  private readonly fields = new Map<object, Part>();
  /** The objects whose fields the current call may have written. */
  private readonly touched = new Map<object, Part>();
  /** By weak collection, how to undo the current call's change of each key. */
  private readonly weaks = new Map<Weak, Map<unknown, () => unknown>>();
  /** Code that changes a built-in object runs in QuickJS (`source/differences.ts`). */
  private readonly skipped = new Set<unknown>(listBuiltIns());
  private readonly seen = new Set<unknown>();
  private readonly slots = new Set<object>();
  private isLost = false;

  constructor(slots: readonly Slot[]) {
    this.addSlots(slots);
  }

  addSlots(slots: readonly Slot[]): void {
    this.add(slots.map((slot) => this.addSlot(slot)));
  }

  touch(object: unknown): void {
    if (!isObject(object) || !this.seen.has(object) || ArrayBuffer.isView(object)) return;
    const part = this.fields.get(object) ?? recordFields(object);
    this.fields.set(object, part);
    this.touched.set(object, part);
  }

  /** @param mayBeKey true if a key of a weak collection counts */
  holds(object: object, mayBeKey = false): boolean {
    if (this.seen.has(object)) return true;
    return mayBeKey && [...this.weaks.keys()].some((weak) => weak.has(object));
  }

  /** After `lost`, some change could not be undone, and the packages must be loaded again. */
  restore(): 'restored' | 'lost' {
    const changed = this.takeChanged().map(([, part]) => part);
    for (const part of changed) part.undo();
    for (const undos of this.weaks.values()) {
      for (const undo of undos.values()) undo();
      undos.clear();
    }
    return this.isLost || changed.some((part) => !part.isSame()) ? 'lost' : 'restored';
  }

  /** Records the changes instead of undoing them. Returns true if a later call could see one. */
  keep(): boolean {
    const changed = this.takeChanged();
    let hasChanged = this.isLost || changed.length > 0;
    this.isLost = false;
    for (const [owner] of changed) {
      this.fields.delete(owner);
      this.add(this.slots.has(owner) ? [this.addSlot(owner as Slot)] : this.addObject(owner));
    }
    for (const undos of this.weaks.values()) {
      // Any other key is lost after its call.
      hasChanged ||= [...undos.keys()].some((key) => this.seen.has(key));
      undos.clear();
    }
    return hasChanged;
  }

  private takeChanged(): (readonly [owner: object, part: Part])[] {
    const changed: (readonly [object, Part])[] = [];
    const check = (part: Part, owner: object): unknown =>
      part.isSame() || changed.push([owner, part]);
    this.parts.forEach(check);
    this.touched.forEach(check);
    this.touched.clear();
    return changed;
  }

  private add(roots: readonly unknown[]): void {
    const pending = [...roots];
    for (const value of pending) {
      if (!isObject(value) || this.seen.has(value) || this.skipped.has(value)) continue;
      const isForeign = isStandIn(value) || isRevoked(value) || API_OBJECTS.has(value);
      if (isForeign || 'getInitialSnapshot' in value) continue;
      this.seen.add(value);
      for (const inner of this.addObject(value)) if (isObject(inner)) pending.push(inner);
      pending.push(Object.getPrototypeOf(value));
      for (const [, read, write] of listPrivateFields(value))
        pending.push(this.addSlot([() => read(value), (one) => write(value, one)]));
    }
  }

  /** Returns the value. A variable cannot be read if its declaration was never reached. */
  private addSlot(slot: Slot): unknown {
    const [read, write] = slot;
    try {
      const value = read();
      if (!write) return value;
      this.slots.add(slot);
      this.parts.set(slot, { isSame: () => Object.is(read(), value), undo: () => write(value) });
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
      this.parts.set(object, recordBytes(object));
      return [];
    }
    if (isIterator(object)) {
      observe(object, 'next', () => (this.isLost = true));
      return [];
    }
    const values: unknown[] = [];
    for (const key of Reflect.ownKeys(object)) {
      const [, { value, get, set }] = readField(object, key);
      values.push(value, get, set);
    }
    // Built-in methods change these objects without a report.
    if (Array.isArray(object) || object instanceof RegExp) {
      const part = recordFields(object);
      this.fields.set(object, part);
      this.parts.set(object, { ...part, isSame: recordItems(object) });
    }
    if (!isCollection(object)) return values;
    const entries = [...listEntries(object)].flat();
    this.parts.set(object, recordEntries(object, entries));
    return [...values, ...entries];
  }

  /** A weak collection cannot list its entries, so each is recorded when the code uses it. */
  private addWeak(weak: Weak): [] {
    if (this.weaks.has(weak)) return [];
    const { has, delete: remove } = weak;
    const [get, set] = weak instanceof WeakMap ? [weak.get, weak.set] : [has, weak.add];
    const call = (method: unknown, ...args: unknown[]): unknown =>
      Reflect.apply(method as () => unknown, weak, args);
    const undos = new Map<unknown, () => unknown>();
    const remember = (key: unknown): void => {
      if (undos.has(key)) return;
      const value = call(get, key);
      const isPresent = call(has, key);
      undos.set(key, () => (isPresent ? call(set, key, value) : call(remove, key)));
    };
    const watch = (name: string, before: (key: unknown) => void): void => {
      const method: unknown = Reflect.get(weak, name);
      const value = (...args: unknown[]): unknown => (before(args[0]), call(method, ...args));
      if (method) Reflect.defineProperty(weak, name, { value, writable: true, configurable: true });
    };
    for (const name of ['set', 'add', 'delete']) watch(name, remember);
    watch('get', (key) => undos.has(key) || this.add([call(get, key)]));
    this.weaks.set(weak, undos);
    return [];
  }
}

type Field = readonly [key: string | symbol, descriptor: PropertyDescriptor];

function readField(object: object, key: string | symbol): Field {
  return [key, Object.getOwnPropertyDescriptor(object, key) ?? {}];
}

function recordFields(object: object): Part {
  const fields = Reflect.ownKeys(object).map((key) => readField(object, key));
  const keys = fields.map(([key]) => key);
  const isExtensible = Object.isExtensible(object);
  const prototype = Object.getPrototypeOf(object);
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

/** Returns a test that the items, or a pattern's position, are still the same. */
function recordItems(items: unknown[] | RegExp): () => boolean {
  if (!Array.isArray(items)) {
    const { lastIndex } = items;
    return () => items.lastIndex === lastIndex;
  }
  const copy = [...items];
  return () => {
    if (items.length !== copy.length) return false;
    for (let i = 0; i < copy.length; i++) if (!Object.is(items[i], copy[i])) return false;
    return true;
  };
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
