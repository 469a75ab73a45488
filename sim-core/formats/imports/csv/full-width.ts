/**
 * Full-width characters in a CSV history, which an input method types unasked. A number, a keyword
 * or a collection reads as it looks. Any other cell is the user's text, and stays as it is.
 */
import { hasFullWidth, toHalfWidth } from '../../../base/text/characters.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, withLine, type Result } from '../../../base/result.ts';
import type { Row } from './table.ts';

/** Separators that only a history may have. */
export const FULL_WIDTH_SEPARATORS = ['，', '；', '｜', '、'];

const NOT_TEXT = /^(?:[-+−\d][-+\d.,:'TZe ]*|:\S+|nil|null|none|true|false|yes|no|N\/?A|NaN)$/i;
const COLLECTION = /^#?[[({].*[\])}]$/s;
/** With an input method, the keys for these signs give other characters in a number or a list. */
const SIGNS = new Map([
  ['ー', '-'],
  ['。', '.'],
  ['、', ','],
  ['「', '['],
  ['」', ']'],
  ['【', '['],
  ['】', ']'],
]);

/** @param column Jepsen's name for the cell's column */
export function narrowCell(cell: string, column: string | undefined): string {
  if (column === 'type' || column === 'f') return toHalfWidth(cell);
  const narrow = toHalfWidth(cell);
  const signed = narrow.replace(/./g, (character) => SIGNS.get(character) ?? character);
  // In text, `「甲」` is a quotation.
  if (/\d/.test(signed) && /^[-+\d.,[\] ]+$/.test(signed)) return signed;
  if (NOT_TEXT.test(narrow)) return narrow;
  if (!COLLECTION.test(narrow)) return cell;
  return cell.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|([^"']+)/g, (all, unquoted?: string) => {
    return unquoted === undefined ? all : toHalfWidth(all);
  });
}

/** Returns an error for a row that mixes separators, or for two texts that look like one. */
export function findWidthProblem(
  rows: readonly Row[],
  columns: readonly string[],
): Result<never> | null {
  return (
    findMixedSeparator(rows, columns) ??
    findLookalike(rows, columns.indexOf('process')) ??
    findLookalike(rows, columns.indexOf('key')) ??
    findLookalike(rows, columns.indexOf('value'))
  );
}

function findMixedSeparator(
  rows: readonly Row[],
  columns: readonly string[],
): Result<never> | null {
  const words = ['type', 'f'].map((name) => columns.indexOf(name)).filter((at) => at >= 0);
  for (const { line, cells } of rows) {
    const joined = cells.find((cell, at) => {
      if (!/[,;|，；｜、]/.test(cell)) return false;
      return words.includes(at) || (at < Math.max(...words) && JOINED_TYPE.test(toHalfWidth(cell)));
    });
    if (joined === undefined) continue;
    const problem = `${quoted(joined)} is several cells, because the file mixes separators`;
    return err(withLine(line, `${problem}, such as “,” and the full-width “，”. Use only one.`));
  }
  return null;
}

const JOINED_TYPE = /[,;|、]\s*:?(?:invoke|ok|fail|info)\b/i;

/** `k１` and `k1` may be a slip of the keyboard, or the very difference that a test looks for. */
function findLookalike(rows: readonly Row[], column: number): Result<never> | null {
  const spellings = new Map<string, string>();
  for (const { line, cells } of rows) {
    const cell = cells[column] ?? '';
    const narrow = toHalfWidth(cell);
    const first = spellings.get(narrow) ?? cell;
    spellings.set(narrow, first);
    const wide = hasFullWidth(cell) ? cell : first;
    // Quotation marks say that the text is meant as it is.
    if (first === cell || wide.includes('"')) continue;
    const problem = `${quoted(cell)} differs from ${quoted(first)} only in full-width characters.`;
    const advice = `Spell both alike. If they do differ, type ${quoted(`="${wide}"`)}.`;
    return err(withLine(line, `${problem} ${advice}`));
  }
  return null;
}
