/**
 * Packed values: a user's data as JSON. A key that starts with `$` is a tag:
 *
 *     new Set([1])           { $set: [1] }
 *     new Map([['a', 1]])    { $map: [['a', 1]] }
 *     5n, NaN, undefined     { $literal: '5n' }, and so on. A hole in an array is 'empty'.
 *     new Log()              { $class: '0Log', entries: [], '$#secret': 1 }
 *     Uint8Array.of(1)       { $class: 'Uint8Array', $items: [1] }
 *     (a, b) => a - b        { $class: '0function', $literal: 'function' }
 *     { $set: 1 }            { $$set: 1 }
 */
import { isObject, type Fields } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';

/** The fields whose lists have no order. */
export const SET = '$set';
export const MAP = '$map';

export const LITERAL = '$literal';
export const CLASS = '$class';
export const ITEMS = '$items';

/** Returns the key under which a field is packed. */
export function escapeKey(name: string): string {
  return name.startsWith('$') || name === '__proto__' ? `$${name}` : name;
}

export function isPrivateKey(key: string): boolean {
  return key.startsWith('$#');
}

/** True for the key of a user's field, and false for a tag or a field of the runtime. */
export function isOwnKey(key: string): boolean {
  return key[0] !== '$' || key[1] === '$' || key[1] === '#' || key.slice(1) in Object.prototype;
}

/** Returns a field's name as the user wrote it. */
export function formatKey(key: string): string {
  return key[0] === '$' && isOwnKey(key) ? key.slice(1) : key;
}

/** True for a value that is shown as a whole, although it is packed as an object. */
export function isAtomic(value: Json): boolean {
  return isObject(value) && [SET, MAP, LITERAL, ITEMS].some((tag) => tag in value);
}

/** Makes each set, map or array of a subclass a plain one, as version 0.2.0 packed it. */
export function dropSubclasses(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(dropSubclasses);
  const tag = [SET, MAP, ITEMS].find((one) => one in value);
  const entries = Object.entries(value).filter(([key]) => tag === undefined || key === tag);
  const plain = Object.fromEntries(entries.map(([key, one]) => [key, dropSubclasses(one)]));
  return plain[ITEMS] ?? plain;
}

/** Returns the name of an instance's class and a space, or '' for any other value. */
export function formatClass(value: Json): string {
  const id = isObject(value) ? value[CLASS] : null;
  return typeof id === 'string' ? `${id.replace(/^\d+/, '')} `.trimStart() : '';
}

/** Returns the fields of an object or an instance, by the names that the user wrote. */
export function listOwnFields(fields: Fields): (readonly [name: string, value: Json])[] {
  return Object.entries(fields)
    .filter(([key]) => key !== CLASS)
    .map(([key, value]) => [formatKey(key), value]);
}

/** Formats a packed value for a sentence: `{"P1", "P2"}`, `{term: 2}`, `Log {last: 5n}`. */
export function formatData(value: Json): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (!isObject(value)) return `[${value.map(formatData).join(', ')}]`;
  const literal = value[LITERAL];
  if (typeof literal === 'string') return literal;
  const items = Object.entries(value).flatMap(([key, one]): string | string[] => {
    if (key === CLASS && typeof one === 'string') return [];
    if (!Array.isArray(one) || ![SET, MAP, ITEMS].includes(key))
      return `${formatKey(key)}: ${formatData(one)}`;
    return one.map(key === MAP ? formatEntry : formatData);
  });
  return formatClass(value) + (ITEMS in value ? `[${items.join(', ')}]` : `{${items.join(', ')}}`);
}

function formatEntry(entry: Json): string {
  return Array.isArray(entry) ? entry.map(formatData).join(' → ') : formatData(entry);
}

const WORD = /^(?!(true|false|null|undefined|Infinity|NaN)$)[A-Za-z][\w-]*$/;

/** Like `formatData`, but a word has no quotes, and a long value is cut off. */
export function formatShortData(value: Json, maxLength = 60): string {
  const isWord = typeof value === 'string' && WORD.test(value);
  return shorten(isWord ? value : formatData(value), maxLength);
}

/** Formats a name with its fields, if it has any: `decision (outcome: commit)`. */
export function formatWithFields(name: string, fields: Fields): string {
  const items = listOwnFields(fields).map(([key, one]) => `${key}: ${formatShortData(one)}`);
  return items.length === 0 ? name : `${name} (${items.join(', ')})`;
}

export function shorten(text: string, maxLength = 60): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}
