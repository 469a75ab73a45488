/**
 * Instances of a package's classes that a protocol keeps outside the nodes. A schema fills caches
 * when it is used, which is harmless. A queue or a document changes the values that it already has.
 */
import { listPrivateFields } from '../../program/classes.ts';

export const PACKAGE_PROTOTYPES: WeakSet<object> = new WeakSet();

export function isPackageObject(value: object): boolean {
  return PACKAGE_PROTOTYPES.has(Object.getPrototypeOf(value));
}

/** Returns a function that is true while the object has gained nothing but caches. */
export function recordPackageObject(root: object): () => boolean {
  const checks: (() => boolean)[] = [];
  const objects = new Set([root]);
  const add = (read: () => unknown): void => {
    const value = read();
    if (typeof value === 'object' && value !== null) objects.add(value);
    const isEmpty = value === undefined || value === null;
    checks.push(() => Object.is(read(), value) || (isEmpty && Object(read()) === read()));
  };
  for (const object of objects) {
    if (object instanceof Map || object instanceof Set) {
      add(() => object.size);
      if (object instanceof Map) for (const key of object.keys()) add(() => object.get(key));
    } else if (Array.isArray(object)) add(() => object.length);
    else if (!isPackageObject(object)) add(() => Object.keys(object).length);
    // A getter may replace itself with its result, and a method may bind itself.
    for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(object)))
      if (field.enumerable && 'value' in field) add(() => Reflect.get(object, key));
    for (const [, read] of listPrivateFields(object)) add(() => read(object));
  }
  return () => checks.every((isSame) => isSame());
}
