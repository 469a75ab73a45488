/**
 * A protocol's source as tokens, for questions about code that no run has reached. The scenario
 * loads no parser, so a reader of these tokens must accept that it cannot tell.
 */
import jsTokens from 'js-tokens';
import { unpackCode } from '../../spec/protocol-code.ts';
import { IMPORTS_MARK, splitSource, type Carried } from '../../spec/protocol-source.ts';

export type Tokens = readonly string[];

/** Includes the imported code, and omits comments. Returns null if the source is not known. */
export function readTokens(code: string | null): Tokens | null {
  const source = code === null ? null : unpackCode(code);
  if (!source?.ok) return null;
  const { main, rest } = splitSource(source.value);
  // The protocol has loaded, so its imports are valid.
  const carried = rest === '' ? null : (JSON.parse(rest.slice(IMPORTS_MARK.length)) as Carried);
  const files = (carried?.files ?? []).map(({ text }) => text);
  return [main, ...files, carried?.packages?.script ?? ''].flatMap(tokenize);
}

/** Operators other than `=>`, `&&` and `||` are split, so `?.` has both a branch and a dot. */
function tokenize(text: string): string[] {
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
  let [depth, from, index] = [0, start, start];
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

const [OPENING, CLOSING] = [new Set('([{'), new Set(')]}')];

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
