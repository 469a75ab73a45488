/**
 * EDN reader (https://github.com/edn-format/edn), for data as Clojure prints it. The values are
 * JSON: keywords, symbols and characters become texts, sets become sorted lists, and tags are
 * dropped. The reader is a recursive descent of limited depth, and takes time linear in the text.
 * It reads the commonest tokens by their character codes, and the others with an expression.
 */
import { MAX_DEPTH } from '../../../base/text/json-text.ts';
import type { Json } from '../../../base/json.ts';
import { err, ok, withLine, type Problem, type Result } from '../../../base/result.ts';
import { convertAtom, convertSet, setField, unescape } from './atoms.ts';
import { HEAD_LENGTH, MAX_WORD_LENGTH, WordCache } from './word-cache.ts';
import { CLOSERS, isTag, TOKEN } from './tokens.ts';

export interface EdnEntries {
  readonly values: readonly Json[];
  /** The line on which each value starts, from 1. */
  readonly lines: readonly number[];
  /** True if the text ends inside a value. The entries before that value are whole. */
  readonly isCut: boolean;
}

export interface MapBuilder {
  add(key: Json, value: Json): void;
  /** Returns the map of the fields that were added since the last call. */
  finish(): Json;
}

/** Reads the top-level values. A top-level vector or list is replaced by its items. */
export function readEdn(text: string): Result<EdnEntries> {
  const values: Json[] = [];
  const lines: number[] = [];
  const read = visitEdn(text, (value, line) => {
    values.push(value);
    lines.push(line);
  });
  return read.ok ? ok({ values, lines, ...read.value }) : read;
}

/**
 * Like `readEdn`, but keeps no value, which saves the garbage collector much work.
 * @param builder builds the entries that are maps
 */
export function visitEdn(
  text: string,
  visit: Visit,
  builder?: MapBuilder,
): Result<Pick<EdnEntries, 'isCut'>> {
  const reader = new EdnReader(text, builder);
  reader.readEntries(visit);
  return reader.error === null ? ok({ isCut: reader.isCut }) : err(reader.error);
}

/** Returns the first value of a text and the rest, or null if there is no whole value. */
export function readEdnPrefix(text: string): { value: Json; rest: string } | null {
  const reader = new EdnReader(text);
  const value = reader.readValue(0);
  return value === undefined ? null : { value, rest: text.slice(reader.position) };
}

export const TOO_DEEP = `values are nested more than ${MAX_DEPTH} deep, which is the limit.`;

/** True if the limit on nesting is why `readEdnPrefix` finds no value. */
export function isTooDeep(text: string): boolean {
  const reader = new EdnReader(text);
  reader.readValue(0);
  return reader.isTooDeep;
}

type Visit = (value: Json, line: number) => void;

const END = -1;
const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const COLON = 0x3a;
const SEMICOLON = 0x3b;
const OPEN_VECTOR = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_VECTOR = 0x5d;
const LOWER_N = 0x6e;
const OPEN_MAP = 0x7b;
const CLOSE_MAP = 0x7d;
const CLOSE_LIST = 0x29;
const TILDE = 0x7e;

/** For each ASCII code, 1 if the character ends an atom. */
const DELIMITERS = Uint8Array.from({ length: TILDE + 1 }, (_, code) =>
  Number(/[\s,;"()[\]{}]/.test(String.fromCharCode(code))),
);

/** A double holds every integer of this many digits. */
const MAX_DIGITS = 15;

/** A field's name compares quickly, and unlike a slice it does not retain the whole text. */
const NAMES = new WordCache((word) => Object.keys({ [word]: null })[0] ?? word);
const STRINGS = new WordCache((word) => word);

class EdnReader {
  position = 0;
  isCut = false;
  isTooDeep = false;
  error: Problem | null = null;
  private line = 1;
  /** The depth of the entries: 1 inside a top-level vector or list, otherwise 0. */
  private base = 0;
  private entryLine = 1;
  private entryStart = 0;
  /** Set while a top-level vector or list is to be replaced by its items. */
  private visit: Visit | null = null;

  constructor(
    private readonly text: string,
    private readonly builder?: MapBuilder,
  ) {}

  readEntries(visit: Visit): void {
    this.visit = visit;
    for (let value = this.readValue(0); value !== undefined; value = this.readValue(0)) {
      visit(value, this.entryLine);
    }
    if (this.isStopped() || this.position === this.text.length) return;
    this.fail(this.line, `“${this.text[this.position]}” has no opening bracket. Remove it.`);
  }

  /** Returns undefined before a closing bracket, at the end of the text, or after an error. */
  readValue(depth: number): Json | undefined {
    for (;;) {
      const code = this.skipBlanks();
      if (code === END) return undefined;
      if (depth === this.base) {
        this.entryLine = this.line;
        this.entryStart = this.position;
      }
      if (code === CLOSE_MAP || code === CLOSE_VECTOR || code === CLOSE_LIST) return undefined;
      const value = this.readCommon(code, depth);
      if (value !== undefined || this.isStopped()) return value;
    }
  }

  private isStopped(): boolean {
    return this.isCut || this.error !== null;
  }

  /** Skips white space, commas and comments. Returns the next character's code. */
  private skipBlanks(): number {
    const { text } = this;
    for (let position = this.position; position < text.length; position++) {
      const code = text.charCodeAt(position);
      if (code === SPACE || code === COMMA) continue;
      if (code === NEWLINE) this.line++;
      else if (code === SEMICOLON) {
        const end = text.indexOf('\n', position);
        position = (end < 0 ? text.length : end) - 1;
      } else if ((code > SPACE && code <= TILDE) || /\S/.test(text.charAt(position))) {
        this.position = position;
        return code;
      }
    }
    this.position = text.length;
    return END;
  }

  /** Like all methods that read a token, returns undefined if the token starts no value. */
  private readCommon(code: number, depth: number): Json | undefined {
    if (code === COLON) return this.readKeyword() ?? this.readToken(depth);
    if (code >= ZERO && code < COLON) return this.readInteger() ?? this.readToken(depth);
    if (code === LOWER_N && this.skipNil()) return null;
    if (code === QUOTE) return this.readShortString() ?? this.readString(this.position + 1, true);
    if (code !== OPEN_MAP && code !== OPEN_VECTOR) return this.readToken(depth);
    this.position++;
    return code === OPEN_MAP ? this.readMap(depth) : this.readList('[', depth);
  }

  /** Returns null, without moving, unless the keyword is ASCII and the text goes on after it. */
  private readKeyword(): string | null {
    const { text } = this;
    const start = this.position + 1;
    let head = 0;
    let tail = 0;
    for (let end = start; end < text.length; end++) {
      const code = text.charCodeAt(end);
      if (code > TILDE || code === 0) break;
      if (DELIMITERS[code] === 1) {
        this.position = end;
        if (end - start > MAX_WORD_LENGTH) return text.slice(start, end);
        return NAMES.get(head, tail) ?? NAMES.add(head, tail, text.slice(start, end));
      }
      if (end - start < HEAD_LENGTH) head = (head << 7) | code;
      else tail = (tail << 7) | code;
    }
    return null;
  }

  /** Returns null, without moving, unless the string is short, and ASCII without escapes. */
  private readShortString(): string | null {
    const { text } = this;
    const start = this.position + 1;
    let head = 0;
    let tail = 0;
    for (let end = start; end < text.length && end - start <= MAX_WORD_LENGTH; end++) {
      const code = text.charCodeAt(end);
      if (code < SPACE || code > TILDE || code === BACKSLASH) break;
      if (code === QUOTE) {
        this.position = end + 1;
        return STRINGS.get(head, tail) ?? STRINGS.add(head, tail, text.slice(start, end));
      }
      if (end - start < HEAD_LENGTH) head = (head << 7) | code;
      else tail = (tail << 7) | code;
    }
    return null;
  }

  /** Returns null, without moving, unless the token is a few digits and the text goes on. */
  private readInteger(): number | null {
    const { text, position: start } = this;
    let number = 0;
    for (let end = start; end < text.length && end - start <= MAX_DIGITS; end++) {
      const code = text.charCodeAt(end);
      if (code < ZERO || code >= COLON) {
        if (code > TILDE || DELIMITERS[code] === 0) break;
        this.position = end;
        return number;
      }
      number = number * 10 + (code - ZERO);
    }
    return null;
  }

  private skipNil(): boolean {
    const { text, position } = this;
    const isNil =
      position + 3 < text.length && text[position + 1] === 'i' && text[position + 2] === 'l';
    if (!isNil || DELIMITERS[text.charCodeAt(position + 3)] !== 1) return false;
    this.position += 3;
    return true;
  }

  private readToken(depth: number): Json | undefined {
    const start = this.position;
    TOKEN.lastIndex = start;
    // Every character that is not blank starts a token.
    TOKEN.test(this.text);
    this.position = TOKEN.lastIndex;
    const token = this.text.slice(start, this.position);
    if (token.length <= 2) {
      if (token === '#"') return this.readString(this.position, false);
      if (token === '(' || token === '#{') return this.readList(token, depth);
      if (token === '#_' || token === '^') return this.discard(token, depth);
    }
    if (this.position === this.text.length && (isTag(token) || depth > 0)) return this.cut();
    if (token[0] === '\\' && token[1] === '\n') this.line++;
    return isTag(token) ? undefined : convertAtom(token);
  }

  /** @param hasEscapes false for a regular expression, which keeps its backslashes */
  private readString(start: number, hasEscapes: boolean): string | undefined {
    const { text } = this;
    let isEscaped = false;
    let hasBackslash = false;
    for (let end = start; end < text.length; end++) {
      const code = text.charCodeAt(end);
      if (code === QUOTE && !isEscaped) {
        this.position = end + 1;
        const content = text.slice(start, end);
        return hasEscapes && hasBackslash ? unescape(content) : content;
      }
      if (code === NEWLINE) this.line++;
      isEscaped = code === BACKSLASH && !isEscaped;
      hasBackslash ||= isEscaped;
    }
    return this.cut();
  }

  private readList(opener: string, depth: number): Json | undefined {
    const { line } = this;
    if (depth >= MAX_DEPTH) return this.refuseDepth();
    const visit = depth === 0 && opener !== '#{' ? this.visit : null;
    if (visit) this.base = 1;
    const items: Json[] = [];
    for (let item; (item = this.readValue(depth + 1)) !== undefined;) {
      if (visit) visit(item, this.entryLine);
      else items.push(item);
    }
    if (!this.close(opener, line)) return undefined;
    if (!visit) return opener === '#{' ? convertSet(items) : items;
    this.base = 0;
    return undefined;
  }

  /** Like `readValue` inside an entry, with a short cut for the commonest case, a keyword. */
  private readItem(depth: number): Json | undefined {
    const { text } = this;
    let { position } = this;
    if (position + 2 >= text.length) return this.readValue(depth);
    if (text.charCodeAt(position) === COMMA) position++;
    if (text.charCodeAt(position) === SPACE) position++;
    this.position = position;
    return (
      (text.charCodeAt(position) === COLON ? this.readKeyword() : null) ?? this.readValue(depth)
    );
  }

  private readMap(depth: number): Json | undefined {
    const { line } = this;
    if (depth >= MAX_DEPTH) return this.refuseDepth();
    const builder = depth === this.base ? this.builder : undefined;
    const map: Record<string, Json> = {};
    for (let key; (key = this.readItem(depth + 1)) !== undefined;) {
      const value = this.readItem(depth + 1);
      if (value === undefined) return this.close('{', line) ? this.fail(line, NO_VALUE) : undefined;
      if (builder) builder.add(key, value);
      else setField(map, key, value);
    }
    if (!this.close('{', line)) return undefined;
    return builder ? builder.finish() : map;
  }

  /** Skips the value after `#_`, or the metadata after `^`. */
  private discard(opener: string, depth: number): undefined {
    const { line } = this;
    if (depth >= MAX_DEPTH) return this.refuseDepth();
    if (this.readValue(depth + 1) === undefined) this.close(opener, line);
    return undefined;
  }

  /** Reads the closing bracket. Returns false if it is missing. */
  private close(opener: string, line: number): boolean {
    if (this.isStopped()) return false;
    const closer = this.text[this.position++];
    if (opener === '{' ? closer === '}' : opener === '[' && closer === ']') return true;
    const expected = CLOSERS.get(opener);
    if (closer === undefined) this.cut();
    else if (closer !== expected) {
      const needed = expected === undefined ? 'a value' : `“${expected}”`;
      this.fail(this.line, `the “${opener}” of line ${line} needs ${needed} before “${closer}”.`);
    }
    return !this.isStopped();
  }

  /** An unfinished entry that further entries follow is an error, because no cut explains it. */
  private cut(): undefined {
    this.isCut = true;
    if (!this.text.includes(`\n${' '.repeat(this.base)}{:`, this.entryStart)) return undefined;
    return this.fail(this.entryLine, 'this entry does not end. Add its closing bracket or quote.');
  }

  private refuseDepth(): undefined {
    this.isTooDeep = true;
    return this.fail(this.line, TOO_DEEP);
  }

  private fail(line: number, problem: string): undefined {
    this.error = withLine(line, problem, 'syntax-error');
    return undefined;
  }
}

const NO_VALUE = 'a map has a key without a value. Add the value, or remove the key.';
