/** Values in sentences: short, on one line, and without the syntax of JSON. */
import { isObject, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatBriefly, shortHash } from '../display-message.ts';

/** Longer values are cut after a whole word. The inspector shows them in full. */
const MAX_VALUE_LENGTH = 40;

/** Returns '' for an absent or empty value. */
export function formatWords(value: Json | undefined, limit = MAX_VALUE_LENGTH): string {
  const words = joinLines(formatWhole(value)).trim();
  if (words.length <= limit) return words;
  return `${words.slice(0, limit - 1)}…`.replace(/[,;]? \S*…$/, ' …');
}

/** A stored value may have several lines, but a sentence or a caption has one. */
export function joinLines(text: string): string {
  return text.replace(/^[\r\n]+|[\r\n]+(?=…?$)/g, '').replace(/[\r\n]+/g, ' / ');
}

function formatWhole(value: Json | undefined): string {
  if (Array.isArray(value) && value.some(isObject)) return value.map(formatWhole).join('; ');
  return !isObject(value) || 'op' in value ? shortHash(formatBriefly(value)) : formatFields(value);
}

function formatFields(fields: Fields): string {
  return Object.entries(fields)
    .flatMap(([field, value]) => {
      const words = formatWhole(value);
      return words === '' ? [] : `${field} ${words}`;
    })
    .join(', ');
}
