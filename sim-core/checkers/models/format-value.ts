/**
 * Value formatting for verdicts. A string has no quotes if it is unambiguous, such as `sedan`.
 * Quotes are needed for `"tea 2, milk 1"`, `""`, `"\n"` and `"nothing"` (null is shown as nothing).
 * If a history mixes strings and numbers, the string `"4"` is also quoted (`withQuotedStrings`).
 */
import { canonical, type Json } from '../../base/json.ts';
import { formatData } from '../../conventions/packed.ts';
import type { AnyModel } from './all.ts';
import type { ModelCall, ValueKind } from './model.ts';

const MAX_LISTED = 8;
const MAX_LENGTH = 60;

/** Formats a list as "1, 2, 3". A long list ends with the number of omitted values. */
export function formatValues(values: readonly Json[]): string {
  const texts = values.slice(0, MAX_LISTED).map(formatValue);
  const more = values.length - MAX_LISTED;
  return more > 0 ? `${texts.join(', ')} and ${more} more` : texts.join(', ');
}

/** Formats a value, truncating a long one. */
export function formatValue(value: Json): string {
  if (value === null) return 'nothing';
  if (typeof value !== 'string') return truncate(escapeInvisible(formatOther(value)));
  return needsQuotes(value) ? quote(value) : truncate(value);
}

/** Like `formatValue`, but quotes a string that looks like another type, such as `"4"`. */
export function formatTyped(value: Json): string {
  return typeof value === 'string' && looksLikeOtherType(value) ? quote(value) : formatValue(value);
}

/** An integer that a double cannot hold is kept as its digits, so those count as a number. */
export function looksLikeOtherType(text: string): boolean {
  const isLargeInteger = /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text));
  return NULLS.includes(text) || (looksLikeJson(text) && !isLargeInteger);
}

const NULLS = ['null', 'nil'];

/** Writes JSON, unless the value comes from a user's protocol and has more than JSON can hold. */
function formatOther(value: Json): string {
  const text = canonical(value);
  return /"\$(?:literal":|class":|\$)/.test(text) ? formatData(JSON.parse(text)) : text;
}

/**
 * Adapts a model to a history that has non-string values. Its descriptions then quote every string
 * that looks like a number, a list or a boolean.
 */
export function withQuotedStrings(
  model: AnyModel,
  calls: readonly ModelCall[],
  initial: { readonly [key: string]: Json } = {},
): AnyModel {
  const isMixed =
    Object.values(initial).some(hasNonStrings) ||
    Object.entries(model.operations).some(([name, { takes, returns }]) => {
      const fields = Object.keys(takes).filter((field) => isAnything(takes[field]));
      const values = fields.map((field) => field.replace('?', ''));
      if (!isAnything(returns) && values.length === 0) return false;
      const isMixedCall = ({ args, value }: ModelCall): boolean =>
        (isAnything(returns) && hasNonStrings(value)) ||
        values.some((field) => hasNonStrings(args[field] ?? null));
      return calls.some((call) => call.name === name && isMixedCall(call));
    });
  if (!isMixed) return model;
  const operations = Object.entries(model.operations).map(([name, operation]) => {
    const object = (call: ModelCall): string => operation.object(quoteCall(call));
    return [name, { ...operation, object }] as const;
  });
  return {
    ...model,
    operations: Object.fromEntries(operations),
    words: (state, about) => model.words(quoteStrings(state), about && quoteCall(about)),
  };
}

function isAnything(kind: ValueKind | undefined): boolean {
  return kind === 'anything' || kind === 'list';
}

/** True if the value is or contains anything other than strings and null. */
function hasNonStrings(value: Json): boolean {
  if (Array.isArray(value)) return value.some(hasNonStrings);
  return value !== null && typeof value !== 'string';
}

function quoteCall<Call extends ModelCall>(call: Call): Call {
  const args = Object.entries(call.args).map(
    ([field, value]) => [field, quoteStrings(value)] as const,
  );
  return { ...call, args: Object.fromEntries(args), value: quoteStrings(call.value) };
}

/** Strings inside an object or a nested list are formatted as JSON, so they already have quotes. */
function quoteStrings(value: Json): Json {
  if (Array.isArray(value))
    return value.map((one: Json) => (Array.isArray(one) ? one : quoteStrings(one)));
  if (typeof value !== 'string' || needsQuotes(value)) return value;
  return looksLikeJson(value) ? JSON.stringify(value) : value;
}

/** Escapes invisible characters, so that a line break appears as `\n`. */
export function escapeInvisible(text: string): string {
  const written = text.replace(/[\p{Cc}\p{Cs}]/gu, (character) =>
    JSON.stringify(character).slice(1, -1),
  );
  return written.replace(
    INVISIBLE,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Includes the bidirectional control characters. */
const INVISIBLE = /[\u007f-\u00a0\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/** True if the string would be ambiguous without quotes. */
function needsQuotes(text: string): boolean {
  return text === 'nothing' || NULLS.includes(text) || AMBIGUOUS.test(text);
}

/** Matches an empty string, or one with spaces, commas or invisible characters. */
const AMBIGUOUS = /^$|[\s,]|[\p{Cc}\p{Cs}\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/u;

/** True if the string looks like a number, boolean, list, object or quoted string. */
function looksLikeJson(text: string): boolean {
  const isNumber = /\S/.test(text) && !Number.isNaN(Number(text));
  return isNumber || /^(?:true|false)$|^[[{"]/.test(text);
}

function quote(text: string): string {
  return `"${truncate(escapeInvisible(text.replace(/["\\]/g, '\\$&')))}"`;
}

function truncate(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
