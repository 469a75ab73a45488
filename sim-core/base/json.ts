/**
 * Canonical JSON: keys sorted by code unit, no whitespace. Equal values have the same text
 * regardless of field order, so the text can be hashed and compared.
 */
import { assert } from './assert.ts';
import { compareNames } from './names.ts';

export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };

/** JSON that may contain `undefined`. Undefined fields are omitted. */
export type Loose = Json | undefined | readonly Loose[] | { readonly [key: string]: Loose };

/** Returns the canonical text of a value. Throws on NaN and infinity. */
export function canonical(value: Loose): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'number') {
    assert(Number.isFinite(value), 'data must contain finite numbers only');
    return Object.is(value, -0) ? '0' : String(value);
  }
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'boolean') return value ? 'true' : 'false';
  return isList(value) ? canonicalList(value) : canonicalObject(value);
}

/** Converts a list to a multiset: the count of each item, keyed by its canonical text. */
export function bag(items: readonly Loose[]): { readonly [text: string]: number } {
  const counts = new Map<string, number>();
  for (const text of items.map(canonical)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return Object.fromEntries(counts);
}

function canonicalList(list: readonly Loose[]): string {
  let text = '';
  for (const item of list) text += text === '' ? canonical(item) : `,${canonical(item)}`;
  return `[${text}]`;
}

function canonicalObject(object: { readonly [key: string]: Loose }): string {
  let text = '';
  for (const key of inOrder(Object.keys(object))) {
    const field = object[key];
    if (field === undefined) continue;
    text += text === '' ? quoted(key) : `,${quoted(key)}`;
    text += canonical(field);
  }
  return `{${text}}`;
}

/** Sorts in place. Insertion sort is fastest for typical objects, which have few fields. */
function inOrder(keys: string[]): string[] {
  if (keys.length > 16) return keys.sort(compareNames);
  for (let i = 1; i < keys.length; i++) {
    const key = keys[i] ?? '';
    let place = i;
    for (; place > 0 && (keys[place - 1] ?? '') > key; place--) keys[place] = keys[place - 1] ?? '';
    keys[place] = key;
  }
  return keys;
}

/** Cache of serialized field names, such as `"term":`. */
const QUOTED = new Map<string, string>();
const MOST_QUOTED = 1000;

function quoted(key: string): string {
  const known = QUOTED.get(key);
  if (known !== undefined) return known;
  const text = `${JSON.stringify(key)}:`;
  if (QUOTED.size < MOST_QUOTED) QUOTED.set(key, text);
  return text;
}

function isList(value: object): value is readonly Loose[] {
  return Array.isArray(value);
}
