/**
 * File layouts shared by histories and recordings: one object with a list of `events`, JSON Lines,
 * or a bare list. The last two may start with a header that has the object's other fields.
 */
import { isObject, type Fields } from '../../base/text/fields.ts';
import { readJsonLog, type JsonText, type LogSyntax } from '../../base/text/json-text.ts';
import type { Json } from '../../base/json.ts';
import { err, ok, withLine, type Result } from '../../base/result.ts';

export interface FileLayout extends LogSyntax {
  /** Defaults for the fields that a header may omit. */
  readonly defaults: Fields;
  readonly headerFields: readonly string[];
  /** Fields that every event has and a header lacks. */
  readonly eventFields: readonly string[];
}

/** Returns a file of any layout as one object with `events`. The caller validates it. */
export function readEventFile(text: string, layout: FileLayout): Result<JsonText> {
  const read = readJsonLog(text, layout);
  if (!read.ok) return read;
  const { value, lineOf } = read.value;
  const isSingleEvent = hasAny(value, layout.eventFields) && !hasAny(value, ['format', 'events']);
  // A harness that stopped before its first event has written only the header line.
  const isBareHeader =
    isObject(value) &&
    hasAny(value, layout.headerFields) &&
    !hasAny(value, ['format', 'events']) &&
    Object.keys(value).every((field) => layout.headerFields.includes(field));
  const items: Json = isSingleEvent || isBareHeader ? [value] : value;
  if (!Array.isArray(items) || !isObject(items[0])) return read;
  const isHeader = (item: Json): boolean =>
    hasAny(item, layout.headerFields) && !hasAny(item, layout.eventFields);
  const start = isHeader(items[0]) ? 1 : 0;
  const header: Fields = start === 1 ? items[0] : {};
  const events: readonly Json[] = items.slice(start);
  if (Array.isArray(header['events']) && header['events'].length > 0) {
    return err(
      `The object on line ${lineOf(0)} has its own “events”, so it should be the whole file. ` +
        'Put each such object in a separate file.',
      { line: lineOf(0) },
    );
  }
  const misplaced = events.findIndex((event) => isHeader(event) && hasAny(event, ['format']));
  if (misplaced >= 0) {
    return err(withLine(lineOf(start + misplaced), 'only the first line may be a header.'));
  }
  return ok({
    value: { ...layout.defaults, ...header, events },
    lineOf: (event) => lineOf(start + event),
  });
}

/** Converts an integer that serves as a name to its digits. Other values stay unchanged. */
export function integerToText(value: Json): Json {
  return Number.isInteger(value) ? String(value) : value;
}

function hasAny(value: Json, fields: readonly string[]): boolean {
  return isObject(value) && fields.some((field) => Object.hasOwn(value, field));
}
