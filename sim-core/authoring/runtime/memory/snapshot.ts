/**
 * A record of all that can be reached from some variables. It tells whether code has changed any of
 * it, by comparing references, and never calls a getter.
 */
import { isPackageObject, recordPackageObject } from './package-objects.ts';
import { isStandIn } from './stand-ins.ts';

export interface Variable {
  readonly name: string;
  readonly line: number;
  readonly isConstant: boolean;
  readonly read: () => unknown;
  /** Replaces the usual advice in the error for a change. */
  readonly advice?: string;
  /** Set by `findChanged` if the change is in an instance of a package's class. */
  readonly isPackaged?: true;
}

/** Objects of the API. They hold no state of the user's, so the guards skip them. */
export const API_OBJECTS = new WeakSet<object>();

/** True if the user's code can keep state in the value, such as in a class's static field. */
export function hasFields(value: unknown): value is object {
  if (typeof value === 'function') return !isStandIn(value) && Object.keys(value).length > 0;
  if (typeof value !== 'object' || value === null) return false;
  return !API_OBJECTS.has(value) && !('getInitialSnapshot' in value);
}

const ITERATOR: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
const GENERATOR: object = Object.getPrototypeOf(function* () {}).prototype;

/** Unlike `instanceof`, it is false for the prototype of a subclass. */
export function isInstance<Type extends object>(
  object: object,
  type: abstract new (...args: never[]) => Type,
): object is Type {
  return object instanceof type && !Object.hasOwn(object, 'constructor');
}

/** True for an iterator that may hide its position. The `prototype` of a generator is none. */
export function isIterator(object: object): boolean {
  const isPrototype =
    Object.getPrototypeOf(object) === GENERATOR || Object.hasOwn(object, 'constructor');
  return (
    ITERATOR.isPrototypeOf(object) && !isPrototype && !Object.hasOwn(object, Symbol.toStringTag)
  );
}

/** Stands for the value of a property that has a getter. */
const UNREAD = Symbol();

/** A record is far larger than its object, and a large table must still fit in QuickJS. */
const MAX_VALUES_PER_VARIABLE = 10_000;
const VALUES_PER_OBJECT = 5;

export class Snapshot {
  /** True if a variable leads to more than was recorded. */
  isPartial = false;
  private readonly checks: { readonly owner: Variable; readonly isSame: () => boolean }[] = [];
  private readonly seen = new Set<object>();
  /** The owner of a weak collection or an iterator that has changed. */
  private touched: Variable | null = null;

  /** @param withFields variables whose functions may gain fields later */
  constructor(variables: readonly Variable[], withFields: readonly Variable[]) {
    for (const [index, owner] of [...variables, ...withFields].entries()) {
      const { read, isConstant } = owner;
      const value = read();
      if (!isConstant) this.checks.push({ owner, isSame: () => Object.is(read(), value) });
      const isOpen = typeof value === 'function' && index >= variables.length;
      if (isOpen || hasFields(value)) this.add(owner, value);
    }
  }

  findChanged(): Variable | null {
    for (const { owner, isSame } of this.checks) if (!isSame()) return owner;
    return this.touched;
  }

  private add(owner: Variable, root: object): void {
    const pending = [root];
    let size = 0;
    for (const object of pending) {
      if (this.seen.has(object) || isStandIn(object)) continue;
      size += VALUES_PER_OBJECT + countValues(object);
      if (size > MAX_VALUES_PER_VARIABLE) return void (this.isPartial = true);
      this.seen.add(object);
      if (isPackageObject(object)) {
        const isSame = recordPackageObject(object);
        this.checks.push({ owner: { ...owner, isPackaged: true }, isSame });
        continue;
      }
      const inner = [...this.addContents(owner, object), ...this.addProperties(owner, object)];
      const parent: object | null = Object.getPrototypeOf(object);
      const isPlain = parent && !isStandIn(parent) && !Object.hasOwn(parent, 'constructor');
      if (isPlain && !ITERATOR.isPrototypeOf(object)) inner.push(parent);
      for (const value of inner) if (hasFields(value)) pending.push(value);
    }
  }

  private addProperties(owner: Variable, object: object): unknown[] {
    const keys = Reflect.ownKeys(object);
    const values = keys.map((key) => {
      const property = Object.getOwnPropertyDescriptor(object, key);
      return property && 'value' in property ? property.value : UNREAD;
    });
    const fields = object as Record<PropertyKey, unknown>;
    const isSame = (): boolean => {
      const current = Reflect.ownKeys(object);
      if (current.length !== keys.length) return false;
      for (let index = 0; index < keys.length; index++) {
        const key = current[index] ?? '';
        const value = values[index];
        if (key !== keys[index] || (value !== UNREAD && !Object.is(fields[key], value)))
          return false;
      }
      return true;
    };
    if (!Object.isFrozen(object)) this.checks.push({ owner, isSame });
    return values;
  }

  /** Records what an object holds apart from its properties. */
  private addContents(owner: Variable, object: object): unknown[] {
    if (isCollection(object)) {
      const items = [...listEntries(object)].flat();
      this.checks.push({ owner, isSame: () => hasEntries(object, items) });
      return items;
    }
    if (object instanceof ArrayBuffer) return [new Uint8Array(object)];
    if (object instanceof DataView) return [object.buffer];
    const touch = (): void => void (this.touched = owner);
    if (isInstance(object, WeakMap) || isInstance(object, WeakSet)) {
      for (const name of ['set', 'add', 'delete']) observe(object, name, touch);
      // A weak map cannot list its values, so each is recorded when the code gets it.
      observe(object, 'get', (value) => hasFields(value) && this.add(owner, value));
    } else if (isIterator(object)) {
      // An iterator that has ended stays so.
      observe(object, 'next', (result) => (result as IteratorResult<unknown>).done || touch());
    }
    return [];
  }
}

export type Collection = Set<unknown> | Map<unknown, unknown>;

export function isCollection(object: object): object is Collection {
  return isInstance(object, Set) || isInstance(object, Map);
}

/** Calls no method of a subclass. */
export function listEntries(collection: Collection): Iterable<[unknown, unknown]> {
  return Reflect.apply(getBase(collection).entries, collection, []);
}

export function getBase(collection: Collection): Collection {
  return collection instanceof Map ? Map.prototype : Set.prototype;
}

function getSize(collection: Collection): number {
  return Reflect.get(getBase(collection), 'size', collection);
}

function countValues(object: object): number {
  if (isCollection(object)) return 2 * getSize(object);
  return Array.isArray(object) ? object.length : Object.keys(object).length;
}

export function hasEntries(collection: Collection, items: unknown[]): boolean {
  if (2 * getSize(collection) !== items.length) return false;
  let index = 0;
  for (const [key, value] of listEntries(collection)) {
    if (!Object.is(key, items[index++]) || !Object.is(value, items[index++])) return false;
  }
  return true;
}

export function observe(object: object, name: string, onResult: (result: unknown) => void): void {
  const method: unknown = Reflect.get(object, name);
  if (typeof method !== 'function') return;
  const value = (...args: unknown[]): unknown => {
    const result: unknown = method.apply(object, args);
    onResult(result);
    return result;
  };
  Reflect.defineProperty(object, name, { value, writable: true, configurable: true });
}
