/**
 * Numbers as spreadsheets format them: `1,5`, `1.234,5`, `1 234` or `1.00E+03`. `1,234` has two
 * readings, so the file's other numbers must show its decimal mark.
 */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { convertAtom } from '../edn/atoms.ts';

/** The mark before a fraction. With `none`, both marks separate thousands. */
export type DecimalMark = '.' | ',' | 'none';

const WHOLE = String.raw`(0|[1-9]\d*|[1-9]\d{0,2}([., '’\u00a0\u202f])\d{3}(?:\3\d{3})*)`;
const NUMBER = new RegExp(String.raw`^([-+−]?)${WHOLE}(?:([.,])(\d+))?([eE][-+]?\d{1,3})?$`);
const AMBIGUOUS = /^[-+−]?[1-9]\d{0,2}([.,])\d{3}$/;

/** Returns the mark that all unambiguous numbers agree on, or null. */
export function findDecimalMark(cells: readonly string[], separator: string): DecimalMark | null {
  const marks = new Set<DecimalMark>();
  for (const cell of cells) {
    if (!/[.,]/.test(cell) || AMBIGUOUS.test(cell)) continue;
    const [, , , grouping, mark] = NUMBER.exec(cell) ?? [];
    if (mark === '.' || (!mark && grouping === ',')) marks.add('.');
    if (mark === ',' || (!mark && grouping === '.')) marks.add(',');
  }
  if (marks.size > 0) return marks.size === 1 ? [...marks][0]! : null;
  // Programs write commas between cells, and a point in a number.
  const hasComma = cells.some((cell) => cell.includes(',') && AMBIGUOUS.test(cell));
  return separator === ',' && !hasComma ? '.' : null;
}

/** Returns null if the cell is not a number. Digits with a leading zero, such as 007, are text. */
export function readNumber(cell: string, decimalMark: DecimalMark | null): Result<Json> | null {
  const [, sign, whole, grouping, mark, fraction = '', exponent = ''] = NUMBER.exec(cell) ?? [];
  if (whole === undefined || (mark && mark === grouping)) return null;
  const minus = sign === '' || sign === '+' ? '' : '-';
  const digits = whole.replace(/\D/g, '');
  const doubtful = AMBIGUOUS.exec(cell)?.[1];
  if (doubtful) {
    const large = minus + digits + fraction;
    const small = `${large.slice(0, -3)}.${large.slice(-3)}`;
    if (decimalMark !== null) return ok(Number(doubtful === decimalMark ? small : large));
    return err(`${quoted(cell)} may mean ${Number(small)} or ${large}. ${ADVICE}`);
  }
  const isWhole = /^0*$/.test(fraction) && exponent === '';
  return ok(convertAtom(minus + digits + (isWhole ? '' : `.${fraction}${exponent}`)));
}

const ADVICE = 'Save the numbers without thousands separators, and not with three decimals.';

/** Refuses a number such as 1.23457E+15, whose last digits a spreadsheet has dropped. */
export function refuseRounded(cell: string): Result<never> | null {
  const [, fraction = '', exponent = '0'] = /^[-+−]?\d(?:[.,](\d+))?E\+(\d+)$/.exec(cell) ?? [];
  return Number(exponent) > fraction.length
    ? err(`${quoted(cell)} may be rounded. Format the column to show all digits, and save again.`)
    : null;
}
