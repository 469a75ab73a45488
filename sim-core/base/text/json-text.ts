/**
 * JSON parsing for external input. `JSON.parse` gives engine-specific errors that seldom include a
 * position. It also loses digits, reads 1e999 as infinity, keeps the last of two duplicate fields,
 * and accepts nesting too deep for a recursive function. VS Code's settings parser therefore scans
 * the text first and rejects all of these with a line and column.
 *
 * Comments, trailing commas and an extra comma between two objects are accepted, because they are
 * common in hand-written files. An extra comma between primitive values is rejected, because a
 * value may be missing.
 */
import { printParseErrorCode, visit, type JSONVisitor } from 'jsonc-parser';
import type { Json } from '../json.ts';
import { quoted } from './quoted.ts';
import { ok, ProblemError, type Result } from '../result.ts';

/** Maximum nesting depth of lists and objects. */
export const MAX_DEPTH = 64;

export interface JsonText {
  readonly value: Json;
  /** Returns the 1-based line on which an event of a log begins. */
  lineOf(item: number): number;
}

/** The fields of an event log whose numbers need special treatment. */
export interface LogSyntax {
  /** Timestamps. A number that is not a safe integer is read as text, with all its digits. */
  readonly times: readonly string[];
  /**
   * Fields in which a number and a string are different values, so an integer that would lose
   * digits is an error. In all other fields, such an integer is read as a string.
   */
  readonly values: readonly string[];
}

export function readJson(source: string): Result<JsonText> {
  return parse(new Visitor(withoutBom(source), null, false));
}

/**
 * Reads an event log: an object with a list of `events`, a list, or a sequence of objects such as
 * JSON Lines. A sequence is returned as a list.
 */
export function readJsonLog(source: string, syntax: LogSyntax): Result<JsonText> {
  const text = withoutBom(source);
  const visitor = new Visitor(text, syntax, false);
  const single = parse(visitor);
  return visitor.hasSecondObject ? parse(new Visitor(`[\n${text}\n]`, syntax, true)) : single;
}

function withoutBom(text: string): string {
  return text.replace(/^\ufeff/, '');
}

function parse(visitor: Visitor): Result<JsonText> {
  const { text, edits, lines } = visitor;
  try {
    visit(text, visitor, { allowTrailingComma: true });
  } catch (problem) {
    if (problem instanceof ProblemError) return problem.result;
    throw problem;
  }
  const value = JSON.parse(applyEdits(text, edits)) as Json;
  return ok({ value, lineOf: (item) => lines[item] ?? 1 });
}

function applyEdits(text: string, edits: readonly Edit[]): string {
  let edited = '';
  let end = 0;
  for (const { offset, length, content = ' ' } of edits.toSorted((a, b) => a.offset - b.offset)) {
    edited += text.slice(end, offset) + content;
    end = offset + length;
  }
  return edited + text.slice(end);
}

/** A replacement that makes the text acceptable to `JSON.parse`. */
interface Edit {
  readonly offset: number;
  readonly length: number;
  /** A space by default. */
  readonly content?: string;
}

/** Position of a token. The line and column are 0-based. */
type TokenPosition = [offset: number, length: number, line: number, column: number];

/**
 * Visits the tokens in order and throws at the first error. Otherwise the parser would recover and
 * keep recursing as deep as the text is nested.
 */
class Visitor implements JSONVisitor {
  /** The line on which each event of a log begins. */
  readonly lines: number[] = [];
  readonly edits: Edit[] = [];
  /** True if another object follows the outermost one, as in JSON Lines. */
  hasSecondObject = false;
  /** Stack of open containers: the field names seen so far for an object, or null for a list. */
  private readonly open: (Set<string> | null)[] = [];
  /** The field of the outermost object that is being read. */
  private field = '';
  /** The field of the event that is being read, or else the same as `field`. */
  private innerField = '';
  /** Offset of the last comma, until a value or field follows it. */
  private comma: number | null = null;
  /** True if the last value was a list or an object. */
  private isAfterGroup = false;
  private isObjectRoot = false;

  /** @param isSequence whether the text is a sequence of objects, wrapped in `[` and `]` lines */
  constructor(
    readonly text: string,
    private readonly syntax: LogSyntax | null,
    private readonly isSequence: boolean,
  ) {}

  readonly onObjectBegin = (...position: TokenPosition): void => this.enter(new Set(), position);
  readonly onArrayBegin = (...position: TokenPosition): void => this.enter(null, position);
  readonly onObjectEnd = (): void => this.leave();
  readonly onArrayEnd = (): void => this.leave();
  readonly onComment = (offset: number, length: number): void => {
    this.edits.push({ offset, length });
  };
  readonly onSeparator = (separator: string, offset: number): void => {
    if (separator === ',') this.comma = offset;
  };

  readonly onObjectProperty = (name: string, ...position: TokenPosition): void => {
    this.comma = null;
    const names = this.open.at(-1);
    if (names?.has(name)) this.reject(`duplicate field ${quoted(name)}`, position);
    names?.add(name);
    const { length: depth } = this.open;
    if (depth === 1) this.field = name;
    if (depth === 1 || depth === this.eventDepth() + 1) this.innerField = name;
  };

  readonly onLiteralValue = (value: Json, ...position: TokenPosition): void => {
    this.begin(position);
    this.isAfterGroup = false;
    if (typeof value !== 'number') return;
    const [offset, length] = position;
    const source = this.text.slice(offset, offset + length);
    if (this.isReadAsText(value, source)) {
      this.edits.push({ offset, length, content: `"${source}"` });
    } else if (!isRepresentable(value, source)) {
      this.reject(`${quoted(source)} is too large for a number: put it in quotes`, position);
    }
  };

  readonly onError = (code: number, ...position: TokenPosition): void => {
    if (this.skipExtraComma(position)) return;
    const [offset] = position;
    const name = printParseErrorCode(code);
    if (name === 'EndOfFileExpected') {
      const next = this.text.slice(offset, offset + 100);
      this.hasSecondObject = this.isObjectRoot && /^(?:,\s*)?\{/.test(next);
    }
    if (this.isSequence) {
      if (name === 'CommaExpected' && this.open.length === 1) {
        this.edits.push({ offset, length: 0, content: ',' });
        return;
      }
      if (this.isTruncated(position)) rejectTruncation(this.lines.at(-1) ?? 1);
    }
    this.reject(PARSE_ERRORS[name] ?? this.describeToken(position), position);
  };

  private isReadAsText(value: number, source: string): boolean {
    if (this.syntax === null) return false;
    if (Number.isSafeInteger(value) && !/[.e]/i.test(source)) return false;
    if (this.syntax.times.includes(this.innerField)) return true;
    return !isRepresentable(value, source) && !this.syntax.values.includes(this.innerField);
  }

  /** True if the error means that a sequence ends inside its last object. */
  private isTruncated([offset, length]: TokenPosition): boolean {
    const end = this.text.slice(0, -1).trimEnd().length;
    if (offset >= end) return true;
    return this.open.length > 1 && offset + length >= end && this.text[offset] !== '}';
  }

  /**
   * Removes a repeated comma, unless it may indicate a missing primitive value. Returns true if the
   * comma was removed.
   */
  private skipExtraComma([offset]: TokenPosition): boolean {
    const isBetween = this.isAfterGroup || this.open.at(-1) instanceof Set;
    if (this.text[offset] !== ',' || this.comma === null || !isBetween) return false;
    // Inside an object, the parser reports the same comma twice.
    if (this.comma !== offset) this.edits.push({ offset: this.comma, length: 1 });
    this.comma = offset;
    return true;
  }

  /** Describes a token that is not JSON, typically syntax from another language. */
  private describeToken([offset]: TokenPosition): string {
    const [word = ''] = /^(?:[\w-]+|[^])/.exec(this.text.slice(offset, offset + 40)) ?? [];
    const hint = Object.hasOwn(SYNTAX_HINTS, word) ? SYNTAX_HINTS[word] : undefined;
    return hint ?? (/^\w/.test(word) ? `${quoted(word)} should be in double quotes` : INVALID_JSON);
  }

  private enter(names: Set<string> | null, position: TokenPosition): void {
    this.begin(position);
    if (this.open.length === MAX_DEPTH) {
      this.reject(`lists and objects can be nested at most ${MAX_DEPTH} deep`, position);
    }
    if (this.open.length === 0) this.isObjectRoot = names !== null;
    this.open.push(names);
  }

  private leave(): void {
    if (this.comma !== null) this.edits.push({ offset: this.comma, length: 1 });
    this.comma = null;
    this.isAfterGroup = true;
    this.open.pop();
  }

  /** Marks the start of a value, and records its line if it is an event of a log. */
  private begin([, , line]: TokenPosition): void {
    this.comma = null;
    if (this.open.length === this.eventDepth()) this.lines.push(this.lineNumber(line));
  }

  /** The number of lists and objects around an event; -1 outside the list of events. */
  private eventDepth(): number {
    if (this.open[0] === null) return 1;
    return this.field === 'events' && this.open[1] === null ? 2 : -1;
  }

  private lineNumber(line: number): number {
    return this.isSequence ? line : line + 1;
  }

  private reject(message: string, [offset, , line, column]: TokenPosition): never {
    const end = offset < this.text.length ? '' : ', but the input ends here';
    throw new ProblemError(
      `Line ${this.lineNumber(line)}, column ${column + 1}: ${message}${end}.`,
      { code: 'syntax-error', line: this.lineNumber(line) },
    );
  }
}

function rejectTruncation(line: number): never {
  throw new ProblemError(
    `Line ${line} is incomplete: the file ends in the middle of an event. ` +
      'If the file was truncated, delete that event to read the others.',
    { code: 'syntax-error', line },
  );
}

const INVALID_JSON = 'invalid JSON: names and strings need double quotes';
const INVALID_NUMBER = 'JSON does not support this number: omit it or use null';

/** Error messages for syntax from other languages. */
const SYNTAX_HINTS: Readonly<Record<string, string>> = {
  '#': 'comments must start with “//”, not “#”',
  "'": 'names and strings need double quotes, not single quotes',
  '\0': 'unexpected NUL character: the file may be corrupt',
  '\u00a0': 'unexpected no-break space: use a normal space',
  NaN: INVALID_NUMBER,
  Infinity: INVALID_NUMBER,
  '-Infinity': INVALID_NUMBER,
  None: 'use null instead of None',
  undefined: 'use null instead of undefined',
  True: 'use true instead of True',
  False: 'use false instead of False',
};

const INVALID_ESCAPE = 'invalid escape sequence in a string';

/** Error messages by the parser's error name. Other errors get `INVALID_JSON`. */
const PARSE_ERRORS: Readonly<Record<string, string>> = {
  PropertyNameExpected: 'a field name in double quotes was expected',
  ValueExpected: 'a value was expected',
  ColonExpected: '“:” was expected after the field name',
  CommaExpected: '“,” or the end of the list or object was expected',
  CloseBraceExpected: '“,” or “}” was expected',
  CloseBracketExpected: '“,” or “]” was expected',
  EndOfFileExpected: 'unexpected content after the end: a file must contain one list or object',
  UnexpectedEndOfComment: 'unterminated comment: “*/” is missing',
  UnexpectedEndOfString: 'unterminated string: the closing quote must be on the same line',
  UnexpectedEndOfNumber: 'a number must end with a digit',
  InvalidUnicode: INVALID_ESCAPE,
  InvalidEscapeCharacter: INVALID_ESCAPE,
  InvalidCharacter: 'a string must not contain control characters',
};

/** False if parsing the number lost integer digits or overflowed to infinity. */
function isRepresentable(number: number, source: string): boolean {
  const isInteger = /^-?\d+$/.test(source);
  const hasDigits = !isInteger || Number.isSafeInteger(number) || String(number) === source;
  return Number.isFinite(number) && hasDigits;
}
