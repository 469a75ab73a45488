/**
 * Cells of CSV and tab-separated text. A spreadsheet evaluates text that starts with `=`, `+`, `-`
 * or `@`, so such text gets a leading apostrophe (the standard defence against CSV injection).
 */

export interface CellOptions {
  /** Text that is a plain number, such as `-1.5`, stays a number. */
  readonly keepsNumbers?: boolean;
}

export function spreadsheetCell(
  value: string | number,
  separator: ',' | '\t',
  { keepsNumbers = false }: CellOptions = {},
): string {
  if (typeof value === 'number') return String(value);
  const isFormula = FORMULA.test(value) && !(keepsNumbers && NUMBER.test(value));
  const text = isFormula ? `'${value}` : value;
  return NEEDS_QUOTES[separator].test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Some East Asian locales also evaluate the full-width forms. */
const FORMULA = /^[\s\p{Cc}\p{Cf}]*[=+\-@＝＋－＠]/u;
const NUMBER = /^[+-]?(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?$/i;

/** In pasted text, only a quote at the start of a cell has a meaning. */
const NEEDS_QUOTES = { ',': /[",;\t\r\n]/, '\t': /^\s*"|[\t\r\n]/ };
