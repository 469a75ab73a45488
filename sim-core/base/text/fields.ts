/** Field validation for JSON objects from external input. */
import type { Json } from '../json.ts';
import { nearest, suggest } from './nearest.ts';
import { quoted } from './quoted.ts';

export type Fields = { readonly [field: string]: Json };

export function isObject(value: Json | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the fields of an object. Any other value has none. */
export function getFields(value: Json): Fields {
  return isObject(value) ? value : {};
}

/** Parses an integer string such as "1". Returns any other value unchanged. */
export function coerceInteger<Value>(value: Value): Value | number {
  const isIntegerText = typeof value === 'string' && /^\s*-?\d+\s*$/.test(value);
  return isIntegerText && Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/**
 * Matches a keyword regardless of case and spaces, so `OK` and ` ok ` become `ok`. Returns any
 * other value unchanged.
 */
export function coerceKeyword<Value>(value: Value, words: readonly string[]): Value | string {
  if (typeof value !== 'string' || words.includes(value)) return value;
  const normalized = value.trim().toLowerCase();
  return words.find((word) => word.toLowerCase() === normalized) ?? value;
}

/**
 * Returns the first field that is a misspelt or misplaced field of the format, or null. Other
 * unknown fields are treated as the author's notes and passed to `ignore`.
 * @param formatFields all field names that the format uses anywhere in the file
 */
export function findMisspeltField(
  fields: Fields,
  known: readonly string[],
  formatFields: readonly string[],
  ignore: (field: string) => void,
): string | null {
  for (const field of Object.keys(fields)) {
    if (known.includes(field)) continue;
    const near = nearest(field, formatFields);
    if (near !== null && near[0] === field[0]?.toLowerCase()) return field;
    ignore(field);
  }
  return null;
}

/** Returns an error message for the first field not in `known`, or null. */
export function checkUnknownFields(
  prefix: string,
  fields: Fields,
  known: readonly string[],
): string | null {
  const unknownField = Object.keys(fields).find((field) => !known.includes(field));
  return unknownField === undefined ? null : describeUnknownField(prefix, unknownField, known);
}

/** Returns an error message for an unknown field, with the three nearest known names. */
export function describeUnknownField(
  prefix: string,
  unknownField: string,
  known: readonly string[],
): string {
  return `${prefix} ${quoted(unknownField)}. ${suggest(unknownField, known)}`.trimEnd();
}

/** Reads a field, and ignores inherited fields such as `toString`. */
export function getOwn<Value>(
  table: Readonly<Record<string, Value>>,
  name: string,
): Value | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
