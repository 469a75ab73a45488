/** Amount parsing, compatible with Python's `int`. */

export type Amount = {
  readonly amount: number;
  /** Set if the amount is a percentage of the source's peers. */
  readonly percent?: true;
};

/** An optional sign, then digits with single underscores between them. Trim the text first. */
const INT = /^[+-]?\d+(?:_\d+)*$/;

/** Parses an integer with an optional trailing %. Returns null if `int` would reject it. */
export function parseAmount(text: string): Amount | null {
  const percent = text.endsWith('%');
  const digits = toAsciiDigits(strip(percent ? text.slice(0, -1) : text));
  if (!INT.test(digits)) return null;
  // Any amount above the number of peers means all of them, so clamping changes nothing.
  const read = Number(digits.replaceAll('_', ''));
  const amount = Math.max(-MAX_AMOUNT, Math.min(MAX_AMOUNT, read)) + 0;
  return percent ? { amount, percent } : { amount };
}

const MAX_AMOUNT = 1_000_000_000;

/**
 * Converts digits to ASCII. `int` accepts the digits of every script, ２ as well as 2. Unicode
 * encodes each script's digits consecutively, from 0 to 9.
 */
function toAsciiDigits(text: string): string {
  return text.replaceAll(/\p{Nd}/gu, (digit) => {
    const code = digit.codePointAt(0) ?? 0;
    let zero = code;
    while (isDigit(zero - 1)) zero--;
    return String((code - zero) % 10);
  });
}

function isDigit(code: number): boolean {
  return /^\p{Nd}$/u.test(String.fromCodePoint(code));
}

/** Strips the characters that Python treats as white space from both ends. */
function strip(text: string): string {
  const chars = [...text];
  const first = chars.findIndex((char) => !isSpace(char));
  return first < 0
    ? ''
    : chars.slice(first, chars.findLastIndex((char) => !isSpace(char)) + 1).join('');
}

/**
 * True for Python's white space. Unlike JavaScript's, it excludes the byte order mark and includes
 * the separators U+001C to U+001F and U+0085.
 */
function isSpace(char: string): boolean {
  const code = char.charCodeAt(0);
  const isSeparator = (code >= 0x1c && code <= 0x1f) || code === 0x85;
  return isSeparator || (char !== '\ufeff' && char.trim() === '');
}
