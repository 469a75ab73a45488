/** Objects from elsewhere: which fields they have, and which they should not have. */
import type { Json } from './json.ts';
import { nearest } from './nearest.ts';
import { quoted } from './quoted.ts';

export type Fields = { readonly [field: string]: Json };

export function isObject(value: Json | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the fields of an object. Any other value has none. */
export function fieldsOf(value: Json): Fields {
  return isObject(value) ? value : {};
}

/** "1" is 1 where only a whole number can be meant; anything else stays as it is. */
export function asWhole<Value>(value: Value): Value | number {
  const isWritten = typeof value === 'string' && /^\s*-?\d+\s*$/.test(value);
  return isWritten && Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** The word of ours that was meant: `OK` and ` ok ` are `ok`. Anything else stays as it is. */
export function asWord<Value>(value: Value, words: readonly string[]): Value | string {
  if (typeof value !== 'string' || words.includes(value)) return value;
  const plain = value.trim().toLowerCase();
  return words.find((word) => word.toLowerCase() === plain) ?? value;
}

/**
 * Fields that only their author knows, as a note: they are ignored. One that is spelled almost like
 * one of ours is a mistake, and one of ours that does not belong here is as well: the first such.
 * @param ours all that have a meaning somewhere in the file
 */
export function wrongField(
  fields: Fields,
  known: readonly string[],
  ours: readonly string[],
  ignore: (field: string) => void,
): string | null {
  for (const field of Object.keys(fields)) {
    if (known.includes(field)) continue;
    const near = nearest(field, ours);
    if (near !== null && near[0] === field[0]?.toLowerCase()) return field;
    ignore(field);
  }
  return null;
}

/** A field that is not among these: the sentence that refuses it. */
export function strangeField(has: string, fields: Fields, known: readonly string[]): string | null {
  const strange = Object.keys(fields).find((field) => !known.includes(field));
  return strange === undefined ? null : strangeWords(has, strange, known);
}

export function strangeWords(has: string, strange: string, known: readonly string[]): string {
  const near = nearest(strange, known);
  return `${has} ${quoted(strange)}${near === null ? '.' : `; did you mean “${near}”?`}`;
}
