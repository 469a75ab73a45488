/**
 * Packed values. A user's code changes ordinary objects, sets and maps, and the engine keeps JSON.
 * Packing sorts keys and members, so that two states which the model checker merges also behave the
 * same. A set becomes `{ $set: [member, …] }`, and a map becomes `{ $map: [[key, value], …] }`.
 */
import { isObject, type Fields } from '../../base/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { MAP, SET } from '../../base/packed.ts';
import { UsageError } from './errors.ts';

export { formatData, MAP, SET } from '../../base/packed.ts';

/**
 * Packs a value, and throws if it is not data.
 * @param name the value's name in an error message
 * @param before an earlier packed value. Its parts are reused where they are equal, so an unchanged
 *   value is the same object.
 */
export function pack(value: unknown, name: string, before?: Json): Json {
  try {
    return packValue(value, before, 0);
  } catch (error) {
    if (!(error instanceof InvalidData)) throw error;
    const { path, problem } = error;
    const where = path.length > MAX_PATH ? `${path.slice(0, 3).join('')}…` : path.join('');
    throw new UsageError(`${name}${where} ${problem}`);
  }
}

/** Returns a copy that the user's code may change. */
export function unpack(value: Json): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(unpack);
  const [members, entries] = [value[SET], value[MAP]];
  if (Array.isArray(members)) return new Set(members.map(unpack));
  // Each entry was packed from a pair.
  if (Array.isArray(entries)) return new Map(entries.map(unpack) as [unknown, unknown][]);
  const copy: Record<string, unknown> = {};
  for (const key in value) copy[key] = unpack(value[key] ?? null);
  return copy;
}

const MAX_DEPTH = 64;
const MAX_PATH = 6;
/** Stops a list or a string that doubles in each step, long before it fills the memory. */
const MAX_LENGTH = 100_000;
const ALLOWED = 'States and messages can hold only JSON values, sets and maps.';

/** Not an `Error`, because the path is collected while it propagates and no trace is needed. */
class InvalidData {
  readonly path: string[] = [];
  readonly problem: string;

  constructor(problem: string) {
    this.problem = problem;
  }
}

function packValue(value: unknown, before: Json | undefined, depth: number): Json {
  if (typeof value === 'string' && value.length > MAX_LENGTH)
    throw new InvalidData('has over 100,000 characters.');
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') {
    // Adding zero turns -0 into 0.
    if (Number.isFinite(value)) return value + 0;
    throw new InvalidData(`is ${value}. Use a finite number or null.`);
  }
  if (value === undefined) throw new InvalidData('is undefined. Use null instead.');
  if (typeof value !== 'object') throw new InvalidData(`is a ${typeof value}. ${ALLOWED}`);
  if (depth > MAX_DEPTH)
    throw new InvalidData(`contains itself, or is over ${MAX_DEPTH} levels deep.`);
  if (Array.isArray(value)) return packList(value, before, depth);
  if (value instanceof Set) return packUnordered(SET, [...value], before, depth);
  if (value instanceof Map) return packUnordered(MAP, [...value], before, depth);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) {
    throw new InvalidData(`is an instance of ${value.constructor.name}. ${ALLOWED}`);
  }
  // Any plain object can be read by key.
  return packObject(value as Record<string, unknown>, isObject(before) ? before : null, depth);
}

function packObject(value: Record<string, unknown>, before: Fields | null, depth: number): Json {
  const fields: Record<string, Json> = {};
  let isUnchanged = before !== null;
  let size = 0;
  for (const key of Object.keys(value).sort()) {
    if (value[key] === undefined) continue;
    if (key.startsWith('$') || key === '__proto__') {
      throw new InvalidData(`has the reserved key “${key}”. Rename it, or use a Map.`);
    }
    const old = before !== null && Object.hasOwn(before, key) ? before[key] : undefined;
    fields[key] = packChild(key, value[key], old, depth);
    isUnchanged &&= fields[key] === old;
    size++;
  }
  return before !== null && isUnchanged && Object.keys(before).length === size ? before : fields;
}

function packList(list: readonly unknown[], before: Json | undefined, depth: number): Json[] {
  if (list.length > MAX_LENGTH) throw new InvalidData('has over 100,000 items.');
  const old: Json[] | null = Array.isArray(before) ? before : null;
  const items: Json[] = [];
  let isUnchanged = old?.length === list.length;
  for (let i = 0; i < list.length; i++) {
    items.push(packChild(i, list[i], old?.[i], depth));
    isUnchanged &&= items[i] === old?.[i];
  }
  return old !== null && isUnchanged ? old : items;
}

function packChild(key: string | number, value: unknown, before: Json | undefined, depth: number) {
  try {
    return packValue(value, before, depth + 1);
  } catch (error) {
    if (error instanceof InvalidData)
      error.path.unshift(typeof key === 'number' ? `[${key}]` : `.${key}`);
    throw error;
  }
}

function packUnordered(tag: string, items: unknown[], before: Json | undefined, depth: number) {
  const sorted = packList(items, undefined, depth).sort(compare);
  const old = isObject(before) ? before[tag] : undefined;
  const isUnchanged =
    Array.isArray(old) &&
    old.length === sorted.length &&
    sorted.every((item, i) => item === old[i] || canonical(item) === canonical(old[i]));
  return isUnchanged && before !== undefined ? before : { [tag]: sorted };
}

/** A total order: numbers by value, then strings, then lists by their items, then the rest. */
function compare(a: Json, b: Json): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'string' && typeof b === 'string') return compareNames(a, b);
  if (!Array.isArray(a) || !Array.isArray(b)) {
    return getRank(a) - getRank(b) || compareNames(canonical(a), canonical(b));
  }
  for (let i = 0; i < a.length && i < b.length; i++) {
    const order = compare(a[i], b[i]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function getRank(value: Json): number {
  if (typeof value === 'number') return 0;
  return typeof value === 'string' ? 1 : Array.isArray(value) ? 2 : 3;
}
