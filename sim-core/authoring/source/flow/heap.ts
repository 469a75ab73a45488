/** Reads, writes and copies of objects' members, and the escape of objects to unknown code. */
import type { AnyNode } from 'acorn';
import {
  BUILT_IN,
  Cell,
  isPrimitive,
  NULLISH,
  PRIMITIVE,
  PROTOTYPE,
  UNKNOWN,
  Use,
} from './cell.ts';
import type { Value } from './cell.ts';
import type { Flow } from './flow.ts';
import { Accessor, ANY, HeapObject, type Kind } from './heap-object.ts';
import type { Key } from './scope.ts';

const INDEX = /^\d+$/;

export class AbstractHeap {
  readonly objects: HeapObject[] = [];
  readonly #flow: Flow;
  readonly #escaped = new Set<Cell>();

  constructor(flow: Flow) {
    this.#flow = flow;
  }

  create(node: AnyNode, kind: Kind): HeapObject {
    const object = new HeapObject(this.#flow.worklist, node, kind);
    this.objects.push(object);
    return object;
  }

  createArray(node: AnyNode, elements: Cell): Cell {
    const array = this.create(node, 'array');
    array.getField(ANY).take(elements);
    return this.#flow.createCell(array);
  }

  /** Unknown code may give a prototype a getter or a method that uses all of the object. */
  inherit(object: HeapObject, parents: Cell): void {
    object.parents = parents.raise(Use.tested);
    const escape = (value: Value): unknown => value === UNKNOWN && this.escapeValue(object);
    parents.watch((one) =>
      one instanceof HeapObject ? one.getField(ANY).watch(escape) : escape(one),
    );
  }

  /** Gives the values to code that is not known, and that may do anything with them. */
  escape(cell: Cell): Cell {
    if (this.#escaped.has(cell)) return cell;
    this.#escaped.add(cell);
    cell.watch((value) => this.escapeValue(value));
    return cell.raise(Use.read);
  }

  escapeValue(value: Value): void {
    if (value instanceof Accessor) this.escape(value.method);
    if (!(value instanceof HeapObject) || value.isEscaped) return;
    value.isEscaped = true;
    // The known calls of a class or an outer function are still followed. A class escapes with any
    // instance, and an unknown method would take its object with it.
    value.isUnknown = !value.closure?.keys && value.closure?.scope.activation !== null;
    if (value.isUnknown) for (const cell of value.holders) cell.add(UNKNOWN);
    value.all.raise(Use.read);
    value.getField(ANY).add(UNKNOWN);
    value.watchFields(ANY, (field) => this.escape(field));
    if (value.parents) this.escape(value.parents);
    if (value.closure) this.#flow.calls.callFromUnknown(value.closure);
  }

  /** For a model that holds only if the object has the language's method for this key. */
  escapeIfOwn(object: HeapObject, key: string): void {
    const check = (value: Value): void => {
      if (value === UNKNOWN || value instanceof Accessor || Object(value).closure)
        this.escapeValue(object);
    };
    object.watchChain((one) => one.watchFields(key, (field) => field.watch(check)));
  }

  /** @param receiver the `this` of a getter */
  read(object: Cell, key: Key, receiver = object): Cell {
    const result = this.#flow.createCell(NULLISH).raise(Use.named);
    watchAccess(object, key, (value, name) => {
      if (value instanceof HeapObject) {
        if (name === '__proto__') this.escapeValue(value);
        const inherited = findInherited(value.kind, name);
        if (inherited) result.add(inherited);
        if (inherited === PRIMITIVE) return void result.dependOn(value.getField(name));
        return value.watchChain((one) => this.readOwn(one, name, result, receiver));
      }
      if (value === UNKNOWN) result.add(UNKNOWN);
      if (value === BUILT_IN && /^(?:call|apply|bind|\*)$/.test(name)) result.add(BUILT_IN);
      if (!isPrimitive(value)) return;
      result.add(name === 'constructor' ? UNKNOWN : PRIMITIVE);
      if (name === ANY || name === 'length' || INDEX.test(name)) object.raise(Use.read);
    });
    return result;
  }

  readOwn(object: HeapObject, key: string, result: Cell, receiver: Cell): void {
    if (key === ANY) result.dependOn(object.all);
    object.watchFields(key, (field) => this.#readField(field, result, receiver));
  }

  #readField(field: Cell, result: Cell, receiver: Cell): void {
    result.dependOn(field);
    field.watch((value) => {
      if (!(value instanceof Accessor)) result.add(value);
      else if (value.kind === 'get') result.take(this.#flow.calls.callAccessor(value, receiver));
    });
  }

  write(object: Cell, key: Key, written: Cell): void {
    watchAccess(object, key, (value, name) => {
      if (value === UNKNOWN || name === '__proto__' || name === 'length') this.escape(written);
      if (value === PROTOTYPE) this.#flow.isReflective = true;
      if (!(value instanceof HeapObject)) return;
      if (name === '__proto__') this.escapeValue(value);
      const own = value.getField(name).take(written);
      const findAccessors = (field: Cell): void =>
        field.watch((one) => {
          if (!(one instanceof Accessor)) return;
          // A getter alone makes the write fail, and a member hides an inherited setter.
          for (const cell of [own, field]) cell.raise(Use.named);
          if (one.kind === 'set') this.#flow.calls.callAccessor(one, object, written);
        });
      value.watchChain((one) => one.watchFields(name, findAccessors));
    });
  }

  /** Makes the code depend on whether the members with this key exist, as `in` does. */
  findKey(object: Cell, key: Key): void {
    watchAccess(object, key, (value, name) => {
      if (isPrimitive(value)) object.raise(Use.read);
      if (!(value instanceof HeapObject)) return;
      value.watchChain((one) => {
        if (name === ANY) one.all.raise(Use.tested);
        one.watchFields(name, (field) => field.raise(name === ANY ? Use.named : Use.tested));
      });
    });
  }

  /**
   * Copies the members, as a spread does.
   * @param except keys whose values are not copied, but whose getters and order still matter
   */
  copy(source: Cell, target: HeapObject, except: readonly string[] = []): void {
    source.raise(Use.tested).watch((value) => {
      if (value === UNKNOWN) target.getField(ANY).add(UNKNOWN);
      if (isPrimitive(value)) target.getField(ANY).add(BUILT_IN).deriveFrom(source);
      if (isPrimitive(value)) target.all.deriveFrom(source);
      if (!(value instanceof HeapObject)) return;
      target.all.dependOn(value.all);
      target.watchFields(ANY, (_, key) => value.getField(key));
      value.watchFields(ANY, (field, key) => {
        const isCopied = key === ANY || !except.includes(key);
        const copy = isCopied ? target.getField(key) : this.#flow.createCell().raise(Use.named);
        this.#readField(field, copy, source);
      });
    });
  }

  /** Returns what an iteration yields at this position. */
  iterate(iterable: Cell, position = ANY): Cell {
    const result = this.#flow.createCell(NULLISH);
    iterable.raise(Use.tested).watch((value) => {
      if (value instanceof HeapObject && value.kind === 'array')
        return this.readOwn(value, position, result, iterable);
      if (value instanceof HeapObject && value.kind === 'map') {
        const entry = this.create(value.node, 'array');
        // Each key has escaped.
        entry.getField('0').add(UNKNOWN);
        this.readOwn(value, ANY, entry.getField('1'), iterable);
        return void result.add(entry);
      }
      if (value === NULLISH || value === BUILT_IN) return;
      iterable.raise(Use.read);
      this.escapeValue(value);
      result.add(isPrimitive(value) ? PRIMITIVE : UNKNOWN);
    });
    return result;
  }
}

/** Calls the listener with each name that the key may have. */
export function watchKey(key: Key, listener: (name: string) => void): void {
  if (typeof key === 'string') return listener(key);
  const names = new Set<string>();
  key.watch((value) => {
    const name = typeof value === 'string' ? value : value === NULLISH ? 'null' : ANY;
    if (!names.has(name)) listener(name);
    names.add(name);
  });
}

function watchAccess(object: Cell, key: Key, listener: (value: Value, name: string) => void): void {
  object.raise(Use.tested);
  watchKey(key, (name) => object.watch((value) => listener(value, name)));
}

/** Returns what the language itself may give an object for this key. */
function findInherited(kind: Kind, key: string): symbol | null {
  if (kind === 'map') return key === 'size' ? PRIMITIVE : UNKNOWN;
  if (key === ANY) return BUILT_IN;
  if (kind !== 'array')
    return key in (kind === 'function' ? Function.prototype : Object.prototype) ? UNKNOWN : null;
  if (key === 'length') return PRIMITIVE;
  return INDEX.test(key) || key === 'null' ? null : UNKNOWN;
}
