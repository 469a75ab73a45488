/**
 * Value formatting for verdicts. A string has no quotes if it is unambiguous, such as `sedan`.
 * Quotes are needed for `"tea 2, milk 1"`, `""`, `"\n"` and `"nothing"` (null is shown as nothing).
 * If a history mixes strings and numbers, the string `"4"` is also quoted (`withQuotedStrings`).
 */
import { canonical, type Json } from '../../base/json.ts';
import type { AnyModel } from './all.ts';
import type { ModelCall, ValueKind } from './model.ts';

const MOST_LISTED = 8;
const MOST_SHOWN = 60;

/** Formats a list as "1, 2, 3". A long list ends with the number of omitted values. */
export function listed(values: readonly Json[]): string {
  const told = values.slice(0, MOST_LISTED).map(shown);
  const more = values.length - MOST_LISTED;
  return more > 0 ? `${told.join(', ')} and ${more} more` : told.join(', ');
}

/** Formats a value, truncating a long one. */
export function shown(value: Json): string {
  if (value === null) return 'nothing';
  if (typeof value !== 'string') return shortened(visible(canonical(value)));
  return needsQuotes(value) ? inQuotes(value) : shortened(value);
}

/**
 * Adapts a model to a history that has non-string values. Its descriptions then quote every string
 * that looks like a number, a list or a boolean.
 */
export function tellingApart(
  model: AnyModel,
  calls: readonly ModelCall[],
  initial: { readonly [key: string]: Json } = {},
): AnyModel {
  const isAnything = (kind: ValueKind | undefined) => kind === 'anything' || kind === 'list';
  const isMixed =
    Object.values(initial).some(hasOthers) ||
    calls.some(({ name, args, value }) => {
      const { takes = {}, returns } = model.operations[name] ?? {};
      const given = Object.entries(takes).filter(([, kind]) => isAnything(kind));
      return (
        (isAnything(returns) && hasOthers(value)) ||
        given.some(([field]) => hasOthers(args[field.replace('?', '')] ?? null))
      );
    });
  if (!isMixed) return model;
  const operations = Object.entries(model.operations).map(([name, operation]) => {
    const object = (call: ModelCall): string => operation.object(marked(call));
    return [name, { ...operation, object }] as const;
  });
  return {
    ...model,
    operations: Object.fromEntries(operations),
    words: (state, about) => model.words(markedIn(state), about && marked(about)),
  };
}

/** True if the value is or contains anything other than strings and null. */
function hasOthers(value: Json): boolean {
  if (Array.isArray(value)) return value.some(hasOthers);
  return value !== null && typeof value !== 'string';
}

function marked<Call extends ModelCall>(call: Call): Call {
  const args = Object.entries(call.args).map(([field, value]) => [field, markedIn(value)] as const);
  return { ...call, args: Object.fromEntries(args), value: markedIn(call.value) };
}

/** Strings inside an object or a nested list are formatted as JSON, so they already have quotes. */
function markedIn(value: Json): Json {
  if (Array.isArray(value))
    return value.map((one: Json) => (Array.isArray(one) ? one : markedIn(one)));
  if (typeof value !== 'string' || needsQuotes(value)) return value;
  return isLikeOther(value) ? JSON.stringify(value) : value;
}

/** Escapes invisible characters, so that a line break appears as `\n`. */
export function visible(text: string): string {
  const written = text.replace(/[\p{Cc}\p{Cs}]/gu, (sign) => JSON.stringify(sign).slice(1, -1));
  return written.replace(
    UNSEEN,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Includes the bidirectional control characters. */
const UNSEEN = /[\u007f-\u00a0\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/** True if the string would be ambiguous without quotes. */
function needsQuotes(text: string): boolean {
  return text === 'nothing' || UNBOUNDED.test(text);
}

/** Matches an empty string, or one with spaces, commas or invisible characters. */
const UNBOUNDED = /^$|[\s,]|[\p{Cc}\p{Cs}\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/u;

/** True if the string looks like a number, boolean, list, object or quoted string. */
function isLikeOther(text: string): boolean {
  const isNumber = /\S/.test(text) && !Number.isNaN(Number(text));
  return isNumber || /^(?:true|false|null)$|^[[{"]/.test(text);
}

function inQuotes(text: string): string {
  return `"${shortened(visible(text.replace(/["\\]/g, '\\$&')))}"`;
}

function shortened(text: string): string {
  return text.length > MOST_SHOWN ? `${text.slice(0, MOST_SHOWN)}…` : text;
}
