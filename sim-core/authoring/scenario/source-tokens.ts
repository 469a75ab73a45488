/**
 * A protocol's source as tokens, for questions about code that no run has reached. The scenario
 * loads no parser, so a reader of these tokens must accept that it cannot tell.
 */
import { unpackCode } from '../../spec/protocol-code.ts';
import { IMPORTS_MARK, splitSource, type Carried } from '../../spec/protocol-source.ts';

export type Tokens = readonly string[];

const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const TEXT = /'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/;
/** Up to the end of a template, or to its next substitution. */
const TEMPLATE = /[`}](?:\\[^]|[^`\\$]|\$(?!\{))*(?:`|\$\{)?/y;
const REGEX = /\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/[\\\n])+\//y;
const OTHER = /[\p{L}\d_$#]+|=>|&&|\|\||\S/u;
const TOKEN = new RegExp(`${COMMENT.source}|(${TEXT.source}|${OTHER.source})`, 'gu');
/** After any other token, a slash divides. */
const BEFORE_REGEX = /^(?:[([{,;:=?]|=>|&&|\|\||return|)$/;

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

/** A regular expression is one token, and so is each piece of a template around its code. */
function tokenize(text: string): string[] {
  const tokens: string[] = [];
  /** For each open brace, whether it starts a substitution. */
  const braces: boolean[] = [];
  const scanner = new RegExp(TOKEN);
  for (let match = scanner.exec(text); match; match = scanner.exec(text)) {
    const [, start] = match;
    if (start === undefined) continue;
    if (start === '{') braces.push(false);
    const isTemplate = start === '`' || (start === '}' && braces.pop() === true);
    // TypeScript also has “!” after an operand.
    const before = tokens.at(tokens.at(-1) === '!' ? -2 : -1) ?? '';
    const pattern = isTemplate ? TEMPLATE : start === '/' && BEFORE_REGEX.test(before) && REGEX;
    if (pattern) pattern.lastIndex = match.index;
    const token = (pattern && pattern.exec(text)?.[0]) || start;
    if (isTemplate && token.endsWith('${')) braces.push(true);
    scanner.lastIndex = match.index + token.length;
    tokens.push(token);
  }
  return tokens;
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
