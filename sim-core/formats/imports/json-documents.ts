/**
 * JSON reader for large files of other tools: one value, JSON Lines, or concatenated values.
 *
 * `JSON.parse` is fast, but it gives no lines, rounds long integers and refuses a cut-off file. One
 * pass over the brackets therefore finds the entries, such as spans or operations, and `JSON.parse`
 * reads each entry separately. The slower parser runs only to locate an error.
 */
import { visit } from 'jsonc-parser';
import type { Fields } from '../../base/text/fields.ts';
import { MAX_DEPTH } from '../../base/text/json-text.ts';
import type { Json } from '../../base/json.ts';
import { quoted } from '../../base/text/quoted.ts';
import { ok, ProblemError, type Result } from '../../base/result.ts';
import type { TextFile } from './source.ts';

export interface JsonDocuments {
  /** The whole entries, in the order of the file. */
  readonly entries: readonly JsonEntry[];
  /** The top-level values, in which `{ "entry": index }` replaces each entry. */
  readonly outlines: readonly Json[];
  /** The line on which each outline starts, except for a last one that is cut off. */
  readonly outlineLines: readonly number[];
  /** A notice for the user if the file is cut off. */
  readonly cut?: string;
}

export interface JsonEntry {
  readonly value: Fields;
  readonly line: number;
}

/**
 * An integer that a number cannot hold exactly is read as a string of its digits.
 *
 * @param field the name of the lists whose objects are the entries. By default, the entries are the
 *   outermost objects: the lines of JSON Lines, or the items of a top-level list.
 * @param compact replaces each entry as soon as it is parsed. What it drops is short-lived garbage,
 *   which costs much less time and memory.
 */
export function readJsonDocuments(
  file: TextFile,
  field?: string,
  compact: Compact = (value) => value,
): Result<JsonDocuments> {
  try {
    return ok(new Scanner(file, field, compact).read());
  } catch (problem) {
    if (problem instanceof ProblemError) return problem.result;
    throw problem;
  }
}

type Compact = (value: Fields) => Fields;

/** An object, a list, or a list of entries. */
type Container = 'object' | 'list' | 'entries';

/** A value that is being read. It consists of `copied` and the file's text after `from`. */
interface Piece {
  readonly start: number;
  readonly line: number;
  readonly depth: number;
  copied: string;
  from: number;
}

const NEWLINE = 10;
const SPACE = 32;
const QUOTE = 34;
const COMMA = 44;
const MINUS = 45;
const ZERO = 48;
const NINE = 57;
const OPEN_LIST = 91;
const BACKSLASH = 92;
const CLOSE_LIST = 93;
const OPEN_OBJECT = 123;
const CLOSE_OBJECT = 125;
const NUMBER = /[-+.\deE]+/y;
/** Every integer with fewer digits is safe. */
const LONG_DIGITS = 16;

const PLAIN_DEPTH = 6;
/** Bounds the memory that the regular expression needs for backtracking. */
const MAX_PLAIN = 32_768;

/**
 * Matches text with balanced brackets and only safe integers, faster than the scanner's loop.
 * Any text has at most one way to match, so the time is linear.
 */
const PLAIN_FIELDS = ((): RegExp => {
  const string = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*"`;
  const digits = String.raw`(?:[0-8]\d{0,15}|9\d{0,14})(?!\d)`;
  const gap = String.raw`[^"{}[\]\d]*`;
  let values = `${gap}(?:(?:${string}|${digits})${gap})*`;
  for (let depth = 0; depth < PLAIN_DEPTH; depth++) {
    values = String.raw`${gap}(?:(?:${string}|[{[]${values}[}\]]|${digits})${gap})*`;
  }
  return new RegExp(`^${values}`);
})();

class Scanner {
  private readonly text: string;
  private readonly entries: JsonEntry[] = [];
  private readonly outlines: Json[] = [];
  private readonly outlineLines: number[] = [];
  private readonly open: Container[] = [];
  private outline: Piece | null = null;
  private entry: Piece | null = null;
  /** The last place at which the outline can be closed, if the file turns out to be cut off. */
  private whole = { copied: '', from: 0, until: 0, depth: 0 };
  private line = 1;
  private lineEnd = -1;
  private lastString = 0;

  constructor(
    private readonly file: TextFile,
    private readonly field: string | undefined,
    private readonly compact: Compact,
  ) {
    this.text = file.text.trimEnd();
  }

  read(): JsonDocuments {
    const { text, entries, outlines, outlineLines, open } = this;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code <= SPACE) this.line += code === NEWLINE ? 1 : 0;
      else if (code === OPEN_OBJECT || code === OPEN_LIST)
        at = this.enter(at, code === OPEN_OBJECT);
      else if (open.length === 0 && code !== COMMA) this.refuseSyntax(at);
      else if (code === QUOTE) at = this.skipString(at);
      else if (code === CLOSE_OBJECT || code === CLOSE_LIST) this.leave(at + 1);
      else if (code === MINUS || (code >= ZERO && code <= NINE)) at = this.skipNumber(at);
    }
    if (open.length === 0 && !this.file.isCut) return { entries, outlines, outlineLines };
    this.closeCutValue();
    const where = `${quoted(this.file.name)} is cut off in line ${this.line}`;
    const cut = `${where}. The whole entries before the cut are shown.`;
    return { entries, outlines, outlineLines, cut };
  }

  /** Returns the offset of the last character that has been read. */
  private enter(at: number, isObject: boolean): number {
    const { open, line, field } = this;
    const { length: depth } = open;
    if (depth === MAX_DEPTH) this.refuse(at, `JSON can be nested at most ${MAX_DEPTH} deep.`);
    if (this.entry) {
      open.push('object');
      return at;
    }
    this.outline ??= { start: at, line, depth, copied: '', from: at };
    if (isObject && (field === undefined || open.at(-1) === 'entries')) {
      this.entry = { start: at, line, depth, copied: '', from: at };
    }
    const isNamed = open.at(-1) === 'object' && this.text.startsWith(`"${field}"`, this.lastString);
    open.push(isObject ? 'object' : isNamed ? 'entries' : 'list');
    return this.entry && depth + PLAIN_DEPTH < MAX_DEPTH ? this.skipPlainFields(at) : at;
  }

  /** Skips to an entry's closing brace, if nothing before it needs attention. */
  private skipPlainFields(start: number): number {
    const { text } = this;
    const end = start + PLAIN_FIELDS.exec(text.slice(start + 1, start + MAX_PLAIN))![0].length;
    // The slice may end within a number or a string, so only a whole entry is skipped.
    if (text.charCodeAt(end + 1) !== CLOSE_OBJECT) return start;
    if (this.lineEnd < start) this.lineEnd = text.indexOf('\n', start) >>> 0;
    for (; this.lineEnd <= end; this.line++)
      this.lineEnd = text.indexOf('\n', this.lineEnd + 1) >>> 0;
    return end;
  }

  private leave(end: number): void {
    const { open, entry, outline, entries } = this;
    open.pop();
    if (!outline || (entry && open.length > entry.depth)) return;
    if (entry) {
      // An entry begins with a brace.
      entries.push({ value: this.compact(this.parse(entry, end) as Fields), line: entry.line });
      this.replace(outline, entry.start, end, `{"entry":${entries.length - 1}}`);
      this.entry = null;
    }
    this.whole = { copied: outline.copied, from: outline.from, until: end, depth: open.length };
    if (open.length > 0) return;
    this.outlines.push(this.parse(outline, end));
    this.outlineLines.push(outline.line);
    this.outline = null;
  }

  /** Returns the offset of the closing quote, or the text's length if the string is cut off. */
  private skipString(start: number): number {
    const { text } = this;
    this.lastString = start;
    let end = text.indexOf('"', start + 1);
    while (end > 0 && isEscaped(text, end)) end = text.indexOf('"', end + 1);
    if (end < 0) end = text.length;
    if (this.lineEnd < start) this.lineEnd = text.indexOf('\n', start) >>> 0;
    if (this.lineEnd < end) this.refuse(start, 'this string has no closing quote on its line.');
    return end;
  }

  /** Returns the offset of the number's last character. */
  private skipNumber(start: number): number {
    NUMBER.lastIndex = start;
    NUMBER.test(this.text);
    const end = NUMBER.lastIndex;
    if (end - start < LONG_DIGITS) return end - 1;
    const digits = this.text.slice(start, end);
    const piece = this.entry ?? this.outline;
    if (piece && !Number.isSafeInteger(Number(digits)) && /^-?\d+$/.test(digits)) {
      this.replace(piece, start, end, `"${digits}"`);
    }
    return end - 1;
  }

  private replace(piece: Piece, start: number, end: number, content: string): void {
    piece.copied += this.text.slice(piece.from, start) + content;
    piece.from = end;
  }

  private parse({ start, copied, from }: Piece, end: number, closing = ''): Json {
    try {
      return JSON.parse(copied + this.text.slice(from, end) + closing) as Json;
    } catch {
      return this.refuseSyntax(start + findError(this.text.slice(start, end)).offset);
    }
  }

  private closeCutValue(): void {
    const { text, entry, outline, whole } = this;
    if (entry) {
      // A bracket that is missing in the middle of the file must not pass for a cut.
      const { offset, length } = findError(text.slice(entry.start));
      if (entry.start + offset + length < text.length) this.refuseSyntax(entry.start + offset);
    }
    if (!outline || whole.depth === 0) return;
    const brackets = this.open.slice(0, whole.depth).map((kind) => (kind === 'object' ? '}' : ']'));
    const closing = brackets.reverse().join('');
    this.outlines.push(this.parse({ ...outline, ...whole }, whole.until, closing));
  }

  private refuseSyntax(at: number): never {
    const [found] = this.text.slice(at, at + 20).split('\n');
    return this.refuse(at, `${quoted(found)} is not valid JSON here. Correct or delete the entry.`);
  }

  private refuse(at: number, message: string): never {
    let line = 1;
    let lineStart = 0;
    for (let end; (end = this.text.indexOf('\n', lineStart)) >= 0 && end < at; line++) {
      lineStart = end + 1;
    }
    const where = `${quoted(this.file.name)}, line ${line}, column ${at - lineStart + 1}`;
    throw new ProblemError(`${where}: ${message}`, { code: 'syntax-error', line });
  }
}

function isEscaped(text: string, quote: number): boolean {
  let before = quote - 1;
  while (text.charCodeAt(before) === BACKSLASH) before--;
  return (quote - before) % 2 === 0;
}

/** Returns the token at which a text stops being JSON. */
function findError(text: string): { offset: number; length: number } {
  let token = { offset: text.length, length: 0 };
  const onError = (_code: number, offset: number, length: number): never => {
    token = { offset, length };
    // The parser would otherwise recover and read on.
    throw new ProblemError('');
  };
  try {
    visit(text, { onError }, { disallowComments: true });
  } catch (problem) {
    if (!(problem instanceof ProblemError)) throw problem;
  }
  return token;
}
