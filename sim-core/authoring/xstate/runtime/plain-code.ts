/** The text of a machine's function and of its helpers, without comments and prose. */
import { findClosing, tokenize, type Tokens } from '../../program/tokens.ts';
import type { MachineSource } from './definition.ts';

const WORD = /^[\p{L}\p{N}_$]/u;

/** Has spaces only between words. A string is empty unless it is one word. */
export function toPlainCode(text: string): string {
  return joinTokens(toPlainTokens(text));
}

export function toPlainTokens(text: string): Tokens {
  return omitGuards(tokenize(text)).flatMap((token) => {
    if (token.length === 1 || /^(['"])[\w$]*\1$/.test(token)) return token;
    // A template becomes the list of its substitutions.
    if (token.startsWith('}')) return token.endsWith('${') ? ',' : ']';
    if (token.startsWith('`') && token.endsWith('${')) return '[';
    return /^['"`/]/.test(token) ? `''` : token;
  });
}

/** Leaves out what the compiler has added, so that a file reads like an imported protocol. */
function omitGuards(tokens: Tokens): Tokens {
  const omitted = new Set<number>();
  for (const index of tokens.keys())
    for (const [from, to] of listAdded(tokens, index))
      for (let one = from; one <= to; one++) omitted.add(one);
  return tokens.filter((_, index) => !omitted.has(index));
}

type Span = readonly [first: number, last: number];

function listAdded(tokens: Tokens, index: number): Span[] {
  if (tokens[index] === 'const' && tokens[index + 1] === '$depth') return listTry(tokens, index);
  const name = tokens[index] === '$guards' && tokens[index + 2];
  if (name === 'outer' && tokens[index + 4] === '(')
    return [[index, findClosing(tokens, index + 4)]];
  if (name !== 'checkValue' && name !== 'attempt') return [];
  const opening = index + (name === 'attempt' ? 7 : 4);
  if (tokens[opening] !== '(') return [[index, index + 2]];
  return [
    [index, opening],
    [findClosing(tokens, opening), findClosing(tokens, index + 3)],
  ];
}

/** A function's body is in a `try` that counts the depth of calls. */
function listTry(tokens: Tokens, start: number): Span[] {
  const opening = tokens.indexOf('try', start) + 1;
  const first = tokens.indexOf(';', opening) + 1;
  const closing = findClosing(tokens, opening);
  const isArrow = tokens[start - 2] === '=>' && tokens[first] === 'return';
  const extra = isArrow && findEnd(tokens, first) === closing ? 1 : 0;
  return [
    [start - extra, first - 1 + extra],
    [closing, findClosing(tokens, closing + 2) + extra],
  ];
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

  /** Returns the constant of that name, if it is a table or a list of functions. */
  listTables(name: string): readonly string[] {
    const { tokens, found } = this;
    const isCode = (token: string, index: number, all: Tokens): boolean =>
      token === '=>' ||
      (token === ')' && all[index + 1] === '{') ||
      (/^[,\]}]$/.test(all[index + 1] ?? '') && this.list(token, false).length > 0);
    const read = (start: number): string[] => {
      if (tokens[start + 1] !== '=' || !/^[[{]$/.test(tokens[start + 2] ?? '')) return [];
      const table = tokens.slice(start, findClosing(tokens, start + 2) + 1);
      return table.some(isCode) ? [joinTokens(table)] : [];
    };
    const texts = found.get(`${name}[`) ?? (this.places.get(name) ?? []).flatMap(read);
    found.set(`${name}[`, texts);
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

const TABLE = /(?<![\w$.])([\w$]+)(?:\[|\.(?:some|every|filter|find|map|reduce|forEach)\()/g;

const HELPERS = new WeakMap<object, Helpers>();

/** Returns the functions that plain code names, directly or through each other. */
export function listHelpers({ text, functions }: MachineSource, code: string): string[] {
  if (text === '' || code === '') return [];
  const known = HELPERS.get(functions);
  const helpers = known?.text === text ? known : new Helpers(text);
  HELPERS.set(functions, helpers);
  const found = new Set([code]);
  // The loop also reaches the functions that it adds.
  for (const caller of found) {
    for (const [, name = ''] of caller.matchAll(TABLE))
      for (const one of helpers.listTables(name)) found.add(one);
    for (const [, dot, name = '', call] of caller.matchAll(/(\.?)([\w$]+)(\)?\()?/g))
      for (const one of helpers.list(name, Boolean(dot && call))) found.add(one);
  }
  return [...found].slice(1);
}
