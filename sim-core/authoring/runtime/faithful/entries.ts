/**
 * Objects of all kinds, read and changed as lists of entries. An array's key is an index, and a
 * set's key is the member. An instance has the keys of its parts (`instances.ts`), and a tag for
 * each of its items.
 */
import type { Json } from '../../../base/json.ts';
import {
  CLASS,
  escapeKey,
  formatKey,
  isOwnKey,
  ITEMS,
  MAP,
  SET,
} from '../../../conventions/packed.ts';
import { classes, type Layout } from '../../program/classes.ts';
import { CALL_ID, watchCallId } from '../../program/call-id-reads.ts';
import { pack } from '../../program/data.ts';
import { listParts, writeField } from '../../program/instances.ts';

export type Entry = readonly [key: unknown, value: unknown];

export function isReference(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

export function isCollection(value: object): value is Set<unknown> | Map<unknown, unknown> {
  return value instanceof Set || value instanceof Map;
}

/** True if the object is packed as an instance. */
export function hasClass(object: object): boolean {
  return findLayout(object) !== null;
}

const PLAIN: readonly unknown[] = [Object, Array, Set, Map].map(({ prototype }) => prototype);

/** Returns null unless the object is packed as an instance. */
function findLayout(object: object): Layout | null {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null || PLAIN.includes(prototype)) return null;
  const layout = classes.table.findLayout(prototype);
  return typeof layout === 'string' ? null : layout;
}

/** Packs an object of the same kind and class, without entries. A typed array needs its length. */
export function packEmpty(object: object): Json {
  if (ArrayBuffer.isView(object)) return pack(object, 'A typed array');
  const layout = findLayout(object);
  if (layout) return { [CLASS]: layout.id };
  if (isCollection(object)) return { [object instanceof Set ? SET : MAP]: [] };
  return Array.isArray(object) ? [] : {};
}

export function listEntries(object: object): Entry[] {
  const layout = findLayout(object);
  if (layout) return listInstanceEntries(object, layout);
  if (object instanceof Map) return [...object];
  if (!(object instanceof Set || Array.isArray(object))) return Object.entries(object);
  const entries: Entry[] = [];
  if (object instanceof Set) object.forEach((member) => entries.push([member, null]));
  else {
    object.forEach((item: unknown, index) => entries.push([index, item]));
    if (entries.length < object.length) entries.push(['length', object.length]);
  }
  return entries;
}

function listInstanceEntries(instance: object, layout: Layout): Entry[] {
  const parts = listParts(instance, layout);
  return Object.entries(typeof parts === 'string' ? {} : parts).flatMap(([key, part]): Entry[] => {
    if (isOwnKey(key)) return [[key, part]];
    const items: unknown[] = Array.from({ length: Object(part).length }, (_, n) => Object(part)[n]);
    return (key === MAP ? items.flat() : items).map((item) => [key, item]);
  });
}

export function hasEntries(object: object, entries: readonly Entry[]): boolean {
  const own = listEntries(object);
  const isSame = ([key, value]: Entry, index: number): boolean =>
    Object.is(key, entries[index]?.[0]) && Object.is(value, entries[index]?.[1]);
  return own.length === entries.length && own.every(isSame);
}

/** Adds an entry to a new object that has no class. */
export function addEntry(object: object, key: unknown, value: unknown): void {
  if (object instanceof Set) object.add(key);
  else if (object instanceof Map) object.set(key, value);
  else if (Array.isArray(object))
    Reflect.set(object, typeof key === 'number' ? key : 'length', value);
  else addField(object, escapeKey(String(key)), value);
}

function addField(object: object, key: string, value: unknown): void {
  if (key === CALL_ID && typeof value === 'string') watchCallId(object, value);
  else writeField(object, key, value);
}

export function setEntries(object: object, entries: readonly Entry[]): void {
  if (hasEntries(object, entries)) return;
  if (findLayout(object)) return setInstanceEntries(object, entries);
  if (isCollection(object)) return setMembers(object, entries);
  if (!Array.isArray(object)) {
    const escape = ([name, value]: Entry): Entry => [escapeKey(String(name)), value];
    return setFields(object, listEntries(object).map(escape), entries.map(escape));
  }
  object.length = 0;
  for (const [key, value] of entries) Reflect.set(object, String(key), value);
}

function setInstanceEntries(instance: object, entries: readonly Entry[]): void {
  const isField = ([key]: Entry): boolean => isOwnKey(String(key));
  const list = (tag: string) => entries.filter(([key]) => key === tag).map(([, item]) => item);
  const members = list(SET);
  const pairs = list(MAP);
  if (isCollection(instance)) {
    setMembers(instance, [
      ...members.map((member): Entry => [member, null]),
      ...pairs.flatMap((key, index): Entry[] => (index % 2 ? [] : [[key, pairs[index + 1]]])),
    ]);
  }
  if (Array.isArray(instance)) instance.length = 0;
  Object.assign(instance, list(ITEMS));
  setFields(instance, listEntries(instance).filter(isField), entries.filter(isField));
}

/** Calls no method of a subclass. */
function setMembers(object: Set<unknown> | Map<unknown, unknown>, entries: readonly Entry[]): void {
  const base = object instanceof Set ? Set.prototype : Map.prototype;
  const keys: unknown[] = [...Reflect.apply(base.keys, object, [])];
  for (const key of listMisplaced(keys, entries)) Reflect.apply(base.delete, object, [key]);
  for (const entry of entries) Reflect.apply('add' in base ? base.add : base.set, object, entry);
}

function setFields(object: object, before: readonly Entry[], entries: readonly Entry[]): void {
  if (!Object.isExtensible(object))
    return entries.forEach(([key, value]) => Reflect.set(object, formatKey(String(key)), value));
  const keys = before.map(([key]) => key);
  for (const key of listMisplaced(keys, entries))
    Reflect.deleteProperty(object, formatKey(String(key)));
  for (const [key, value] of entries) addField(object, String(key), value);
}

/** Spares the keys that are already in order, because a script may be in a loop over them. */
function listMisplaced(keys: readonly unknown[], entries: readonly Entry[]): unknown[] {
  let kept = 0;
  return keys.filter((key) => {
    const isInOrder = kept < entries.length && Object.is(key, entries[kept]?.[0]);
    if (isInOrder) kept++;
    return !isInOrder;
  });
}
