/**
 * EDN reader (https://github.com/edn-format/edn), for data as Clojure prints it. The values are
 * JSON: keywords, symbols and characters become texts, sets become sorted lists, and tags are
 * dropped. The reader keeps its own stack, and takes time linear in the text.
 */
import { MAX_DEPTH } from '../../../base/json-text.ts';
import type { Json } from '../../../base/json.ts';
import { err, ok, withLine, type Problem, type Result } from '../../../base/result.ts';
import { convertAtom, convertMap, convertSet, unescape } from './atoms.ts';

export interface EdnEntries {
  readonly values: readonly Json[];
  /** The line on which each value starts, from 1. */
  readonly lines: readonly number[];
  /** True if the text ends inside a value. The entries before that value are whole. */
  readonly isCut: boolean;
}

/** Reads the top-level values. A top-level vector or list is replaced by its items. */
export function readEdn(text: string): Result<EdnEntries> {
  const reader = new EdnReader(text, true);
  const values: Json[] = [];
  const lines: number[] = [];
  for (let value = reader.next(); value !== undefined; value = reader.next()) {
    values.push(value);
    lines.push(reader.entryLine);
  }
  return reader.error === null ? ok({ values, lines, isCut: reader.isCut }) : err(reader.error);
}

/** Returns the first value of a text and the rest, or null if there is no whole value. */
export function readEdnPrefix(text: string): { value: Json; rest: string } | null {
  const reader = new EdnReader(text, false);
  const value = reader.next();
  return value === undefined ? null : { value, rest: text.slice(reader.position) };
}

/** An open collection, or a `#_` or `^` that waits for the value to discard. */
interface Frame {
  readonly opener: string;
  readonly line: number;
  readonly items: Json[];
}

const CLOSERS = new Map(Object.entries({ '(': ')', '[': ']', '{': '}', '#{': '}' }));
const DISCARDS = new Set(['#_', '^']);

/** An opener, an object as Clojure printed it before 1.7, a character, or any other atom. */
const TOKEN = /#?[{"]|#_|[([)\]}^]|#<[^>\n]*>*|\\[^][^\s,;"()[\]{}\\]*|[^\s,;"()[\]{}]+/y;

class EdnReader {
  position = 0;
  /** The line on which the latest entry starts. */
  entryLine = 1;
  isCut = false;
  error: Problem | null = null;
  private line = 1;
  private entryStart = 0;
  private readonly stack: Frame[] = [];
  /** The depth of the entries: 1 inside a top-level vector or list, otherwise 0. */
  private base = 0;

  constructor(
    private readonly text: string,
    private readonly isFlattening: boolean,
  ) {}

  /** Returns the next entry, or undefined at the end of the text or after an error. */
  next(): Json | undefined {
    while (this.error === null && !this.isCut) {
      if (!this.skipBlanks()) return this.finish(this.stack.length > 0);
      if (this.stack.length === this.base) {
        this.entryLine = this.line;
        this.entryStart = this.position;
      }
      const value = this.readToken();
      if (value === undefined) continue;
      const parent = this.stack.at(-1);
      if (!parent || this.stack.length === this.base) return value;
      if (DISCARDS.has(parent.opener)) this.stack.pop();
      else parent.items.push(value);
    }
    return undefined;
  }

  /** Skips white space, commas and comments. Returns false at the end of the text. */
  private skipBlanks(): boolean {
    const { text } = this;
    for (let isComment = false; this.position < text.length; this.position++) {
      const character = text.charAt(this.position);
      if (character === '\n') {
        this.line++;
        isComment = false;
      } else if (character === ';') isComment = true;
      else if (!isComment && character !== ' ' && character !== ',') {
        if ((character > ' ' && character <= '~') || /\S/.test(character)) return true;
      }
    }
    return false;
  }

  /** Returns the value that the next token completes, if any. */
  private readToken(): Json | undefined {
    const start = this.position;
    TOKEN.lastIndex = start;
    // Every character that is not blank starts a token.
    TOKEN.test(this.text);
    this.position = TOKEN.lastIndex;
    const token = this.text.slice(start, this.position);
    if (token.length <= 2) {
      if (token === '"' || token === '#"') return this.readString(token === '"');
      if (token === ')' || token === ']' || token === '}') return this.close(token);
      if (CLOSERS.has(token) || DISCARDS.has(token)) return this.open(token);
    }
    const isTag = token[0] === '#' && !/^#[#<']/.test(token);
    const mayBeCut = this.position === this.text.length && (isTag || this.stack.length > 0);
    if (mayBeCut) return this.finish(true);
    if (token.startsWith('\\\n')) this.line++;
    return isTag ? undefined : convertAtom(token);
  }

  /** @param hasEscapes false for a regular expression, which keeps its backslashes */
  private readString(hasEscapes: boolean): string | undefined {
    const { text, position: start } = this;
    let end = start;
    for (let isEscaped = false; isEscaped || text[end] !== '"'; end++) {
      if (end >= text.length) return this.finish(true);
      if (text[end] === '\n') this.line++;
      isEscaped = !isEscaped && text[end] === '\\';
    }
    this.position = end + 1;
    return hasEscapes ? unescape(text.slice(start, end)) : text.slice(start, end);
  }

  private open(opener: string): undefined {
    const { stack, line } = this;
    if (stack.length >= MAX_DEPTH) {
      return this.fail(line, `values are nested more than ${MAX_DEPTH} deep, which is the limit.`);
    }
    if (this.isFlattening && stack.length === 0 && '[('.includes(opener)) this.base = 1;
    stack.push({ opener, line, items: [] });
    return undefined;
  }

  private close(closer: string): Json | undefined {
    const frame = this.stack.pop();
    if (!frame) return this.fail(this.line, `“${closer}” has no opening bracket. Remove it.`);
    const { opener, line, items } = frame;
    const expected = CLOSERS.get(opener);
    if (closer !== expected) {
      const needed = expected === undefined ? 'a value' : `“${expected}”`;
      return this.fail(
        this.line,
        `the “${opener}” of line ${line} needs ${needed} before “${closer}”.`,
      );
    }
    if (this.stack.length < this.base) {
      this.base = 0;
      return undefined;
    }
    if (opener !== '{') return opener === '#{' ? convertSet(items) : items;
    if (items.length % 2 === 0) return convertMap(items);
    return this.fail(line, 'a map has a key without a value. Add the value, or remove the key.');
  }

  /** An unfinished entry that further entries follow is an error, because no cut explains it. */
  private finish(isCut: boolean): undefined {
    this.isCut = isCut;
    const nextEntry = `\n${' '.repeat(this.base)}{:`;
    if (!isCut || !this.text.includes(nextEntry, this.entryStart)) return undefined;
    return this.fail(this.entryLine, 'this entry does not end. Add its closing bracket or quote.');
  }

  private fail(line: number, problem: string): undefined {
    this.error = withLine(line, problem, 'syntax-error');
    return undefined;
  }
}
