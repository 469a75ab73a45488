/** Finds the values that packing would change, and refuses those that no exact value can hold. */
import type { Status } from '../../program/fidelity.ts';
import { CALL_ID } from '../../program/call-id-reads.ts';
import { UsageError } from '../../program/errors.ts';
import { hasClass, isCollection, isReference, listEntries } from './entries.ts';

export interface SurveyOptions {
  /** False if the code can neither see the order of a plain object's keys, nor hide a field. */
  readonly listsKeys: boolean;
  /** True for a key that symmetry reduction may rename. It then has no place in a sorted order. */
  readonly isName: (key: string) => boolean;
  /** Returns the number of a constant, or 0. Null for a copy, which is never frozen either. */
  readonly findConstant: ((object: object) => number) | null;
}

export class Survey {
  /** The fields that need an exact value. */
  readonly needed = new Set<string>();
  /** The objects that occur twice. */
  readonly shared = new Set<object>();
  /** The first field that has each object. */
  private readonly owners = new Map<object, string>();
  private readonly options: SurveyOptions;

  constructor(options: SurveyOptions) {
    this.options = options;
  }

  visit(value: unknown, field: string): void {
    if (!isReference(value)) return void (Object.is(value, -0) && this.needed.add(field));
    const owner = this.owners.get(value);
    if (owner !== undefined) {
      this.shared.add(value);
      return void this.needed.add(owner).add(field);
    }
    this.owners.set(value, field);
    if (this.getStatus(value) !== 0) this.needed.add(field);
    const prototype: object | null = Object.getPrototypeOf(value);
    const isPlain = prototype === Object.prototype;
    const mayHide = this.options.listsKeys || !isPlain;
    if (mayHide && this.options.findConstant) this.refuseHidden(value, field);
    if (isPlain) this.visitFields(value, field);
    else if (Array.isArray(value) && !hasClass(value))
      for (const item of value) this.visit(item, field);
    else this.visitEntries(value, field, prototype === null);
  }

  getStatus(object: object): Status {
    const { findConstant } = this.options;
    if (findConstant === null) return 0;
    const constant = findConstant(object);
    if (constant !== 0 || Object.isExtensible(object)) return constant;
    if (Object.isFrozen(object)) return 'frozen';
    return Object.isSealed(object) ? 'sealed' : 'closed';
  }

  private visitFields(object: object, field: string): void {
    const { listsKeys } = this.options;
    let last: string | undefined;
    for (const key in object) {
      const item: unknown = Reflect.get(object, key);
      const hasOrder = listsKeys && last !== undefined && !this.isSorted(last, key);
      if (hasOrder || item === undefined) this.needed.add(field);
      this.visit(item, field);
      last = key;
    }
  }

  private visitEntries(object: object, field: string, isBare: boolean): void {
    const entries = listEntries(object);
    const seesOrder = this.options.listsKeys || isCollection(object);
    if (isBare) this.needed.add(field);
    entries.forEach(([key, item], index) => {
      const hasOrder = seesOrder && index > 0 && !this.isSorted(entries[index - 1]?.[0], key);
      if (hasOrder || item === undefined) this.needed.add(field);
      this.visit(key, field);
      this.visit(item, field);
    });
  }

  /** May be false for sorted keys that are neither both numbers nor both strings. */
  private isSorted(a: unknown, b: unknown): boolean {
    if (typeof a === 'number' && typeof b === 'number') return a < b;
    const { isName } = this.options;
    return typeof a === 'string' && typeof b === 'string' && a < b && !isName(a) && !isName(b);
  }

  private refuseHidden(object: object, field: string): void {
    const isView = ArrayBuffer.isView(object);
    const sharesBuffer = isView && this.owners.has(object.buffer);
    if (isView) this.owners.set(object.buffer, field);
    const hidden = sharesBuffer ? SHARED_BUFFER : hasClass(object) ? null : findHidden(object);
    // A constant stays the same object, so it loses nothing.
    const problem = hidden ?? (this.options.findConstant?.(object) ? null : findLost(object));
    if (problem !== null) throw new UsageError(`The field “${field}” has ${problem}`);
  }
}

/** True for a primitive other than -0, or a plain object of such fields whose order is unseen. */
export function isFlat(value: unknown, listsKeys: boolean): boolean {
  if (!isReference(value)) return !Object.is(value, -0);
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  let count = 0;
  for (const key in value) {
    const item: unknown = key === CALL_ID ? undefined : Reflect.get(value, key);
    if (item === undefined || isReference(item) || Object.is(item, -0)) return false;
    count++;
  }
  return !listsKeys || count < 2;
}

/** The whole state is never surveyed, because each field has its own exact value. */
export function refuseHiddenState(state: object): void {
  const problem = hasClass(state) ? null : findHidden(state);
  if (problem !== null) throw new UsageError(`The state is ${problem}`);
}

const SHARED_BUFFER = 'two typed arrays with one buffer, which a state cannot keep. Use slice().';
const USE_CLASS = 'which a state cannot keep. Declare a class outside the handlers.';

/** Describes the part of a plain object or collection that is not among its entries. */
function findHidden(object: object): string | null {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (Array.isArray(object) || isCollection(object)) {
    const isSubclass = Object.getPrototypeOf(Object.getPrototypeOf(prototype ?? {}) ?? {}) !== null;
    if (isSubclass) return `a collection of a class that a handler declares, ${USE_CLASS}`;
    const last = Object.keys(object).at(-1);
    const hasField = last !== undefined && !(Array.isArray(object) && /^\d+$/.test(last));
    return hasField ? `a collection with the extra field “${last}”, ${USE_CLASS}` : null;
  }
  const inherits = prototype !== Object.prototype && Object.keys(prototype ?? {}).length > 0;
  if (inherits) return `an object that inherits fields, ${USE_CLASS}`;
  for (const key of Reflect.ownKeys(object)) {
    if (typeof key === 'symbol') return `an object with the key ${String(key)}. Use a string.`;
    const field = Object.getOwnPropertyDescriptor(object, key) ?? {};
    if (key !== CALL_ID && !(field.enumerable && 'value' in field))
      return `an object with the hidden or computed field “${key}”, ${USE_CLASS}`;
  }
  return null;
}

/** Describes what a copy of the object would lack, although it has all the entries. */
function findLost(object: object): string | null {
  if (ArrayBuffer.isView(object)) {
    const isPart = object.byteLength < object.buffer.byteLength;
    return isPart ? 'a view of part of a buffer, which a state cannot keep. Use slice().' : null;
  }
  if (Array.isArray(object) || Object.isFrozen(object)) return null;
  const isReadOnly = (key: string): boolean =>
    Object.getOwnPropertyDescriptor(object, key)?.writable === false;
  const key = Object.keys(object).find(isReadOnly);
  if (key === undefined) return null;
  return `an object with the read-only field “${key}”, which a state cannot keep. Use a getter.`;
}
