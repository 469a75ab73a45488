/**
 * A user's data in plain TypeScript's order, for display. Packed values (`packed.ts`) are sorted,
 * and have no `undefined` fields. Their exact values (`authoring/program/fidelity.ts`) have both:
 *
 *     { q: { $set: ['a', 'b'] }, $exact: { q: [{ $set: [] }, 0, 0, 'b', null, 'a', null] } }
 *     { q: { $set: ['b', 'a'] } }
 */
import { EXACT_FIELD } from './exact.ts';
import { getFields, getOwn, isObject, type Fields } from '../base/text/fields.ts';
import { canonical, type Json } from '../base/json.ts';
import { CLASS, escapeKey, isOwnKey, ITEMS, LITERAL, MAP, SET } from './packed.ts';

const UNDEFINED = { [LITERAL]: 'undefined' };
const TAGS = [SET, MAP, ITEMS];

const ordered = new WeakSet<object>();
const results = new WeakMap<object, Json>();

/** True for a value that was read from an exact one. Its keys must not be sorted. */
export function hasPlainOrder(value: Json): boolean {
  return typeof value === 'object' && value !== null && ordered.has(value);
}

/** Applies and removes every `$exact`. A value without any is returned as it is. */
export function toPlainOrder(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  const result = results.get(value) ?? (isObject(value) ? orderFields(value) : orderList(value));
  results.set(value, result);
  return result;
}

/** True if one of these fields has another order or other `undefined` fields than before. */
export function isReordered(before: Fields, after: Fields, fields: readonly string[]): boolean {
  const old = getFields(before[EXACT_FIELD] ?? null);
  const now = getFields(after[EXACT_FIELD] ?? null);
  const describe = (exact: Json | undefined, packed: Json = null): string =>
    canonical(listKeys(exact === undefined ? packed : decode(exact, packed)));
  return fields.some((field) => {
    const a = getOwn(old, field);
    const b = getOwn(now, field);
    return a !== b && describe(a, before[field]) !== describe(b, after[field]);
  });
}

/** Adds each object's keys as a list, so that a canonical text has their order. */
function listKeys(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(listKeys);
  const fields = Object.entries(value).map(([key, one]) => [key, listKeys(one)]);
  return [Object.keys(value).filter(isOwnKey), Object.fromEntries(fields)];
}

/** True if packing the exact value gives the packed one. `map` is first applied to both. */
export function describes(exact: Json, packed: Json, map = (value: Json) => value): boolean {
  return canonical(sortMembers(map(decode(exact, packed)))) === canonical(sortMembers(map(packed)));
}

function orderList(list: readonly Json[]): Json {
  const items = list.map(toPlainOrder);
  return items.every((item, index) => item === list[index]) ? list : items;
}

function orderFields(all: Fields): Json {
  const { [EXACT_FIELD]: exact, ...fields } = all;
  // A message in a mailbox or a journal has a sender. A payload would have that key escaped.
  if (Array.isArray(exact) && 'from' in fields)
    return { ...fields, body: decode(exact, fields['body']) };
  if (Array.isArray(exact)) return orderPayload(fields, exact);
  const entries = Object.entries(fields).map(([key, value]) => {
    const own = getOwn(getFields(exact ?? null), key);
    return [key, own === undefined ? toPlainOrder(value) : decode(own, value)] as const;
  });
  const isSame = exact === undefined && entries.every(([key, value]) => value === all[key]);
  return isSame ? all : Object.fromEntries(entries);
}

/** A payload escapes some keys of its body with `$`, and has fields of the runtime. */
function orderPayload(payload: Fields, exact: Json): Json {
  const body = decode(exact, payload);
  if (!isObject(body) || Object.keys(payload).length === 0) return body;
  const entries = Object.entries(body).map(([key, value]) => {
    const isEscaped = !Object.hasOwn(payload, key) && !isOwnKey(`$${key}`) && `$${key}` in payload;
    return [isEscaped ? `$${key}` : key, value] as const;
  });
  const own = Object.fromEntries(entries);
  return keepOrder({ ...own, ...payload, ...own });
}

type Entry = readonly [key: Json, value: Json];

/** @param packed the same value, if it is known. It has the tag of an empty instance of a set. */
function decode(exact: Json, packed: Json = null): Json {
  if (typeof exact !== 'object' || exact === null) return exact;
  if (isObject(exact))
    return 'negativeZero' in exact ? { [LITERAL]: '-0' } : (exact['value'] ?? UNDEFINED);
  return keepOrder(decodeObject(exact, packed));
}

function decodeObject(exact: readonly Json[], packed: Json): Fields | Json[] {
  const empty = exact[0] ?? {};
  const entries = toPairs(exact.slice(3));
  if (!isObject(empty)) return decodeList(entries, Array.isArray(packed) ? packed : []);
  if (CLASS in empty) return decodeInstance(empty[CLASS] ?? null, entries, getFields(packed));
  if (SET in empty) return { [SET]: entries.map(([member]) => decode(member)) };
  if (MAP in empty) return { [MAP]: entries.map(([key, value]) => [decode(key), decode(value)]) };
  const fields = entries.map(([name, value]): [string, Json] => {
    const key = escapeKey(String(name));
    return [key, decode(value, getOwn(getFields(packed), key))];
  });
  return Object.fromEntries(fields);
}

/** The limit of `pack`. */
const MAX_LENGTH = 100_000;

/** A list with holes ends in an entry for its length. */
function decodeList(entries: readonly Entry[], packed: readonly Json[]): Json[] {
  const items = new Map(entries);
  const length = Math.min(Number(items.get('length') ?? entries.length), MAX_LENGTH);
  return Array.from({ length }, (_, index) => {
    const item = items.get(index);
    return item === undefined ? { [LITERAL]: 'empty' } : decode(item, packed[index]);
  });
}

/** An instance has its packed keys, and one entry with a tag for each item, key or value. */
function decodeInstance(id: Json, entries: readonly Entry[], packed: Fields): Fields {
  const collections = TAGS.flatMap((tag): [string, Json][] => {
    const items = entries.filter(([key]) => key === tag).map(([, item]) => decode(item));
    return items.length > 0 || tag in packed ? [[tag, tag === MAP ? toPairs(items) : items]] : [];
  });
  const fields = entries.flatMap(([key, value]): [string, Json][] =>
    typeof key === 'string' && isOwnKey(key) ? [[key, decode(value, getOwn(packed, key))]] : [],
  );
  return Object.fromEntries([[CLASS, id], ...collections, ...fields]);
}

function toPairs(items: readonly Json[]): Entry[] {
  return Array.from({ length: items.length >> 1 }, (_, index) => [
    items[2 * index] ?? null,
    items[2 * index + 1] ?? null,
  ]);
}

function keepOrder(value: Fields | Json[]): Json {
  ordered.add(value);
  return value;
}

/** Removes what packing loses. The members of a collection become sorted texts. */
function sortMembers(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(sortMembers);
  if (value[LITERAL] === '-0') return 0;
  const fields = Object.entries(value).flatMap(([key, one]): [string, Json][] => {
    if (getFields(one)[LITERAL] === 'undefined') return [];
    if ((key !== SET && key !== MAP) || !Array.isArray(one)) return [[key, sortMembers(one)]];
    return [[key, one.map((member) => canonical(sortMembers(member))).sort()]];
  });
  return Object.fromEntries(fields);
}
