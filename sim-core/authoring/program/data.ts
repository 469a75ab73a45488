/**
 * Packing. A user's code changes ordinary values, and the engine keeps JSON
 * (`conventions/packed.ts`). Packing sorts keys and members, and copies shared objects, so that
 * equal data has one form. An exact value (`fidelity.ts`) keeps what that loses. Runs with the old
 * rules have none, so they depend on the sorted order.
 */
import { isObject, type Fields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { CLASS, escapeKey, formatKey, ITEMS, LITERAL, MAP, SET } from '../../conventions/packed.ts';
import { dropSubclasses, isAtomic } from '../../conventions/packed.ts';
import { CALL_ID, getPackedCallId, peekCallId, watchCallId } from './call-id-reads.ts';
import { classes, type Constructor, type Layout } from './classes.ts';
import { UsageError } from './errors.ts';
import { createInstance, listParts, writeField } from './instances.ts';

export { formatData, MAP, SET } from '../../conventions/packed.ts';

/**
 * Packs a value, and throws if it is not data.
 * @param name the value's name in an error message
 * @param before an earlier packed value. Its parts are reused where they are equal, so an unchanged
 *   value is the same object.
 */
export function pack(value: unknown, name: string, before?: Json): Json {
  objectCount = 0;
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
  if (!isObject(value)) return unpackList(value);
  const copy: Record<string, unknown> = {};
  for (const key in value) {
    if (key.charCodeAt(0) === DOLLAR) return unpackTagged(value, key);
    const item = value[key] ?? null;
    if (key === CALL_ID && typeof item === 'string') watchCallId(copy, item);
    else copy[key] = unpack(item);
  }
  return copy;
}

const DOLLAR = 0x24;
const HOLE = 'empty';

function unpackList(list: readonly Json[]): unknown[] {
  const copy: unknown[] = list.slice();
  for (let i = 0; i < list.length; i++) {
    const item = list[i];
    if (typeof item !== 'object' || item === null) continue;
    copy[i] = unpack(item);
    if (copy[i] === undefined && getLiteral(item) === HOLE) Reflect.deleteProperty(copy, i);
  }
  return copy;
}

/** @param tag the first key that starts with `$` */
function unpackTagged(value: Fields, tag: string): unknown {
  const content = value[tag];
  const id = value[CLASS];
  if (LITERAL in value)
    return typeof id === 'string' ? classes.table.getFunction(id) : parseLiteral(String(content));
  if (id === undefined && Array.isArray(content)) {
    if (tag === SET) return new Set(unpackList(content));
    // Each entry was packed from a pair.
    if (tag === MAP) return new Map(unpackList(content) as [unknown, unknown][]);
  }
  // In an assignment, a collection may have a class of the other file.
  if (typeof id === 'string' && isAtomic(value) && !classes.table.has(id))
    return unpack(dropSubclasses(value));
  const parts: Record<string, unknown> = {};
  for (const key in value) if (key !== CLASS) parts[key] = unpack(value[key] ?? null);
  if (typeof id === 'string') return createInstance(id, parts);
  const copy = {};
  for (const key in parts) writeField(copy, key, parts[key]);
  return copy;
}

function getLiteral(value: Json | undefined): Json | undefined {
  return isObject(value) ? value[LITERAL] : undefined;
}

function parseLiteral(text: string): number | bigint | undefined {
  if (text === 'undefined' || text === HOLE) return undefined;
  return /^-?\d+n$/.test(text) ? BigInt(text.slice(0, -1)) : Number(text);
}

const MAX_DEPTH = 64;
const MAX_PATH = 6;
/** Stops a list or a string that doubles in each step, long before it fills the memory. */
const MAX_LENGTH = 100_000;
/** Objects that share their parts can unfold into an exponentially larger tree. */
const MAX_OBJECTS = 1_000_000;
const TOO_LARGE =
  'is in a value of over 1,000,000 objects, if a shared object counts wherever it occurs. ' +
  'Refer to shared objects by an id.';
let objectCount = 0;
const MAX_BIGINT = 1n << 65_536n;
const ALLOWED_FUNCTIONS =
  'Make it a method of a class, or declare it outside the handlers with “function”, ' +
  'using only its parameters.';
const ALLOWED = 'States and messages can hold only data and instances of classes.';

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
    return Number.isFinite(value) ? value + 0 : packLiteral(String(value), before);
  }
  if (typeof value !== 'object') return packOther(value, before);
  if (depth > MAX_DEPTH)
    throw new InvalidData(`contains itself, or is over ${MAX_DEPTH} levels deep.`);
  if (++objectCount > MAX_OBJECTS) throw new InvalidData(TOO_LARGE);
  const prototype: object | null = Object.getPrototypeOf(value);
  const old = isObject(before) ? before : null;
  if (prototype !== Object.prototype && prototype !== null) {
    const isPlain =
      prototype === Array.prototype || prototype === Set.prototype || prototype === Map.prototype;
    const layout = isPlain ? '' : classes.table.findLayout(prototype);
    if (typeof layout !== 'string') return packInstance(value, layout, old, depth);
    if (Array.isArray(value)) return packList(value, before, depth);
    if (value instanceof Set) return packUnordered(SET, [...value], old, depth);
    if (value instanceof Map) return packUnordered(MAP, [...value], old, depth);
    if (Object.getPrototypeOf(prototype) !== null)
      throw new InvalidData(`is an instance of ${prototype.constructor.name}, ${layout}`);
  }
  // Any plain object can be read by key.
  return packObject(value as Record<string, unknown>, old, depth);
}

function packOther(value: unknown, before: Json | undefined): Json {
  if (value === undefined) return packLiteral('undefined', before);
  // The table keeps functions with the classes, and never calls them.
  if (typeof value === 'function') return packFunction(value as Constructor, before);
  if (typeof value !== 'bigint') throw new InvalidData(`is a ${typeof value}. ${ALLOWED}`);
  if (value >= MAX_BIGINT || -value >= MAX_BIGINT) throw new InvalidData('has over 65,536 bits.');
  return packLiteral(`${value}n`, before);
}

function packFunction(code: Constructor, before: Json | undefined): Json {
  const id = classes.table.findFunctionId(code);
  if (id === null) throw new InvalidData(`is a function. ${ALLOWED_FUNCTIONS}`);
  const isUnchanged = isObject(before) && LITERAL in before && before[CLASS] === id;
  return isUnchanged ? before : { [CLASS]: id, [LITERAL]: 'function' };
}

function packLiteral(text: string, before: Json | undefined): Json {
  return before !== undefined && getLiteral(before) === text ? before : { [LITERAL]: text };
}

function packObject(value: Record<string, unknown>, before: Fields | null, depth: number): Json {
  const fields: Record<string, Json> = {};
  let isUnchanged = before !== null;
  let size = 0;
  for (const name of Object.keys(value).sort()) {
    const item = name === CALL_ID ? getPackedCallId(value) : value[name];
    if (item === undefined) continue;
    const key = escapeKey(name);
    const old = before !== null && Object.hasOwn(before, key) ? before[key] : undefined;
    fields[key] = packChild(name, item, old, depth);
    isUnchanged &&= fields[key] === old;
    size++;
  }
  return before !== null && isUnchanged && Object.keys(before).length === size ? before : fields;
}

function packInstance(value: object, layout: Layout, before: Fields | null, depth: number): Json {
  const parts = listParts(value, layout);
  if (typeof parts === 'string') throw new InvalidData(parts);
  if (CALL_ID in parts) peekCallId(parts);
  const fields: Record<string, Json> = { [CLASS]: layout.id };
  for (const key of Object.keys(parts).sort()) {
    const old = before !== null && Object.hasOwn(before, key) ? before[key] : undefined;
    // The part under a collection's tag is a list.
    const part = parts[key] as unknown[];
    if (key === SET || key === MAP) fields[key] = packSorted(part, old, depth);
    else if (key === ITEMS) fields[key] = packList(part, old, depth);
    else fields[key] = packChild(formatKey(key), part, old, depth);
  }
  const keys = Object.keys(fields);
  if (before === null || Object.keys(before).length !== keys.length) return fields;
  return keys.every((key) => fields[key] === before[key]) ? before : fields;
}

function packList(list: readonly unknown[], before: Json | undefined, depth: number): Json[] {
  if (list.length > MAX_LENGTH) throw new InvalidData('has over 100,000 items.');
  const old: Json[] | null = Array.isArray(before) ? before : null;
  const items: Json[] = [];
  let isUnchanged = old?.length === list.length;
  for (let i = 0; i < list.length; i++) {
    const isHole = list[i] === undefined && !(i in list);
    items.push(isHole ? packLiteral(HOLE, old?.[i]) : packChild(i, list[i], old?.[i], depth));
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

function packUnordered(tag: string, items: unknown[], before: Fields | null, depth: number): Json {
  const sorted = packSorted(items, before?.[tag], depth);
  return before !== null && sorted === before[tag] && !(CLASS in before)
    ? before
    : { [tag]: sorted };
}

function packSorted(items: unknown[], old: Json | undefined, depth: number): Json {
  const packed = packList(items, undefined, depth);
  const sorted = packed.sort(packed.some(hasSubclass) ? compareAsPlain : compare);
  const isUnchanged =
    Array.isArray(old) &&
    old.length === sorted.length &&
    sorted.every((item, i) => item === old[i] || canonical(item) === canonical(old[i]));
  return isUnchanged ? old : sorted;
}

function hasSubclass(value: Json): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (!isObject(value)) return value.some(hasSubclass);
  if (CLASS in value && isAtomic(value)) return true;
  for (const key in value) if (hasSubclass(value[key] ?? null)) return true;
  return false;
}

/** Released runs have the order of plain collections. */
function compareAsPlain(a: Json, b: Json): number {
  return compare(dropSubclasses(a), dropSubclasses(b)) || compare(a, b);
}

/** A total order: numbers by value, then strings, then lists by their items, then the rest. */
function compare(a: Json, b: Json): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'string' && typeof b === 'string') return compareNames(a, b);
  if (!Array.isArray(a) || !Array.isArray(b)) {
    const x = toNumeric(a);
    const y = toNumeric(b);
    const byValue = x !== null && y !== null ? Number(x > y) - Number(x < y) : 0;
    return byValue || getRank(a) - getRank(b) || compareNames(canonical(a), canonical(b));
  }
  for (let i = 0; i < a.length && i < b.length; i++) {
    const order = compare(a[i], b[i]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

/** Returns null for NaN, and for anything that is not a number or a BigInt. */
function toNumeric(value: Json): number | bigint | null {
  if (typeof value === 'number') return value;
  const text = getLiteral(value);
  return typeof text === 'string' && /(?:\dn|Infinity)$/.test(text)
    ? (parseLiteral(text) ?? null)
    : null;
}

function getRank(value: Json): number {
  if (toNumeric(value) !== null) return 0;
  return typeof value === 'string' ? 1 : Array.isArray(value) ? 2 : 3;
}
