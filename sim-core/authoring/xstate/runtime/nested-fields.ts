/** The objects inside an event, an input or a context, with their paths. */
import { CALL_ID, ignoreReads } from '../../program/call-id-reads.ts';
import {
  hasClass,
  isCollection,
  isReference,
  listEntries,
} from '../../runtime/faithful/entries.ts';
import { setEntries, type Entry } from '../../runtime/faithful/entries.ts';
import { current } from '../../runtime/keeper.ts';
import { isPlainObject } from './missing-fields.ts';

export interface Nested {
  /** Of each object with named fields, such as `.order`, or `.items[]` for a collection's items. */
  readonly paths: ReadonlyMap<object, string>;
  readonly holders: readonly object[];
  /** Instances, frozen objects, constants and all they lead to. No proxy can replace them. */
  readonly fixed: ReadonlySet<object>;
}

/** @param isNamed false for a key that the path shows as `[]` */
export function listNested(root: object, isNamed = (_key: string) => true): Nested {
  const paths = new Map<object, string>([[root, '']]);
  const holders: object[] = [];
  const fixed = new Set<object>();
  // Each loop also reaches the objects that it adds.
  for (const [holder, path] of paths) {
    const isList = (Array.isArray(holder) || isCollection(holder)) && !hasClass(holder);
    const isFixed = Object.isFrozen(holder) || current.keeper?.isConstant(holder);
    const inner = listInner(holder, isList);
    if (isFixed || !(isList || isPlainObject(holder))) fixed.add(holder);
    else if (inner.length > 0) holders.push(holder);
    for (const [key, value] of inner) {
      const isKept = !isList && (holder === root || isNamed(key));
      if (!paths.has(value)) paths.set(value, path + (isKept ? `.${key}` : '[]'));
    }
  }
  for (const object of fixed)
    for (const one of ignoreReads(() => listEntries(object)).flat())
      if (isReference(one)) fixed.add(one);
  for (const object of paths.keys())
    if (object === root || !hasFields(object)) paths.delete(object);
  return { paths, holders, fixed };
}

/** False for a collection or a date, and for an error, whose kinds differ in their fields. */
export function hasFields(object: object): boolean {
  return isPlainObject(object) || Object.prototype.toString.call(object) === '[object Object]';
}

/** The order does not depend on that of an object's keys. */
function listInner(holder: object, isList: boolean): [key: string, value: object][] {
  const inner: [string, object][] = [];
  if (isList) {
    const items: unknown[] = Array.isArray(holder) ? holder : listEntries(holder).flat();
    for (const one of items) if (isReference(one)) inner.push(['', one]);
    return inner;
  }
  for (const key of Object.keys(holder)) {
    const value: unknown = key === CALL_ID ? null : Reflect.get(holder, key);
    if (isReference(value)) inner.push([key, value]);
  }
  return inner.sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Puts other objects in the place of some that `listNested` has found. */
export function replaceNested({ holders }: Nested, others: ReadonlyMap<unknown, object>): void {
  const replace = (one: unknown): unknown => others.get(one) ?? one;
  for (const holder of others.size > 0 ? holders : []) {
    if (isCollection(holder))
      setEntries(
        holder,
        listEntries(holder).map(([key, one]): Entry => [replace(key), replace(one)]),
      );
    else
      for (const key of Object.keys(holder)) {
        const other = key !== CALL_ID && others.get(Reflect.get(holder, key));
        if (other) Reflect.set(holder, key, other);
      }
  }
}
