/** Takes a class instance apart, and builds one from its parts. `data.ts` packs the parts. */
import { escapeKey, formatKey, isPrivateKey, ITEMS, MAP, SET } from '../../conventions/packed.ts';
import { classes, createBlank, findBuiltIn, isArrowField, type Layout } from './classes.ts';
import { UtcDate } from './date.ts';

/** The value of a field, or the items of a collection, by its key in the packed instance. */
type Parts = Record<string, unknown>;

/** An error's stack depends on the engine, so only these of its hidden fields are kept. */
const ERROR_FIELDS: readonly string[] = ['message', 'cause'];

/** Returns the parts, or why a copy would lose something. It calls none of the user's methods. */
export function listParts(instance: object, { base, privates }: Layout): Parts | string {
  const parts: Parts = base ? listItems(instance) : {};
  const isError = instance instanceof Error;
  for (const key of Reflect.ownKeys(instance)) {
    if (typeof key === 'symbol') return `has the key ${String(key)}. Use a string or a #name.`;
    if (ITEMS in parts && /^(?:length|0|[1-9]\d*)$/.test(key)) continue;
    const field = Object.getOwnPropertyDescriptor(instance, key) ?? {};
    if (isError && !field.enumerable && !ERROR_FIELDS.includes(key)) continue;
    if (!('value' in field) || !(field.enumerable || isError))
      return `has the hidden or computed field “${key}”. Make it a getter of the class.`;
    if (!isArrowField(instance, key, field.value)) parts[escapeKey(key)] = field.value;
  }
  try {
    for (const [name, read] of privates) {
      const value = read(instance);
      if (!isArrowField(instance, name, value)) parts[`$${name}`] = value;
    }
  } catch {
    return 'lacks the #private fields of its class. Create it with “new”.';
  }
  return parts;
}

function listItems(instance: object): Parts {
  if (instance instanceof Set) return { [SET]: [...Set.prototype.values.call(instance)] };
  if (instance instanceof Map) return { [MAP]: [...Map.prototype.entries.call(instance)] };
  return instance instanceof Error ? {} : { [ITEMS]: instance };
}

export function createInstance(id: string, parts: Parts): object {
  const { [SET]: members, [MAP]: entries, [ITEMS]: items, ...fields } = parts;
  const layout = classes.table.getLayout(id);
  const instance = createBlank(layout, Array.isArray(items) ? [items.length] : []);
  for (const key of layout.needsNew ? Object.keys(instance) : []) {
    const isDeleted = !Object.hasOwn(fields, escapeKey(key));
    if (isDeleted && !isArrowField(instance, key, Reflect.get(instance, key)))
      Reflect.deleteProperty(instance, key);
  }
  if (Array.isArray(items)) Object.assign(instance, items);
  if (Array.isArray(members)) for (const one of members) Set.prototype.add.call(instance, one);
  if (Array.isArray(entries))
    for (const [key, value] of entries) Map.prototype.set.call(instance, key, value);
  for (const key in fields) writeField(instance, key, fields[key]);
  return instance;
}

/** Copies a typed array, a date or an error as `structuredClone` does, or returns null. */
export function cloneBuiltIn(value: object, clone: (part: unknown) => unknown): object | null {
  if (value instanceof UtcDate) return new UtcDate(value);
  if (!(value instanceof Error || ArrayBuffer.isView(value))) return null;
  const base = findBuiltIn(Object.getPrototypeOf(value));
  if (!base || !(value instanceof Error)) return base && Reflect.construct(base, [value]);
  return Reflect.construct(base, [
    value.message,
    'cause' in value && { cause: clone(value.cause) },
  ]);
}

/** @param key the field's key in the packed object */
export function readField(owner: object, key: string): unknown {
  return isPrivateKey(key)
    ? findPrivate(owner, key)?.[1](owner)
    : Reflect.get(owner, formatKey(key));
}

/** Calls no setter, not even that of `__proto__`. */
export function writeField(owner: object, key: string, value: unknown): void {
  if (isPrivateKey(key)) return findPrivate(owner, key)?.[2](owner, value);
  const name = formatKey(key);
  const enumerable = !(owner instanceof Error && ERROR_FIELDS.includes(name));
  if (enumerable && !(name in owner)) return void Reflect.set(owner, name, value);
  Object.defineProperty(owner, name, { value, enumerable, writable: true, configurable: true });
}

function findPrivate(owner: object, key: string): Layout['privates'][number] | undefined {
  const layout = classes.table.findLayout(Object.getPrototypeOf(owner));
  if (typeof layout === 'string') return undefined;
  return layout.privates.find(([name]) => name === key.slice(1));
}
