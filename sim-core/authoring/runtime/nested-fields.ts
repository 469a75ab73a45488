/**
 * Missing fields of the objects inside an event or an input (`missing-fields.ts`). Such an object
 * may be a dictionary, so only a field that the function's text names can be needed.
 */
import { ignoreReads } from '../program/call-id-reads.ts';
import { isReference, listEntries } from './faithful/entries.ts';
import { current } from './faithful/keeper.ts';
import { escapeName, readsUntested } from './field-reads.ts';
import { isPlainObject, watchMissingFields } from './missing-fields.ts';

/** @param path such as `order.amount`, or `items[].price` for any item of a list */
type Report = (path: string) => void;

/** Puts a proxy in the place of each plain object inside the value. */
export function watchNestedFields(root: object, prefix: string, report: Report): void {
  const { paths, places } = listNested(root, prefix);
  const proxies = new Map<object, object>();
  for (const [object, path] of paths)
    if (!Array.isArray(object))
      proxies.set(
        object,
        watchMissingFields(object, (field) => report(`${path}.${field}`)),
      );
  for (const [holder, key, object] of places)
    Reflect.set(holder, key, proxies.get(object) ?? object);
}

interface Nested {
  readonly paths: ReadonlyMap<object, string>;
  /** Each holder of these objects. */
  readonly places: readonly (readonly [holder: object, key: string, object: object])[];
}

/** Leaves out what a collection, an instance, a frozen object or a step's constant leads to. */
export function listNested(root: object, prefix: string): Nested {
  const paths = new Map<object, string>([[root, '']]);
  const places: [object, string, object][] = [];
  const fixed = new Set<object>();
  // Each loop also reaches the objects that it adds.
  for (const [holder, path] of paths) {
    const isList = Array.isArray(holder);
    const isFixed = Object.isFrozen(holder) || current.keeper?.isConstant(holder);
    if (isFixed || !(isList || isPlainObject(holder))) {
      fixed.add(holder);
      continue;
    }
    for (const key of Object.keys(holder)) {
      const value: unknown = Object.getOwnPropertyDescriptor(holder, key)?.value;
      if (!isReference(value)) continue;
      places.push([holder, key, value]);
      const inner = holder === root ? prefix + key : path + (isList ? '[]' : `.${key}`);
      if (!paths.has(value)) paths.set(value, inner);
    }
  }
  for (const object of fixed) {
    paths.delete(object);
    for (const one of ignoreReads(() => listEntries(object)).flat())
      if (isReference(one)) fixed.add(one);
  }
  paths.delete(root);
  return { paths, places: places.filter(([, , object]) => paths.has(object)) };
}

/** True if the function reads the path's last field by its name, and without a test. */
export function needsNestedField(code: string, path: string): boolean {
  const [field = '', holder = ''] = path.split('.').reverse();
  const [name, owner] = [escapeName(field), escapeName(holder)];
  const has = (pattern: string): boolean => new RegExp(pattern).test(code);
  const isDirect = has(String.raw`\b${owner}\s*\??\.${name}(?![\w$])`);
  // A library probes any object for a length.
  const isLookup = field === 'length' || has(String.raw`\b${owner}(?:\?\.)?\[`);
  const isNamed = has(String.raw`(?:(?<!\.)\.|[{,]\s*(?=${name}[\w$\s,:]*\}))${name}(?![\w$])`);
  return (isDirect || (isNamed && !isLookup)) && readsUntested(code, holder, field) === true;
}

/** True if the function names a field of this object, or takes the object apart. */
export function mayReadInside(code: string, path: string): boolean {
  const owner = escapeName(path.split('.').at(-1)?.replaceAll('[]', '') ?? '');
  return new RegExp(
    String.raw`\b${owner}\s*(?:\??\.|:\s*\{|\[\d)|\}\s*=[\s\w$.]*\b${owner}\b`,
  ).test(code);
}
