/** Conversion of EDN's scalars, maps and sets to JSON. */
import { mayHaveVariants, toHalfWidth, toVisible } from '../../../base/text/characters.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';

/**
 * Converts a number, keyword, symbol, character, boolean or nil. A number that a double would
 * change, such as a 64-bit integer, a ratio or `##Inf`, stays text, so it equals no other number.
 */
export function convertAtom(token: string): Json {
  if (token[0] === ':') return token.slice(1);
  if (token[0] === '\\') return convertCharacter(token.slice(1));
  if (token === 'nil') return null;
  if (token === 'true' || token === 'false') return token === 'true';
  const [, digits, fraction, suffix] = NUMBER.exec(token) ?? NUMBER.exec(toHalfWidth(token)) ?? [];
  if (digits === undefined) return token;
  const written = digits + fraction;
  const number = Number(written);
  if (fraction === '') return Number.isSafeInteger(number) ? number + 0 : written;
  const isExact = suffix !== 'M' || written.length <= DOUBLE_DIGITS;
  return Number.isFinite(number) && isExact ? number : written;
}

const NUMBER = /^\+?(-?\d+)((?:\.\d*)?(?:[eE][+-]?\d+)?)([NM]?)$/;

/** A double holds every decimal number of this many digits. */
const DOUBLE_DIGITS = 15;

const CHARACTERS = new Map([
  ['newline', '\n'],
  ['return', '\r'],
  ['tab', '\t'],
  ['space', ' '],
  ['backspace', '\b'],
  ['formfeed', '\f'],
]);

function convertCharacter(name: string): string {
  return CHARACTERS.get(name) ?? (/^u[\da-f]{4}$/i.test(name) ? unescape(`\\${name}`) : name);
}

const ESCAPES = new Map(Object.entries({ n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' }));

/** Replaces the escape sequences of a string's content. */
export function unescape(content: string): string {
  if (!content.includes('\\')) return content;
  return content.replace(/\\(u[\da-fA-F]{4}|[^])/g, (_, code: string) => {
    if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return ESCAPES.get(code) ?? code;
  });
}

/** Builds an object from alternating keys and values. */
export function convertMap(items: readonly Json[]): Json {
  const map: Record<string, Json> = {};
  for (let i = 0; i < items.length; i += 2) setField(map, items[i] ?? null, items[i + 1] ?? null);
  return map;
}

/** Adds a key and its value to a map. Every key becomes text. */
export function setField(map: Record<string, Json>, written: Json, value: Json): void {
  const key = typeof written === 'string' ? written : toFieldName(written);
  if (key === '__proto__') Object.defineProperty(map, key, { ...OWN_FIELD, value });
  else map[key] = value;
}

function toFieldName(key: Json): string {
  // In a key within a key, JSON's escapes would double at every level.
  return typeof key === 'number' ? String(key) : canonical(key).replace(/["\\]/g, '');
}

const OWN_FIELD = { enumerable: true, writable: true, configurable: true };

/** Sorts a set's elements, so that equal sets become equal lists in any spelling. */
export function convertSet(items: Json[]): Json {
  const numbers = items.filter((item) => typeof item === 'number').sort((a, b) => a - b);
  const others = items
    .filter((item) => typeof item !== 'number')
    .map((item) => {
      const text = canonical(item);
      return { item, text, visible: mayHaveVariants(text) ? toVisible(text) : text };
    })
    .sort((a, b) => compareNames(a.visible, b.visible) || compareNames(a.text, b.text));
  return [...numbers, ...others.map(({ item }) => item)];
}

/** Returns a text unchanged, and any other value as JSON. */
export function toText(value: Json): string {
  return typeof value === 'string' ? value : canonical(value);
}
