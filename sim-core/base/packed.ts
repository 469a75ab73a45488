/** Packed values: JSON with sets, `{ $set: [member] }`, and maps, `{ $map: [[key, value]] }`. */
import { isObject, type Fields } from './fields.ts';
import type { Json } from './json.ts';

/** The fields whose lists have no order. */
export const [SET, MAP] = ['$set', '$map'];

/** True for a set or a map. */
export function isUnordered(value: Json): boolean {
  return isObject(value) && (SET in value || MAP in value);
}

/** Formats a packed value for a sentence: `{"P1", "P2"}`, `{term: 2}`, `"abort"`. */
export function formatData(value: Json): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (!isObject(value)) return `[${value.map(formatData).join(', ')}]`;
  const [members, entries] = [value[SET], value[MAP]];
  if (Array.isArray(members)) return `{${members.map(formatData).join(', ')}}`;
  const items = Array.isArray(entries)
    ? entries.map((entry: readonly Json[]) => entry.map(formatData).join(' → '))
    : Object.entries(value).map(([key, one]) => `${key}: ${formatData(one)}`);
  return `{${items.join(', ')}}`;
}

/** Like `formatData`, but a word has no quotes, and a long value is cut off. */
export function formatShortData(value: Json, maxLength = 60): string {
  const isWord = typeof value === 'string' && /^(?!(true|false|null)$)[A-Za-z][\w-]*$/.test(value);
  return shorten(isWord ? value : formatData(value), maxLength);
}

/** Formats a name with its fields, if it has any: `decision (outcome: commit)`. */
export function formatWithFields(name: string, fields: Fields): string {
  const items = Object.entries(fields).map(([key, one]) => `${key}: ${formatShortData(one)}`);
  return items.length === 0 ? name : `${name} (${items.join(', ')})`;
}

export function shorten(text: string, maxLength = 60): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}
