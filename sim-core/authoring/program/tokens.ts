/**
 * JavaScript as tokens, for questions about code that no run has reached. The engine loads no
 * parser, so a reader of these tokens must accept that it cannot tell.
 */
import jsTokens from 'js-tokens';

export type Tokens = readonly string[];

/** Omits comments. Operators other than `=>`, `&&` and `||` are split into characters. */
export function tokenize(text: string): string[] {
  // In JavaScript, the slash in TypeScript's `n! / 2` would start a regular expression.
  const tokens = [...jsTokens(text.replace(/(?<=[\w)\]])!(?= *\/)/g, ''))];
  return tokens.flatMap(({ type, value }) => {
    if (/Comment|WhiteSpace|LineTerminator/.test(type)) return [];
    return type === 'Punctuator' ? (value.match(/=>|&&|\|\||./g) ?? []) : value;
  });
}

/** Splits the tokens from `start` at their commas, up to the bracket that closes the list. */
export function readList(tokens: Tokens, start: number): Tokens[] {
  const items: Tokens[] = [];
  let depth = 0;
  let from = start;
  let index = start;
  for (; index < tokens.length; index++) {
    const token = tokens[index] ?? '';
    if (OPENING.has(token)) depth++;
    if (CLOSING.has(token) && depth-- === 0) break;
    if (token !== ',' || depth > 0) continue;
    items.push(tokens.slice(from, index));
    from = index + 1;
  }
  return [...items, tokens.slice(from, index)];
}

const OPENING = new Set('([{');
const CLOSING = new Set(')]}');

/** Returns the texts of a string or of an array of strings, or null if the code computes them. */
export function readTexts(expression: Tokens = []): string[] | null {
  const texts = expression.filter((token) => !AROUND_TEXTS.has(token)).map(toText);
  return texts.length > 0 && texts.every((text) => text !== null) ? texts : null;
}

const AROUND_TEXTS = new Set(['[', ']', ',', 'as', 'const']);

/** Returns null for any token but a string without escapes and substitutions. */
export function toText(token: string): string | null {
  return /^['"`]/.test(token) && !/\\|\$\{/.test(token) ? token.slice(1, -1) : null;
}

/** Returns the position of the bracket that closes the one at `opening`. */
export function findClosing(tokens: Tokens, opening: number): number {
  return readList(tokens, opening + 1).reduce((end, item) => end + item.length + 1, opening);
}

/** Returns the position of the innermost bracket that is open at `index`, or -1. */
export function findOpening(tokens: Tokens, index: number): number {
  for (let depth = 0, before = index - 1; before >= 0; before--) {
    const token = tokens[before] ?? '';
    if (CLOSING.has(token)) depth++;
    if (OPENING.has(token) && depth-- === 0) return before;
  }
  return -1;
}
