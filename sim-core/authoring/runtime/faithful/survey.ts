/** Finds the values that packing would change, and refuses those that no exact value can hold. */
import type { Status } from '../../program/fidelity.ts';
import { CALL_ID } from '../../program/call-id-reads.ts';
import { UsageError } from '../../program/errors.ts';
import { hasClass, isCollection, isReference, listEntries, type Entry } from './entries.ts';

export interface SurveyOptions {
  /** False if the code cannot see the order of an object's keys. */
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
    const status = this.getStatus(value);
    const isConstant = typeof status === 'number' && status !== 0;
    if (status !== 0) this.needed.add(field);
    if (this.options.findConstant && !isConstant) this.refuseHidden(value, field);
    if (Array.isArray(value) && !hasClass(value)) {
      for (const item of value) this.visit(item, field);
      return;
    }
    const entries = listEntries(value);
    const hasOrder = entries.length > 1 && (this.options.listsKeys || isCollection(value));
    const isBare = Object.getPrototypeOf(value) === null;
    if (isBare || (hasOrder && !this.isSorted(entries))) this.needed.add(field);
    for (const [key, item] of entries) {
      if (item === undefined) this.needed.add(field);
      this.visit(key, field);
      this.visit(item, field);
    }
  }

  getStatus(object: object): Status {
    const { findConstant } = this.options;
    if (findConstant === null) return 0;
    const constant = findConstant(object);
    if (constant !== 0 || Object.isExtensible(object)) return constant;
    if (Object.isFrozen(object)) return 'frozen';
    return Object.isSealed(object) ? 'sealed' : 'closed';
  }

  /** May be false for sorted keys that are neither all numbers nor all strings. */
  private isSorted(entries: readonly Entry[]): boolean {
    return entries.every(([b], index) => {
      const a = entries[index - 1]?.[0];
      if (typeof b === 'number') return index === 0 || (typeof a === 'number' && a < b);
      if (typeof b !== 'string' || this.options.isName(b)) return false;
      return index === 0 || (typeof a === 'string' && a < b);
    });
  }

  private refuseHidden(object: object, field: string): void {
    const isView = ArrayBuffer.isView(object);
    const sharesBuffer = isView && this.owners.has(object.buffer);
    if (isView) this.owners.set(object.buffer, field);
    const problem = sharesBuffer ? SHARED_BUFFER : hasClass(object) ? null : findHidden(object);
    if (problem !== null) throw new UsageError(`The field “${field}” has ${problem}`);
  }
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
    if (typeof key === 'symbol') return `the key ${String(key)}. Use a string.`;
    const field = Object.getOwnPropertyDescriptor(object, key) ?? {};
    if (key !== CALL_ID && !(field.enumerable && 'value' in field))
      return `an object with the hidden or computed field “${key}”, ${USE_CLASS}`;
  }
  return null;
}
