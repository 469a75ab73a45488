/**
 * Parsing helpers shared by packs and answers: the file header, free text, and unknown fields. A
 * later version may have added a field, so unknown fields are ignored with a notice.
 */
import * as z from 'zod/mini';
import {
  coerceInteger,
  coerceKeyword,
  isObject,
  describeUnknownField,
  findMisspeltField,
  type Fields,
} from '../base/text/fields.ts';
import { readJson } from '../base/text/json-text.ts';
import type { Json } from '../base/json.ts';
import { count } from '../base/text/format.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { parseWith } from '../spec/field-schemas.ts';

export interface FileKind {
  readonly format: string;
  readonly version: number;
  /** Name used in error messages: "a pack", "an answers file". */
  readonly displayName: string;
  readonly maxSize: number;
}

/** Hints for file formats that are easily confused. */
const FORMAT_HINTS: Readonly<Record<string, string>> = {
  'lightcone-pack': 'It is a course pack.',
  'lightcone-answers': 'It contains a student’s answers.',
  'lightcone-run': 'It is a run file. Open it on the page.',
  'lightcone-recording': 'It is a recording. Open it on the page.',
  'lightcone-history': 'It is an operation history. Check it with “lightcone judge”.',
};

/**
 * The first Lightcone format that a text declares, even if the text is damaged; null if none. A
 * mention within a string does not match, because its quotes are escaped.
 */
export function detectFormat(text: string): string | null {
  return /"format"\s*:\s*"\s*(lightcone-[a-z]+)\s*"/i.exec(text)?.[1]?.toLowerCase() ?? null;
}

/** Parses a file's top-level object, and checks its format and version. */
export function openObject(text: string, kind: FileKind): Result<Fields> {
  const { format, version, displayName, maxSize } = kind;
  if (text.length > maxSize) {
    const max = `The maximum for ${displayName} is ${maxSize}`;
    return err(`This file has ${text.length} characters. ${max}.`);
  }
  const read = readJson(text);
  if (!read.ok) return err(`This file cannot be read as ${displayName}. ${read.error}`, read);
  const { value } = read.value;
  if (!isObject(value))
    return err(`This file is not ${displayName}: it does not contain a JSON object.`);
  const given = coerceKeyword(value['format'] ?? null, Object.keys(FORMAT_HINTS));
  if (given !== format) {
    const other =
      typeof given === 'string' && Object.hasOwn(FORMAT_HINTS, given) ? FORMAT_HINTS[given] : null;
    const mismatch = `Its format should be ${format}, not ${quoted(given)}.`;
    const what = other ?? (given === null ? '“format” is missing.' : mismatch);
    return err(`This file is not ${displayName}. ${what}`);
  }
  const fileVersion = coerceInteger(value['version'] ?? null);
  if (fileVersion === version) return ok(value);
  if (fileVersion === null) return err(`“version” is missing. Set it to ${version}.`);
  const isNewer = typeof fileVersion === 'number' && fileVersion > version;
  return err(
    isNewer
      ? `This file was created by a newer version of Lightcone (file version ${fileVersion}). ` +
          `This one reads version ${version}. Reload the page or upgrade Lightcone.`
      : `The version of this file should be ${version}, not ${quoted(fileVersion)}.`,
  );
}

/**
 * Validates fields against a schema. A likely misspelling is an error. Other unknown fields are
 * ignored with a notice.
 */
export function parseFields<Schema extends z.ZodMiniObject>(
  schema: Schema,
  fields: Fields,
  notices: Notices,
  alsoKnown: readonly string[] = [],
): Result<z.output<Schema>> {
  const known = [...Object.keys(schema.shape), ...alsoKnown];
  const misspelt = findMisspeltField(fields, known, known, (field) => notices.ignore(field));
  if (misspelt !== null) return err(describeUnknownField('Unknown field', misspelt, known));
  return parseWith(schema, withNumbers(fields));
}

const NUMBERS = [
  'seed',
  'minutes',
  'engine',
  'choice',
  'often',
  'hints',
  'level',
  'count',
  'number',
  'reading',
];

/** Converts "7" to 7 in numeric fields. */
function withNumbers(fields: Fields): Fields {
  const numbers = NUMBERS.filter((field) => Object.hasOwn(fields, field));
  const read = numbers.map((field) => [field, coerceInteger(fields[field] ?? null)] as const);
  return { ...fields, ...Object.fromEntries(read) };
}

/** Schema for free text from a teacher or student, with any characters and any number of lines. */
export function freeText(what: string, max: number, min = 0) {
  const error = `${what} should be a string of ${min > 0 ? '1 to' : 'up to'} ${max} characters.`;
  const rules = [z.minLength(min, { error }), z.maxLength(max, { error })] as const;
  return z.string({ error }).check(...rules);
}

/** Collects notices about ignored content. A field that occurs many times is reported once. */
export class Notices {
  private readonly fields = new Map<string, number>();
  private readonly others: string[] = [];

  ignore(field: string): void {
    this.fields.set(field, (this.fields.get(field) ?? 0) + 1);
  }

  add(sentence: string): void {
    this.others.push(sentence);
  }

  sentences(): readonly string[] {
    const ignored = [...this.fields].map(([field, times]) => {
      const where = times === 1 ? '' : `, ${count(times, 'time')}`;
      return `Unknown field ${quoted(field)} is ignored${where}.`;
    });
    const many = ignored.slice(MAX_NOTICES).length;
    const more = many > 0 ? [`Also ignored: ${count(many, 'other field')}.`] : [];
    return [...this.others.slice(0, MAX_NOTICES), ...ignored.slice(0, MAX_NOTICES), ...more];
  }
}

const MAX_NOTICES = 5;

/** Prefixes an error with the position of the list item. */
export function atItem(what: string, index: number, error: string): string {
  return `${what} ${index + 1}: ${error}`;
}

export function readList(fields: Fields, name: string, max: number): Result<readonly Json[]> {
  const list = fields[name];
  return Array.isArray(list) && list.length <= max
    ? ok(list as readonly Json[]) // The items of a JSON array are JSON.
    : err(`“${name}” should be a list of at most ${max} items.`);
}
