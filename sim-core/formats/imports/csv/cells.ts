/** The value of a cell: a number, nil, a boolean, a collection in EDN or JSON, or else text. */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { isTooDeep, readEdnPrefix, TOO_DEEP } from '../edn/read.ts';
import { readNumber, type DecimalMark } from './numbers.ts';

const CONSTANTS = new Map<string, Json>(
  Object.entries({ '': null, nil: null, null: null, none: null, true: true, false: false }),
);

/** How R, pandas and databases export a missing value. */
const MISSING = ['NA', 'N/A', 'NaN', '\\N'];

/** @param cell has no space at its ends */
export function readCell(cell: string, decimalMark: DecimalMark | null): Result<Json> {
  if (/^[1-9]\d{0,14}$/.test(cell)) return ok(Number(cell));
  const constant = CONSTANTS.get(cell.toLowerCase());
  if (constant !== undefined) return ok(constant);
  if (MISSING.includes(cell)) return ok(null);
  // `="007"` keeps a spreadsheet from converting text.
  if (/^="[^"]*"$/.test(cell)) return ok(cell.slice(2, -1));
  if (/^(?:[[({"]|#\{)/.test(cell)) return readCollection(cell);
  return readNumber(cell, decimalMark) ?? ok(/^:\S+$/.test(cell) ? cell.slice(1) : cell);
}

/** Like `readCell`, for the strings of a key-value store, in which 1 and 2 make 12. */
export function readTextCell(cell: string): Result<Json> {
  return /^[-+\d]/.test(cell) ? ok(cell) : readCell(cell, null);
}

/** Returns an error if saving has destroyed the cell's content. */
export function refuseDamaged(cell: string): Result<never> | null {
  if (cell.includes('\ufffd'))
    return err(
      `${quoted(cell)} has lost a character to a wrong encoding. Export it again as UTF-8.`,
    );
  return /^(?:#{3,}|#N\/A|#[A-Z/\d]+[!?]|Err:\d+|=[^"].*)$/.test(cell)
    ? err(`${quoted(cell)} is a spreadsheet’s error or formula. Replace it with the value.`)
    : null;
}

/** A string of JSON or Python, perhaps as a map's key, or a word. */
const TOKEN = /("(?:[^"\\]|\\.)*"|'[^'"\\]*')(:|\s+:(?=\s))?|[^\s,"()[\]{}]+/g;

/** The function of a step, after its bracket. */
const STEP = /^[:"]?(?:r|w|append|read|write|send|poll)"?$/i;

/** JSON and Python differ from EDN only in their constants, quotes and colons. */
function readCollection(cell: string): Result<Json> {
  const edn = cell.replace(TOKEN, (token: string, text: string | undefined, _, at: number) => {
    const constant = CONSTANTS.get(token.toLowerCase());
    if (constant !== undefined) return String(constant ?? 'nil');
    const word = text === undefined ? token : `"${text.slice(1, -1)}"`;
    const isStep = STEP.test(word) && /[[\],]\s*\[\s*$/.test(cell.slice(Math.max(0, at - 8), at));
    return `${isStep ? word.toLowerCase() : word}${text === undefined ? '' : ' '}`;
  });
  // In EDN, a semicolon would start a comment.
  const read = edn.replace(/"(?:[^"\\]|\\.)*"/g, '').includes(';') ? null : readEdnPrefix(edn);
  if (read?.rest.trim() === '') return ok(read.value);
  if (isTooDeep(edn)) return err(TOO_DEEP);
  return err(
    `${quoted(cell)} is not one whole value, such as [1 2]. ` +
      'If a cell contains the separator, put the cell in double quotes.',
  );
}
