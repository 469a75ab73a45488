/**
 * What readers of packs and of answers share: the head of a file, texts, and fields that a later
 * version may have added, which are ignored with a sentence.
 */
import * as z from 'zod/mini';
import {
  asWhole,
  asWord,
  isObject,
  strangeWords,
  wrongField,
  type Fields,
} from '../base/fields.ts';
import { readJson } from '../base/json-text.ts';
import type { Json } from '../base/json.ts';
import { count } from '../base/numbers-in-words.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';

export interface FileKind {
  readonly format: string;
  readonly version: number;
  /** "a pack", "a file of answers" */
  readonly called: string;
  readonly largest: number;
}

/** Those that people take for one another, by their formats. */
const OTHERS: Readonly<Record<string, string>> = {
  'lightcone-pack': 'It is a pack, which holds a course.',
  'lightcone-answers': 'It holds what a student has answered.',
  'lightcone-run': 'It is a run; the page opens it.',
  'lightcone-recording': 'It is a recording of a run; the page opens it.',
  'lightcone-history': 'It is a history of calls, for “lightcone judge”.',
};

/**
 * The first Lightcone format that a text declares, even if the text is damaged; null if none. A
 * mention within a string does not match, because its quotes are escaped.
 */
export function detectFormat(text: string): string | null {
  return /"format"\s*:\s*"\s*(lightcone-[a-z]+)\s*"/i.exec(text)?.[1]?.toLowerCase() ?? null;
}

/** The file's object, if it is of this kind and of a version that can be read. */
export function openObject(text: string, kind: FileKind): Result<Fields> {
  const { format, version, called, largest } = kind;
  if (text.length > largest) {
    const most = `${called} has at most ${largest}`;
    return wrong(`This file has ${text.length} characters; ${most}.`);
  }
  const read = readJson(text);
  if (!read.ok) return wrong(`This file cannot be read as ${called}. ${read.error}`);
  const { value } = read.value;
  if (!isObject(value)) return wrong(`This file is not ${called}: there is no JSON object in it.`);
  const given = asWord(value['format'] ?? null, Object.keys(OTHERS));
  if (given !== format) {
    const other = typeof given === 'string' && Object.hasOwn(OTHERS, given) ? OTHERS[given] : null;
    const what = other ?? `Its format should be ${format}, and is ${quoted(given)}.`;
    return wrong(`This file is not ${called}. ${what}`);
  }
  const its = asWhole(value['version'] ?? null);
  if (its === version) return ok(value);
  const isNewer = typeof its === 'number' && its > version;
  return wrong(
    isNewer
      ? `This file was made by a newer Lightcone: its version is ${its}, and this one reads ` +
          `version ${version}. Load the page again, or install the newer one.`
      : `The version of this file should be ${version}, and is ${quoted(its)}.`,
  );
}

/** Takes out what is checked, and says what is ignored. One that is misspelt is refused. */
export function checked<Schema extends z.ZodMiniObject>(
  schema: Schema,
  fields: Fields,
  notices: Notices,
  beside: readonly string[] = [],
): Result<z.output<Schema>> {
  const known = [...Object.keys(schema.shape), ...beside];
  const misspelt = wrongField(fields, known, known, (field) => notices.ignore(field));
  if (misspelt !== null) return wrong(strangeWords('There is no field', misspelt, known));
  const outcome = schema.safeParse(withNumbers(fields));
  if (outcome.success) return ok(outcome.data);
  return wrong(outcome.error.issues[0]?.message ?? 'This is not what was expected.');
}

const NUMBERS = ['seed', 'minutes', 'engine', 'choice', 'often', 'hints'];

/** "7" is 7 where only a number can be meant. */
function withNumbers(fields: Fields): Fields {
  const numbers = NUMBERS.filter((field) => Object.hasOwn(fields, field));
  const read = numbers.map((field) => [field, asWhole(fields[field] ?? null)] as const);
  return { ...fields, ...Object.fromEntries(read) };
}

/** A teacher's or a student's own words: any letters, on as many lines as they like. */
export function words(what: string, most: number, least = 0) {
  const error = `${what} should be a text of ${least > 0 ? 'one to' : 'up to'} ${most} characters.`;
  const rules = [z.minLength(least, { error }), z.maxLength(most, { error })] as const;
  return z.string({ error }).check(...rules);
}

/** What was ignored, in sentences: a field that many steps have is told of once. */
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
      return `This Lightcone does not know the field ${quoted(field)}: it is ignored${where}.`;
    });
    const many = ignored.slice(MOST_TOLD).length;
    const more = many > 0 ? [`So are ${count(many, 'other field')}.`] : [];
    return [...this.others.slice(0, MOST_TOLD), ...ignored.slice(0, MOST_TOLD), ...more];
  }
}

const MOST_TOLD = 5;

/** Where in a list the trouble is. */
export function inItem(what: string, place: number, error: string): string {
  return `${what} ${place + 1}: ${error}`;
}

export function listIn(fields: Fields, name: string, most: number): Result<readonly Json[]> {
  const list = fields[name];
  return Array.isArray(list) && list.length <= most
    ? ok(list as readonly Json[]) // A list of JSON has JSON in it.
    : wrong(`“${name}” should be a list of at most ${most}.`);
}
