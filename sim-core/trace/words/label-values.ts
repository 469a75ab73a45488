/** Values in the labels of a diagram. */
import { isObject, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { shorten } from '../../conventions/packed.ts';

/** Longer values are truncated. The table and the inspector show them in full. */
export const MAX_VALUE_LENGTH = 22;

/** Formats a reply's value, or its request number if requests are numbered. */
export function formatReply(data: Json): string {
  const number = isObject(data) ? formatIfPresent(data['number']) : null;
  return number === null ? formatReplyValue(data) : `reply ${number}`;
}

function formatReplyValue(data: Json): string {
  if (!isObject(data)) return data === null ? 'ok' : formatValue(data);
  const { error, content, value } = data;
  if (error !== undefined && error !== null) return formatValue(error);
  const answer = content ?? value;
  return answer === undefined || answer === null ? 'ok' : formatValue(answer);
}

export function formatValue(value: Json): string {
  const text = isObject(value)
    ? formatRecord(value)
    : typeof value === 'string'
      ? value
      : isStringList(value)
        ? value.join(' ')
        : JSON.stringify(value);
  return shorten(text, MAX_VALUE_LENGTH);
}

/** True for a list of strings, which is shown without quotes: `queued accepted`. */
function isStringList(value: Json): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && typeof value[0] === 'string';
}

/** Formats the fields that fit: `granted true, owner A`. Long ones, such as hashes, are omitted. */
function formatRecord(record: Fields): string {
  const formatted = Object.entries(record).flatMap(([field, fieldValue]) =>
    formatField(field, fieldValue),
  );
  let room = MAX_VALUE_LENGTH;
  const fitting = new Set<string>();
  for (const words of formatted.toSorted((a, b) => a.length - b.length)) {
    if (fitting.size > 0 && words.length > room) break;
    fitting.add(words);
    room -= words.length + 2;
  }
  return formatted.filter((words) => fitting.has(words)).join(', ');
}

function formatField(field: string, fieldValue: Json): string[] {
  const words = formatIfPresent(fieldValue);
  return words === null ? [] : [`${field} ${words}`];
}

export function formatIfPresent(value: Json | undefined): string | null {
  return value === undefined || value === null ? null : formatValue(value);
}
