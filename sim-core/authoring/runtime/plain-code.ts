/** The text of a machine's function and of its helpers, without comments and prose. */
import { findClosing, tokenize, type Tokens } from '../program/tokens.ts';
import type { MachineSource } from './machine-definition.ts';

const WORD = /^[\p{L}\p{N}_$]/u;

/** Has spaces only between words. A string is empty unless it is one word. */
export function toPlainCode(text: string): string {
  return joinTokens(toPlainTokens(text));
}

export function toPlainTokens(text: string): Tokens {
  return omitDepths(omitWatches(tokenize(text))).flatMap((token) => {
    if (token.length === 1 || /^(['"])[\w$]*\1$/.test(token)) return token;
    // A template becomes the list of its substitutions.
    if (token.startsWith('}')) return token.endsWith('${') ? ',' : ']';
    if (token.startsWith('`') && token.endsWith('${')) return '[';
    return /^['"`/]/.test(token) ? `''` : token;
  });
}

/** The compiler's `$guards.outer && (…)` has the name of each variable as a string. */
function omitWatches(tokens: Tokens): Tokens {
  let end = -1;
  return tokens.filter((token, index) => {
    if (token === '$guards' && tokens[index + 2] === 'outer' && tokens[index + 4] === '(')
      end = findClosing(tokens, index + 4);
    return index > end;
  });
}

/** The compiler puts a function's body in a `try` that counts the depth of calls. */
function omitDepths(tokens: Tokens): Tokens {
  const omitted = new Set<number>();
  const omit = (from: number, to: number): void => {
    for (let index = from; index <= to; index++) omitted.add(index);
  };
  for (const [index, token] of tokens.entries()) {
    if (token !== 'const' || tokens[index + 1] !== '$depth') continue;
    const opening = tokens.indexOf('try', index) + 1;
    const [first, closing] = [tokens.indexOf(';', opening) + 1, findClosing(tokens, opening)];
    const isArrow = tokens[index - 2] === '=>' && tokens[first] === 'return';
    const extra = isArrow && findEnd(tokens, first) === closing ? 1 : 0;
    omit(index - extra, first - 1 + extra);
    omit(closing, findClosing(tokens, closing + 2) + extra);
  }
  return tokens.filter((_, index) => !omitted.has(index));
}

export function joinTokens(tokens: Tokens): string {
  const isApart = (index: number): boolean => isWord(tokens[index - 1]) && isWord(tokens[index]);
  return tokens.map((token, index) => (isApart(index) ? ` ${token}` : token)).join('');
}

export function isWord(token = ''): boolean {
  return WORD.test(token);
}

/** Returns the position after the expression that begins at `start`. */
export function findEnd(tokens: Tokens, start: number): number {
  let index = start;
  for (; !/^(?:[,;)\]}]|const|let|var|)$/.test(tokens[index] ?? ''); index++)
    if (/^[([{]$/.test(tokens[index] ?? '')) index = findClosing(tokens, index);
  return index;
}

/** The named functions of a protocol's code. */
class Helpers {
  private readonly tokens: Tokens;
  /** The positions of each word. */
  private readonly places = new Map<string, number[]>();
  private readonly found = new Map<string, readonly string[]>();

  constructor(readonly text: string) {
    this.tokens = toPlainTokens(text);
    for (const [index, token] of this.tokens.entries()) {
      if (!isWord(token) || !/^[(=:]$/.test(this.tokens[index + 1] ?? '')) continue;
      if (!this.places.get(token)?.push(index)) this.places.set(token, [index]);
    }
  }

  /** @param isCalled true for `.name(`, which may also be a method */
  list(name: string, isCalled: boolean): readonly string[] {
    const key = isCalled ? `.${name}` : name;
    const isDeclared = (index: number): boolean =>
      /^(?:function|const|let|var)$/.test(this.tokens[index - 1] ?? '');
    const texts =
      this.found.get(key) ??
      (this.places.get(name) ?? [])
        .filter((index) => isCalled || isDeclared(index))
        .flatMap((index) => this.read(index));
    this.found.set(key, texts);
    return texts;
  }

  /** Returns the function whose name is at `start`, if there is one. */
  private read(start: number): string[] {
    const { tokens } = this;
    const isValue = tokens[start + 1] !== '(';
    const first = start + (isValue ? 2 : 1);
    const after = (tokens[first] === '(' ? findClosing(tokens, first) : first) + 1;
    const isFunction = tokens[first] === 'function' || tokens[after] === (isValue ? '=>' : '{');
    if (!isFunction) return [];
    const end = isValue ? findEnd(tokens, first) : findClosing(tokens, after) + 1;
    return [joinTokens(tokens.slice(start, end))];
  }
}

const HELPERS = new WeakMap<object, Helpers>();

/** Returns the functions that plain code names, directly or through each other. */
export function listHelpers({ text, functions }: MachineSource, code: string): string[] {
  if (text === '' || code === '') return [];
  const known = HELPERS.get(functions);
  const helpers = known?.text === text ? known : new Helpers(text);
  HELPERS.set(functions, helpers);
  const found = new Set([code]);
  // The loop also reaches the functions that it adds.
  for (const caller of found)
    for (const [, dot, name = '', call] of caller.matchAll(/(\.?)([\w$]+)(\)?\()?/g))
      for (const one of helpers.list(name, Boolean(dot && call))) found.add(one);
  return [...found].slice(1);
}
